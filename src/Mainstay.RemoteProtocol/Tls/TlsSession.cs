using System.Buffers;
using System.Runtime.InteropServices;

namespace Mainstay.RemoteProtocol;

/// <summary>
/// One end of a TLS connection that works only on memory, so it never blocks. The caller supplies the received bytes
/// and sends the output. It is not thread-safe.
/// </summary>
internal sealed unsafe class TlsSession : IDisposable
{
    private const int RecordSizeMax = 16 * 1024;
    private const int TryAgainErrno = 11;

    private readonly TlsCredentials _credentials = new();
    private readonly List<byte[]> _output = [];
    private ReadOnlyMemory<byte> _input;
    private GCHandle _self;
    private nint _session;

    /// <exception cref="RemoteRefusedException">The library, a file or a setting cannot be used.</exception>
    public TlsSession(RemoteSettings settings, bool isServer)
    {
        try
        {
            Check(GnuTls.Init(out _session, (isServer ? GnuTls.Server : GnuTls.Client) | GnuTls.NonBlocking | GnuTls.NoTickets));
            _self = GCHandle.Alloc(this);
            GnuTls.SetTransport(_session, GCHandle.ToIntPtr(_self));
            GnuTls.SetReader(_session, &Read);
            GnuTls.SetWriter(_session, &Write);
            GnuTls.SetHandshakeTimeout(_session, 0);
            _credentials.Apply(_session, settings, isServer, &GiveKey);
        }
        catch (DllNotFoundException missing)
        {
            throw new RemoteRefusedException($"{GnuTls.Library} is not installed: install the package libgnutls30 or gnutls", missing);
        }
        catch
        {
            Dispose();
            throw;
        }
    }

    /// <summary>Goes on with the handshake. Bytes that follow its end are kept for <see cref="Decrypt"/>.</summary>
    /// <returns>Whether the handshake is complete.</returns>
    public bool Handshake(ReadOnlyMemory<byte> received)
    {
        _input = received;
        while (true)
        {
            var result = GnuTls.Handshake(_session);
            if (result >= 0) return true;
            Check(result);
            if (_input.IsEmpty) return false;
        }
    }

    /// <summary>Decrypts the bytes, and any that were left over from the handshake.</summary>
    /// <returns>False if the peer has closed the session.</returns>
    public bool Decrypt(ReadOnlyMemory<byte> received, Action<ReadOnlySpan<byte>> take)
    {
        if (!received.IsEmpty) _input = received;
        var plain = ArrayPool<byte>.Shared.Rent(RecordSizeMax);
        try
        {
            while (true)
            {
                int result;
                fixed (byte* bytes = plain) result = (int)GnuTls.Receive(_session, bytes, RecordSizeMax);
                if (result == 0) return false;
                if (result > 0) take(plain.AsSpan(0, result));
                Check(result);
                if (result < 0 && _input.IsEmpty) return true;
            }
        }
        finally
        {
            ArrayPool<byte>.Shared.Return(plain);
        }
    }

    /// <summary>Encrypts the bytes into records that hold nothing else.</summary>
    public void Encrypt(ReadOnlySpan<byte> plain)
    {
        while (!plain.IsEmpty)
        {
            int sent;
            fixed (byte* bytes = plain) sent = (int)GnuTls.Send(_session, bytes, (nuint)plain.Length);
            if (sent < 0) throw new IOException($"TLS: {GnuTls.Describe(sent)}");
            plain = plain[sent..];
        }
    }

    /// <summary>Tells the peer that nothing more will come.</summary>
    public void SendGoodbye() => _ = GnuTls.Bye(_session, GnuTls.CloseWriting);

    /// <summary>Removes and returns the bytes that are to be sent.</summary>
    public byte[] TakeOutput()
    {
        var bytes = new byte[_output.Sum(part => part.Length)];
        var offset = 0;
        foreach (var part in _output)
        {
            part.CopyTo(bytes, offset);
            offset += part.Length;
        }

        _output.Clear();
        return bytes;
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        if (_session != 0) GnuTls.Deinit(_session);
        _session = 0;
        _credentials.Dispose();
        if (_self.IsAllocated) _self.Free();
    }

    private static void Check(int result)
    {
        if (result < 0 && GnuTls.IsFatal(result) != 0) throw new IOException($"TLS: {GnuTls.Describe(result)}");
    }

    private static TlsSession Of(nint transport) => (TlsSession)GCHandle.FromIntPtr(transport).Target!;

    [UnmanagedCallersOnly]
    private static nint Read(nint transport, byte* target, nuint room)
    {
        var self = Of(transport);
        if (self._input.IsEmpty)
        {
            GnuTls.SetTransportError(self._session, TryAgainErrno);
            return -1;
        }

        var count = (int)Math.Min(room, (nuint)self._input.Length);
        self._input.Span[..count].CopyTo(new Span<byte>(target, count));
        self._input = self._input[count..];
        return count;
    }

    [UnmanagedCallersOnly]
    private static nint Write(nint transport, byte* source, nuint length)
    {
        Of(transport)._output.Add(new ReadOnlySpan<byte>(source, (int)length).ToArray());
        return (nint)length;
    }

    // The client's identity is ignored, as in Pacemaker 2.1 and 3.0.0, because there is only one key.
    [UnmanagedCallersOnly]
    private static int GiveKey(nint session, byte* identity, GnuTls.Datum* key)
    {
        Of(GnuTls.GetTransport(session))._credentials.CopyKey(key);
        return 0;
    }
}
