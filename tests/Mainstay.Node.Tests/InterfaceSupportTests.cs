using System.Net;
using Mainstay.Api;
using Mainstay.Hosts.Calls;
using Mainstay.Hosts.Trust;
using Mainstay.Reports;
using Microsoft.Extensions.Time.Testing;

namespace Mainstay.Node.Tests;

/// <summary>What the node agent does for the web interface, beside forwarding its pages.</summary>
public sealed class InterfaceSupportTests : IAsyncLifetime
{
    // Nothing in these tests calls the provider.
    private static readonly OpenIdProvider s_provider = new("https://provider.invalid", "cluster", "secret");
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("support-");
    private readonly FakeTimeProvider _clock = new();
    private readonly TestNode _node;

    public InterfaceSupportTests() => _node = new TestNode(_folder.FullName, "a", new TestAccounts(), _clock);

    private Credentials Credentials => new(_node.Paths, _clock);

    private OpenIdSettings Settings => new(_node.Paths, _clock);

    public async ValueTask InitializeAsync() => await _node.StartAsync();

    public async ValueTask DisposeAsync()
    {
        await _node.DisposeAsync();
        _folder.Delete(recursive: true);
    }

    [Fact]
    public async Task A_browser_without_TLS_is_sent_to_https()
    {
        using var http = new HttpClient(new SocketsHttpHandler { AllowAutoRedirect = false, UseProxy = false });
        using var answer = await http.GetAsync(new Uri($"http://127.0.0.1:{_node.Port}/api/v1/openapi.json"));
        Assert.Equal((HttpStatusCode.TemporaryRedirect, _node.Address + "/"), (answer.StatusCode, answer.Headers.Location!.AbsoluteUri));
    }

    [Fact]
    public async Task A_session_from_the_provider_follows_the_roles_of_its_groups_and_gets_no_token()
    {
        Settings.Set(s_provider);
        Credentials.SetRole("openid:ops", "admin");
        Credentials.SetRole("openid:staff", "viewer");
        Credentials.SetRole("group:other", "admin");
        var grant = new TokenView("openid:hacluster", "openid:hacluster", "admin", ApiScopes.All, Expires: null);
        var secret = Credentials.AddSession(grant, new VouchedUser(s_provider.Issuer, "hacluster", ["staff", "ops", "other"]), "").Secret!;
        Task<SessionView> WhoAsync() => _node.AskAsync<SessionView>(secret, "GET", "/session");

        Assert.Equal("admin", (await WhoAsync()).Role);
        Assert.Equal("******", Assert.Single(await _node.AskAsync<IReadOnlyList<OpenIdProvider>>(secret, "GET", "/openid")).ClientSecret);
        await Assert.ThrowsAsync<ApiException>(() => _node.AskAsync<SharedChange>(secret, "POST", "/tokens", """{"name":"t","role":"viewer"}"""));
        _node.HasAcls = true;
        foreach (var route in new[] { "/openid", "/incidents/acknowledgements" })
        {
            var refusal = await Assert.ThrowsAsync<ApiException>(() => _node.AskAsync<SharedChange>(secret, "POST", route, "{}"));
            Assert.Equal(ApiCodes.AclDenied, refusal.Problem.Code);
        }

        Credentials.SetRole("openid:ops", role: null);
        Assert.Equal([ApiScopes.Read], (await WhoAsync()).Scopes);
        Settings.Set(s_provider with { Issuer = "https://other.invalid" });
        Assert.Equal(ApiCodes.NotSignedIn, (await Assert.ThrowsAsync<ApiException>(WhoAsync)).Problem.Code);
    }

    [Fact]
    public async Task A_code_that_this_browser_has_not_asked_for_is_not_redeemed()
    {
        Settings.Set(s_provider);
        var cookie = ("Cookie", "__Host-mainstay-openid=" + OpenIdAttempt.Create().Cookie);
        var answer = await _node.SendAsync("GET", OpenIdProvider.ReturnPath + "?code=c&state=other", null, cookie);
        Assert.Equal("/ui/sign-in?failed=provider-failed", answer.Headers["Location"]);
    }

    [Fact]
    public void The_stored_secret_goes_only_to_its_own_provider()
    {
        Settings.Set(s_provider);
        Assert.Equal(s_provider, Settings.Unmask(Settings.Masked[0]));
        Assert.Throws<ApiException>(() => Settings.Unmask(Settings.Masked[0] with { Issuer = "https://other.invalid" }));
    }

    [Fact]
    public void An_acknowledgement_covers_its_incident_on_every_node_and_no_later_one()
    {
        var now = _clock.GetUtcNow().ToUnixTimeMilliseconds();
        var book = new Acknowledgements(_node.Paths, _clock);
        Assert.Throws<ApiException>(() => book.Add(new IncidentAcknowledgement("a", now + 1)));
        book.Add(new IncidentAcknowledgement("a", now, "b"));

        var stored = Assert.Single(book.All);
        var incident = new IncidentView(IncidentKinds.NodeLost, IncidentStates.Open, "b", Message.Verbatim(""), now, null, [], [], []);
        Assert.True(stored.Covers(incident, "a"));
        Assert.True(stored.Covers(incident with { Detected = now + 40 }, "c"));
        Assert.False(stored.Covers(incident with { Detected = now + 40 }, "a"));
        Assert.False(stored.Covers(incident with { Node = "c" }, "a"));
    }

    [Fact]
    public void The_lines_of_the_journal_and_of_the_daemons_own_files_get_their_times()
    {
        var newYear = new DateTimeOffset(new DateTime(2030, 1, 1, 12, 0, 0, DateTimeKind.Local));
        const string Log = """
            2029-12-31T10:00:00+0100 a mainstay-manager[7]: journal
            2029-12-31 10:00:01.500 manager
            Dec 31 10:00:02.250 ring
              continued
            """;
        static long Local(int second, int milliseconds) =>
            new DateTimeOffset(new DateTime(2029, 12, 31, 10, 0, second, milliseconds, DateTimeKind.Local)).ToUnixTimeMilliseconds();
        var journal = new DateTimeOffset(2029, 12, 31, 9, 0, 0, TimeSpan.Zero).ToUnixTimeMilliseconds();
        Assert.Equal(
            [(journal, "journal"), (Local(1, 500), "manager"), (Local(2, 250), "ring"), (Local(2, 250), "  continued")],
            LogCall.Parse(Log, "a", "daemon", newYear).Select(line => (line.Time!.Value, line.Text)));
    }

    [Theory]
    [InlineData(HostNeedKind.FreeAddress, "127.0.0.1", "need-address-taken")]
    [InlineData(HostNeedKind.FreeAddress, "127.9.9.9", "need-address-fits")]
    [InlineData(HostNeedKind.FreeAddress, "240.0.0.1", "need-address-foreign")]
    [InlineData(HostNeedKind.FreeAddress, "10.77.0.999", "need-address-invalid")]
    [InlineData(HostNeedKind.Program, "nothing env", "need-program-installed")]
    [InlineData(HostNeedKind.Program, "nothing", "need-program-missing")]
    [InlineData(HostNeedKind.NotInFstab, "/srv/my data/", "need-fstab-listed")]
    [InlineData(HostNeedKind.NotInFstab, "/srv/old", "need-fstab-free")]
    public void A_host_says_what_it_lacks(HostNeedKind kind, string subject, string code)
    {
        File.WriteAllText(_node.Paths.InEtc("fstab"), "#/dev/a /srv/old ext4\n/dev/b\t/srv/my\\040data ext4 defaults 0 2\n");
        Assert.Equal(code, NeedsCall.Check(_node.Paths, new HostNeed(kind, subject)).Finding.Code);
    }
}
