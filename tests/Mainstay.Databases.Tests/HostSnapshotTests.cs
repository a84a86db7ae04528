using Mainstay.Databases.Core.Hosting;
using Mainstay.Databases.Core.Keeping;
using Mainstay.Databases.Local;
using Mainstay.Databases.Storage;
using Mainstay.Testing;

namespace Mainstay.Databases.Tests;

/// <summary>The primary n1 starts again while its standby is down. Its snapshot lacks only the last renewal of the seal.</summary>
[Suite(Suite.Host)]
public sealed class HostSnapshotTests : IDisposable
{
    private readonly string _root = Directory.CreateTempSubdirectory("mainstay-snapshot-").FullName;
    private readonly LocalDatabase _database;
    private readonly DataSeal _seal;
    private readonly DatabaseRecord _record;
    private readonly byte[] _oldInData;
    private readonly byte[] _oldOnHost;

    public HostSnapshotTests()
    {
        Assert.SkipUnless(Environment.IsPrivilegedProcess, "needs root");
        var server = new ServerInstallation(DatabaseEngine.PostgreSQL, "/p", Path.Combine(_root, "data"), "root", 5432, "/s");
        _database = new LocalDatabase("snapshot", server, password: "") { Note = new("snapshot", Path.Combine(_root, "notes")) };
        _seal = new DataSeal(_database);
        Directory.CreateDirectory(server.DataFolder);
        _database.Note.Write(server, CopyStage.Complete);
        _seal.Renew(same => same, isServing: true);
        _oldInData = File.ReadAllBytes(SealInData);
        _oldOnHost = File.ReadAllBytes(_database.Note.SealPath);
        var last = _seal.Renew(same => same, isServing: true);
        _record = DatabaseRecord.First("n1") with { IsBeingAdopted = false, Members = ["n2"], Seal = last };
    }

    private string SealInData => _database.InData(DataSeal.FileName);

    public void Dispose() => Directory.Delete(_root, recursive: true);

    [Fact]
    public void A_host_that_was_turned_back_does_not_serve_its_older_data()
    {
        TurnBack();
        Assert.Equal(CopyState.Complete, Judge(record: null));

        var peer = new KeeperPeer("n2", Report: null, IsDown: true);
        var host = new KeeperHost(_record, peer) { Copy = Judge(_record) };

        Assert.Empty(host.Observe(KeeperHost.Stopped));
        Assert.Equal((KeeperPhase.Held, null), (host.Report.Phase, host.Report.Score));
    }

    [Fact]
    public void Starts_and_stops_do_not_hide_that()
    {
        TurnBack();

        for (var stop = 0; stop < 5; stop++) _seal.Renew(same => same);

        Assert.Equal(CopyState.Replaced, Judge(_record));
    }

    [Fact]
    public void A_run_outside_the_cluster_does_not_hide_that()
    {
        TurnBack();
        File.WriteAllText(_database.InData("postmaster.opts"), "/p");
        Assert.Equal(CopyState.Diverged, Judge(record: null));

        Assert.Equal(CopyState.Replaced, Judge(_record));
        Assert.Equal(CopyState.Replaced, Judge(_record with { Primary = "n2", Seal = null }));
    }

    [Fact]
    public void The_data_stays_replaced_after_a_forced_promotion_until_the_keeper_has_accepted_it()
    {
        TurnBack();
        Judge(_record);
        var forced = _record.Force("n1", ["n1", "n2"]);
        Assert.Equal(CopyState.Replaced, Judge(forced));

        _database.Note.Write(_database.Server, CopyStage.Complete);

        Assert.Equal(CopyState.Complete, Judge(forced));
    }

    [Fact]
    public void A_power_cut_turns_nothing_back()
    {
        Assert.Equal(CopyState.Complete, Judge(_record));

        _seal.Renew(same => same, isServing: true);

        Assert.Equal(CopyState.Complete, Judge(_record));
    }

    [Fact]
    public void An_older_system_disk_under_the_present_data_does_no_harm()
    {
        File.WriteAllBytes(_database.Note.SealPath, _oldOnHost);

        Assert.Equal(CopyState.Complete, Judge(_record));
    }

    [Fact]
    public void A_new_seal_of_the_same_data_still_fits_the_record()
    {
        _database.Note.Write(_database.Server, CopyStage.Complete);
        _seal.Renew(same => same);

        Assert.Equal(CopyState.Complete, Judge(_record));
    }

    [Fact]
    public void The_number_of_another_primary_means_nothing() =>
        Assert.Equal(CopyState.Complete, Judge(_record with { Primary = "n2", Seal = 1_000_000 }));

    private void TurnBack()
    {
        File.WriteAllBytes(SealInData, _oldInData);
        File.WriteAllBytes(_database.Note.SealPath, _oldOnHost);
    }

    /// <summary>What a new keeper makes of the data.</summary>
    private CopyState Judge(DatabaseRecord? record)
    {
        var noted = _database.Note.Read()!.Stage == CopyStage.Diverged ? CopyState.Diverged : CopyState.Complete;
        var view = new KeeperView(Now: 0, "n1", DatabasePolicy.Default, record, Peers: [], KeeperHost.Stopped) { Copy = noted };
        return new DataHistory(_database).Complete(view).Copy;
    }
}
