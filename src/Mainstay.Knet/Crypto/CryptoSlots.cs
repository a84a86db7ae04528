using Mainstay.Knet.Links;

namespace Mainstay.Knet.Crypto;

/// <summary>
/// Holds this node's two crypto configurations, with indices 1 and 2 (spec/knet-wire.md section 2.1). A change loads
/// the idle slot, then sends with it, and finally clears the old slot. Packets of both are accepted in between.
/// </summary>
internal sealed class CryptoSlots : IDisposable
{
    private readonly CryptoSuite?[] _suites = new CryptoSuite?[2];
    private readonly SaltGenerator _salts;
    private int _inUse;
    private bool _isLoaded;
    private int _loaded;

    public CryptoSlots(CryptoSettings settings, ReadOnlySpan<byte> saltSeed)
    {
        _salts = new SaltGenerator(saltSeed);
        AdmitsClear = !settings.IsOn;
        if (!settings.IsOn) return;
        _suites[0] = new CryptoSuite(settings);
        _inUse = 1;
    }

    /// <summary>Whether unprotected packets are accepted.</summary>
    public bool AdmitsClear { get; private set; }

    /// <summary>Whether crypto is off for both sending and receiving, so that packets need no processing.</summary>
    public bool IsClear => _inUse == 0 && AdmitsClear && _suites[0] is null && _suites[1] is null && !_isLoaded;

    /// <summary>Index of the configuration that sends: 1 or 2, 0 for none.</summary>
    public int InUse => _inUse;

    /// <summary>The settings used for sending.</summary>
    public CryptoSettings Settings => Sending?.Settings ?? CryptoSettings.None;

    /// <summary>The overhead that the current settings add to a packet.</summary>
    public ProtectionOverhead Overhead => Sending?.Overhead ?? default;

    private CryptoSuite? Sending => _inUse == 0 ? null : _suites[_inUse - 1];

    /// <summary>Starts accepting packets of the new configuration. This is the first step of a change.</summary>
    public void Load(CryptoSettings settings)
    {
        _isLoaded = true;
        _loaded = 0;
        if (!settings.IsOn)
        {
            AdmitsClear = true;
            return;
        }

        _loaded = _inUse == 1 ? 2 : 1;
        Replace(_loaded, new CryptoSuite(settings));
    }

    /// <summary>
    /// Starts sending with the loaded configuration, as the second step. Returns false if none is loaded.
    /// </summary>
    public bool Activate()
    {
        if (!_isLoaded) return false;
        _isLoaded = false;
        _inUse = _loaded;
        return true;
    }

    /// <summary>
    /// Removes the old configuration, as the last step. If crypto is on, clear packets are now rejected.
    /// </summary>
    public void Finish()
    {
        // A change that began in the meantime has its own last step.
        if (_isLoaded) return;
        for (var index = 1; index <= _suites.Length; index++)
        {
            if (index != _inUse) Replace(index, null);
        }

        AdmitsClear = _inUse == 0;
    }

    /// <summary>The buffer offset at which <see cref="Protect"/> expects the packet.</summary>
    public int PacketOffset => Sending?.PacketOffset ?? 0;

    /// <summary>
    /// As <see cref="CryptoSuite.Protect"/>, with a new salt; leaves the packet alone if nothing is protected.
    /// </summary>
    public int Protect(byte[] datagram, int size)
    {
        if (Sending is not { } suite) return size;
        if (suite.PacketOffset > 0) _salts.Next().CopyTo(datagram);
        return suite.Protect(datagram, size);
    }

    /// <summary>
    /// Authenticates and decrypts a datagram. It tries the active configuration, then the other slot, then clear text
    /// if that is allowed.
    /// </summary>
    /// <param name="datagram">As received.</param>
    /// <param name="packet">Receives the packet.</param>
    /// <param name="size">Size of the packet.</param>
    /// <param name="isAhead">Whether its sender uses the configuration that is loaded here but not yet in use.</param>
    public bool TryOpen(ReadOnlySpan<byte> datagram, byte[] packet, out int size, out bool isAhead)
    {
        isAhead = false;
        var first = Sending;
        if (first is not null && first.TryOpen(datagram, packet, out size)) return true;
        for (var index = 1; index <= _suites.Length; index++)
        {
            if (_suites[index - 1] is not { } suite || suite == first || !suite.TryOpen(datagram, packet, out size)) continue;
            isAhead = _isLoaded && _loaded == index;
            return true;
        }

        size = datagram.Length;
        if (!AdmitsClear || size > packet.Length) return false;
        datagram.CopyTo(packet);
        isAhead = _isLoaded && _loaded == 0;
        return true;
    }

    public void Dispose()
    {
        foreach (var suite in _suites) suite?.Dispose();
        _salts.Dispose();
    }

    private void Replace(int index, CryptoSuite? suite)
    {
        _suites[index - 1]?.Dispose();
        _suites[index - 1] = suite;
    }
}
