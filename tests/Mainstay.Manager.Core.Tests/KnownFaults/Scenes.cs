using Mainstay.Simulator.Manager;

namespace Mainstay.Manager.Core.Tests.KnownFaults;

/// <summary>The clusters and the steps of administrators from which the scenes of <c>docs/known-faults.md</c> are made.</summary>
internal static class Scenes
{
    private const int SettleMs = 30_000;

    /// <summary>The service <c>db</c>, which prefers the given node, and no means of fencing yet.</summary>
    public static ServicePlans ServiceOn(string node)
    {
        var plans = new ServicePlans();
        plans.AddSingle("db");
        plans.Locate("db", node, "100");
        return plans;
    }

    /// <summary>Starts a cluster with a fence device.</summary>
    public static SimCluster StartWithDevice(ServicePlans plans, int nodes)
    {
        plans.AddDevice(nodes, isUnfencing: false);
        return Start(new SimCluster(nodes, plans.ToXml(nodes)) { IsTwoNode = nodes == 2 });
    }

    /// <summary>Starts virtual machines that have only their watchdogs. Two of them get a quorum device.</summary>
    public static SimCluster StartWithWatchdogs(ServicePlans plans, int nodes)
    {
        plans.Options[SelfFencingFaults.Option] = SelfFencingFaults.Automatic;
        var cluster = new SimCluster(nodes, plans.ToXml(nodes));
        if (nodes == 2) cluster.Ring.Device = new SimQuorumDevice(nodes);
        foreach (var node in cluster.Nodes)
        {
            node.IsVirtualMachine = true;
            node.Watchdog.Device.TimeoutMs = 5000;
        }

        return Start(cluster);
    }

    /// <summary>Starts three members and the remote hosts of the setup.</summary>
    public static SimCluster StartWithRemotes(RemoteSetup setup, ServicePlans plans)
    {
        var cluster = new SimCluster(3, plans.ToXml(3));
        setup.Equip(cluster);
        return Start(cluster);
    }

    public static SimCluster Start(SimCluster cluster)
    {
        cluster.StartAll();
        cluster.RunFor(SettleMs);
        return cluster;
    }

    public static void AssertRunsOn(this SimCluster cluster, string resource, string host) =>
        Assert.True(cluster.Where(resource).SequenceEqual([host]), $"{resource} does not run on {host} alone\n{cluster.Tail()}");

    /// <summary>Runs for the given time, but only until the resource has a second copy. Returns the hosts of the copies.</summary>
    public static List<string> WatchCopies(this SimCluster cluster, string resource, long ms)
    {
        cluster.TryRunUntil(() => cluster.Where(resource).Count > 1, ms);
        return cluster.Where(resource);
    }

    public static void AssertAtMostOne(List<string> copies) =>
        Assert.True(copies.Count <= 1, $"The service runs on {string.Join(" and ", copies)}.");

    /// <summary>Asserts that the host has been neither fenced nor reset since the cluster started.</summary>
    public static void AssertNeverReset(SimHost host) =>
        Assert.True(host is { IsPowered: true, Boot: 1 }, $"{host.Name} was fenced or reset.");

    public static void SetProperty(this SimCluster cluster, SimNode via, string name, string value) => cluster.Modify(
        via, "crm_config", $"<cluster_property_set id='cib-bootstrap-options'>{Pair(name, value)}</cluster_property_set>");

    public static void SetDefault(this SimCluster cluster, SimNode via, string section, string name, string value) =>
        cluster.Modify(via, section, $"<meta_attributes id='{section}-set'>{Pair(name, value)}</meta_attributes>");

    public static void Prefer(this SimCluster cluster, SimNode via, string resource, string host, int score) =>
        cluster.Modify(via, "constraints", $"<rsc_location id='prefer' rsc='{resource}' node='{host}' score='{score}'/>");

    /// <summary>Sets a transient attribute of a member.</summary>
    public static void SetAttribute(this SimCluster cluster, SimNode node, string name, string value)
    {
        var change = new AttributeChange { Name = name, Node = node.Name, Value = value };
        Assert.IsType<Accepted>(cluster.Ask(node, id => new SetAttribute(id, change, DampeningMs: null)));
    }

    public static void Modify(this SimCluster cluster, SimNode via, string scope, string xml) =>
        cluster.Change(via, new CibChange { Operation = "modify", Scope = scope, AllowCreate = true, Xml = xml });

    public static void Delete(this SimCluster cluster, SimNode via, string resource) =>
        cluster.Change(via, new CibChange { Operation = "delete", Scope = "resources", Xml = $"<primitive id='{resource}'/>" });

    /// <summary>Changes the configuration, and runs until the change is acknowledged.</summary>
    public static void Change(this SimCluster cluster, SimNode via, CibChange change) =>
        Assert.IsType<CibChanged>(cluster.Ask(via, id => new ChangeCib(id, change, IsDryRun: false)));

    public static void CleanUp(this SimCluster cluster, SimNode via, string? resource) =>
        Assert.IsType<CleanedUp>(cluster.Ask(via, id => new CleanUp(id, resource, null, null, null, IsRefresh: false)));

    public static void Refresh(this SimCluster cluster, SimNode via, string? resource, string? node = null) =>
        Assert.IsType<CleanedUp>(cluster.Ask(via, id => new CleanUp(id, resource, node, null, null, IsRefresh: true)));

    public static RequestAnswer Ask(this SimCluster cluster, SimNode via, Func<long, Request> make)
    {
        var request = via.Request(make);
        cluster.RunUntil(() => via.Answers.ContainsKey(request), "an answer");
        return via.Answers[request];
    }

    public static void StopManager(this SimCluster cluster, SimNode node)
    {
        node.Request(id => new ShutDown(id));
        cluster.RunUntil(() => node.ExitCode == 0, "the manager has ended");
    }

    public static void RestartManager(this SimCluster cluster, SimNode node)
    {
        node.KillManager();
        cluster.RunFor(1000);
        node.StartManager();
    }

    public static void Isolate(this SimCluster cluster, SimNode lost) => cluster.Ring.Reconfigure(node => node == lost ? 1 : 0);

    public static void Reunite(this SimCluster cluster) => cluster.Ring.Reconfigure(_ => 0);

    /// <summary>The arbiter no longer reaches the node, and so gives its vote to the other one.</summary>
    public static void CutOffArbiter(this SimCluster cluster, SimNode node)
    {
        cluster.Ring.Device!.CutOff.Add(node.Id);
        cluster.Ring.Form();
    }

    public static string Pair(string name, string value) => $"<nvpair id='set-{name}' name='{name}' value='{value}'/>";
}
