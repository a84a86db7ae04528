using Mainstay.Databases.Core.Hosting;
using Mainstay.Databases.Local;

namespace Mainstay.Databases.Tests;

/// <summary>These texts lie on users' disks, so every later release has to read them.</summary>
public sealed class StoredFormatTests
{
    private const string Record = """
        {"format":1,"generation":9,"primary":"n2","members":["n3"],"base":"0-1 1 14",
        "suspects":[{"node":"n1","surplus":"Unacknowledged","fork":"0-1 1 14","was_primary":true}],"orders":[{"node":"n1","discards":true}],
        "is_asynchronous":true,"candidate":"n3","successor":"n3","rebuilding":"n1","is_released":true}
        """;

    [Fact]
    public void A_record_of_format_1_opens_whole() =>
        Assert.Equal(Record.ReplaceLineEndings(""), DatabaseJson.Write(DatabaseJson.ReadRecord(Record)!));

    [Theory]
    [InlineData("\"format\":1", "\"format\":2")]
    [InlineData("0-1 1 14", "0-1 14")]
    public void A_later_or_damaged_record_is_not_used(string old, string replacement) =>
        Assert.Null(DatabaseJson.ReadRecord(Record.Replace(old, replacement, StringComparison.Ordinal)));

    [Fact]
    public void A_note_of_format_1_opens_whole()
    {
        const string Note = """
            {"format":1,"server":{"engine":"MySQL","program":"/p","data_folder":"/d","user":"mysql","port":3306,"socket":"/s"},
            "stage":"HalfBuilt","awaits_adoption":true,"aside":"/a"}
            """;
        var server = new ServerInstallation(DatabaseEngine.MySQL, "/p", "/d", "mysql", 3306, "/s");

        Assert.Equal(
            new CopyNote(1, server, CopyStage.HalfBuilt) { AwaitsAdoption = true, Aside = "/a" },
            KeeperJson.TryRead(Note, LocalJson.Default.CopyNote));
    }

    [Fact]
    public void The_account_of_a_standby_keeps_its_name() =>
        Assert.Equal("mainstay__n2labbexample_7dcab4a3", DatabaseNames.Standby("N2.Lab-B.example"));
}
