using Mainstay.Api;
using Mainstay.Operations.Hosts;
using Mainstay.Operations.Keepers;
using Mainstay.Volumes.Core;

namespace Mainstay.Operations.Volumes.Upkeep;

/// <summary>Promotes a copy that is not known to be complete. A primary that has lost its record gets a new one.</summary>
public sealed class VolumePromotion(HostSession session, string name)
{
    private readonly OperationContext _context = session.Context;

    /// <summary>Declares the copy on a node the complete one, and waits until it is mounted.</summary>
    /// <param name="node">The node.</param>
    /// <param name="confirm">Throws unless the administrator accepts a warning.</param>
    /// <param name="wait">Follows the keepers.</param>
    public VolumeView Run(string node, Action<Message> confirm, VolumeWait wait)
    {
        var facts = VolumeFacts.Read(_context, name);
        if (IsDecided(facts, node))
        {
            session.Emit(Report.Info("volume-promotion-decided", $"The copy on {node:node} is the one that counts already."));
        }
        else
        {
            UpkeepRules.RequireForceable(facts, node);
            if (UpkeepRules.Superseded(facts, node) is { } error) session.Overridable(error);
            ForcedPromotion.RequireQuorum(_context);
            confirm(Message.Of("volume-confirm-loss", $"{facts.View().Verdict:reason} {UpkeepRules.LossOf(facts, node):loss}"));
            Force(node);
        }

        return wait.Until([node], (now, view) => view.Primary == node && now.ReportOf(node) is { IsFrozen: false });
    }

    /// <summary>Whether the node is the recorded primary, or an interrupted command has forced it.</summary>
    internal static bool IsDecided(VolumeFacts facts, string node) =>
        facts is { Stored.IsCurrent: true, Record: { } record } && record.Owner == node
        && (facts.Primary?.Name == node ? record.Primary == node : record.Held is not null && facts.ReportOf(node)?.Score is not null);

    /// <summary>The record that declares a copy the complete one.</summary>
    internal static VolumeRecord Forced(VolumeFacts facts, string node, VolumeReport report) =>
        VolumeRecord.Force(facts.Volume.Settings, facts.Record, node, report) with { Growth = facts.Record?.Growth };

    private void Force(string node)
    {
        // The administrator may have taken long to answer.
        var facts = VolumeFacts.Read(_context, name);
        var forced = Forced(facts, node, UpkeepRules.RequireForceable(facts, node));
        if (!session.IsForced && UpkeepRules.Superseded(facts, node) is { } error) session.Overridable(error);
        ForcedPromotion.RequireQuorum(_context);
        var store = new VolumeRecordStore(_context, name);
        var wasCurrent = store.Read().IsCurrent;
        if (wasCurrent != facts.Stored?.IsCurrent) throw UpkeepRules.Changing(name);
        if (!wasCurrent) ForcedPromotion.ForceRecords(session, name);
        store.Change(record =>
        {
            var isUnchanged = record?.Id != forced.Id || (record.Owner == facts.Record?.Owner && record.Primary == facts.Record.Primary);
            return isUnchanged || !wasCurrent ? forced : throw UpkeepRules.Changing(name);
        });
    }
}
