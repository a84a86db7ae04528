using System.Xml.Linq;

namespace Mainstay.Cli.Tests.Routines;

/// <summary>Somebody who may set cluster properties changes the record that root follows.</summary>
public sealed class EditedRecordTests
{
    private const string Resume = "cluster rolling resume --force";
    private const string Abort = "cluster rolling abort";
    private const string Status = "cluster rolling status";
    private const string Refusal = "mainstay-routine was edited";
    private readonly PlayedCluster _cluster = new();

    private string Stored
    {
        get => ValueIn(_cluster.Store.Read()).Value;
        set
        {
            var cib = _cluster.Store.Read();
            ValueIn(cib).Value = value;
            _cluster.Store.Write(_cluster.Store.Read(), cib);
        }
    }

    [Theory]
    [InlineData("\"kind\":\"Run\"", "\"kind\":\"RunAndReboot\"")]
    [InlineData("\"step\":\"Run\"", "\"step\":\"Release\"")]
    [InlineData("\"accepted\":[", "\"accepted\":[\"offline/n3\",")]
    [InlineData("\"seal\"", "\"other\"")]
    [InlineData("\"}", "\",\"kind\":\"RunAndReboot\"}")]
    public void An_edited_record_is_not_resumed_and_its_abort_releases_no_node(string part, string replacement)
    {
        StopAtN2();
        Edit(part, replacement);

        _cluster.Expect(0, Status, "was edited");
        _cluster.Expect(1, Resume, Refusal);
        _cluster.Expect(0, Abort, "n2 stays in standby");

        Assert.Equal(["stop n2", "upgrade n2"], _cluster.Deeds);
        Assert.Equal(["n2"], _cluster.Standby);
    }

    [Fact]
    public void A_request_to_abort_does_not_seal_an_edited_record()
    {
        StopAtN2();
        Edit("\"done\"", "\"driver\":{\"node\":\"n3\",\"process\":99,\"birth\":\"\"},\"done\"");
        _cluster.Processes.Add(99);
        _cluster.Expect(0, Abort, "as soon as");
        _cluster.Processes.Remove(99);

        _cluster.Expect(1, Resume, Refusal);
    }

    [Theory]
    [InlineData(Resume)]
    [InlineData(Abort)]
    public void Work_that_has_ended_cannot_be_put_back(string ending)
    {
        StopAtN2();
        var earlier = Stored;
        _cluster.Expect(0, ending);
        Stored = earlier;

        _cluster.Expect(1, Resume, Refusal, on: "n3");
        Assert.All(_cluster.Keys.Values, key => Assert.Empty(key));
    }

    [Fact]
    public void A_successor_refuses_an_edited_record()
    {
        _cluster.BeforeHandover = () => Edit("Restart", "Reboot");

        _cluster.Expect(1, "cluster rolling restart n1", Refusal);
        Assert.Empty(_cluster.Deeds);
    }

    [Fact]
    public void A_successor_refuses_an_earlier_record_of_the_same_work()
    {
        StopAtN2();
        var earlier = Stored;
        _cluster.BeforeHandover = () => Stored = earlier;

        _cluster.Expect(1, Resume, "replaced during the handover");
        Assert.Single(_cluster.Deeds, "stop n2");
    }

    [Fact]
    public void An_edit_does_not_make_running_work_end_the_standby_of_an_administrator()
    {
        _cluster.Expect(0, "node standby n3");
        _cluster.After["stop n3"] = () => Edit("\"ownsStandby\":false", "\"ownsStandby\":true");

        _cluster.Expect(0, "cluster rolling restart n3");
        Assert.Equal(["n3"], _cluster.Standby);
    }

    [Theory]
    [InlineData("\"began\":1800000000", "\"began\":9000000000000000000")]
    [InlineData("\"began\":", "\"began\":-")]
    [InlineData("\"limitSeconds\":1800", "\"limitSeconds\":9000000000000000000")]
    [InlineData("\"limitSeconds\":", "\"limitSeconds\":-")]
    [InlineData("\"done\":0", "\"done\":2")]
    [InlineData("\"state\":\"Stopped\"", "\"state\":9")]
    [InlineData("\"nodes\":[", "\"nodes\":[null,")]
    [InlineData("\"results\":[", "\"results\":[null")]
    [InlineData("\"results\":[", "\"results\":[{\"node\":\"n2\",\"gapMs\":-1}")]
    [InlineData("\"done\"", "\"driver\":{\"node\":\"n3\",\"process\":-1,\"birth\":\"\"},\"done\"")]
    public void A_value_outside_its_range_is_damage(string part, string replacement)
    {
        StopAtN2();
        Edit(part, replacement);

        _cluster.Expect(1, Status, "is damaged");
    }

    private static XAttribute ValueIn(XDocument cib) =>
        cib.Descendants("crm_config").Descendants("nvpair").Single().Attribute("value")!;

    private void StopAtN2()
    {
        _cluster.CommandFailsOn = "n2";
        _cluster.Expect(1, "cluster rolling run upgrade n2 n1", "exit status 7");
        _cluster.CommandFailsOn = null;
    }

    private void Edit(string part, string replacement)
    {
        Assert.Contains(part, Stored, StringComparison.Ordinal);
        Stored = Stored.Replace(part, replacement, StringComparison.Ordinal);
    }
}
