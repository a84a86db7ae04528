using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text.Json.Nodes;
using Mainstay.Api;
using Mainstay.Hosts;
using Mainstay.Hosts.Trust;
using Mainstay.Testing;
using Microsoft.Extensions.Time.Testing;

namespace Mainstay.Node.Tests;

/// <summary>Certificates that change and end, and the settings of TLS.</summary>
[Suite(Suite.Long)]
public sealed class CertificateTests : IAsyncDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("tls-");
    private readonly DateTimeOffset _now = new(2030, 1, 1, 0, 0, 0, TimeSpan.Zero);
    private readonly TestNode _node;
    private readonly HostCertificate _certificate;

    public CertificateTests()
    {
        _node = new TestNode(_folder.FullName, "a", new TestAccounts(), new FakeTimeProvider());
        _certificate = new HostCertificate(_node.Paths);
    }

    public async ValueTask DisposeAsync()
    {
        await _node.DisposeAsync();
        _folder.Delete(recursive: true);
    }

    [Fact]
    public async Task Clients_follow_renewals_with_new_keys_but_not_a_new_installation()
    {
        await _node.StartAsync();
        var first = _node.Fingerprint;
        OverwriteFiles(daysLeft: 90);
        Assert.Equal(Fingerprint(pinned: first), _node.Fingerprint);

        // A client that was away has missed one.
        OverwriteFiles(daysLeft: 90);
        Assert.Equal(Fingerprint(pinned: first), _node.Fingerprint);
        using var http = ApiClient.Connect(_node.Address, [first]);
        Assert.Contains("paths", await new ApiClient(http, "x").SendAsync(HttpMethod.Get, "/openapi.json"));

        var last = _node.Fingerprint;
        File.Delete(_node.Paths.OfAgent("pcsd.history"));
        OverwriteFiles(daysLeft: 90);
        Assert.Equal(HostLayer.Tls, Assert.Throws<HostException>(() => Fingerprint(pinned: last)).Layer);
    }

    [Fact]
    public void A_link_counts_only_with_the_signature_of_the_pinned_certificate()
    {
        using var pinned = Make(daysLeft: 90);
        using var other = Make(daysLeft: 90);
        string[] pins = [HostCertificate.FingerprintOf(pinned)];
        var link = CertificateSuccession.Link(pinned, "next");
        Assert.True(CertificateSuccession.Leads($"[{link}]", pins, "next"));
        Assert.False(CertificateSuccession.Leads($"[{link}]", pins, "another"));

        var foreign = CertificateSuccession.Link(other, "another");
        Assert.False(CertificateSuccession.Leads($"[{link},{foreign}]", pins, "another"));
        foreign["certificate"] = JsonValue.Create((string?)link["certificate"]);
        link["next"] = "another";
        Assert.All(
            [$"[{foreign}]", $"[{link}]", "", "{}", "[null]", "[1]", """[{"certificate":"?"}]"""],
            links => Assert.False(CertificateSuccession.Leads(links, pins, "another")));
    }

    [Fact]
    public void An_expired_certificate_is_not_installed()
    {
        var before = _certificate.Fingerprint();
        using var expired = Make(daysLeft: -1);
        var refusal = Assert.Throws<HostException>(
            () => _certificate.Replace(expired.ExportCertificatePem(), KeyOf(expired), _now));
        Assert.Contains("expired on 2029-12-31", refusal.Message);
        Assert.Equal(before, _certificate.Fingerprint());
    }

    [Theory]
    [InlineData(20, null)]
    [InlineData(10, "expires on 2030-01-11")]
    [InlineData(-1, "expired on 2029-12-31")]
    [InlineData(100, "is not valid before")]
    public void A_certificate_of_the_site_is_reported_and_never_renewed(int daysLeft, string? problem)
    {
        OverwriteFiles(daysLeft);
        Assert.False(_certificate.RenewIfDue(_now));
        if (problem is null) Assert.Null(_certificate.Problem(_now));
        else Assert.Contains(problem, _certificate.Problem(_now)?.Text);
    }

    [Fact]
    public void The_own_certificate_is_renewed_before_its_end()
    {
        using var first = _certificate.Load();
        var end = new DateTimeOffset(first.NotAfter);
        Assert.False(_certificate.RenewIfDue(end.AddDays(-31)));
        Assert.True(_certificate.RenewIfDue(end.AddDays(-29)));
        Assert.Null(_certificate.Problem(end.AddYears(9)));
        Assert.True(CertificateSuccession.Leads(
            _certificate.Succession().ToJsonString(), [HostCertificate.FingerprintOf(first)],
                _certificate.Fingerprint()));
        Assert.True(_certificate.RenewIfDue(end.AddYears(10)));
    }

    [Theory]
    [InlineData(11)]
    [InlineData(-11)]
    public void A_renewal_under_a_wrong_clock_is_valid_under_both_clocks(int years)
    {
        Assert.True(_certificate.RenewIfDue(_now.AddYears(years)));

        Assert.Null(_certificate.Problem(_now.AddYears(years)));
        Assert.Null(_certificate.Problem(_now));
        Assert.False(_certificate.RenewIfDue(_now));
    }

    [Fact]
    public async Task The_cipher_list_and_the_versions_of_pcsd_hold()
    {
        _node.Settings["PCSD_SSL_CIPHERS"] = "ECDHE+AESGCM:!AES256:@STRENGTH";
        _node.Settings["PCSD_SSL_OPTIONS"] = "OP_NO_COMPRESSION,OP_NO_TLSv1_3";
        await _node.StartAsync();
        using var client = new TcpClient();
        await client.ConnectAsync("127.0.0.1", _node.Port);
        await using var tls = new SslStream(client.GetStream());
        await tls.AuthenticateAsClientAsync(new SslClientAuthenticationOptions
        {
            TargetHost = "a",
            RemoteCertificateValidationCallback = (_, shown, _, _) =>
                HostCertificate.FingerprintOf(shown!) == _node.Fingerprint,
        });
        Assert.Equal(nameof(SslProtocols.Tls12), tls.SslProtocol.ToString());
        Assert.Equal(TlsCipherSuite.TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256, tls.NegotiatedCipherSuite);
    }

    [Theory]
    [InlineData("PCSD_SSL_CIPHERS", "NO-SUCH-CIPHER")]
    [InlineData("PCSD_SSL_OPTIONS", "OP_NO_TLSv1_2,OP_NO_TLSv1_3")]
    public async Task A_setting_that_leaves_nothing_is_named(string name, string value)
    {
        _node.Settings[name] = value;
        Assert.StartsWith(name, (await Assert.ThrowsAsync<HostException>(_node.StartAsync)).Message);
    }

    private static string KeyOf(X509Certificate2 certificate)
    {
        using var key = certificate.GetRSAPrivateKey()!;
        return key.ExportPkcs8PrivateKeyPem();
    }

    private X509Certificate2 Make(int daysLeft)
    {
        using var key = RSA.Create(2048);
        var request = new CertificateRequest("CN=a", key, HashAlgorithmName.SHA256, RSASignaturePadding.Pkcs1);
        return request.CreateSelfSigned(_now.AddDays(daysLeft - 90), _now.AddDays(daysLeft));
    }

    // This is how certmonger does it: the agent is not asked.
    private void OverwriteFiles(int daysLeft)
    {
        using var renewed = Make(daysLeft);
        HostFile.Write(_certificate.KeyFile, KeyOf(renewed));
        HostFile.Write(_certificate.CertificateFile, renewed.ExportCertificatePem());
    }

    private string? Fingerprint(string pinned)
    {
        var token = new IssuedTokens(_node.Paths, TimeProvider.System).Issue("hacluster");
        using var client = new AgentClient(new KnownHost("a", "127.0.0.1", _node.Port, token, pinned));
        client.Call(HostCall.Of("check_auth"), TimeSpan.FromMinutes(1));
        return client.Fingerprint;
    }
}
