using System.Net;
using System.Text.Json.Nodes;
using Mainstay.Hosts;
using Mainstay.Hosts.Calls;
using Mainstay.Hosts.Trust;
using Mainstay.Reports;
using Microsoft.Extensions.Time.Testing;

namespace Mainstay.Node.Tests;

/// <summary>A real agent on a loopback port, with a folder and users of its own.</summary>
public sealed class NodeServerTests : IAsyncLifetime, IAccounts
{
    private const string Conf = "totem {\ncluster_name: c\n}\n";
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("node-");
    private readonly FakeTimeProvider _clock = new();
    private readonly StringWriter _log = new();
    private readonly HashSet<string> _members = ["hacluster", "joe"];
    private readonly HostPaths _paths;
    private readonly NodeServer _server;

    public NodeServerTests()
    {
        _paths = new HostPaths($"{_folder}/etc/corosync.conf", $"{_folder}/state", $"{_folder}/run", "here");
        var settings = new AgentSettings(_paths, name => name switch { "PCSD_PORT" => "0", "PCSD_BIND_ADDR" => "127.0.0.1", _ => null });
        _server = new NodeServer(new LocalHost(_paths), settings, this, _clock, _log);
    }

    public async ValueTask InitializeAsync() => await _server.StartAsync();

    public async ValueTask DisposeAsync()
    {
        await _server.DisposeAsync();
        await _log.DisposeAsync();
        _folder.Delete(recursive: true);
    }

    AccountVerdict IAccounts.Authenticate(string user, string password, string source) =>
        password == "a b&c=ü" ? AccountVerdict.Good : AccountVerdict.WrongPassword;

    AccountVerdict IAccounts.CheckAccount(string user, string source) => AccountVerdict.Good;

    IReadOnlyCollection<string> IAccounts.GroupsOf(string user) => _members.Contains(user.ToLowerInvariant()) ? ["haclient"] : ["users"];

    string? IAccounts.NameOf(string user) => user.ToLowerInvariant();

    string? IAccounts.PasswordStampOf(string user) => null;

    [Fact]
    public void A_login_takes_the_password_and_the_group_and_ends_with_the_membership()
    {
        var token = LogIn("JOE");
        Assert.Equal("joe", new IssuedTokens(_paths, _clock).UserOf(token));
        Assert.Equal("", LogIn("stranger\nlogin of root"));
        Assert.Equal("", Call(null, HostCall.Of("auth", ("username", "joe"), ("password", "wrong"))));
        Assert.Contains("failed login of user 'stranger login of root'", _log.ToString());
        Assert.Equal("""{"success":true}""", Call(token, HostCall.Of("check_auth")));
        _members.Remove("joe");
        Assert.All([token, null, "", "unknown"], one => Assert.Equal(HostLayer.Login, Refusal(one, HostCall.Of("check_auth")).Layer));
    }

    [Theory]
    [InlineData("cluster_destroy")]
    [InlineData("set_corosync_conf")]
    [InlineData("set_certs")]
    [InlineData("set_sbd_config")]
    [InlineData("known_hosts_change")]
    [InlineData("get_cluster_known_hosts")]
    [InlineData("get_configs")]
    [InlineData("config_restore")]
    [InlineData("booth_get_config")]
    [InlineData("qdevice_net_sign_node_certificate")]
    [InlineData("mainstay_set_metrics")]
    [InlineData("mainstay_run")]
    [InlineData("mainstay_put_path")]
    [InlineData("mainstay_get_path")]
    [InlineData("mainstay_get_report")]
    [InlineData("put_file")]
    [InlineData("remove_file")]
    public void Files_keys_and_tokens_need_full_access(string name)
    {
        var call = Put("corosync_authkey", "AAAA") with { Name = name };
        Assert.Equal(HostLayer.Permission, Refusal(LogIn("joe"), call).Layer);
        Assert.Equal(HostLayer.Permission, Refusal(LogIn("joe") + ";CIB_user=hacluster", call).Layer);
        Assert.Equal(HostLayer.Permission, Refusal(LogIn("hacluster") + "; path=;CIB_user=joe;CIB_user_groups=aGFjbGllbnQ=", call).Layer);
        Assert.False(File.Exists(_paths.RingKey));
    }

    [Fact]
    public void Who_may_grant_cannot_grant_full_access()
    {
        const string Settings = """{"permissions":{"local_cluster":[{"type":"user","name":"joe","allow":["read"]}]}}""";
        var joe = LogIn("joe");
        Assert.Equal(HostLayer.Permission, Refusal(joe, Put("pcs_settings_conf", Settings.Replace("read", "full"))).Layer);
        Assert.Contains("written", Call(joe, Put("pcs_settings_conf", Settings)));
        Assert.Contains("services", Call(joe, HostCall.Of("check_host")));
        Assert.Equal(HostLayer.Permission, Refusal(joe, HostCall.Of("cluster_stop")).Layer);
        HostFile.Write(_paths.CorosyncConf, "totem {\nkey: secret\n}\n");
        Assert.Equal(HostLayer.Permission, Refusal(joe, HostCall.Of("get_corosync_conf")).Layer);
    }

    [Fact]
    public void An_invitation_works_once_and_until_its_end()
    {
        var tokens = new IssuedTokens(_paths, _clock);
        var (first, second) = (tokens.Invite(TimeSpan.FromMinutes(1)), tokens.Invite(TimeSpan.FromMinutes(1)));
        Assert.Equal("hacluster", tokens.UserOf(Join(first)));
        Assert.Equal("theirs", new KnownHosts(_paths.AgentDir).Find("localhost")?.Token);
        Assert.Equal("", Join(first));
        _clock.Advance(TimeSpan.FromMinutes(1));
        Assert.Equal("", Join(second));

        string Join(string secret) =>
            Call(
                null, HostCall.Of("mainstay_join", ("name", "localhost"), ("invitation", secret), ("data_json", """{"token":"theirs"}""")));
    }

    [Fact]
    public void A_guest_that_gives_no_token_replaces_no_known_host()
    {
        var tokens = new IssuedTokens(_paths, _clock);
        var known = new KnownHosts(_paths.AgentDir);
        known.Change([new KnownHost("localhost", "127.0.0.1", Token: "earlier")]);
        var invitation = ("invitation", tokens.Invite(TimeSpan.FromMinutes(1)));
        var guest = ("data_json", """{"token":null}""");

        var token = Call(null, HostCall.Of("mainstay_join", ("name", "localhost"), invitation, guest));

        Assert.Equal("hacluster", tokens.UserOf(token));
        Assert.Equal("earlier", known.Find("localhost")?.Token);
    }

    [Fact]
    public void Nothing_is_sent_to_another_certificate_than_the_pinned_one()
    {
        using var client = new AgentClient(new KnownHost("here", "127.0.0.1", _server.Port, null, "sha256:00"));
        var failure = Assert.Throws<HostException>(() => client.Call(HostCall.Of("auth", ("username", "joe")), TimeSpan.FromMinutes(1)));
        Assert.Contains(new HostCertificate(_paths).Fingerprint(), failure.Message);
        Assert.DoesNotContain("joe", _log.ToString());
    }

    [Fact]
    public void A_claim_keeps_others_off_until_it_lapses()
    {
        var (token, write) = (LogIn("hacluster"), HostCall.Of("set_corosync_conf", ("corosync_conf", Conf)));
        Call(token, HostCall.Of("mainstay_claim", ("purpose", "cluster setup")) with { Origin = "a" });
        Assert.Contains("'cluster setup' from a", Refusal(token, write).Message);
        Assert.Equal("Succeeded", Call(token, write with { Origin = "a" }));
        _clock.Advance(HostClaim.Lease);
        Assert.Equal("Succeeded", Call(token, write with { Origin = "b" }));
    }

    [Theory]
    [InlineData("set_corosync_conf", "corosync_conf", "totem {", "not closed")]
    [InlineData("put_file", "data_json", "{", "not JSON")]
    [InlineData("put_file", "data_json", """{"a":1,"a":2}""", "not JSON")]
    [InlineData("config_restore", "tarball", "BZh9junk", "not an archive")]
    [InlineData("booth_get_config", "name", "../corosync", "not a valid file name")]
    [InlineData("set_certs", "ssl_cert", "x", "'ssl_key' is missing")]
    [InlineData("no_such_call", "a", "b", "404")]
    public void Bad_input_is_named_and_changes_nothing(string name, string field, string value, string expected)
    {
        HostFile.Write(_paths.CorosyncConf, Conf);
        Assert.Contains(expected, Refusal(LogIn("hacluster"), HostCall.Of(name, (field, value))).Message);
        Assert.Equal(Conf, File.ReadAllText(_paths.CorosyncConf));
    }

    [Theory]
    [InlineData("""["cluster","cib","out.xml"]""", "[]")]
    [InlineData("""["cluster","start"]""", """["--corosync_conf=x"]""")]
    [InlineData("""["cluster","start"]""", """["--request-timeout"]""")]
    public void No_relayed_command_can_name_a_file(string words, string options) =>
        Assert.Contains("bad_command", Call(LogIn("hacluster"), HostCall.Of("/run_pcs", ("command", words), ("options", options))));

    [Fact]
    public void A_member_that_was_off_catches_up_and_keeps_what_only_it_knows()
    {
        var late = new HostPaths(_paths.CorosyncConf, $"{_folder}/late", $"{_folder}/late", "late");
        HostFile.Write(_paths.CorosyncConf, Conf + "nodelist {\nnode {\nname: here\n}\n}\n");
        var known = new KnownHosts(late.AgentDir);
        known.Change([new KnownHost("here", "127.0.0.1", _server.Port, LogIn("hacluster"))]);
        HostFile.Write(_paths.OfAgent(KnownHosts.FileName), """{"data_version":99999999999,"known_hosts":{"new":{"token":"t"}}}""");
        Assert.True(new SharedFileCalls(late).CatchUp());
        Assert.Equal(["new", "here"], known.All().Select(host => host.Name));
    }

    [Fact]
    public void The_token_of_the_metrics_is_not_stored_opens_nothing_else_and_ends_with_all_others()
    {
        var tokens = new IssuedTokens(_paths, _clock);
        Assert.False(tokens.ReadsMetrics(""));
        Assert.StartsWith("-----BEGIN CERTIFICATE", Call(LogIn("hacluster"), HostCall.Of("mainstay_set_metrics", ("token", "scraper"))));
        Assert.Equal([true, false, false], new[] { "scraper", "", File.ReadAllText(_paths.MetricsToken) }.Select(tokens.ReadsMetrics));
        Assert.Equal(HostLayer.Login, Refusal("scraper", HostCall.Of("check_auth")).Layer);
        Assert.Equal(HostLayer.Login, Refusal(LogIn("hacluster"), HostCall.Of("/metrics")).Layer);
        tokens.Revoke([]);
        Assert.False(tokens.ReadsMetrics("scraper"));
    }

    [Fact]
    public void Guesses_wait_longer_and_longer_and_other_addresses_do_not()
    {
        var throttle = new LoginThrottle(_clock);
        Assert.Equal(
            [0, 0, 0, 1, 3, 7, 15, null], Enumerable.Range(0, 8).Select(_ => throttle.Admit(IPAddress.Loopback)?.TotalSeconds).ToList());
        Assert.Equal(TimeSpan.Zero, throttle.Admit(IPAddress.IPv6Loopback));
        _clock.Advance(TimeSpan.FromHours(1));
        Assert.Equal(TimeSpan.Zero, throttle.Admit(IPAddress.Loopback));
    }

    [Fact]
    public void A_failure_reaches_another_host_with_its_code_and_category()
    {
        var token = LogIn("hacluster");

        var refusal = Refusal(token, HostCall.Of("cluster_start"));
        var outcome = JsonNode.Parse(Call(token, Put("no_such_type", "")));

        Assert.Equal("ring-configuration-not-found", refusal.Detail.Code);
        Assert.Equal(_paths.CorosyncConf, refusal.Detail.ValueOf("id"));
        Assert.Equal(ReportCategory.NotFound, refusal.Category);
        Assert.NotEqual(Message.VerbatimCode, HostReason.Of(outcome.At("files", "f")).Detail.Code);
    }

    [Fact]
    public async Task A_caller_like_pcs_gets_only_the_members_of_its_protocol()
    {
        using var http = Mainstay.Api.ApiClient.Connect(
            $"https://127.0.0.1:{_server.Port}", [new HostCertificate(_paths).Fingerprint()]);
        using var request = new HttpRequestMessage(HttpMethod.Post, "/remote/put_file");
        request.Content = new StringContent(Put("no_such_type", "").ToForm());
        request.Headers.Add("Cookie", "token=" + LogIn("hacluster"));

        using var answer = await http.SendAsync(request);

        var outcome = JsonNode.Parse(await answer.Content.ReadAsStringAsync()).MembersAt("files", "f");
        Assert.Equal(["code", "message"], outcome.Select(member => member.Key));
    }

    private static HostCall Put(string type, string data) =>
        HostCall.Of(
            "put_file", new JsonObject { ["f"] = new JsonObject { ["type"] = type, ["data"] = data, ["rewrite_existing"] = true } });

    private string LogIn(string user) => Call(null, HostCall.Of("auth", ("username", user), ("password", "a b&c=ü")));

    private HostException Refusal(string? token, HostCall call) => Assert.Throws<HostException>(() => Call(token, call));

    private string Call(string? token, HostCall call)
    {
        using var client = new AgentClient(new KnownHost("here", "127.0.0.1", _server.Port, token));
        return client.Call(call, TimeSpan.FromMinutes(1));
    }
}
