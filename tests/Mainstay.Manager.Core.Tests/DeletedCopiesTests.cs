using Mainstay.Manager.Core.Tests.Harness;
using Mainstay.Simulator.Manager;

namespace Mainstay.Manager.Core.Tests;

/// <summary>A running resource is deleted while the cluster has no history of it.</summary>
public sealed class DeletedCopiesTests
{
    private readonly SimCluster _cluster;
    private readonly SimNode _host;
    private readonly SimNode _other;

    public DeletedCopiesTests()
    {
        // The delay keeps the planned probes and stops from coming first.
        _cluster = new SimCluster(3, Configurations.Standard(3, Pair("transition-delay", "2s")));
        _cluster.StartAll();
        _cluster.RunUntilIdle();
        _host = _cluster.Nodes.Single(node => node.Agents.IsActive("db"));
        _other = _cluster.Nodes.First(node => node != _host);
    }

    [Theory]
    [InlineData("restart delete")]
    [InlineData("delete restart")]
    [InlineData("restart delete restart")]
    [InlineData("kill delete start")]
    [InlineData("refresh delete")]
    [InlineData("delete refresh")]
    [InlineData("maintain restart resume delete")]
    [InlineData("kill maintain resume start delete")]
    public void It_is_stopped(string steps)
    {
        Play(steps);

        Assert.Empty(_cluster.Where("db"));
    }

    [Theory]
    [InlineData("unmanage restart delete")]
    [InlineData("restart unmanage delete restart")]
    [InlineData("unmanage kill delete start")]
    [InlineData("maintain restart delete resume restart")]
    [InlineData("maintain delete restart resume")]
    [InlineData("maintain delete refresh resume restart")]
    [InlineData("keep restart delete")]
    [InlineData("wipe restart restart")]
    [InlineData("kill unmanage delete start")]
    [InlineData("kill maintain delete resume start restart")]
    public void It_runs_on_if_it_was_not_for_the_cluster_to_stop(string steps)
    {
        Play(steps);

        Assert.Equal([_host.Name], _cluster.Where("db"));
    }

    [Theory]
    [InlineData("refresh break delete")]
    [InlineData("restart break delete")]
    [InlineData("refresh break slow delete restart")]
    public void A_failed_probe_leads_to_no_stop_and_no_fencing(string steps)
    {
        Play(steps);

        Assert.Equal([_host.Name], _cluster.Where("db"));
        Assert.True(_host.Core.State!.IsIdle);
    }

    private static string Pair(string name, string value) => $"<nvpair id=\"{name}\" name=\"{name}\" value=\"{value}\"/>";

    private void Play(string steps)
    {
        foreach (var step in steps.Split(' '))
        {
            Take(step);
            _cluster.RunFor(200);
        }

        _cluster.RunFor(30_000);
        _cluster.CheckReplicas();
        Assert.Empty(_cluster.Violations);
        Assert.DoesNotContain("\"db\"", _host.Disk!.Xml, StringComparison.Ordinal);
        Assert.Empty(_host.Core.GetFencingHistory());
        Assert.DoesNotContain("stop web", _cluster.Nodes.SelectMany(node => node.Agents.History));
    }

    private void Take(string step)
    {
        switch (step)
        {
            case "kill": _host.KillManager(); break;
            case "start": _host.StartManager(); break;
            case "wipe": _cluster.Nodes.ForEach(node => node.Disk = null); break;
            case "delete": Change("delete", "resources", "<primitive id='db'/>"); break;
            case "maintain": SetOption("maintenance-mode", "true"); break;
            case "resume": SetOption("maintenance-mode", "false"); break;
            case "keep": SetOption("stop-orphan-resources", "false"); break;
            case "slow": _host.Agents.DurationMs = 3000; break;
            case "break":
                _host.Agents.FailAlways["db_monitor"] = 1;
                _host.Agents.FailAlways["db_stop"] = 1;
                break;
            case "unmanage":
                var set = $"<meta_attributes id='meta'>{Pair("is-managed", "false")}</meta_attributes>";
                Change("modify", "resources", $"<primitive id='db'>{set}</primitive>");
                break;
            case "refresh":
                _other.Request(id => new CleanUp(id, Resource: null, Node: null, Operation: null, IntervalMs: null, IsRefresh: true));
                break;
            default:
                _cluster.Nodes.ForEach(node => node.KillManager());
                _cluster.Nodes.ForEach(node => node.StartManager());
                break;
        }
    }

    private void SetOption(string name, string value) =>
        Change("modify", "crm_config", $"<cluster_property_set id='cib-bootstrap-options'>{Pair(name, value)}</cluster_property_set>");

    private void Change(string operation, string scope, string xml) =>
        _other.Request(id => new ChangeCib(id, new CibChange { Operation = operation, Scope = scope, Xml = xml }, IsDryRun: false));
}
