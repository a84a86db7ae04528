using System.Diagnostics;
using Mainstay.Testing;

namespace Mainstay.Platform.Tests;

public sealed class DurableFileTests : IDisposable
{
    private const UnixFileMode GroupReads = FileWriteOptions.OwnerOnly | UnixFileMode.GroupRead;

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory();
    private readonly byte[] _content = "new"u8.ToArray();
    private readonly string _file;

    public DurableFileTests()
    {
        _file = PathOf("file");
        File.WriteAllText(_file, "old");
        File.SetUnixFileMode(_file, GroupReads);
    }

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public void A_file_keeps_its_mode_and_a_reader_keeps_the_old_content()
    {
        using var reader = File.OpenText(_file);

        DurableFile.WriteUserFile(_file, "new");

        Assert.Equal("old", reader.ReadToEnd());
        Assert.Equal("new", File.ReadAllText(_file));
        Assert.Equal(GroupReads, File.GetUnixFileMode(_file));
        Assert.Single(_folder.GetFiles());
    }

    [Theory]
    [InlineData("file")]
    [InlineData("missing")]
    public void A_link_stays_a_link(string target)
    {
        File.CreateSymbolicLink(PathOf("link"), target);

        DurableFile.Write(PathOf("link"), _content);

        Assert.Equal(target, new FileInfo(PathOf("link")).LinkTarget);
        Assert.Equal("new", File.ReadAllText(PathOf(target)));
    }

    [Fact]
    public void A_secret_replaces_a_link_and_leaves_its_target_alone()
    {
        File.CreateSymbolicLink(PathOf("link"), "file");

        DurableFile.Write(PathOf("link"), _content, FileWriteOptions.Secret);

        Assert.Equal("old", File.ReadAllText(_file));
        Assert.Equal("new", File.ReadAllText(PathOf("link")));
        Assert.Equal(FileWriteOptions.OwnerOnly, File.GetUnixFileMode(PathOf("link")));
    }

    [Fact]
    [Suite(Suite.Host)]
    public void Root_does_not_give_a_secret_to_the_owner_of_the_old_file()
    {
        Assert.SkipUnless(Environment.IsPrivilegedProcess, "only root can give a file to another user");
        Assert.Equal(0, ProcessRunner.RunInteractive(new ProcessStartInfo("chown", ["65534:65534", _file])));

        DurableFile.Write(_file, _content, FileWriteOptions.Secret);

        Assert.Equal(0u, FileStatus.Of(_file).Owner);
    }

    [Fact]
    public void A_relative_link_in_a_linked_folder_leads_to_the_right_file()
    {
        _folder.CreateSubdirectory("a/b/c");
        Directory.CreateSymbolicLink(PathOf("a/short"), "b/c");
        File.WriteAllText(PathOf("a/b/file"), "old");
        File.CreateSymbolicLink(PathOf("a/b/c/link"), "../file");

        DurableFile.Write(PathOf("a/short/link"), _content);

        Assert.Equal("new", File.ReadAllText(PathOf("a/b/file")));
    }

    [Fact]
    public void A_secret_does_not_pass_through_a_temporary_file_that_was_there()
    {
        File.WriteAllText(_file + ".tmp", "");
        using var reader = File.OpenText(_file + ".tmp");

        DurableFile.Write(_file, _content);

        Assert.Empty(reader.ReadToEnd());
        Assert.Equal(FileWriteOptions.OwnerOnly, File.GetUnixFileMode(_file));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void An_old_temporary_file_is_removed_unless_it_may_be_the_users(bool isUserPath)
    {
        File.WriteAllText(_file + ".tmp", "");
        File.SetLastWriteTimeUtc(_file + ".tmp", DateTime.UnixEpoch);

        DurableFile.Write(_file, _content, new FileWriteOptions { IsUserPath = isUserPath });

        Assert.Equal(isUserPath, File.Exists(_file + ".tmp"));
    }

    [Fact]
    public void Two_writers_do_not_mix_their_contents()
    {
        DurableFile.Write(_file, _content, new FileWriteOptions { Verify = _ => DurableFile.Write(_file, new byte[10]) });

        Assert.Equal("new", File.ReadAllText(_file));
        Assert.Single(_folder.GetFiles());
    }

    [Fact]
    public void A_failure_leaves_the_old_file_and_nothing_else()
    {
        var failing = new FileWriteOptions { Verify = _ => throw new InvalidDataException() };

        Assert.Throws<InvalidDataException>(() => DurableFile.Write(_file, _content, failing));
        Assert.Throws<IOException>(() => DurableFile.Write(_file, _content, new FileWriteOptions { Overwrites = false }));

        Assert.Equal("old", File.ReadAllText(_file));
        Assert.Single(_folder.GetFiles());
    }

    [Theory]
    [InlineData(false, false, 65534u)]
    [InlineData(false, true, 65534u)]
    [InlineData(true, false, 65534u)]
    [InlineData(true, true, 0u)]
    [Suite(Suite.Host)]
    public void Root_keeps_the_owner_except_for_a_stated_mode_in_a_public_folder(bool hasMode, bool isPublic, uint owner)
    {
        Assert.SkipUnless(Environment.IsPrivilegedProcess, "only root can give a file to another user");
        Assert.Equal(0, ProcessRunner.RunInteractive(new ProcessStartInfo("chown", ["65534:65534", _file])));
        if (isPublic) _folder.UnixFileMode |= UnixFileMode.OtherWrite | UnixFileMode.StickyBit;

        if (hasMode) DurableFile.Write(_file, _content);
        else DurableFile.WriteUserFile(_file, "new");

        Assert.Equal(owner, FileStatus.Of(_file).Owner);
        Assert.Equal(owner, FileStatus.Of(_file).Group);
    }

    private string PathOf(string name) => Path.Combine(_folder.FullName, name);
}
