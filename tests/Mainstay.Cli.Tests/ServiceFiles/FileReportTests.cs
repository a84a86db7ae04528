using Mainstay.Hosts;
using Mainstay.Operations.ServiceFiles;
using Mainstay.Operations.ServiceFiles.Host;
using Mainstay.Platform;

namespace Mainstay.Cli.Tests.ServiceFiles;

public sealed class FileReportTests : IDisposable
{
    private readonly SampleFiles _files = new();

    [Fact]
    public void A_check_reads_only_the_files_that_have_changed()
    {
        foreach (var number in Enumerable.Range(0, 50)) _files.Write($"site-{number}.conf", $"listen {number}");
        Assert.Equal(50, Check().Reads);
        var (before, reads) = Check();
        Assert.Equal(0, reads);

        // The size and the time of the file stay as they were.
        var path = _files["site-7.conf"];
        var old = FileStatus.Of(path);
        while (FileStatus.Of(path).Changed == old.Changed) File.WriteAllText(path, "listen 8");
        File.SetLastWriteTimeUtc(path, old.Modified.UtcDateTime);
        (var after, reads) = Check();

        Assert.Equal(1, reads);
        Assert.Equal(path, Assert.Single(FileChange.Between(before.Entries, after.Entries)).Path);

        (FileSnapshot Snapshot, int Reads) Check()
        {
            var cache = _files.NewCache(new LaterClock());
            var snapshot = FileInventory.Take(_files.List, cache);
            cache.Save();
            return (snapshot, cache.ReadCount);
        }
    }

    [Fact]
    public void A_node_knows_its_edits_until_all_nodes_agree_on_them()
    {
        var path = _files.Write("main.conf", "port 1");
        Assert.Null(_files.Report().Edited);
        Note();
        _files.Write("main.conf", "# remark\nport 1");
        Assert.Empty(_files.Report().Edited!);

        _files.Write("main.conf", "port 2");
        Note();
        Assert.Equal([path], _files.Report().Edited);

        Note(path);
        Assert.Empty(_files.Report().Edited!);

        void Note(params string[] agreed) => new FileReporter(_files.Store, _files.NewCache(), TimeProvider.System)
            .Note(new FileAgreement("shop", _files.List, _files.Look().Fingerprint(), agreed));
    }

    [Fact]
    public void Too_many_bytes_are_refused_before_they_are_read()
    {
        using (var file = File.Create(_files["image"])) file.SetLength(FileList.BytesMax + 1);
        var cache = _files.NewCache();

        Assert.Equal("files-too-many", Assert.Throws<HostException>(() => FileInventory.Take(_files.List, cache)).Detail.Code);
        Assert.Equal(0, cache.ReadCount);
    }

    [Fact]
    public void A_node_is_behind_until_it_has_the_named_sync()
    {
        _files.Sync(_files.Remember());
        var id = _files.Store.Read().Synced!.Revision.Id;

        Assert.Empty(SyncMarks.ServicesBehind(_files.Paths.StateDir, [$"shop/{id}", null, "garbage"]));
        Assert.Equal(["shop"], SyncMarks.ServicesBehind(_files.Paths.StateDir, ["shop/later"]));
    }

    [Theory]
    [InlineData("requirepass hunter2", "hunter2")]
    [InlineData("PrivateKey = abc/def", "abc/def")]
    [InlineData("  \"api_token\": \"t0k\",", "t0k")]
    [InlineData("url = postgres://shop:hunter2@db/shop", "hunter2")]
    [InlineData("anna:$6$salt$hash", "hash")]
    [InlineData("x AAAAC3NzaC1lZDI1NTE5AAAAIOMqqnkV", "AAAAC3")]
    [InlineData("title \u001b[2J", "\u001b")]
    public void A_difference_shows_no_secret(string line, string secret) =>
        Assert.DoesNotContain(secret, ShownText.Hide(line)!, StringComparison.Ordinal);

    [Fact]
    public void A_difference_shows_settings_but_no_key_and_no_private_list()
    {
        _files.Write("main.conf", "ssl_certificate_key /etc/shop/tls.key;", HostFile.Private);
        _files.Write("passwords", "anna hunter2", HostFile.Private);
        _files.Write("tls", "-----BEGIN PRIVATE KEY-----");

        Assert.Equal([null, "ssl_certificate_key /etc/shop/tls.key;", null, null], _files.Look().Entries.Select(ShownText.Of));
    }

    [Fact]
    public void A_private_file_shows_only_the_names_of_its_settings()
    {
        _files.Write("main.conf", "user alice on >hunter2\nPING=https://ping/5bf6\nPW=/xK3\nhunter3\nappendonly yes", HostFile.Private);

        Assert.Equal("user ******\nPING=******\nPW=******\n******\nappendonly yes", ShownText.Of(_files.Look().Entries[1]));
    }

    [Fact]
    public void Storage_that_only_this_node_has_mounted_is_never_compared()
    {
        var scope = new FileScope(_files.List);
        var without = _files.List.Without([_files["pages"]]);

        Assert.Throws<HostException>(() => FileInventory.RefuseSharedStorage(_files.List, scope, [_files["pages"]]));
        Assert.Throws<HostException>(() => FileInventory.RefuseSharedStorage(_files.List, scope, [_files.Beside("").TrimEnd('/')]));
        FileInventory.RefuseSharedStorage(without, new FileScope(without), [_files["pages"], "/mnt/other"]);
    }

    [Fact]
    public void A_standby_is_unfit_if_a_user_is_missing_or_has_lost_the_group_of_a_key()
    {
        var key = new FileEntry("/etc/keys/cal.key", EntryKind.File, new FileRights("root", "root", HostFile.Open), "digest");
        var folder = new FileEntry("/etc/keys", EntryKind.Folder, new FileRights("root", "ssl-cert", (UnixFileMode)0b111_001_000), "");
        var snapshot = new FileSnapshot(FileList.Empty with { Users = ["no-such-user"] }, [key], [folder]);
        var model = new FileReport(snapshot, Revision: null, Edited: [], Unnoted: []);

        Assert.Empty(AccessCheck.ClosedTo("cal", ["ssl-cert"], snapshot));
        Assert.Equal([key.Path], AccessCheck.ClosedTo("cal", ["cal"], snapshot));
        Assert.Equal("files-service-user-missing", ProblemWith(AccessCheck.Run(snapshot)));
        Assert.Equal("files-access-denied", ProblemWith([new DeniedAccess("cal", key.Path)]));

        string ProblemWith(List<DeniedAccess> denied) =>
            Assert.Single(new FileComparison(model, model with { Denied = denied }).Problems).Code;
    }

    [Theory]
    [InlineData("[ERR] Failed to reload server configuration: unknown field", true)]
    [InlineData("Error: Invalid config option 'prot'", true)]
    [InlineData("Reloading config.", false)]
    [InlineData("reload done, 0 errors", false)]
    [InlineData("error: a client has closed its connection", false)]
    public void A_server_refuses_a_reload_by_an_error_about_its_configuration(string line, bool refuses) =>
        Assert.Equal(refuses ? line : null, ReloadLog.FindComplaint($"Reloading shop.service...\n{line}\n"));

    public void Dispose() => _files.Dispose();

    private sealed class LaterClock : TimeProvider
    {
        public override DateTimeOffset GetUtcNow() => base.GetUtcNow().AddHours(1);
    }
}
