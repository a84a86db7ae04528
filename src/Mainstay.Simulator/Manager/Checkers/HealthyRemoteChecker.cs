using Mainstay.Manager.Core;
using Mainstay.Simulator.Excusing;

namespace Mainstay.Simulator.Manager.Checkers;

/// <summary>
/// HEALTHY-2: a healthy remote host is not fenced or reset, and a healthy guest is not restarted, merely because its owner was lost,
/// restarted or replaced. A host may go down for a fault of its own, and a guest also if its carrier has to give it up.
/// All may go down while no member may hold a connection.
/// </summary>
internal sealed class HealthyRemoteChecker : RemoteRecorder
{
    private readonly HashSet<string> _inStandby = new(StringComparer.Ordinal);

    /// <summary>The hosts whose connections a failed start from an earlier episode still bans from a member.</summary>
    private readonly HashSet<SimHost> _banned = [];

    /// <summary>The machines with a failure on a member without quorum. The others learn of it only when that member joins.</summary>
    private readonly HashSet<string> _failedApart = new(StringComparer.Ordinal);

    /// <summary>The member to which each machine was last told to migrate.</summary>
    private readonly Dictionary<string, string> _destinations = new(StringComparer.Ordinal);

    /// <summary>The source of each machine whose migration has not reached its second half.</summary>
    private readonly Dictionary<string, SimHost> _sources = new(StringComparer.Ordinal);

    /// <summary>The machines whose source has lost its manager in that time.</summary>
    private readonly HashSet<string> _lostMigrations = new(StringComparer.Ordinal);

    public override void Recovered()
    {
        var attributes = Cluster[1].Core.GetAttributes();
        _banned.UnionWith(Cluster.Remotes.Where(Ledger.Contains));
        _banned.RemoveWhere(host => !attributes.Any(attribute => IsBan(attribute.Name, host)));
        base.Recovered();
        _inStandby.Clear();
        _failedApart.Clear();
        _destinations.Clear();
        _sources.Clear();
        _lostMigrations.Clear();
    }

    public override void ManagerGone(SimHost node)
    {
        _lostMigrations.UnionWith(_sources.Where(source => source.Value == node).Select(source => source.Key));
        base.ManagerGone(node);
    }

    public override void StandbyOrdered(string node)
    {
        _inStandby.Add(node);
        Look();
    }

    public override void Crashed(SimService service) => FailGuestIn(service.Id);

    public override void PoweredOff(SimHost node)
    {
        if (node is SimRemoteHost { Machine: not null }) Ledger.NoteFaultUntilBoot(node);
        Look();
    }

    public override void Ended(AgentRun run)
    {
        var isAnswer = run.Action.Name == "monitor" && run.ExitCode is 7 or 8;
        if (run.ExitCode == 0 || isAnswer) return;
        if (run.Node is SimNode member && !Cluster.Ring.IsQuorate(member)) _failedApart.Add(run.Action.ResourceId);
        FailGuestIn(run.Action.ResourceId);
        base.Ended(run);
    }

    public override void Submitted(SimHost node, RunAction action)
    {
        if (action.Name == "migrate_to") _destinations[action.ResourceId] = action.Parameters["CRM_meta_migrate_target"];
        if (action.Name == "migrate_to") _sources[action.ResourceId] = node;
        if (action.Name is "migrate_from" or "start") _sources.Remove(action.ResourceId);
        if (action.Name != "stop") return;
        var guest = Cluster.Remotes.Find(host => host.Machine == action.ResourceId && host.Carrier == node);
        if (guest is null || _inStandby.Contains(node.Name)) return;
        var isTurnedAway = _destinations.TryGetValue(action.ResourceId, out var destination) && _inStandby.Contains(destination);
        var ofMigration = _lostMigrations.Contains(action.ResourceId) ? Excuses.LostMigrationResult : null;
        Check(guest, "stopped", isTurnedAway ? Excuses.GuestBesideStandby : ofMigration);
    }

    public override void Resetting(SimHost node) => Check(node, "reset", null);

    public override void Switching(SimHost target) => Check(target, "fenced", null);

    protected override void Observe()
    {
        base.Observe();
        foreach (var host in Cluster.Remotes)
        {
            if (host.Carrier is { } carrier && !Cluster.Ring.IsQuorate(carrier)) Ledger.NoteFaultUntilBoot(host);
        }
    }

    /// <summary>A member that fails to take a connection over is banned as after a failed start.</summary>
    private static bool IsBan(string attribute, SimHost host) =>
        attribute == $"fail-count-{host.Name}#start_0" || attribute == $"fail-count-{host.Name}#migrate_from_0";

    /// <summary>Whether a fault of the host has failed the start of its connection on each member that could still hold it.</summary>
    private bool IsBannedEverywhere(SimHost host)
    {
        var able = Cluster.Nodes.FindAll(member => member.IsRunning && Members.MayOwn(member));
        return Ledger.Contains(host) && able.Count > 0 && able.TrueForAll(member =>
            member.Core.GetAttributes().Any(attribute => attribute.Node == member.Name && IsBan(attribute.Name, host)));
    }

    private void FailGuestIn(string machine)
    {
        foreach (var guest in Cluster.Remotes.Where(host => host.Machine == machine)) Fail(guest);
    }

    private void Check(SimHost host, string fate, Excuse? excuse)
    {
        if (host is not SimRemoteHost remote) return;
        Look();
        var grounds = excuse is null ? Grounds.None : Grounds.Excused(excuse);
        grounds = grounds.Or(Ledger.GroundsToFence(host));
        if (_failedApart.Contains(remote.Machine ?? "")) grounds = grounds.Or(Grounds.Excused(Excuses.EarlierFault));
        if (_banned.Contains(host) || IsBannedEverywhere(host)) grounds = grounds.Or(Grounds.Excused(Excuses.RemoteStillBanned));
        Judge(grounds, "HEALTHY-2", $"{host.Name} is {fate} although it is healthy");
    }
}
