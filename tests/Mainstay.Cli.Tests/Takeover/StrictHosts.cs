using Mainstay.Cli.Tools;
using Mainstay.Hosts;
using Mainstay.Operations.Takeover;

namespace Mainstay.Cli.Tests.Takeover;

/// <summary>Hosts that fail the test at any call which would stop a service or mix the two stacks.</summary>
internal sealed class StrictHosts(ClusterStack stack) : TimeProvider, ITakeoverHosts
{
    private long _seconds;
    private int _epoch = 50;
    private bool _isLoaded = true;

    public StrictHost[] All { get; } = [new("n1", stack), new("n2", stack), new("n3", stack)];

    public IReadOnlyList<string> Nodes => [.. Included.Select(host => host.Name)];

    /// <summary>The changes so far.</summary>
    public List<string> Changes { get; } = [];

    /// <summary>Runs after each change, and in the middle of an installation.</summary>
    public Action? AfterChange { get; set; }

    public string? MaintenanceMode { get; set; }

    public string? Delay { get; private set; } = "60s";

    public bool HasArbiter { get; set; } = true;

    public bool HasQuorum { get; set; } = true;

    public bool WaitsForAll { get; set; }

    /// <summary>The constraints of a cluster whose service "job" runs on the remote node "far"; null for a cluster without them.</summary>
    public string? RemoteConstraints { get; init; }

    public string Constraints { get; init; } = "";

    public string Schema { get; init; } = "pacemaker-3.9";

    /// <summary>The schema that new managers name before they have a configuration.</summary>
    public string NewestSchema { get; init; } = "pacemaker-3.9";

    public TakeoverCib? LastLoaded { get; private set; }

    public Version? Corosync { get; set; } = new(3, 1, 7);

    public Version? InstalledCorosync { get; init; }

    public bool IsAgentPortClosed { get; init; }

    public List<string> Planned { get; } = [];

    public override long TimestampFrequency => 1;

    // New managers do not connect in maintenance mode.
    private bool IsConnected => RemoteConstraints is not null && _isLoaded
        && (MaintenanceMode != "true" || !Changes.Exists(change => change.StartsWith("stop ", StringComparison.Ordinal)));

    private IEnumerable<StrictHost> Included => All.Where(host => !host.IsLeftOut);

    public override long GetTimestamp() => _seconds;

    public (int Code, string Text) Run(string arguments, string input = "")
    {
        foreach (var host in All) host.IsLeftOut = false;
        using var text = new StringWriter();
        using var reader = new StringReader(input);
        var context = new ToolContext("mainstay", text, text, reader, static _ => null, TerminalFacts.Plain)
        {
            StandIns = [this],
            Clock = this,
        };
        var words = arguments.Split(' ', StringSplitOptions.RemoveEmptyEntries);
        try
        {
            var code = ToolRegistry.Run(context, ["takeover", .. words]);
            return (code, text.ToString());
        }
        finally
        {
            foreach (var host in All) host.IsClaimed = false;
        }
    }

    public void Configure(string delay)
    {
        Delay = delay;
        _epoch++;
    }

    /// <summary>Boots a host, which starts all that it can.</summary>
    public void Reboot(StrictHost host)
    {
        host.IsDown = false;
        host.Loaded = host.Files;
        host.IsMarked = false;
        host.IsClaimed = false;
        host.Attributes.Clear();
        host.RunsManager = host is { Installed: not null, IsBlocked: false, IsEnabled: true };
        host.RunsRing = host is { Installed: not null, IsEnabled: true };
        host.RunsService = host.RunsManager && _isLoaded && MaintenanceMode != "true";
    }

    public void Pause() => _seconds += 100;

    public void LeaveOut(string node) => All.Single(host => host.Name == node).IsLeftOut = true;

    public void CancelWaitForAll(string node) => Change(node, "unblock", _ => WaitsForAll = false);

    public void ConfirmOff(string node) => Change(Nodes[0], "confirm", host =>
    {
        var dead = All.Single(other => other.Name == node);
        Assert.True(host.RunsManager && dead.IsDown);
        dead.IsConfirmedOff = true;
    });

    public IDisposable Claim()
    {
        foreach (var node in Nodes) Reach(node).IsClaimed = true;
        return Stream.Null;
    }

    public bool IsClaimed(string node) => Reach(node).IsClaimed;

    public TakeoverRecord? ReadRecord(string node) =>
        Reach(node).Record is { } json ? TakeoverRecord.Parse(json, node) : null;

    public void WriteRecord(string node, TakeoverRecord record) =>
        Change(node, $"record {record.Step}", host => host.Record = record.ToJson());

    public IReadOnlyList<TakeoverFinding> Inspect(string node, ClusterStack target, TakeoverCib? cib, RingPlan ring)
    {
        Assert.NotEqual(target, Reach(node).Installed);
        return [];
    }

    public NodeStartup ReadStartup(string node, ClusterStack target) =>
        new(node, Reach(node).IsEnabled ? ["pacemaker"] : [], RunsAgent: false);

    public void RestoreStartup(NodeStartup node, ClusterStack target) =>
        Change(node.Name, "enable", host => host.IsEnabled = node.Enabled.Count > 0);

    public void Fetch(string node, ClusterStack target) => Change(node, "fetch", host => host.Fetched.Add(target));

    public bool IsInstalled(string node, ClusterStack stack) => Reach(node).Installed == stack;

    public void Install(string node, ClusterStack target)
    {
        Assert.DoesNotContain(Included, host => host.RunsManager || !host.IsBlocked);
        Assert.Contains(target, Reach(node).Fetched);
        Change(node, "remove", host =>
        {
            host.Installed = null;
            host.RunsRing = false;
        });
        Change(node, "install", host =>
        {
            host.Installed = target;
            host.IsEnabled = target == ClusterStack.Pacemaker;
        });
    }

    public void MarkBoot(string node) => Change(node, "mark", host => host.IsMarked = true);

    public bool HasRebooted(string node) => Reach(node).IsNoisy ? throw NodeShell.Noise(node, "Welcome") : !Reach(node).IsMarked;

    public void BlockManagers(string node) => Change(node, "block", host => host.IsBlocked = true);

    public bool RunsManager(string node) => Reach(node).RunsManager;

    public void StopManager(string node) => Change(node, "stop", host =>
    {
        Assert.True(!_isLoaded || MaintenanceMode == "true", "the manager would stop its services");
        host.RunsManager = false;
        host.Attributes.Clear();
    });

    public void SetStateAside(string node, ClusterStack target) => Change(node, "clear", host =>
    {
        Assert.DoesNotContain(Included, other => other.RunsManager);
        host.Stored.Remove(target);
        _isLoaded = false;
        _epoch = 1;
        MaintenanceMode = null;
        Delay = null;
    });

    public void StartManager(string node, ClusterStack target) => Change(node, "start", host =>
    {
        Assert.All(Included, other => Assert.Equal(target, other.Installed));
        Assert.True(host.RunsRing);
        Assert.True(_isLoaded || !host.Stored.Contains(target), "the manager would act on an old configuration");
        host.IsBlocked = false;
        if (host.Unstartable.Contains(target)) throw CommandFailure.Of("takeover-command-failed", "the start has failed");
        host.RunsManager = true;
    });

    public void StartRing(string node, ClusterStack target) => Change(node, "ring", host =>
    {
        Assert.Equal(target, host.Installed);
        var needsOldFile = Corosync?.Major == 2 && target == ClusterStack.Pacemaker;
        Assert.Equal(needsOldFile, host.Files.IsForCorosync2);
        if (!host.RunsRing) host.Loaded = host.Files;
        host.RunsRing = true;
    });

    public RunningRing ReadRunningRing(string node, ClusterStack target)
    {
        var host = Reach(node);
        return new RunningRing(CorosyncConf.Parse(host.Files.Conf), host.Loaded.MapOf([1, 2, 3]))
        {
            Corosync = Corosync,
            InstalledCorosync = InstalledCorosync,
            KeyDigest = host.Files.Key,
            KeySize = host.Files.Key.Length,
            IsKeyNewer = host.IsKeyNewer,
            KeptConf = host.Prepared.TryGetValue(ClusterStack.Pacemaker, out var kept) ? CorosyncConf.Parse(kept.Conf) : null,
        };
    }

    public void PrepareConversion(string node, string conf, byte[]? key) => Change(node, "prepare", host =>
    {
        host.Prepared[ClusterStack.Pacemaker] = host.Files;
        host.Prepared[ClusterStack.Mainstay] = new RingFiles(conf, key is null ? host.Files.Key : Convert.ToHexString(key));
    });

    public void PrepareReturn(string node) => Change(node, "prepare", host => host.Prepared[ClusterStack.Mainstay] = host.Files);

    public void ExchangeRingFiles(string node, ClusterStack target) => Change(node, "exchange", host => host.Files = host.Prepared[target]);

    public bool DependsOnRing(string node) => Reach(node).RunsSbd;

    public void StopRing(string node, ClusterStack target) => Change(node, "unring", host =>
    {
        Assert.DoesNotContain(Included, other => other.RunsManager || !other.IsBlocked || other.RunsSbd);
        host.RunsRing = false;
        host.IsEnabled &= host.Installed == target;
    });

    public void IntroduceNodes() => Change(Nodes[0], "introduce", _ =>
    {
        Assert.All(Included, host => Assert.Equal(ClusterStack.Mainstay, host.Installed));
        if (IsAgentPortClosed) throw CommandFailure.Of("takeover-command-failed", "n2: Offline");
    });

    public bool LogsAsPacemaker(string node) => false;

    public RingSight? ReadRing(string node)
    {
        if (!Reach(node).RunsRing) return null;
        var members = All.Count(host => host.RunsRing && !host.IsDown && host.Loaded.CanJoin(Reach(node).Loaded));
        var isQuorate = HasQuorum && !WaitsForAll;
        return new RingSight(members, isQuorate && HasArbiter && members == All.Length, isQuorate);
    }

    public TakeoverCib ReadCib(string node)
    {
        var host = Reach(node);
        Assert.True(host.RunsManager);
        if (host.Silent == host.Installed) throw CommandFailure.Of("takeover-command-failed", "the manager does not answer");
        return TakeoverCib.Parse(CibText(), GetUtcNow());
    }

    public void SetMaintenanceMode(string? value) => Change(Nodes[0], "maintenance", _ =>
    {
        Assert.True(_isLoaded);
        MaintenanceMode = value;
        _epoch++;
    });

    public void WaitUntilIdle() => Assert.True(Reach(Nodes[0]).RunsManager);

    public void SetAttributes(string node, IReadOnlyDictionary<string, string> attributes) =>
        Change(node, "attributes", host =>
        {
            foreach (var (name, value) in attributes) host.Attributes[name] = value;
        });

    public void Load(TakeoverCib cib) => Change(Nodes[0], "load", first =>
    {
        Assert.DoesNotContain(All, host => host.IsLeftOut && !host.IsConfirmedOff);
        Assert.All(Included, host => Assert.True(host.RunsManager, "a late node would be fenced"));
        MaintenanceMode = ValueOf(cib, "maintenance-mode");
        Assert.Equal("true", MaintenanceMode);
        Configure(ValueOf(cib, "cluster-delay")!);
        _isLoaded = true;
        LastLoaded = cib;
        foreach (var host in All) host.Stored.Add(first.Installed!.Value);
    });

    public IReadOnlyList<string> Simulate(TakeoverCib cib)
    {
        Assert.Null(ValueOf(cib, "maintenance-mode"));
        return Planned;
    }

    public string CibText()
    {
        const string Service = """
            <clone id="webs"><primitive id="web" class="ocf" provider="heartbeat" type="Dummy"/></clone>
            """;
        const string Remote = """
            <primitive id="far" class="ocf" provider="pacemaker" type="remote"/>
            <primitive id="job" class="ocf" provider="heartbeat" type="Dummy"/>
            """;
        const string Placement = """
            <rsc_location id="far-home" rsc="far" node="n1" score="100"/>
            <rsc_location id="webs-not-far" rsc="webs" node="far" score="-INFINITY"/>
            """;
        var hasRemote = _isLoaded && RemoteConstraints is not null;
        var schema = _isLoaded ? Schema : NewestSchema;
        var remoteState = $"""
            <node_state id="far" uname="far" remote_node="true" in_ccm="true">
            <lrm id="far"><lrm_resources>{Started("job", "heartbeat", "Dummy")}</lrm_resources></lrm></node_state>
            """;
        return $"""
            <cib validate-with="{schema}" admin_epoch="0" epoch="{_epoch}" num_updates="0" have-quorum="1">
            <configuration><crm_config><cluster_property_set id="options">
            {Pair("stonith-enabled", "false")}{Pair("maintenance-mode", MaintenanceMode)}{Pair("cluster-delay", Delay)}
            </cluster_property_set></crm_config>
            <nodes>{string.Concat(Nodes.Select(node => $"<node id='{node[1]}' uname='{node}'/>"))}</nodes>
            <resources>{(_isLoaded ? Service : "")}{(hasRemote ? Remote : "")}</resources>
            <constraints>{(_isLoaded ? Constraints : "")}
            {(hasRemote ? Placement + RemoteConstraints : "")}</constraints></configuration>
            <status>{string.Concat(All.Where(IsOnline).Select(StateOf))}
            {(IsConnected ? remoteState : "")}</status></cib>
            """;
    }

    private static bool IsOnline(StrictHost host) => host.RunsManager && !host.IsDown && host.Silent != host.Installed;

    private static string? ValueOf(TakeoverCib cib, string name) => cib.Document.Root.Descendants("nvpair")
        .FirstOrDefault(pair => pair.Attribute("name")?.Value == name)?.Attribute("value")?.Value;

    private static string Pair(string name, string? value) =>
        value is null ? "" : $"<nvpair id='{name}-{value}' name='{name}' value='{value}'/>";

    private static string Started(string id, string provider, string type) => $"""
        <lrm_resource id="{id}" class="ocf" provider="{provider}" type="{type}">
        <lrm_rsc_op id="{id}_last_0" operation="start" call-id="1" rc-code="0" op-status="0" interval="0"
         transition-key="1:1:0:x" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/></lrm_resource>
        """;

    private string StateOf(StrictHost host)
    {
        var service = _isLoaded && host.RunsService ? Started("web", "heartbeat", "Dummy") : "";
        var connection = IsConnected && host.Name == "n1" ? Started("far", "pacemaker", "remote") : "";
        var id = host.Name[1];
        return $"""
            <node_state id="{id}" uname="{host.Name}" in_ccm="true" crmd="online" join="member" expected="member">
            <transient_attributes id="{id}"><instance_attributes id="status-{id}">
            {string.Concat(host.Attributes.Select(pair => Pair(pair.Key, pair.Value)))}
            </instance_attributes></transient_attributes>
            <lrm id="{id}"><lrm_resources>{service}{connection}</lrm_resources></lrm>
            </node_state>
            """;
    }

    private StrictHost Reach(string node) =>
        All.SingleOrDefault(host => host.Name == node && !host.IsDown && !host.IsMute)
        ?? throw CommandFailure.Of("takeover-unreachable", $"cannot reach {node:node}");

    private void Change(string node, string name, Action<StrictHost> change)
    {
        change(Reach(node));
        Changes.Add($"{name} {node}");

        // A manager that is not blocked could start at any moment.
        var possible = Included.Where(host => host.RunsManager || !host.IsBlocked).Select(host => host.Installed);
        Assert.True(possible.Distinct().Count() <= 1, "managers of both stacks could run");
        AfterChange?.Invoke();
    }
}
