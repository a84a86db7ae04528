using System.Text.Json.Nodes;
using Mainstay.Databases.Core.Hosting;
using Mainstay.Databases.Local;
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
}
