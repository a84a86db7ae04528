using Mainstay.Operations.ServiceFiles;
using Mainstay.Operations.ServiceFiles.Host;

namespace Mainstay.Cli.Tests.ServiceFiles;

public sealed class ProvenFilesTests : IDisposable
{
    private static readonly DateTimeOffset s_start = DateTimeOffset.UnixEpoch.AddDays(1);

    private readonly SampleFiles _files = new();
    private ProvenFiles _record = new("first", new Dictionary<string, string>());

    private List<FileEntry> Files => ProvenFiles.ReadAtStart(_files.Look(), []);

    [Theory]
    [InlineData("main.conf", "port 2", true)]
    [InlineData("main.conf", "# a remark\nport 1", false)]
    [InlineData("more.conf", "port 2", true)]
    [InlineData("tls.pem", "another certificate", true)]
    [InlineData("index.html", "news", false)]
    [InlineData("main.conf.bak", "port 0", false)]
    public void A_start_proves_only_the_settings_that_it_has_read(string name, string text, bool isUnproven)
    {
        _files.Write("main.conf", "port 1");
        Assert.Empty(Look(changedAfter: -60));

        var path = _files.Write(name, text);

        Assert.Equal(isUnproven ? [path] : [], Look(changedAfter: 60));
    }

    [Fact]
    public void A_removed_file_is_unproven_until_it_is_back()
    {
        var path = _files.Write("main.conf", "port 1");
        Look(changedAfter: -60);
        File.Delete(path);
        Assert.Equal([path], Look(changedAfter: 60));

        _files.Write("main.conf", "port 1");

        Assert.Empty(Look(changedAfter: 120));
    }

    [Fact]
    public void An_edit_before_the_first_look_is_unproven_until_a_test_has_passed()
    {
        var path = _files.Write("main.conf", "port 1");
        Assert.Equal([path], Look(changedAfter: 60));

        _record = _record.Proving(Files);

        Assert.Empty(Look(changedAfter: 60));
    }

    [Fact]
    public void A_file_that_the_start_itself_writes_is_proven()
    {
        _files.Write("generated.conf", "port 1");

        Assert.Empty(Look(changedAfter: 1));
    }

    [Theory]
    [InlineData("/usr/sbin/knotc conf-check", true)]
    [InlineData("/usr/sbin/shopd -t", true)]
    [InlineData("/usr/bin/install -t /run/shop key", false)]
    [InlineData("/usr/sbin/shopd --reload", false)]
    public void A_unit_names_the_test_of_its_server(string command, bool isTest) =>
        Assert.Equal(isTest, ServerTests.IsTest([.. command.Split(' ')], ["/usr/sbin/shopd"]));

    [Theory]
    [InlineData("root", 0b110_100_100, true)]
    [InlineData("root", 0b110_110_100, false)]
    [InlineData("shop", 0b110_100_100, false)]
    public void A_regular_check_tests_only_what_root_has_written(string owner, int mode, bool isTested)
    {
        var file = new FileEntry("/etc/shop.env", EntryKind.File, new FileRights(owner, "shop", (UnixFileMode)mode), "digest");

        Assert.Equal(isTested, FileProof.IsOnlyRoots(file));
    }

    public void Dispose() => _files.Dispose();

    private List<string> Look(int changedAfter)
    {
        _record = _record.With(Files, s_start, _ => s_start.AddSeconds(changedAfter));
        return _record.Unproven(Files, Path.Exists);
    }
}
