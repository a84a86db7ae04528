using System.Xml.Linq;
using Mainstay.Api;
using Mainstay.Keeping.Core;
using Mainstay.Operations.Hosts;
using Mainstay.Operations.Local;
using Mainstay.Volumes.Core;
using Mainstay.Volumes.Core.Hosting;

namespace Mainstay.Operations.Volumes.Upkeep;

/// <summary>
/// Gives a node a fresh copy. The order enters the record before the parameters change, because from then on the old copy cannot become
/// the primary's. The keepers do the rest.
/// </summary>
/// <param name="session">The caller.</param>
/// <param name="request">The volume's name, and the storage and the link if they change.</param>
/// <param name="node">The node of the new copy.</param>
public sealed class VolumeRebuild(HostSession session, VolumeRequest request, string node)
{
    private readonly OperationContext _context = session.Context;
    private readonly VolumeHosts _hosts = new(session);
    private readonly VolumeRecordStore _store = new(session.Context, request.Name);
    private readonly string _name = request.Name;

    /// <summary>Whether the command goes on although writes that only the old copy has cannot be kept.</summary>
    public bool Discards { get; init; }

    /// <summary>Waits until both copies are complete.</summary>
    public static VolumeView Finish(string node, VolumeWait wait) => wait.Until((now, view) =>
        UpkeepRules.IsMirrored(now) && now.Record!.BuildOf(node) is null && view.LastVerify is not { HasDifferences: true });

    /// <summary>Checks everything, asks, and orders the copy. It does nothing if an earlier run has done so.</summary>
    /// <param name="confirm">Throws unless the administrator accepts a warning.</param>
    public void Order(Action<Message> confirm)
    {
        var facts = UpkeepRules.RequireSound(VolumeFacts.Read(_context, _name));
        var plan = new RebuildPlanner(session, facts, request, node).Plan();
        if (plan is null)
        {
            EndHold(facts.Volume.Settings);
            WarnOfLimits();
            return;
        }

        if (plan.LosesWrites && !Discards) throw RebuildPlan.CannotKeep(_name, node);
        foreach (var line in plan.Lines(_name)) session.Emit(new Report(ReportSeverity.Info, line));
        confirm(plan.Warning(_name));
        var isOldOnline = facts.Nodes.Any(entry => entry.Name == plan.Old.Node && entry.IsOnline);
        session.Peers.Claim([node]);
        Recheck(plan);
        if (isOldOnline) _hosts.Ask(plan.Old.Node, new EndInspection(_name, facts.Volume.Settings, plan.Old.Backing));
        if (plan.Storage is { } choice) new VolumeStorage(session, _name, facts.Volume.Settings.Id).Allocate(choice);
        Keep(plan, facts.Volume.Settings);
        Recheck(plan);
        _store.Change(record => plan.Enter(_name, record));
        if (plan.New == plan.Old) return;
        CibSource.Of(_context).Rewrite(cib => Replace(cib, plan, facts.Volume));
        if (plan.Old.Node == node) return;
        EndHold(VolumeFacts.Read(_context, _name).Volume.Settings);
        WarnOfLimits();
        if (isOldOnline) ClearFormerNode(plan.Old, facts);
    }

    /// <summary>
    /// The warnings for the services that may not follow the volume to a node. Only <c>protect</c> lifts such a limit, because it checks
    /// the node first: a unit of the same name may have another job there.
    /// </summary>
    internal static IEnumerable<Report> Limits(XDocument cib, string name, string node) =>
        from volume in ConfiguredVolume.AllIn(CibTree.FindSection(cib, "resources"))
        where volume.Name == name
        from user in volume.Users
        let nodes = Cib.ProtectedUnits.NodesOf(cib, user)
        let members = CibTree.FindResource(cib, user)?.Elements("primitive").Select(CibTree.Effective)
        let unit = members?.FirstOrDefault(member => member.Class == "systemd")?.Type
        where unit is not null && nodes.Count > 0 && !nodes.Contains(node)
        let command = ShellScript.Words(["mainstay", "protect", unit, "--nodes", string.Join(',', volume.Nodes)])
        select Report.Warning(
            "volume-user-limited",
            $"{user:group} may not run on {node:node} yet, so it cannot fail over: install the service there, and run '{command:command}'");

    private void WarnOfLimits()
    {
        foreach (var warning in Limits(CibSource.Of(_context).Read(), _name, node)) session.Emit(warning);
    }

    /// <summary>The question and the keeping can take long. The old copy may have become the primary's, or been held, meanwhile.</summary>
    private void Recheck(RebuildPlan plan)
    {
        var facts = VolumeFacts.Read(_context, _name);
        var isNewlyHeld = !plan.IsPrecious && plan.New.Backing == plan.Old.Backing && facts.ReportOf(node)?.Phase == KeeperPhase.Held;
        var isSame = UpkeepRules.SourceFor(facts, plan.Old.Node) == plan.Source && facts.Volume.Settings.OtherThan(plan.Source) == plan.Old;
        if (!isSame || isNewlyHeld) throw UpkeepRules.Changing(_name);
    }

    private void Keep(RebuildPlan plan, VolumeSettings settings)
    {
        if (plan.KeptAs is not { } path) return;
        try
        {
            while (_hosts.Ask(node, new KeepCopy(_name, settings, plan.New.Backing, path)).IsUnfinished)
            {
                if (!_context.Cancellation.IsCancellationRequested) continue;
                throw CommandFailure.Of("command-interrupted", "interrupted", exitCode: 130);
            }
        }
        catch (CommandFailure failure) when ((Discards || !plan.IsPrecious) && !_context.Cancellation.IsCancellationRequested)
        {
            foreach (var report in failure.Reports) session.Emit(report.AsWarning());
            session.Emit(Report.Warning("volume-not-kept", $"the old content on {node:node} has not been kept"));
            return;
        }

        var command = ShellScript.Words([plan.New.Backing.Kind == BackingKind.File ? "rm" : "lvremove", path]);
        session.Emit(Report.Info(
            "volume-kept",
            $"The old content is in {path:path} on {node:node}. When you no longer need it, run '{command:command}' there."));
    }

    private XDocument Replace(XDocument cib, RebuildPlan plan, ConfiguredVolume volume)
    {
        var present = ConfiguredVolume.AllIn(CibTree.FindSection(cib, "resources")).Find(found => found.Name == _name);
        return present?.Settings == volume.Settings
            ? new VolumeResources(_context, cib, _name).ReplaceCopy(present, plan.Old.Node, plan.New)
            : throw UpkeepRules.Changing(_name);
    }

    /// <summary>A node that is replaced stays held until the parameters no longer name it.</summary>
    private void EndHold(VolumeSettings settings)
    {
        if (VolumeJson.ReadRecord(_store.Read().Value)?.Held is not { } held || settings.CopyOn(held) is not null) return;
        _store.Change(record => record?.Held == held ? record with { Held = null } : record);
    }

    /// <summary>The new copy does not depend on this, so a failure is only a warning.</summary>
    private void ClearFormerNode(VolumeCopy old, VolumeFacts facts)
    {
        ClusterSettling.TryWait(_context, TimeSpan.FromMinutes(2));
        try
        {
            var removal = new RemoveCopy(_name, facts.Volume.Settings, old.Backing, StorageFate.Untouched);
            _hosts.Ask(old.Node, removal with { Folders = facts.Record!.Folders });
        }
        catch (CommandFailure failure) when (!_context.Cancellation.IsCancellationRequested)
        {
            foreach (var report in failure.Reports) session.Emit(report.AsWarning());
        }
    }
}
