using System.Runtime.InteropServices;

namespace Mainstay.RemoteProtocol;

/// <summary>
/// The key or the certificates of one session. They are read for each session, so replacing a file needs no restart.
/// </summary>
internal sealed unsafe class TlsCredentials : IDisposable
{
    private const string Identity = "lrmd";

    // The key exchanges with forward secrecy come first. Pacemaker's daemon uses plain PSK if its policy forbids them.
    private const string KeyExchanges = "+ECDHE-PSK:+DHE-PSK:+PSK";

    private Action<nint>? _free;
    private nint _handle;

    /// <summary>The pre-shared key. A server needs it during the handshake.</summary>
    public byte[] Key { get; private set; } = [];

    /// <summary>Gives a session its credentials and its priorities.</summary>
    /// <exception cref="RemoteRefusedException">A file or a setting cannot be used.</exception>
    public void Apply(
        nint session, RemoteSettings settings, bool isServer, delegate* unmanaged<nint, byte*, GnuTls.Datum*, int> keySource)
    {
        SetPriorities(session, settings);
        if (settings.Certificates is { } files)
        {
            LoadCertificates(files);
            Check(GnuTls.SetCredentials(session, GnuTls.CertificateCredentials, _handle), "the certificates cannot be used");
            if (isServer) GnuTls.RequestCertificate(session, GnuTls.RequireCertificate);

            // Pacemaker trusts every certificate of the authority, whatever name it has.
            GnuTls.VerifyCertificate(session, hostName: 0, flags: 0);
            return;
        }

        Key = settings.ReadKey();
        if (isServer) LoadServerKey(keySource);
        else LoadClientKey();
        Check(GnuTls.SetCredentials(session, GnuTls.KeyCredentials, _handle), "the key cannot be used");
    }

    /// <summary>Hands the key to GnuTLS, which frees the copy.</summary>
    public void CopyKey(GnuTls.Datum* target)
    {
        target->Data = (byte*)NativeMemory.Alloc((nuint)Key.Length);
        target->Size = (uint)Key.Length;
        Key.CopyTo(new Span<byte>(target->Data, Key.Length));
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        if (_handle != 0) _free?.Invoke(_handle);
        _handle = 0;
        Array.Clear(Key);
    }

    // The library's default is the host's crypto policy. On EL 8, the string NORMAL would bypass that policy.
    private static void SetPriorities(nint session, RemoteSettings settings)
    {
        var usesKey = settings.Certificates is null;
        if (settings.Priorities is { } chosen)
        {
            var priorities = usesKey ? $"{chosen}:{KeyExchanges}" : chosen;
            Check(GnuTls.SetPriorities(session, priorities, errorPosition: 0), $"PCMK_tls_priorities '{chosen}' cannot be used");
            return;
        }

        var result = usesKey
            ? GnuTls.ExtendDefaultPriorities(session, KeyExchanges, errorPosition: 0, flags: 0)
            : GnuTls.SetDefaultPriorities(session);
        Check(result, "the host's crypto policy cannot be used (correct it, or set PCMK_tls_priorities)");
    }

    private static void Check(int result, string problem)
    {
        if (result < 0) throw new RemoteRefusedException($"{problem}: {GnuTls.Describe(result)}");
    }

    private void LoadServerKey(delegate* unmanaged<nint, byte*, GnuTls.Datum*, int> keySource)
    {
        Check(GnuTls.AllocateServerKey(out _handle), "the key cannot be loaded");
        _free = GnuTls.FreeServerKey;
        GnuTls.SetServerKeySource(_handle, keySource);
    }

    private void LoadClientKey()
    {
        Check(GnuTls.AllocateClientKey(out _handle), "the key cannot be loaded");
        _free = GnuTls.FreeClientKey;
        fixed (byte* bytes = Key)
        {
            var key = new GnuTls.Datum { Data = bytes, Size = (uint)Key.Length };
            Check(GnuTls.SetClientKey(_handle, Identity, &key, GnuTls.RawKey), "the key cannot be loaded");
        }
    }

    private void LoadCertificates(CertificateFiles files)
    {
        Check(GnuTls.AllocateCertificates(out _handle), "the certificates cannot be loaded");
        _free = GnuTls.FreeCertificates;
        var authorities = GnuTls.LoadAuthority(_handle, files.Authority, GnuTls.PemFormat);
        Check(authorities, $"PCMK_ca_file {files.Authority} cannot be read");
        if (authorities == 0) throw new RemoteRefusedException($"PCMK_ca_file {files.Authority} holds no certificate in PEM format");
        if (files.Revocations is { } list)
        {
            Check(GnuTls.LoadRevocations(_handle, list, GnuTls.PemFormat), $"PCMK_crl_file {list} cannot be read");
        }

        var loaded = GnuTls.LoadIdentity(_handle, files.Certificate, files.Key, GnuTls.PemFormat);
        Check(loaded, $"PCMK_cert_file {files.Certificate} or PCMK_key_file {files.Key} cannot be read");
    }
}
