using System.Net;
using Mainstay.Api;
using Mainstay.Hosts;
using Mainstay.Hosts.Trust;
using Mainstay.Reports;
using Microsoft.Extensions.Time.Testing;

namespace Mainstay.Node.Tests;

/// <summary>Sessions and tokens when the account, or the disk, is not in order.</summary>
public sealed class AccountTests : IAsyncLifetime
{
    private static readonly AccountVerdict s_locked = new(AccountState.Refused, Message.Verbatim("the account is locked"));
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("account-");
    private readonly FakeTimeProvider _clock = new();
    private readonly TestAccounts _accounts = new();
    private readonly TestNode _node;

    public AccountTests() => _node = new TestNode(_folder.FullName, "a", _accounts, _clock);

    private Credentials Credentials => new(_node.Paths, _clock);

    private IEnumerable<string> Audit =>
        new AuditLog(_node.Paths, _clock).Own().Select(entry => $"{entry.Caller}: {entry.Action}: {entry.Outcome}");

    public async ValueTask InitializeAsync() => await _node.StartAsync();

    public async ValueTask DisposeAsync()
    {
        await _node.DisposeAsync();
        _folder.Delete(recursive: true);
    }

    [Theory]
    [InlineData("ann", nameof(AccountState.Refused), false, false)]
    [InlineData("ann", nameof(AccountState.Unknown), false, false)]
    [InlineData("ann", nameof(AccountState.PasswordExpired), true, true)]
    [InlineData("hacluster", nameof(AccountState.Refused), false, true)]
    public async Task Sessions_and_tokens_follow_the_account(string user, string state, bool hasSession, bool hasTokens)
    {
        var session = await SignInAsync(user);
        var apiToken = Credentials.AddToken(new TokenRequest("ci", "viewer"), user, ApiScopes.All).Secret!;
        var pcsdToken = new IssuedTokens(_node.Paths, _clock).Issue(user);
        Assert.True(await IsKnownAsync(session));

        _accounts.Verdicts[user] = new AccountVerdict(Enum.Parse<AccountState>(state), Message.Verbatim("why"));
        _clock.Advance(TimeSpan.FromSeconds(5));
        Assert.Equal(hasSession, await IsKnownAsync(session));
        Assert.Equal(hasTokens, await IsKnownAsync(apiToken));
        var check = await _node.SendAsync("GET", "/remote/check_auth", null, ("Cookie", "token=" + pcsdToken));
        Assert.Equal(hasTokens, check.Status == HttpStatusCode.OK);
        Assert.Equal(hasSession ? 0 : 1,
            Audit.Count(line => line == $"{user}: use a session or token: why: not-signed-in"));
    }

    [Fact]
    public async Task Only_who_knows_the_password_is_told_why_and_PAM_is_told_the_address()
    {
        _accounts.Verdicts["ann"] = new AccountVerdict(AccountState.PasswordExpired, Message.Verbatim("too old"));
        var told = await Assert.ThrowsAsync<ApiException>(() => SignInAsync("ann"));
        Assert.Equal(SignInReasons.PasswordExpired, told.Problem.Reports[0].Parameters["reason"]);
        Assert.Equal("127.0.0.1", _accounts.Source);

        _accounts.Verdicts["ann"] = s_locked with { State = AccountState.WrongPassword };
        Assert.DoesNotContain("locked", (await Assert.ThrowsAsync<ApiException>(() => SignInAsync("ann"))).Message);
        Assert.Equal(
            [
                "ann: sign in by password: too old: not-signed-in",
                "ann: sign in by password: the account is locked: not-signed-in",
            ],
            Audit);
    }

    [Fact]
    public async Task A_disk_that_takes_nothing_allows_sessions_and_withdrawals_by_other_members_but_no_new_token()
    {
        HostFile.Write(_node.Paths.CorosyncConf, "totem {\ncluster_name: c\n}\n");
        var old = Credentials.AddToken(new TokenRequest("old", "viewer"), "hacluster", ApiScopes.All).Secret!;
        var other = new Credentials(_node.Paths with { StateDir = $"{_folder}/b", RunDir = $"{_folder}/b" }, _clock);
        other.Book.Exchange(Credentials.Book.Exchange(new()));
        other.RemoveToken("old");

        // No new content can be written while a folder has the temporary name.
        var obstacle = Directory.CreateDirectory(_node.Paths.AccessBook + ".tmp");
        var session = await SignInAsync("hacluster");
        Credentials.Book.Exchange(other.Book.Exchange(new()));
        Assert.True(await IsKnownAsync(session));
        Assert.False(await IsKnownAsync(old));
        Assert.Throws<HostException>(() =>
            Credentials.AddToken(new TokenRequest("new", "viewer"), "ann", ApiScopes.All));
        Assert.Empty(Credentials.Tokens);

        // The next write saves everything, so the run folder may be lost.
        obstacle.Delete();
        Credentials.SetRole("user:ann", "viewer");
        var rebooted = new Credentials(_node.Paths with { RunDir = $"{_folder}/empty" }, _clock);
        Assert.NotNull(rebooted.Find(session));
        Assert.Null(rebooted.Find(old));
    }

    [Fact]
    public async Task What_release_0_2_0_stored_still_lets_in()
    {
        // The digest is that of the secret 'stored'.
        HostFile.Write(_node.Paths.AccessBook, """
            {"secret/87b04e58961f9a99d853d4046a0b5b793e7c3e4bbd21f5aca8fb17c20cdb1d8b":
                {"time": 1, "end": null, "value": {"session": true, "token": null, "source": "10.0.0.1", "grant":
                    {"name": "ann", "user": "ann", "role": "admin", "scopes": ["read", "operate"], "expires": null,
                     "secret": null}}},
             "role/group:haclient": {"time": 1, "end": null, "value": "viewer"}}
            """);
        var view = await _node.AskAsync<SessionView>("stored", "GET", "/session");
        Assert.Equal("ann viewer read", $"{view.User} {view.Role} {string.Join(' ', view.Scopes)}");
    }

    [Fact]
    public void Half_a_line_in_the_audit_log_does_not_spoil_the_next_entry()
    {
        HostFile.Write(_node.Paths.OfAgent("audit.log"), """{"time":1,"no""");
        new AuditLog(_node.Paths, _clock).Add("ann", "local", "cluster_stop", "running");
        Assert.Equal(["ann: cluster_stop: running"], Audit);
    }

    private async Task<bool> IsKnownAsync(string secret)
    {
        var answer = await _node.SendAsync("GET", "/api/v1/session", null, ("Authorization", "Bearer " + secret));
        return answer.Status == HttpStatusCode.OK;
    }

    private async Task<string> SignInAsync(string user)
    {
        var request = ContractJson.Write(new SignInRequest("password", user, TestAccounts.Password));
        return (await _node.AskAsync<SessionView>("x", "POST", "/session", request)).Secret!;
    }
}
