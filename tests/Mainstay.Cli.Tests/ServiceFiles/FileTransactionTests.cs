using Mainstay.Hosts;
using Mainstay.Operations.ServiceFiles;
using Mainstay.Operations.ServiceFiles.Host;
using Mainstay.Platform;

namespace Mainstay.Cli.Tests.ServiceFiles;

public sealed class FileTransactionTests : IDisposable
{
    private readonly SampleFiles _files = new();

    public static TheoryData<int> Seeds => [.. Enumerable.Range(1, 8)];

    [Theory]
    [MemberData(nameof(Seeds))]
    public void Any_tree_becomes_any_other_and_comes_back(int seed)
    {
        var (before, wanted) = TwoTrees(seed);

        _files.Sync(wanted);
        Assert.Empty(FileChange.Between(_files.Look().Entries, wanted.Entries));

        _files.Sync(wanted with { Entries = FileChange.Apply(wanted.Entries, _files.Store.Read().Undo!) });
        Assert.Empty(FileChange.Between(_files.Look().Entries, before.Entries));
    }

    [Theory]
    [MemberData(nameof(Seeds))]
    public void A_failed_check_leaves_the_old_files_and_no_revision(int seed)
    {
        var (before, wanted) = TwoTrees(seed);

        Assert.Throws<HostException>(() => _files.Sync(wanted, () => throw new HostException("refused")));

        Assert.Empty(FileChange.Between(_files.Look().Entries, before.Entries));
        Assert.Null(_files.Store.Read().Synced);
        Assert.Empty(SyncMarks.ServicesBehind(_files.Paths.StateDir, []));
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public void A_crash_after_any_number_of_changes_is_undone(int seed)
    {
        var (before, wanted) = TwoTrees(seed);
        var transaction = new FileTransaction(_files.Store, _files.NewCache());
        var changes = transaction.Plan(before, wanted);
        Assert.NotEmpty(changes);
        foreach (var count in Enumerable.Range(0, changes.Count + 1))
        {
            _files.Store.Write(_files.Store.Read() with { Unfinished = changes.ConvertAll(change => change.Reversed()) });
            var removals = changes.Where(change => change.After is null);
            var writes = changes.Take(count).Union(removals).OrderBy(change => change.Path, StringComparer.Ordinal);
            new EntryWriter(_files.Store.Blobs, new RightsCodec()).Write([.. writes]);
            Assert.Equal(["shop"], SyncMarks.ServicesBehind(_files.Paths.StateDir, []));

            Assert.True(transaction.Recover());

            Assert.Empty(FileChange.Between(_files.Look().Entries, before.Entries));
        }
    }

    [Fact]
    public void A_link_on_the_standby_leads_no_write_elsewhere()
    {
        _files.Write("conf.d/site.conf", "new");
        _files.Write("main.conf", "new");
        var wanted = _files.Remember();
        var outside = _files.Write("../outside/site.conf", "precious");
        Directory.Delete(_files["conf.d"], recursive: true);
        File.CreateSymbolicLink(_files["conf.d"], _files.Beside("outside"));
        File.Delete(_files["main.conf"]);
        File.CreateSymbolicLink(_files["main.conf"], outside);

        _files.Sync(wanted);

        Assert.Equal("precious", File.ReadAllText(outside));
        Assert.Empty(FileChange.Between(_files.Look().Entries, wanted.Entries));
    }

    [Fact]
    public void A_link_above_the_list_is_refused()
    {
        _files.List = new FileList([new FileRoot(_files.Write("tls/key.pem", "key"), RootSource.Named)], [], []);
        var wanted = _files.Remember();
        Directory.Delete(_files["tls"], recursive: true);
        File.CreateSymbolicLink(_files["tls"], Directory.CreateDirectory(_files.Beside("outside")).FullName);

        Assert.Equal("files-folder-is-link", Assert.Throws<HostException>(() => _files.Sync(wanted)).Detail.Code);
        Assert.Empty(Directory.GetFiles(_files.Beside("outside")));
    }

    [Fact]
    public void A_link_that_appears_after_the_plan_is_not_followed()
    {
        _files.Write("conf.d/site.conf", "new");
        var wanted = _files.Remember();
        File.Delete(_files["conf.d/site.conf"]);
        var changes = new FileTransaction(_files.Store, _files.NewCache()).Plan(_files.Look(), wanted);
        Directory.Delete(_files["conf.d"]);
        File.CreateSymbolicLink(_files["conf.d"], Directory.CreateDirectory(_files.Beside("outside")).FullName);

        Assert.Throws<HostException>(() => new EntryWriter(_files.Store.Blobs, new RightsCodec()).Write(changes));
        Assert.Empty(Directory.GetFiles(_files.Beside("outside")));
    }

    [Theory]
    [InlineData("../outside")]
    [InlineData("/etc/shadow")]
    [InlineData(".ssh/authorized_keys")]
    public void An_entry_outside_the_list_is_refused(string name)
    {
        _files.Write("main.conf", "text");
        var present = _files.Remember();
        var stray = present.Entries[^1] with { Path = _files[name] };
        var list = present.List with { Roots = [.. present.List.Roots, new FileRoot("/etc", RootSource.Added)] };
        var transaction = new FileTransaction(_files.Store, _files.NewCache());

        var failure = Assert.Throws<HostException>(() => transaction.Plan(present, new FileSnapshot(list, [stray], present.Parents)));

        Assert.Equal("files-outside-list", failure.Detail.Code);
    }

    [Fact]
    public void An_unknown_owner_is_refused_before_any_change()
    {
        _files.Write("a.conf", "new");
        _files.Write("b.conf", "new");
        var wanted = _files.Remember();
        _files.Write("a.conf", "old");
        var last = wanted.Entries[^1];

        var failure = Assert.Throws<HostException>(() => _files.Sync(
            wanted with { Entries = [.. wanted.Entries.SkipLast(1), last with { Rights = last.Rights with { Owner = "no-such-user" } }] }));

        Assert.Contains("no-such-user", failure.Message, StringComparison.Ordinal);
        Assert.Equal("old", File.ReadAllText(_files["a.conf"]));
    }

    [Fact]
    public void Missing_folders_above_a_file_get_the_modes_of_the_source()
    {
        _files.List = new FileList([new FileRoot(_files.Write("archive/shop/key.pem", "key"), RootSource.Named)], [], []);
        File.SetUnixFileMode(_files["archive"], BlobStore.PrivateFolder);
        var wanted = _files.Remember();
        Directory.Delete(_files["archive"], recursive: true);

        _files.Sync(wanted);

        Assert.Equal(BlobStore.PrivateFolder, File.GetUnixFileMode(_files["archive"]));
        Assert.Equal("key", File.ReadAllText(_files["archive/shop/key.pem"]));
    }

    [Fact]
    public void Data_and_files_of_each_node_are_left_alone()
    {
        _files.Write("data/orders", "of the source");
        _files.Write("own.conf", "of the source");
        _files.List = _files.List with { Data = [new DataPlace(_files["data"], DataEvidence.Certain)], Excluded = [_files["own.conf"]] };
        var wanted = _files.Remember();
        _files.Write("data/orders", "of the standby");
        _files.Write("own.conf", "of the standby");

        _files.Sync(wanted);

        Assert.Equal("of the standby", File.ReadAllText(_files["data/orders"]));
        Assert.Equal("of the standby", File.ReadAllText(_files["own.conf"]));
    }

    [Fact]
    public void An_acl_travels_by_name_and_a_spare_one_goes()
    {
        // user::rw-, user:root:r--, group::r--, mask::r--, other::---
        var acl = Convert.FromHexString("0200000001000600ffffffff020004000000000004000400ffffffff10000400ffffffff20000000ffffffff");
        Assert.SkipUnless(SetAcl(_files.Write("with.conf", "text")), "this file system has no ACLs");
        _files.Write("without.conf", "text");
        var wanted = _files.Remember();
        File.Delete(_files["with.conf"]);
        SetAcl(_files["without.conf"]);

        _files.Sync(wanted);

        Assert.Contains("2:4:root", wanted.Entries[1].Rights.Attributes, StringComparison.Ordinal);
        Assert.Equal(acl, AclOf(_files["with.conf"]));
        Assert.Null(AclOf(_files["without.conf"]));

        bool SetAcl(string path)
        {
            using var file = File.OpenHandle(path);
            return FileAttributeSet.TrySet(file, "system.posix_acl_access", acl);
        }

        static byte[]? AclOf(string path)
        {
            using var file = File.OpenHandle(path);
            return FileAttributeSet.Read(file).GetValueOrDefault("system.posix_acl_access");
        }
    }

    [Fact]
    public void A_link_in_the_place_of_a_data_folder_stays()
    {
        _files.List = _files.List with { Data = [new DataPlace(_files["spool"], DataEvidence.Certain)] };
        Directory.CreateDirectory(_files["spool"]);
        var wanted = _files.Remember();
        Directory.Move(_files["spool"], _files.Beside("disk"));
        File.CreateSymbolicLink(_files["spool"], _files.Beside("disk"));

        Assert.Throws<HostException>(() => _files.Sync(wanted));

        Assert.Equal(_files.Beside("disk"), new FileInfo(_files["spool"]).LinkTarget);
    }

    [Fact]
    public void A_rollback_undoes_a_sync_that_has_failed_after_its_first_node()
    {
        var published = FileRevision.After([], DateTimeOffset.UnixEpoch);
        var failed = FileRevision.After([published], DateTimeOffset.UnixEpoch);
        var standby = _files.Report() with { Revision = published };
        var home = standby with { Revision = failed };

        Assert.Equal(failed.Id, Operations.Sync.ServiceSync.LastRevision([standby, home], published.Id));
        Assert.Equal(published.Id, Operations.Sync.ServiceSync.LastRevision([standby], published.Id));
        Assert.Equal(failed.Id, Operations.Sync.ServiceSync.LastRevision([standby], failed.Id));
    }

    public void Dispose() => _files.Dispose();

    private (FileSnapshot Before, FileSnapshot Wanted) TwoTrees(int seed)
    {
        var random = new Random(seed);
        Grow(_files.Folder, depth: 0);
        var wanted = _files.Remember();
        Directory.Delete(_files.Folder, recursive: true);
        Grow(_files.Folder, depth: 0);
        return (_files.Remember(), wanted);

        void Grow(string folder, int depth)
        {
            Directory.CreateDirectory(folder);
            foreach (var path in "abc".Select(name => Path.Combine(folder, $"{name}")))
            {
                var kind = random.Next(depth < 2 ? 6 : 4);
                if (kind is 1 or 2) _files.Write(path, $"text {random.Next(2)}", random.Next(2) == 0 ? HostFile.Open : HostFile.Private);
                if (kind == 3) File.CreateSymbolicLink(path, random.Next(2) == 0 ? "a" : "..");
                if (kind > 3) Grow(path, depth + 1);
            }
        }
    }
}
