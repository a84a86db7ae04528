using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Mainstay.Hosts.Setup;

namespace Mainstay.Cli.Tests.Guided;

/// <summary>The checks of a port, a certificate and a command.</summary>
public sealed class ServiceCheckTests : IDisposable
{
    private const int Seconds = 120;

    private static readonly DateTimeOffset s_past = new(2020, 1, 1, 0, 0, 0, TimeSpan.Zero);

    private readonly TcpListener _server = new(IPAddress.Loopback, 0);

    public ServiceCheckTests() => _server.Start();

    private int Port => ((IPEndPoint)_server.LocalEndpoint).Port;

    public void Dispose() => _server.Dispose();

    [Fact]
    public async Task An_open_port_is_an_answer() =>
        Assert.Null((await new UrlCheck($"tcp://shop.invalid:{Port}", "127.0.0.1", Seconds).RunAsync(TimeProvider.System)).Problem);

    [Fact]
    public async Task An_expired_certificate_is_an_answer_and_its_end_is_known()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest("CN=shop", key, HashAlgorithmName.SHA256);
        using var certificate = request.CreateSelfSigned(s_past, s_past.AddDays(9));
        var check = new UrlCheck($"tls://127.0.0.1:{Port}", Address: null, Seconds);

        var verdict = check.RunAsync(TimeProvider.System);
        await using var first = await ShakeHandsAsync(certificate);
        Assert.Null((await verdict).Problem);

        var life = check.ReadCertificateAsync(TimeProvider.System);
        await using var second = await ShakeHandsAsync(certificate);
        Assert.Equal(s_past.AddDays(9), (await life)?.End);
    }

    [Theory]
    [InlineData(90, 60, false)]
    [InlineData(90, 77, true)]
    [InlineData(90, 91, true)]
    [InlineData(6, 4, false)]
    [InlineData(6, 5, true)]
    public void A_certificate_ends_soon_when_its_renewal_is_overdue(int days, int age, bool endsSoon) =>
        Assert.Equal(endsSoon, new CertificateLife(s_past, s_past.AddDays(days)).EndsSoon(s_past.AddDays(age)));

    [Fact]
    public async Task A_command_gets_the_address() => Assert.Null(
        (await new CommandCheck("test $MAINSTAY_ADDRESS = 192.0.2.10", "192.0.2.10", Seconds).RunAsync(TimeProvider.System)).Problem);

    [Fact]
    public async Task A_missing_program_says_nothing_about_the_server() =>
        Assert.True((await new CommandCheck("/nonexistent/check", Address: null, Seconds).RunAsync(TimeProvider.System)).IsUnknown);

    private async Task<SslStream> ShakeHandsAsync(X509Certificate2 certificate)
    {
        using var limit = new CancellationTokenSource(TimeSpan.FromSeconds(Seconds));
        var stream = new SslStream(new NetworkStream(await _server.AcceptSocketAsync(limit.Token), ownsSocket: true));
        await stream.AuthenticateAsServerAsync(new SslServerAuthenticationOptions { ServerCertificate = certificate }, limit.Token);
        return stream;
    }
}
