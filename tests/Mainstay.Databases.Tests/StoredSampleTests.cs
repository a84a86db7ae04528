using System.Text.Json.Nodes;
using Mainstay.Databases.Core.Hosting;
using Mainstay.Databases.Local;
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
    public void The_note_about_a_copy_opens()
    {
        var text = File.ReadAllText(StoredSample.PathOf("0.4.0/node1/databases/shop.json"));

        var note = DatabaseJson.TryRead(text, LocalJson.Default.CopyNote);

        Assert.NotNull(note);
        Assert.Equal((CopyNote.CurrentFormat, CopyStage.Complete, false), (note.Format, note.Stage, note.AwaitsAdoption));
        var server = note.Server;
        Assert.Equal((DatabaseEngine.PostgreSQL, "postgres", 5432), (server.Engine, server.User, server.Port));
        Assert.Equal(("/usr/lib/postgresql/15/bin/postgres", "/var/lib/postgresql/15/main"), (server.Program, server.DataFolder));
        Assert.Equal(("/etc/postgresql/15/main/postgresql.conf", "postgresql@15-main.service"), (server.Configuration, server.Unit));
    }
}
