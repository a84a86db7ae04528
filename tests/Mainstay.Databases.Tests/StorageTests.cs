using Mainstay.Databases.Core.Hosting;
using Mainstay.Databases.Local;
using Mainstay.Databases.Storage;
using Mainstay.Testing;

namespace Mainstay.Databases.Tests;

/// <summary>Moves the files of a PostgreSQL that has its log and a tablespace outside the data folder.</summary>
[Suite(Suite.Host)]
public sealed class StorageTests : IDisposable
{
    private readonly string _root = Directory.CreateTempSubdirectory("mainstay-storage-").FullName;
    private readonly LocalDatabase _database;

    public StorageTests()
    {
        Assert.SkipUnless(Environment.IsPrivilegedProcess, "needs root");
        var server = new ServerInstallation(DatabaseEngine.PostgreSQL, "/p", In("data"), "root", 5432, "/s");
        _database = new LocalDatabase("shop", server, password: "") { Note = new CopyNoteFile("shop", In("notes")) };
        Put("data/PG_VERSION", "15");
        Put("wal/segment", "old");
        Put("space/PG_15_1/5/table", "old");
        Put("space/PG_14_1/5/table", "another server");
        Directory.CreateDirectory(In("data/pg_tblspc"));
        File.CreateSymbolicLink(In("data/pg_wal"), In("wal"));
        File.CreateSymbolicLink(In("data/pg_tblspc/7"), In("space"));
        _database.Note.Write(server, CopyStage.Complete);
    }

    private string Kept => In("data.mainstay/kept-1");

    public void Dispose() => Directory.Delete(_root, recursive: true);

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public void The_old_data_stays_whole_beside_a_copy_with_the_same_layout(int moves)
    {
        var source = DataParts.Measure(_database) with { Mode = 0b111_101_000 };
        Fetch(Folders(source));

        for (var move = 0; move < moves; move++) Folders(source).MoveAside(Kept);
        Folders(source).Install();

        Assert.Equal(("old", "old"), (Text($"{Kept}/pg_wal/segment"), Text($"{Kept}/pg_tblspc/7/PG_15_1/5/table")));
        Assert.Equal(("new", "new"), (Text("wal/segment"), Text("data/pg_tblspc/7/PG_15_1/5/table")));
        Assert.Equal(In("space"), new FileInfo(In("data/pg_tblspc/7")).LinkTarget);
        Assert.Equal("another server", Text("space/PG_14_1/5/table"));
        Assert.Equal(source.Mode, (int)File.GetUnixFileMode(In("data")));
    }

    [Fact]
    public void Files_without_a_link_are_foreign_unless_the_host_has_claimed_their_folder()
    {
        var source = DataParts.Measure(_database);
        Directory.Delete(In("data"), recursive: true);
        Directory.CreateDirectory(In("data"));

        Assert.Equal("database-folder-occupied", Assert.Throws<KeeperException>(Folders(source).PrepareWork).Reason.Code);

        new DataSeal(_database).Claim([In("wal"), In("space")]);
        var folders = Folders(source);
        Fetch(folders);
        folders.MoveAside(Kept);
        folders.Install();
        Assert.Equal(("old", "new"), (Text($"{Kept}/pg_wal/segment"), Text("data/pg_wal/segment")));
        Assert.Equal("old", Text("space.mainstay-shop/kept-1/PG_15_1/5/table"));
    }

    [Fact]
    public void The_previous_data_goes_with_its_tablespaces()
    {
        Folders(source: null).MoveAside(In("data.mainstay/previous"));
        Assert.True(Directory.Exists(In("space.mainstay-shop/previous")));

        Folders(source: null).RemovePrevious();

        Assert.Empty(Directory.GetFileSystemEntries(In("space.mainstay-shop")));
        Assert.Empty(Directory.GetFileSystemEntries(In("data.mainstay")));
    }

    [Fact]
    public void A_tablespace_that_does_not_fit_names_its_own_disk()
    {
        var source = DataParts.Measure(_database);
        var huge = source with { Parts = [.. source.Parts.Select(part => part.IsTablespace() ? part with { Bytes = 1L << 60 } : part)] };

        Assert.Null(new CopyRoom(_database, Folders(source), bytes: 1).Shortage(deletesOld: false));
        var shortage = new CopyRoom(_database, Folders(huge), bytes: 1).Shortage(deletesOld: true);
        Assert.StartsWith(In("space.mainstay-shop"), shortage?.Text, StringComparison.Ordinal);
    }

    [Fact]
    public void A_backup_does_not_fit_the_seal_until_somebody_decides_about_the_data()
    {
        var seal = new DataSeal(_database);
        seal.Renew(same => same);
        var backup = Text($"data/{DataSeal.FileName}");
        seal.Renew(same => same);
        Assert.True(seal.Fits(seal.Read()!));

        Put($"data/{DataSeal.FileName}", backup);
        Assert.False(seal.Fits(seal.Read()!));
        File.Delete(In($"data/{DataSeal.FileName}"));
        Assert.False(seal.Fits(seal.Read()!));

        _database.Note.Write(_database.Server, CopyStage.Complete);
        Assert.Null(seal.Read());
    }

    [Fact]
    public void The_survey_names_only_data_that_nobody_has_asked_to_keep()
    {
        var kept = new KeptData(_database);
        Folders(source: null).MoveAside(Kept);
        Assert.Empty(kept.Concerns());

        Put($"{Kept}/{KeptData.Mark}", "");

        var advice = Assert.Single(kept.Concerns()).Text.Text;
        Assert.EndsWith($"delete {Kept}, {In("space.mainstay-shop/kept-1")}", advice, StringComparison.Ordinal);
    }

    [Fact]
    public void The_reason_for_a_servers_end_comes_from_its_own_log_file()
    {
        Put("data/current_logfiles", "stderr log/today\n");
        Put("data/log/today", """
            10:00 FATAL:  password authentication failed for user "shop"
            10:01 FATAL:  recovery ended before configured recovery target was reached
            10:01 FATAL:  the database system is shutting down
            """);
        var written = new DateTimeOffset(File.GetLastWriteTimeUtc(In("data/log/today")));

        Assert.Equal("recovery ended before configured recovery target was reached", LastWords.Since(_database, written));
        Assert.Empty(LastWords.Since(_database, written.AddHours(1)));
    }

    private DataFolders Folders(DataLayout? source) => new(_database, source, TestContext.Current.CancellationToken);

    /// <summary>Does what pg_basebackup does.</summary>
    private void Fetch(DataFolders folders)
    {
        folders.PrepareWork();
        var tablespace = Assert.Single(folders.FreshTablespaces).Fresh;
        Put($"{folders.Fresh}/PG_VERSION", "15");
        Put($"{folders.Fresh}/pg_wal/segment", "new");
        Put($"{tablespace}/PG_15_1/5/table", "new");
        Directory.CreateDirectory($"{folders.Fresh}/pg_tblspc");
        File.CreateSymbolicLink($"{folders.Fresh}/pg_tblspc/7", tablespace);
    }

    private string In(string path) => Path.Combine(_root, path);

    private string Text(string path) => File.ReadAllText(In(path));

    private void Put(string path, string text)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(In(path))!);
        File.WriteAllText(In(path), text);
    }
}
