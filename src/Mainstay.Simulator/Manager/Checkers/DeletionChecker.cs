using Mainstay.Cib;
using Mainstay.Manager.Core;
using Mainstay.Simulator.Excusing;

namespace Mainstay.Simulator.Manager.Checkers;

/// <summary>DEL-1: a deleted resource does not run once the cluster has recovered.</summary>
internal sealed class DeletionChecker : ManagerChecker
{
    /// <summary>The hosts on which the cluster cannot know whether a stop is wanted, or whether it is safe.</summary>
    private readonly Dictionary<SimHost, Excuse> _excused = [];

    private bool _isInMaintenance;
    private bool _isConfigured;
    private bool _mayRunOn;

    public override void Ended(AgentRun run)
    {
        // A member leaves the resource alone if its own probe fails.
        var isOwnProbe = run.Action.ResourceId == Settings.ExtraId && OwnCopies.IsOwnProbe(run.Action.TransitionKey);
        if (isOwnProbe && run.ExitCode is not (0 or 7)) _excused.TryAdd(run.Node, Excuses.DeletedAfterFailure);
    }

    public override void Reconfigured(SimNode node, CibVersion? version, ChangeMark? change)
    {
        if (node.Core.State is not { } state) return;
        var isConfigured = state.Configuration.Root.Descendants("primitive").Any(primitive => primitive.Id() == Settings.ExtraId);
        var isInMaintenance = state.TimelessOptions.Boolean("maintenance-mode");
        if (!isConfigured) _mayRunOn |= isInMaintenance || (_isConfigured && _isInMaintenance);
        (_isConfigured, _isInMaintenance) = (isConfigured, isInMaintenance);
        if (isConfigured) return;

        // A state that comes from a disk has no table, and remote nodes do not store the configuration.
        var unseen = Cluster.Remotes.Where(host => version is null || state.FindRemote(host.Name)?.Remote?.Facts is null);
        foreach (var host in unseen.Where(host => RunsUnlisted(host, state))) _excused.TryAdd(host, Excuses.DeletedUnseen);

        // Only this member has known of its own copy, and of those on the remote hosts that it owns.
        SimHost[] ownHosts = [node, .. Cluster.Remotes.Where(host => host.Owners.Contains(node))];
        var unlisted = Array.FindAll(ownHosts, host => RunsUnlisted(host, state));
        if (unlisted.Length == 0 || !HasMissedVersion(node, state, version, change)) return;
        foreach (var host in unlisted) _excused.TryAdd(host, Excuses.DeletedUnseen);
    }

    public override void Recovered()
    {
        foreach (var host in Cluster.Hosts.Where(host => host.Agents.IsActive(Settings.ExtraId)))
        {
            var harm = $"{Settings.ExtraId} is deleted, but runs on {host.Name}";
            var excuse = _mayRunOn ? Excuses.DeletedInMaintenance : _excused.GetValueOrDefault(host);
            if (excuse is not null) LetPass(excuse, harm);
            else Report("DEL-1", harm);

            // The administrator ends a service that the cluster has left alone. A remote daemon may still monitor it.
            if (host is SimRemoteHost) host.Agents.Forget(Settings.ExtraId);
            host.Agents.Crash(Settings.ExtraId);
        }

        _mayRunOn = false;
        _excused.Clear();
    }

    private static bool RunsUnlisted(SimHost host, ReplicatedState state) =>
        host.Agents.IsActive(Settings.ExtraId)
        && (state.FindNode(host.Name) is not { } record || state.Copies.Find(Settings.ExtraId, record.Id)?.Fate != CopyFate.Deleted);

    private static bool HasMissedVersion(SimNode node, ReplicatedState state, CibVersion? version, ChangeMark? change)
    {
        if (version is null && node.Disk is { HasLostRevisions: false } disk)
        {
            version = CibDocument.ParsePrinted(disk.Xml).Document?.Version;
            change = disk.Ancestry?.Newest;
        }

        var isNext = (state.Version.Epoch - version?.Epoch) is 0 or 1;
        return !isNext || (change is not null && state.Data.Durability.Ancestry?.Excludes(change) == true);
    }
}
