using Mainstay.Hosts;
using Mainstay.Platform;
using Mainstay.Testing;

namespace Mainstay.Cli.Tests.HostWork;

public sealed class HostFileTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory();

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    [Suite(Suite.Host)]
    public void An_edited_file_keeps_its_owner_and_mode_in_a_public_folder()
    {
        Assert.SkipUnless(Environment.IsPrivilegedProcess, "only root can give a file to another user");
        HostProgram.Require("chmod", "1777", _folder.FullName);
        var file = Path.Combine(_folder.FullName, "corosync.conf");
        HostFile.Write(file, "old");
        HostProgram.Require("chown", "65534", file);

        HostFile.WriteUserFile(file, "new"u8.ToArray());

        Assert.Equal("new", File.ReadAllText(file));
        Assert.Equal(65534u, FileStatus.Of(file).Owner);
        Assert.Equal(HostFile.Private, FileStatus.Of(file).Mode);
    }
}
