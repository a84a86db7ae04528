using System.Diagnostics;
using Mainstay.Databases.Local;
using Mainstay.Testing;

namespace Mainstay.Databases.Tests;

/// <summary>The keeper runs as root, and must not lend its rights to the server's user.</summary>
[Suite(Suite.Host)]
public sealed class ServerUserTests : IDisposable
{
    private readonly string _database = $"test{Environment.ProcessId}";

    /// <summary>The folder for temporary files would not do, because every user can write there.</summary>
    private readonly string _root = $"/run/mainstay-test-{Guid.NewGuid():N}";

    private readonly ServerUser _user;

    public ServerUserTests()
    {
        Assert.SkipUnless(Environment.IsPrivilegedProcess, "needs root");
        _user = new ServerUser("nobody", _database);
        KeeperTool.Run(KeeperTool.Prepare("install", "-d", "-m", "755", _root, $"{_root}/system"));
        _user.CreateFolder($"{_root}/data");
    }

    public void Dispose() => Directory.Delete(_root, recursive: true);

    [Fact]
    public void A_new_folder_belongs_to_the_user() => Assert.True(_user.Owns($"{_root}/data"));

    [Fact]
    public void A_link_in_the_users_folder_gives_it_no_folder_of_root()
    {
        File.CreateSymbolicLink($"{_root}/data/link", $"{_root}/system");

        Assert.Throws<KeeperException>(() => _user.CreateFolder($"{_root}/data/link/spare"));
        Assert.Empty(Directory.GetFileSystemEntries($"{_root}/system"));
    }

    [Fact]
    public void The_user_controls_a_path_that_leads_into_its_folder()
    {
        Directory.CreateDirectory($"{_root}/data/inner");
        File.CreateSymbolicLink($"{_root}/system/link", $"{_root}/data/inner");

        Assert.True(_user.Controls($"{_root}/system/link/spare"));
        Assert.False(_user.Controls($"{_root}/system/spare"));
    }

    [Fact]
    public void A_file_is_read_with_the_users_rights()
    {
        var file = $"{_root}/system/secret";
        File.WriteAllText(file, "tiger");
        File.SetUnixFileMode(file, UnixFileMode.UserRead);

        Assert.Throws<KeeperException>(() => _user.ReadFile(file));
        _user.TakeOver(file);
        Assert.Equal("tiger", _user.ReadFile(file));
    }

    [Theory]
    [InlineData("nobody", true)]
    [InlineData("daemon", false)]
    public void Another_user_cannot_pass_a_process_off_as_a_job(string owner, bool isJob)
    {
        // The script ends when its input is closed.
        using var process = Process.Start(new ServerUser(owner, _database).Script("echo ready; read -r line"))!;
        using var input = process.StandardInput;

        Assert.Equal("ready", process.StandardOutput.ReadLine());
        Assert.Equal(isJob, _user.Jobs().Exists(job => job.Pid == process.Id));
    }
}
