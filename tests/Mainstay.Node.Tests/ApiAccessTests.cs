using System.Net;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Mainstay.Api;
using Mainstay.Hosts;
using Mainstay.Hosts.Trust;
using Microsoft.Extensions.Time.Testing;

namespace Mainstay.Node.Tests;

/// <summary>Who gets into the API of two agents, and with what.</summary>
public sealed class ApiAccessTests : IAsyncLifetime, IAccounts
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("api-");
    private readonly FakeTimeProvider _clock = new();
    private readonly Dictionary<string, string[]> _groups = new() { ["hacluster"] = ["haclient"], ["ann"] = ["haclient", "ops"], ["bob"] = ["users"] };
    private readonly Dictionary<string, string> _stamps = new() { ["hacluster"] = "first", ["ann"] = "first" };
    private readonly TestNode _a;
    private readonly TestNode _b;
    private bool _isDirectoryDown;

    public ApiAccessTests() => (_a, _b) = (new TestNode(_folder.FullName, "a", this, _clock), new TestNode(_folder.FullName, "b", this, _clock));

    public async ValueTask InitializeAsync()
    {
        await Task.WhenAll(_a.StartAsync(), _b.StartAsync());
        await File.WriteAllTextAsync(_a.Paths.CorosyncConf, "totem {\ncluster_name: c\n}\nnodelist {\nnode {\nname: a\nnodeid: 1\nring0_addr: a\n}\nnode {\nname: b\nnodeid: 2\nring0_addr: b\n}\n}\n");
        _a.Trust(_b);
        _b.Trust(_a);
    }

    public async ValueTask DisposeAsync()
    {
        await _a.DisposeAsync();
        await _b.DisposeAsync();
        _folder.Delete(recursive: true);
    }

    AccountVerdict IAccounts.Authenticate(string user, string password, string source) =>
        password == "right" ? AccountVerdict.Good : AccountVerdict.WrongPassword;

    AccountVerdict IAccounts.CheckAccount(string user, string source) => AccountVerdict.Good;

    IReadOnlyCollection<string> IAccounts.GroupsOf(string user) =>
        _isDirectoryDown ? throw new TimeoutException() : _groups.GetValueOrDefault(user.ToLowerInvariant(), []);

    string? IAccounts.NameOf(string user) => user.ToLowerInvariant();

    string? IAccounts.PasswordStampOf(string user) => _stamps.GetValueOrDefault(user);

    [Fact]
    public async Task A_new_password_ends_the_earlier_sessions_of_its_user_on_all_nodes()
    {
        var (old, other) = (await SignInAsync("ann"), await SignInAsync("hacluster"));
        var token = new Credentials(_a.Paths, _clock).AddToken(new TokenRequest("ci", "viewer"), "ann", ApiScopes.All).Secret!;

        _stamps["ann"] = "second";
        var fresh = await SignInAsync("ann");
        Assert.Equal(ApiCodes.NotSignedIn, await RefusalAsync(_a, old));

        new SessionPasswords(_a.Paths, _clock, _stamps.GetValueOrDefault).EndOutdated();
        new SessionPasswords(_b.Paths, _clock, _ => "another salt").EndOutdated();
        new AccessBook(_a.Paths, _clock).Share();
        Assert.Equal(ApiCodes.NotSignedIn, await RefusalAsync(_b, old));
        foreach (var secret in new[] { fresh, other, token }) await _b.AskAsync<SessionView>(secret, "GET", "/session");
    }

    [Fact]
    public async Task Every_operation_but_two_needs_a_caller_and_is_in_the_document()
    {
        var document = JsonNode.Parse((await _a.SendAsync("GET", "/api/v1/openapi.json")).Body)!;
        foreach (var operation in ApiOperation.All)
        {
            Assert.Equal(operation.Name, (string?)document["paths"]![operation.Path]![operation.Method.ToLowerInvariant()]!["operationId"]);
            if (operation.Name is "openapi" or "signIn") continue;
            Assert.Equal(ApiCodes.NotSignedIn, await RefusalAsync(_a, "unknown", operation.Method, operation.Path.Replace("{name}", "v1")));
        }

        var named = Regex.Matches(document.ToJsonString(), "#/components/schemas/(\\w+)").Select(match => match.Groups[1].Value).ToHashSet();
        Assert.Superset(new HashSet<string> { "ClusterView", "ChangeStep", "ApiReport" }, named);
        foreach (var schema in named.Select(name => document["components"]!["schemas"]![name]!))
        {
            if (schema["enum"] is { } choices) Assert.NotEmpty(choices.AsArray());
            else Assert.NotEmpty(schema["properties"]!.AsObject());
        }

        Assert.Equal("""{"notauthorized":"true"}""", (await _a.SendAsync("POST", "/api/v1/resource-create/v1", "{}")).Body);
    }

    [Fact]
    public async Task A_token_of_hacluster_needs_no_look_up_of_groups()
    {
        var token = await TokenAsync(_a, await SignInAsync("hacluster"), """{"name":"ci","role":"viewer"}""");

        _isDirectoryDown = true;

        Assert.Equal(["read"], await ScopesAsync(token));
    }

    [Fact]
    public async Task A_session_holds_on_all_nodes_until_signing_out_its_end_or_leaving_the_group()
    {
        var (first, second, third) = (await SignInAsync("ann"), await SignInAsync("ann"), await SignInAsync("hacluster"));
        Assert.Equal("ann", (await _b.AskAsync<SessionView>(first, "GET", "/session")).User);
        await _b.AskAsync<SharedChange>(first, "DELETE", "/session");
        Assert.Equal(ApiCodes.NotSignedIn, await RefusalAsync(_a, first));

        await _a.AskAsync<SessionView>(second, "GET", "/session");
        _groups["ann"] = ["ops"];
        Assert.Equal(ApiCodes.NotSignedIn, await RefusalAsync(_a, second));

        _clock.Advance(TimeSpan.FromHours(11.9));
        await _b.AskAsync<SessionView>(third, "GET", "/session");
        _clock.Advance(TimeSpan.FromHours(0.2));
        Assert.Equal(ApiCodes.NotSignedIn, await RefusalAsync(_b, third));
        Assert.DoesNotContain(third, await File.ReadAllTextAsync(_a.Paths.AccessBook));
    }

    [Theory]
    [InlineData("""{"method":"password","user":"ann","password":"wrong"}""", 401)]
    [InlineData("""{"method":"password","user":"bob","password":"right"}""", 401)]
    [InlineData("""{"method":"password","user":"ann\u0000x","password":"right"}""", 401)]
    [InlineData("""{"method":"token","token":""}""", 401)]
    [InlineData("""{"method":"oidc"}""", 400)]
    [InlineData("""{"user":"ann"}""", 400)]
    [InlineData("""{"method":"password","usr":"ann"}""", 400)]
    [InlineData("null", 400)]
    [InlineData("{", 400)]
    public async Task Nobody_else_is_signed_in(string body, int status) => Assert.Equal(status, (int)(await _a.SendAsync("POST", "/api/v1/session", body)).Status);

    [Fact]
    public async Task A_role_narrows_or_widens_a_user_and_the_tokens_of_that_user_at_once()
    {
        var (root, ann) = (await SignInAsync("hacluster"), await SignInAsync("ann"));
        Assert.Equal(["read", "operate", "configure", "fence"], await ScopesAsync(ann));
        Assert.Equal(ApiCodes.ScopeMissing, await RefusalAsync(_a, ann, "POST", "/roles", """{"holder":"user:ann","role":"admin"}"""));

        await _a.AskAsync<SharedChange>(root, "POST", "/roles", """{"holder":"group:ops","role":"admin"}""");
        var token = await TokenAsync(_a, ann, """{"name":"ci","role":"admin","scopes":["operate","access"]}""");
        Assert.Equal(["read", "operate", "access"], await ScopesAsync(token));
        Assert.Equal(ApiCodes.ScopeMissing, await RefusalAsync(_a, token, "POST", "/tokens", """{"name":"more","role":"admin"}"""));
        Assert.Equal(ApiCodes.ScopeMissing, await RefusalAsync(_a, token, "POST", "/roles", """{"holder":"user:bob","role":"admin"}"""));

        await _a.AskAsync<SharedChange>(root, "POST", "/roles", """{"holder":"user:ann","role":"viewer"}""");
        Assert.Equal(["read"], await ScopesAsync(ann));
        Assert.Equal(["read"], await ScopesAsync(token));
    }

    [Fact]
    public async Task A_role_holds_however_the_name_is_spelt_and_only_a_whole_admin_deletes_it()
    {
        var root = await SignInAsync("hacluster");
        await _a.AskAsync<SharedChange>(root, "POST", "/roles", """{"holder":"user:ann","role":"viewer"}""");
        Assert.Equal(["read"], await ScopesAsync(await SignInAsync("ANN")));

        // The one other spelling that every host takes is the number.
        await _a.AskAsync<SharedChange>(root, "POST", "/roles", """{"holder":"group:0","role":"viewer"}""");
        Assert.Equal(["group:root", "user:ann"], (await _a.AskAsync<IReadOnlyList<RoleView>>(root, "GET", "/roles")).Select(role => role.Holder));

        var clerk = await TokenAsync(_a, root, """{"name":"clerk","role":"admin","scopes":["access"]}""");
        Assert.Equal(ApiCodes.ScopeMissing, await RefusalAsync(_a, clerk, "DELETE", "/roles/user:ann"));
        await _a.AskAsync<SharedChange>(root, "DELETE", "/roles/user:ann");
        Assert.Contains("configure", await ScopesAsync(await SignInAsync("Ann")));
    }

    [Fact]
    public async Task A_node_that_was_off_does_not_let_in_a_withdrawn_token_and_its_own_changes_are_kept()
    {
        var root = await SignInAsync("hacluster");
        var old = await TokenAsync(_a, root, """{"name":"old","role":"viewer"}""");
        var session = (await _a.AskAsync<SessionView>("x", "POST", "/session", $$"""{"method":"token","token":"{{old}}"}""")).Secret!;
        await _b.DisposeAsync();
        Assert.Equal("b", Assert.Single((await _a.AskAsync<SharedChange>(root, "DELETE", "/tokens/old")).Reports).Parameters["node"]);
        var own = new Hosts.Trust.Credentials(_b.Paths, _clock).AddToken(new TokenRequest("own", "viewer"), "hacluster", ApiScopes.All).Secret!;

        await _b.StartAsync();
        Assert.Equal(ApiCodes.NotSignedIn, await RefusalAsync(_b, old));
        Assert.Equal(ApiCodes.NotSignedIn, await RefusalAsync(_b, session));
        Assert.Equal("own", (await _a.AskAsync<SessionView>(own, "GET", "/session")).Name);
    }

    [Fact]
    public async Task The_audit_log_has_changes_and_refusals_of_all_nodes_and_no_secret()
    {
        var root = await SignInAsync("hacluster");
        var token = await TokenAsync(_b, root, """{"name":"ci","role":"viewer","lifetimeDays":1}""");
        _clock.Advance(TimeSpan.FromSeconds(1));
        await RefusalAsync(_a, token, "DELETE", "/tokens/ci");
        await _a.SendAsync("POST", "/api/v1/session", """{"method":"password","user":"my-password","password":""}""");
        var entries = await _a.AskAsync<IReadOnlyList<AuditEntry>>(root, "GET", "/audit");
        Assert.Equal(
            ["a  sign in by password not-signed-in", "a ci DELETE /api/v1/tokens/ci scope-missing", "a hacluster sign in by password succeeded", "b hacluster POST /api/v1/tokens ci: read succeeded"],
            entries.Select(one => $"{one.Node} {one.Caller} {one.Action} {one.Outcome}"));
        _clock.Advance(TimeSpan.FromDays(1));
        Assert.Equal(ApiCodes.NotSignedIn, await RefusalAsync(_a, token));
    }

    [Theory]
    [InlineData("DELETE", "/api/v1/session", "https://elsewhere.invalid")]
    [InlineData("DELETE", "/api/v1/session", "https://127.0.0.1:1")]
    [InlineData("DELETE", "/api/v1/session", "null")]
    [InlineData("DELETE", "/api/v1/session", "")]
    [InlineData("POST", "/api/v1/session", "https://elsewhere.invalid")]
    [InlineData("POST", "/ui/_blazor/negotiate", "https://elsewhere.invalid")]
    [InlineData("GET", "/ui/_blazor", "https://elsewhere.invalid")]
    public async Task A_page_of_another_site_cannot_use_the_cookie(string method, string path, string origin)
    {
        var signedIn = await _a.SendAsync("POST", "/api/v1/session", "method=password&user=ann&password=right", ("Origin", _a.Address));
        Assert.Matches("^__Host-mainstay=\\w{40}; path=/; secure; samesite=lax; httponly$", signedIn.Headers["Set-Cookie"]);
        var cookie = ("Cookie", signedIn.Headers["Set-Cookie"].Split(';')[0]);
        Assert.Equal(HttpStatusCode.Forbidden, (await _a.SendAsync(method, path, null, cookie, ("Origin", origin), ("Upgrade", "websocket"))).Status);
        Assert.Equal(HttpStatusCode.OK, (await _a.SendAsync("DELETE", "/api/v1/session", null, cookie, ("Origin", _a.Address))).Status);
    }

    [Theory]
    [InlineData("/")]
    [InlineData("/ui/resources")]
    [InlineData("/ui/_blazor")]
    [InlineData("/ui/assets/..%2fresources")]
    public async Task Pages_are_for_who_is_signed_in_and_can_be_switched_off(string path)
    {
        var answer = await _a.SendAsync("GET", path);
        Assert.Equal("/ui/sign-in", answer.Headers["Location"]);
        Assert.StartsWith("default-src 'self';", answer.Headers["Content-Security-Policy"]);
        _a.Settings["PCSD_DISABLE_GUI"] = "true";
        Assert.Equal(HttpStatusCode.NotFound, (await _a.SendAsync("GET", path)).Status);
    }

    [Fact]
    public async Task Another_cluster_is_added_with_its_certificate_and_a_token_that_only_reads()
    {
        var root = await SignInAsync("hacluster");
        var viewer = await TokenAsync(_b, root, """{"name":"v","role":"viewer"}""");
        string Link(string token, string fingerprint) => ContractJson.Write(new ClusterLink("other", [_b.Address], [fingerprint], token));
        Assert.Equal(ApiCodes.InvalidRequest, await RefusalAsync(_a, root, "POST", "/clusters", Link(root, _b.Fingerprint)));
        Assert.Equal(ApiCodes.InvalidRequest, await RefusalAsync(_a, root, "POST", "/clusters", Link("unknown", _b.Fingerprint)));
        var stranger = await Assert.ThrowsAsync<ApiException>(() => _a.AskAsync<SharedChange>(root, "POST", "/clusters", Link(viewer, _a.Fingerprint)));
        Assert.Contains(_b.Fingerprint, stranger.Message);
        await _a.AskAsync<SharedChange>(root, "POST", "/clusters", Link(viewer, _b.Fingerprint));
        await _b.AskAsync<SharedChange>(root, "DELETE", "/clusters/other");
        Assert.Equal(ApiCodes.NotFound, await RefusalAsync(_a, root, "DELETE", "/clusters/other"));
    }

    [Fact]
    public async Task A_host_that_leaves_its_cluster_forgets_the_tokens()
    {
        var root = await SignInAsync("hacluster");
        HostFile.Write(Path.Combine(_b.Paths.CibDir, "cib.xml"), "<cib/>");
        new LocalHost(_b.Paths).Destroy(keepsCopy: false);
        Assert.Equal(ApiCodes.NotSignedIn, await RefusalAsync(_b, root));
    }

    private static async Task<string> RefusalAsync(TestNode node, string secret, string method = "GET", string path = "/session", string? body = null) =>
        (await Assert.ThrowsAsync<ApiException>(() => node.AskAsync<string>(secret, method, path, body))).Problem.Code;

    private static async Task<string> TokenAsync(TestNode node, string secret, string request) =>
        (await node.AskAsync<SharedChange>(secret, "POST", "/tokens", request)).Token!.Secret!;

    private async Task<IReadOnlyList<string>> ScopesAsync(string secret) => (await _b.AskAsync<SessionView>(secret, "GET", "/session")).Scopes;

    private async Task<string> SignInAsync(string user) =>
        (await _a.AskAsync<SessionView>("x", "POST", "/session", ContractJson.Write(new SignInRequest("password", user, "right")))).Secret!;
}
