using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization.Metadata;
using Mainstay.Databases.Agent;
using Mainstay.Databases.Core.Hosting;
using Mainstay.Databases.Local;
using Mainstay.Databases.Servers.MySql;
using Mainstay.Databases.Servers.PostgreSql;
using Mainstay.Databases.Storage;
using Mainstay.Testing;

namespace Mainstay.Databases.Tests;

/// <summary>The keeper opens what every earlier release has stored about a database.</summary>
public sealed class StoredSampleTests
{
    [Fact]
    public void A_record_opens_with_its_doubt_about_the_former_primary()
    {
        var records = JsonNode.Parse(File.ReadAllText(StoredSample.PathOf("0.4.0/node1/cib/records.json")))!;

        var record = DatabaseJson.ReadRecord((string?)records["snapshot"]!["entries"]![0]!["value"]);

        const string Position = "1@7642011472967116994 1 26390744,2@192B0D8 26390745 83886352";
        Assert.NotNull(record);
        Assert.Equal((5L, "n1", Position), (record.Generation, record.Primary, record.Base.ToString()));
        Assert.Empty(record.Members);
        var suspect = Assert.Single(record.Suspects);
        Assert.Equal(("n3", SurplusKind.Unacknowledged, true), (suspect.Node, suspect.Surplus, suspect.WasPrimary));
        Assert.Equal(Position, suspect.Fork?.ToString());
    }

    [Fact]
    public void A_record_opens_with_its_inquiry_and_the_position_that_was_served()
    {
        var records = JsonNode.Parse(File.ReadAllText(StoredSample.PathOf("0.5.0/node1/cib/records.json")))!;
        var text = (string?)records["snapshot"]!["entries"]![0]!["value"];

        var record = DatabaseJson.ReadRecord(text);

        Assert.NotNull(record);
        Assert.Equal(text, DatabaseJson.Write(record));
        Assert.Equal(["n1"], record.Inquiry?.Reloading);
        Assert.False(record.FitsPrimary(record.Base));
    }

    [Fact]
    public void The_seal_of_the_host_fits_that_of_its_data()
    {
        var text = File.ReadAllText(StoredSample.PathOf("0.5.0/node1/databases/shop.seal"));
        var note = KeeperJson.TryRead(text, LocalJson.Default.SealNote);
        var data = Path.GetDirectoryName(StoredSample.PathOf("0.5.0/node1/databases/mainstay.seal"))!;
        var server = new ServerInstallation(DatabaseEngine.PostgreSQL, "/p", data, "postgres", 5432, "/s");
        var seal = new DataSeal(new LocalDatabase("shop", server, password: ""));

        Assert.NotNull(note);
        Assert.Equal((5L, 0), (note.Serial, note.StartsSinceRole));
        Assert.True(seal.Fits(note));
        Assert.False(seal.Fits(note with { Serial = 6 }));
    }

    [Fact]
    public void The_note_about_a_copy_opens()
    {
        var text = File.ReadAllText(StoredSample.PathOf("0.4.0/node1/databases/shop.json"));

        var note = KeeperJson.TryRead(text, LocalJson.Default.CopyNote);

        Assert.NotNull(note);
        Assert.Equal((CopyNote.CurrentFormat, CopyStage.Complete, false), (note.Format, note.Stage, note.AwaitsAdoption));
        var server = note.Server;
        Assert.Equal((DatabaseEngine.PostgreSQL, "postgres", 5432), (server.Engine, server.User, server.Port));
        Assert.Equal(("/usr/lib/postgresql/15/bin/postgres", "/var/lib/postgresql/15/main"), (server.Program, server.DataFolder));
        Assert.Equal(("/etc/postgresql/15/main/postgresql.conf", "postgresql@15-main.service"), (server.Configuration, server.Unit));
    }

    [Fact]
    public void A_record_opens_with_every_field()
    {
        var record = OpenWhole("0.5.0/keepers/database/record.json", DatabaseJson.Default.DatabaseRecord);

        Assert.Equal((DatabaseRecord.CurrentFormat, 1001L, true), (record.Format, record.Seal, record.IsRestored));
    }

    [Fact]
    public void The_notes_of_a_host_open_with_every_field()
    {
        var copy = OpenWhole("0.5.0/keepers/database/shop.json", LocalJson.Default.CopyNote);
        var seal = OpenWhole("0.5.0/keepers/database/shop.seal", LocalJson.Default.SealNote);
        var events = OpenWhole("0.5.0/keepers/database/shop.events", MySqlJson.Default.EventNote);
        var promotions = OpenWhole("0.5.0/keepers/database/run/shop.promotions", LocalJson.Default.FailedPromotions);

        Assert.Equal((CopyNote.CurrentFormat, CopyStage.Diverged), (copy.Format, copy.Stage));
        Assert.True(new DataSeal(DatabaseWith("0.5.0/keepers/database/data/mainstay.seal")).Fits(seal));
        Assert.Equal([ScheduledEvents.KeyOf("shop", "purge")], events.Schedule.Disabled);
        Assert.Equal((2, true), (promotions.Count, promotions.IsOfServer));
    }

    [Fact]
    public void A_server_that_was_started_by_an_earlier_release_needs_a_restart_only_for_other_parameters()
    {
        var server = OpenWhole("0.5.0/keepers/database/run/shop/keeper/started", LocalJson.Default.ServerInstallation);
        var started = new StartedSettings(new KeeperFiles(StoredSample.PathOf("0.5.0/keepers/database/run"), "shop"));

        Assert.Null(started.Outdated(server));
        Assert.Equal(3306, started.Outdated(server with { Port = 3307 })?.Port);
    }

    [Theory]
    [InlineData('a', 0)]
    [InlineData('b', 1)]
    public void The_note_about_the_newest_log_tells_that_file_from_another_of_its_name(char content, int resets)
    {
        using var sample = new StoredSample("0.5.0/keepers/database/run/shop/keeper/newest-log");
        File.WriteAllBytes($"{sample.Folder}/bin.000007", [0xFE, .. Enumerable.Repeat((byte)content, 200)]);
        File.WriteAllText($"{sample.Folder}/bin.index", "./bin.000007\n");

        Assert.Equal(resets, new BinaryLogWatch(sample.Folder, $"{sample.Folder}/newest-log").Count("bin.index"));
    }

    [Fact]
    [Suite(Suite.Host)]
    public void The_notes_in_a_data_folder_open()
    {
        Assert.SkipUnless(Environment.IsPrivilegedProcess, "needs root");

        var seen = new SeenVariables(DatabaseWith("0.5.0/keepers/database/data/mainstay-persisted.seen"));
        var uncopied = new UncopiedTables(DatabaseWith("0.5.0/keepers/database/data/mainstay-uncopied-tables"));
        var relayLog = new RelayLogPlace(DatabaseWith("0.5.0/keepers/database/data/mainstay-relay-place"));
        var unarchived = new DataNote(DatabaseWith("0.5.0/keepers/database/data/mainstay-unarchived"), ArchiveHandover.Note);
        var proven = new DataNote(DatabaseWith("0.5.0/keepers/database/data/mainstay-started"), PostgreSqlStart.Proven);

        Assert.Equal(["long_query_time", "max_connections"], seen.On("n1"));
        Assert.Contains("shop.log", uncopied.Concern()?.Text.Text, StringComparison.Ordinal);
        Assert.True(relayLog.IsLost());
        Assert.Equal(["83886080"], unarchived.ReadLines());
        Assert.Equal(["max_connections=100", "ssl=on"], proven.ReadLines());
    }

    /// <summary>A field that the reader has dropped would be missing from the second text.</summary>
    private static T OpenWhole<T>(string sample, JsonTypeInfo<T> type)
        where T : class
    {
        var text = File.ReadAllText(StoredSample.PathOf(sample));
        var value = KeeperJson.TryRead(text, type);
        Assert.NotNull(value);
        Assert.Equal(text, JsonSerializer.Serialize(value, type));
        return value;
    }

    /// <summary>A database whose data folder has a sample.</summary>
    private static LocalDatabase DatabaseWith(string sample)
    {
        var data = Path.GetDirectoryName(StoredSample.PathOf(sample))!;
        return new LocalDatabase("shop", new ServerInstallation(DatabaseEngine.MariaDB, "/p", data, "root", 3306, "/s"), password: "");
    }
}
