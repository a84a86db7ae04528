using System.Buffers.Binary;
using System.Diagnostics.CodeAnalysis;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;

namespace Mainstay.Databases.Servers.MySql;

/// <summary>
/// The connection over which MariaDB's backup travels. It uses TLS with a certificate for one offer. Each side proves that it knows
/// the database's password and sees that certificate, so nobody can sit between them.
/// </summary>
internal sealed class BackupChannel : IDisposable
{
    public const int FrameBytesMax = 64 * 1024;

    private static readonly TimeSpan s_loginLimit = TimeSpan.FromSeconds(10);

    private readonly SslStream _stream;

    public BackupChannel(Socket socket)
    {
        socket.SetSocketOption(SocketOptionLevel.Socket, SocketOptionName.KeepAlive, true);
        socket.SetSocketOption(SocketOptionLevel.Tcp, SocketOptionName.TcpKeepAliveTime, 5);
        socket.SetSocketOption(SocketOptionLevel.Tcp, SocketOptionName.TcpKeepAliveInterval, 2);
        _stream = new SslStream(new NetworkStream(socket, ownsSocket: true));
    }

    private byte[] Buffer => field ??= new byte[FrameBytesMax];

    public static X509Certificate2 NewCertificate()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var now = DateTimeOffset.UtcNow;
        return new CertificateRequest("CN=mainstay-database", key, HashAlgorithmName.SHA256).CreateSelfSigned(now, now.AddDays(1));
    }

    public async Task AcceptAsync(X509Certificate2 certificate, string password, CancellationToken cancellation)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        limit.CancelAfter(s_loginLimit);
        await _stream.AuthenticateAsServerAsync(new SslServerAuthenticationOptions { ServerCertificate = certificate }, limit.Token);
        await ExpectAsync(Proof("receiver", certificate, password), limit.Token);
        await _stream.WriteAsync(Proof("sender", certificate, password), limit.Token);
    }

    [SuppressMessage("Security", "CA5359", Justification = "The sender's proof vouches for its certificate.")]
    [SuppressMessage("Security", "MA0039", Justification = "The sender's proof vouches for its certificate.")]
    public async Task LogInAsync(string password, CancellationToken cancellation)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        limit.CancelAfter(s_loginLimit);
        var options = new SslClientAuthenticationOptions
        {
            RemoteCertificateValidationCallback = (_, certificate, _, _) => certificate is not null,
            CertificateChainPolicy = new X509ChainPolicy
            {
                TrustMode = X509ChainTrustMode.CustomRootTrust,
                RevocationMode = X509RevocationMode.NoCheck,
                DisableCertificateDownloads = true,
            },
        };
        await _stream.AuthenticateAsClientAsync(options, limit.Token);
        await _stream.WriteAsync(Proof("receiver", _stream.RemoteCertificate!, password), limit.Token);
        await ExpectAsync(Proof("sender", _stream.RemoteCertificate!, password), limit.Token);
    }

    public Task WriteTextAsync(string text, CancellationToken cancellation) => WriteAsync(Encoding.UTF8.GetBytes(text), cancellation);

    public async Task<string> ReadTextAsync(CancellationToken cancellation) =>
        Encoding.UTF8.GetString((await ReadAsync(cancellation)).Span);

    /// <summary>Sends a stream. An empty frame marks its end, so that a broken connection cannot pass for a whole backup.</summary>
    public async Task SendAsync(Stream source, CancellationToken cancellation)
    {
        int length;
        do
        {
            length = await source.ReadAsync(Buffer, cancellation);
            await WriteAsync(Buffer.AsMemory(0, length), cancellation);
        }
        while (length > 0);
    }

    public async Task ReceiveAsync(Stream target, CancellationToken cancellation)
    {
        while (await ReadAsync(cancellation) is { IsEmpty: false } frame) await target.WriteAsync(frame, cancellation);
    }

    public void Dispose() => _stream.Dispose();

    private static byte[] Proof(string role, X509Certificate certificate, string password) => HMACSHA256.HashData(
        Encoding.UTF8.GetBytes(password), Encoding.UTF8.GetBytes($"{role} {certificate.GetCertHashString(HashAlgorithmName.SHA256)}"));

    private async Task ExpectAsync(byte[] proof, CancellationToken cancellation)
    {
        var given = new byte[proof.Length];
        await _stream.ReadExactlyAsync(given, cancellation);
        if (!CryptographicOperations.FixedTimeEquals(given, proof)) throw new AuthenticationException("the peer serves another database");
    }

    private async Task WriteAsync(ReadOnlyMemory<byte> frame, CancellationToken cancellation)
    {
        var header = new byte[sizeof(int)];
        BinaryPrimitives.WriteInt32BigEndian(header, frame.Length);
        await _stream.WriteAsync(header, cancellation);
        if (!frame.IsEmpty) await _stream.WriteAsync(frame, cancellation);
    }

    private async Task<ReadOnlyMemory<byte>> ReadAsync(CancellationToken cancellation)
    {
        await _stream.ReadExactlyAsync(Buffer.AsMemory(0, sizeof(int)), cancellation);
        var length = BinaryPrimitives.ReadInt32BigEndian(Buffer);
        if (length is < 0 or > FrameBytesMax) throw new IOException($"a frame of the backup has {length} bytes");
        await _stream.ReadExactlyAsync(Buffer.AsMemory(0, length), cancellation);
        return Buffer.AsMemory(0, length);
    }
}
