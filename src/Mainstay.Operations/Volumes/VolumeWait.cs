using Mainstay.Api;
using Mainstay.Operations.Keepers;

namespace Mainstay.Operations.Volumes;

/// <summary>Follows the work of a volume's keepers. That work goes on if the command ends.</summary>
/// <param name="context">The caller.</param>
/// <param name="name">The volume.</param>
/// <param name="show">Gets each state.</param>
public sealed class VolumeWait(OperationContext context, string name, Action<VolumeView> show)
{
    /// <summary>The code of the last report if the keepers do not get on.</summary>
    internal const string StuckCode = "volume-stuck";

    // DRBD tries to connect only every few seconds, and a keeper reports the missing connection meanwhile.
    private static readonly TimeSpan s_faultLimit = TimeSpan.FromSeconds(30);

    /// <summary>Whether a copy is the primary, or a secondary that could take over.</summary>
    public static bool IsReady(VolumeCopyView copy) => copy.Activity == CopyActivity.Serving || copy.IsCandidate;

    /// <summary>Whether a copy is in a resync or a comparison, which the keeper itself watches.</summary>
    public static bool IsBusy(VolumeCopyView copy) => copy.Activity == CopyActivity.Copying || copy.IsVerifying;

    /// <summary>Whether a copy is not ready, and needs only time.</summary>
    public static bool IsOnItsWay(VolumeCopyView copy) =>
        !IsReady(copy) && !IsFaulty(copy) && copy.Activity is not (CopyActivity.Offline or CopyActivity.Stopped);

    /// <summary>Waits for a condition that needs both copies, and returns the state that meets it.</summary>
    /// <exception cref="CommandFailure">A copy has a lasting fault, or nothing has happened for a long time.</exception>
    internal VolumeView Until(Func<VolumeFacts, VolumeView, bool> isDone) => Until(null, isDone);

    /// <summary>The same for a condition that needs only the copies on some nodes.</summary>
    internal VolumeView Until(IReadOnlyList<string>? nodes, Func<VolumeFacts, VolumeView, bool> isDone)
    {
        var patience = new KeeperPatience(context, s_faultLimit);
        while (true)
        {
            var facts = VolumeFacts.Read(context, name);
            var view = facts.View();
            show(view);
            if (isDone(facts, view)) return view;
            var awaited = view.Copies.Where(copy => nodes?.Contains(copy.Node, StringComparer.Ordinal) ?? true);
            var open = awaited.Where(copy => !IsReady(copy) || copy.Problem is not null).ToList();
            if (!patience.Pause(view.Copies.Any(IsBusy), open.Exists(IsFaulty))) throw Stuck(view, open);
        }
    }

    private static bool IsFaulty(VolumeCopyView copy) =>
        copy.Activity is CopyActivity.Held or CopyActivity.Failing || copy.Problem is not null;

    private CommandFailure Stuck(VolumeView view, List<VolumeCopyView> open) => new(
    [
        .. open.Select(copy => new Report(ReportSeverity.Error, VolumeVerdict.Describe(name, copy))),
        Report.Error(
            "volume-stuck",
            $"{view.Verdict:reason} The cluster goes on trying: remove the cause, and see 'mainstay volume status {name:resource}'"),
    ]);
}
