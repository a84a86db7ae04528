using System.Text;
using System.Xml.Linq;
using Mainstay.Api;
using Mainstay.Cli.Tools;
using Mainstay.Operations.Changes;
using Mainstay.Operations.Sessions;

namespace Mainstay.Cli.Tests.Api;

/// <summary>What a removal stops first, and what it leaves behind.</summary>
public sealed class RemovalTests : IDisposable
{
    private const string OtherDevice =
        "primitive spare stonith:fence_test params ip=192.0.2.2\nprimitive a Dummy\ngroup g a\n";

    private readonly ApiConsole _api = new();

    public void Dispose() => _api.Dispose();

    [Fact]
    public void A_replaced_fence_device_stays_enabled_when_a_stop_fails()
    {
        _api.Cluster = new BusyCluster(_api) { IsStuck = true };
        Assert.Equal(1, Prune(OtherDevice));
        Assert.Contains("this change has disabled b:", _api.Error);
        Assert.DoesNotContain("'power' did not stop", _api.Error);
        Assert.DoesNotContain("Stopped", _api.ById("power").ToString());

        _api.Cluster = new BusyCluster(_api);
        Assert.Equal(0, Prune(OtherDevice));
        Assert.DoesNotContain("primitive power", _api.Text);
    }

    [Fact]
    public void A_running_bundle_is_stopped_before_it_goes()
    {
        var text = _api.Do("export");
        _api.Do("cibadmin", "--create", "--scope", "resources", "--xml-text", "<bundle id='box'><podman image='i'/></bundle>");
        _api.Settle();
        Assert.Equal(1, Prune(text, "--take-back-after", "60"));
        Assert.Contains("edits that delete no resource", _api.Error);

        _api.Cluster = new BusyCluster(_api) { IsStuck = true };
        Assert.Equal(1, Prune(text));
        Assert.Contains("'box' did not stop", _api.Error);
        Assert.Contains("Stopped", _api.ById("box").ToString());

        _api.Cluster = new BusyCluster(_api);
        Assert.Equal(0, Prune(text));
        Assert.DoesNotContain("box", _api.Text);
    }

    [Fact]
    public void A_caller_who_cannot_read_the_status_is_refused_too_and_learns_no_node()
    {
        _api.Do("resource", "unmanage", "b");
        _api.Do("acl", "enable");
        var context = new ToolContext(
            "mainstay", TextWriter.Null, TextWriter.Null, TextReader.Null, _api.Variable, TerminalFacts.Plain)
        {
            StandIns = [_api.Agents, new BusyCluster(_api)],
        };
        var session = new ApiSession(context, commands: null!, "ann", ApiScopes.All);
        Directory.CreateDirectory(session.Paths.CibDir);
        File.Copy(_api.CibPath, Path.Combine(session.Paths.CibDir, "cib.xml"));
        var seen = XDocument.Load(_api.CibPath);
        seen.Root!.Element("status")!.Remove();
        var after = new XDocument(seen);
        after.Descendants("primitive").Last().Remove();

        var stop = new StopBeforeRemoval(session, isForced: false);
        var refusal = Assert.Throws<ApiException>(() => stop.Check(seen, after));
        Assert.Contains("'b' runs on a node and is not managed", refusal.Message);
        Assert.DoesNotContain("n2", ContractJson.Write(refusal.Problem));
    }

    [Fact]
    public void A_failure_after_the_stop_names_the_disabled_resources()
    {
        var version = _api.VersionOf("groups/g");
        _api.Cluster = new BusyCluster(_api) { DuringWait = "resource meta a priority=1" };
        var problem = Assert.Throws<ApiException>(() => _api.Delete("groups/g", version)).Problem;
        Assert.Equal([ApiCodes.PreconditionFailed, ApiCodes.LeftDisabled], problem.Reports.Select(report => report.Code));
        Assert.Equal("a, b", problem.Reports[1].Parameters["resources"]);
        Assert.StartsWith(WorkOrder.Aftermath, _api.Output);

        var refused = Assert.Throws<ApiException>(() => _api.Delete("groups/g", version)).Problem;
        Assert.Equal(ApiCodes.PreconditionFailed, Assert.Single(refused.Reports).Code);
    }

    [Fact]
    public void A_stop_whose_write_gets_no_answer_is_reported_as_unknown()
    {
        _api.Cluster = new BusyCluster(_api) { LosesAnswers = true };
        var problem = Assert.Throws<ApiException>(() => _api.Delete("resources/b")).Problem;
        Assert.Equal(ApiCodes.ClusterDown, problem.Code);
        Assert.Contains("may have disabled b", problem.Reports[^1].Message);
    }

    [Theory]
    [InlineData("target-role", "Stopped")]
    [InlineData("is-managed", "false")]
    [InlineData("maintenance", "true")]
    public void A_released_member_keeps_what_held_it_back(string name, string value)
    {
        _api.Do("resource", "meta", "g", $"{name}={value}");
        var result = _api.Delete("groups/g?keepMembers");
        Assert.All(["a", "b"], id => Assert.Equal(value, (string?)_api.Read($"resources/{id}")["meta"]![name]));
        var warnings = result.Reports.Where(report => report.Detail?.Code == "member-loses-constraints");
        Assert.Equal(["home", "home"], warnings.Select(report => report.Parameters["constraints"]));
    }

    [Fact]
    public void A_member_stays_disabled_when_a_put_releases_it_and_enables_the_group()
    {
        _api.Do("resource", "disable", "g");
        _api.Put("groups/g?keepMembers", "{'members':[{'id':'a','agent':'ocf:heartbeat:Dummy'}]}");
        Assert.Equal("Stopped", (string?)_api.Read("resources/b")["meta"]!["target-role"]);
        Assert.Null(_api.Read("resources/a")["meta"]);
    }

    private int Prune(string text, params string[] options) =>
        _api.Run(["apply", "--prune", _api.Write(Encoding.UTF8.GetBytes(text)), .. options]);
}
