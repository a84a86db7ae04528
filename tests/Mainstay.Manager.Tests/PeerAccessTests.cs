using System.Diagnostics;
using Mainstay.Manager.Api;
using Mainstay.Platform;

namespace Mainstay.Manager.Tests;

/// <summary>Who may use the API, by what the kernel and the host's user directory say.</summary>
public sealed class PeerAccessTests
{
    private const uint OwnUser = 500;

    private sealed class FakeDirectory : IUserDirectory
    {
        public List<DirectoryUser> Users { get; } =
        [
            new(102, "hacluster", 105), new(1000, "joe", 1000), new(1001, "ann", 105), new(1002, "eve", 1000), new(9000, "hacluster", 1000),
        ];

        public ManualResetEventSlim? Silence { get; init; }

        public DirectoryUser? FindUser(uint id)
        {
            Silence?.Wait();
            if (id == 6666) throw new IOException("the directory server is down");
            return Users.Find(user => user.Id == id);
        }

        public DirectoryUser? FindUser(string name) => Users.Find(user => user.Name == name);

        public IReadOnlyList<uint> GroupsOf(DirectoryUser user) => user.Name == "joe" ? [user.Group, 105, 7777] : [user.Group];

        public string? FindGroupName(uint id) => id switch { 105 => "haclient", 1000 => "users", _ => null };
    }

    private static async Task<ApiCaller?> IdentifyAsync(uint user, uint group = 1000)
    {
        using var access = new PeerAccess(new FakeDirectory(), OwnUser);
        return await access.IdentifyAsync(user, group, TestContext.Current.CancellationToken);
    }

    [Fact]
    public async Task Root_hacluster_and_the_managers_own_user_are_privileged()
    {
        Assert.Equal(("root", true), await IdentifyAsync(0) is { } root ? (root.Name, root.IsPrivileged) : default);
        Assert.Equal(("hacluster", true), await IdentifyAsync(102) is { } daemon ? (daemon.Name, daemon.IsPrivileged) : default);
        Assert.True((await IdentifyAsync(OwnUser))!.IsPrivileged);
        Assert.Null((await IdentifyAsync(0))!.User);
    }

    [Fact]
    public async Task Members_of_haclient_are_let_in_with_the_names_of_their_groups()
    {
        var joe = (await IdentifyAsync(1000))!;
        Assert.Equal("joe", joe.User!.Name);
        Assert.Equal(["haclient", "users"], joe.User.Groups);
        Assert.Equal(["haclient"], (await IdentifyAsync(1001, 105))!.Groups);
        Assert.Equal(["haclient", "users"], (await IdentifyAsync(1002, 105))!.Groups);
        Assert.Equal("#4711", (await IdentifyAsync(4711, 105))!.Name);
    }

    [Fact]
    public async Task Others_are_turned_away()
    {
        Assert.Null(await IdentifyAsync(1002));
        Assert.Null(await IdentifyAsync(4711));
    }

    [Fact]
    public async Task A_second_hacluster_with_another_number_has_no_privileges()
    {
        Assert.Null(await IdentifyAsync(9000));
        var member = (await IdentifyAsync(9000, 105))!;
        Assert.False(member.IsPrivileged);
        Assert.Equal("#9000", member.Name);
    }

    [Fact]
    public async Task A_directory_that_fails_is_no_proof_that_there_is_no_such_user() =>
        Assert.Contains("server is down", (await Assert.ThrowsAsync<IOException>(() => IdentifyAsync(6666))).Message, StringComparison.Ordinal);

    [Fact]
    public async Task A_directory_that_does_not_answer_keeps_root_from_nothing()
    {
        using var silence = new ManualResetEventSlim();
        using var access = new PeerAccess(new FakeDirectory { Silence = silence }, OwnUser);
        using var patience = new CancellationTokenSource();
        var waiting = Enumerable.Range(0, 10).Select(_ => access.IdentifyAsync(1000, 1000, patience.Token)).ToList();
        Assert.True((await access.IdentifyAsync(0, 0, TestContext.Current.CancellationToken))!.IsPrivileged);
        Assert.DoesNotContain(waiting, task => task.IsCompleted);
        silence.Set();
        Assert.All(await Task.WhenAll(waiting), caller => Assert.Equal("joe", caller!.Name));
    }

    [Fact]
    public async Task Acting_for_a_user_gives_the_rights_of_that_user_and_no_more()
    {
        using var access = new PeerAccess(new FakeDirectory(), OwnUser);
        var token = TestContext.Current.CancellationToken;
        Assert.Equal(["haclient", "users"], (await access.ActAsAsync("joe", token)).User!.Groups);
        Assert.Empty((await access.ActAsAsync("nobody-knows", token)).User!.Groups);
        Assert.True((await access.ActAsAsync("hacluster", token)).IsPrivileged);
    }

    [Fact]
    public void The_hosts_directory_knows_users_and_groups_as_id_does()
    {
        var directory = new SystemUserDirectory();
        foreach (var name in File.ReadLines("/etc/passwd").Select(line => line.Split(':')[0]).Distinct())
        {
            var user = directory.FindUser(name)!;
            Assert.Equal(Ask("id", "-u", name), $"{user.Id}");
            Assert.Equal(
                Ask("id", "-G", name).Split(' ').Order(), directory.GroupsOf(user).Distinct().Select(group => $"{group}").Order());
        }

        Assert.Equal("root", directory.FindUser(0)!.Name);
        Assert.Equal("root", directory.FindGroupName(0));
        Assert.Null(directory.FindUser("no such user"));
        Assert.Null(directory.FindUser(4_000_000_123));
        Assert.Null(directory.FindGroupName(4_000_000_123));
    }

    private static string Ask(string program, params string[] arguments)
    {
        using var process = Process.Start(new ProcessStartInfo(program, arguments) { RedirectStandardOutput = true, UseShellExecute = false })!;
        var answer = process.StandardOutput.ReadToEnd();
        process.WaitForExit();
        return answer.Trim();
    }
}
