using System.Collections.Concurrent;
using System.Globalization;
using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using System.Web;
using Mainstay.Hosts.Trust;

namespace Mainstay.Cli.Tests.HostWork;

/// <summary>Stands in for a node agent on the loopback interface. It records calls and gives prepared answers.</summary>
internal sealed class RecordingAgent : IDisposable
{
    private const string LengthHeader = "Content-Length:";

    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly CancellationTokenSource _end = new();
    private readonly X509Certificate2 _certificate;
    private readonly SslServerAuthenticationOptions _options = new();

    public RecordingAgent()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest("CN=agent", key, HashAlgorithmName.SHA256);
        _certificate = request.CreateSelfSigned(DateTimeOffset.UnixEpoch, DateTimeOffset.UnixEpoch.AddYears(100));
        _options.ServerCertificateContext = SslStreamCertificateContext.Create(_certificate, [], offline: true);
        _listener.Start();
        _ = ServeAsync();
    }

    public string Answer { get; set; } = "{}";

    /// <summary>The answers to the calls that contain a text. Null stands for a call that the host does not know.</summary>
    public Dictionary<string, string?> Answers { get; } = new(StringComparer.Ordinal);

    /// <summary>Each call as its path, followed by its decoded form.</summary>
    public ConcurrentQueue<string> Calls { get; } = new();

    /// <summary>Runs before a call is answered, so that it can change the answers.</summary>
    public Action<string>? OnCall { get; set; }

    public KnownHost As(string name) => new(name, "127.0.0.1", ((IPEndPoint)_listener.LocalEndpoint).Port, "token");

    public void Dispose()
    {
        _end.Cancel();
        _listener.Dispose();
        _end.Dispose();
        _certificate.Dispose();
    }

    private async Task ServeAsync()
    {
        var token = _end.Token;
        while (!token.IsCancellationRequested)
        {
            using var client = await _listener.AcceptTcpClientAsync(token);
            client.NoDelay = true;
            await using var tls = new SslStream(client.GetStream());
            await tls.AuthenticateAsServerAsync(_options, token);
            var call = await ReadCallAsync(tls, token);
            Calls.Enqueue(call);
            OnCall?.Invoke(call);
            var matching = Answers.Where(entry => call.Contains(entry.Key, StringComparison.Ordinal));
            var body = matching.Select(entry => entry.Value).FirstOrDefault(Answer);
            var status = body is null ? "404 Not Found" : "200 OK";
            var response = $"HTTP/1.1 {status}\r\nConnection: close\r\n{LengthHeader} {body?.Length ?? 0}\r\n\r\n{body}";
            await tls.WriteAsync(Encoding.ASCII.GetBytes(response), token);
        }
    }

    private static async Task<string> ReadCallAsync(Stream stream, CancellationToken token)
    {
        using var reader = new StreamReader(stream, leaveOpen: true);
        var path = (await reader.ReadLineAsync(token))!.Split(' ')[1];
        var length = 0;
        while (await reader.ReadLineAsync(token) is { Length: > 0 } header)
        {
            if (!header.StartsWith(LengthHeader, StringComparison.OrdinalIgnoreCase)) continue;
            length = int.Parse(header[LengthHeader.Length..], CultureInfo.InvariantCulture);
        }

        if (length == 0) return path;
        var form = new char[length];
        await reader.ReadBlockAsync(form, token);
        return $"{path} {HttpUtility.UrlDecode(new string(form))}";
    }
}
