using Mainstay.Cib;
using Mainstay.Manager.Core;
using Mainstay.Simulator.Excusing;

namespace Mainstay.Simulator.Manager.Checkers;

/// <summary>DEL-1: a deleted resource does not run on a member once the cluster has recovered.</summary>
internal sealed class DeletionChecker : ManagerChecker
{
    /// <summary>The members that cannot know whether a stop is wanted, or whether it is safe.</summary>
    private readonly Dictionary<SimHost, Excuse> _excused = [];

    /// <summary>The members on which an action of the resource has failed. A cleanup makes the cluster forget it there.</summary>
    private readonly HashSet<SimHost> _failed = [];

    private bool _mayRunOn;
    private bool _isCleanedUp;

    public override void CleanupOrdered() => _isCleanedUp = true;

    public override void MaintenanceOrdered() => _mayRunOn = true;

    public override void Ended(AgentRun run)
    {
        if (run.Action.ResourceId != Settings.ExtraId) return;
        if (run.ExitCode == 0 || run is { Action.Name: "monitor", ExitCode: 7 }) return;
        _failed.Add(run.Node);

        // A member leaves the resource alone if its own probe fails.
        if (run.Action.Name == "monitor") _excused.TryAdd(run.Node, Excuses.DeletedAfterFailure);
    }

    public override void Reconfigured(SimNode node, CibVersion? version, ChangeMark? change)
    {
        if (node.Core.State is not { } state || !node.Agents.IsActive(Settings.ExtraId)) return;
        if (state.Configuration.Root.Descendants("primitive").Any(primitive => primitive.Id() == Settings.ExtraId)) return;
        if (state.Data.Nodes.GetValueOrDefault(node.Id)?.History.ContainsKey(Settings.ExtraId) == true) return;
        if (version is null && node.Disk is { HasLostRevisions: false } disk)
        {
            version = CibDocument.ParsePrinted(disk.Xml).Document?.Version;
            change = disk.Ancestry?.Newest;
        }

        var isNext = (state.Version.Epoch - version?.Epoch) is 0 or 1;
        var isForked = change is not null && state.Data.Durability.Ancestry?.Excludes(change) == true;
        if (!isNext || isForked) _excused.TryAdd(node, Excuses.DeletedUnseen);
    }

    public override void Recovered()
    {
        foreach (var host in Cluster.Hosts.Where(host => host.Agents.IsActive(Settings.ExtraId)))
        {
            var harm = $"{Settings.ExtraId} is deleted, but runs on {host.Name}";
            if (ExcuseOf(host) is { } excuse) LetPass(excuse, harm);
            else Report("DEL-1", harm);

            // The administrator ends a service that the cluster has left alone. A remote daemon may still monitor it.
            if (host is SimRemoteHost) host.Agents.Forget(Settings.ExtraId);
            host.Agents.Crash(Settings.ExtraId);
        }

        _mayRunOn = false;
        _isCleanedUp = false;
        _excused.Clear();
        _failed.Clear();
    }

    private Excuse? ExcuseOf(SimHost host)
    {
        if (_mayRunOn) return Excuses.DeletedInMaintenance;
        if (host is not SimNode) return Excuses.DeletedOnRemote;
        if (_excused.TryGetValue(host, out var excuse)) return excuse;
        return _isCleanedUp && _failed.Contains(host) ? Excuses.DeletedAfterFailure : null;
    }
}
