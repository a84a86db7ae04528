using Mainstay.Api;
using Mainstay.Volumes.Core;
using Mainstay.Volumes.Core.Storage;

namespace Mainstay.Operations.Volumes.Upkeep;

/// <summary>Has the primary compare the two copies. A repeated command follows the comparison that is under way.</summary>
public sealed class VolumeComparison(OperationContext context, string name)
{
    /// <summary>Says what a comparison has found.</summary>
    public static Report ResultOf(string name, string primary, VolumeVerifyView result) => result switch
    {
        { DifferentBytes: 0 } => Report.Info("volume-copies-equal", $"The copies of {name:resource} are equal."),
        { IsRepaired: true } => Report.Info(
            "volume-copies-repaired",
            $"{VolumeSize.Format(result.DifferentBytes):size} differed. Both copies now have the blocks of {primary:node}."),
        _ => Report.Error(
            "volume-copies-unequal",
            $"the copies differ in {VolumeSize.Format(result.DifferentBytes):size}, and nothing shows which one is right. Check the "
            + $"files on {primary:node}: 'mainstay volume verify {name:resource} --repair' gives its blocks to the other copy"),
    };

    /// <summary>Returns the primary. It changes nothing.</summary>
    /// <exception cref="CommandFailure">The copies cannot be compared now.</exception>
    public string Plan() => UpkeepRules.RequireMirror(VolumeFacts.Read(context, name));

    /// <summary>Orders a comparison, and waits for its result and for the repair.</summary>
    /// <param name="primary">The primary that <see cref="Plan"/> has named. A repair takes its blocks.</param>
    /// <param name="repairs">Whether the blocks that differ are copied.</param>
    /// <param name="wait">Follows the keepers.</param>
    public VolumeView Run(string primary, bool repairs, VolumeWait wait)
    {
        VerifyResult? earlier = null;
        new VolumeRecordStore(context, name).Change(record =>
        {
            if (record?.Primary != primary) throw UpkeepRules.Changing(name);
            earlier = record.Verified;

            // The order of an interrupted command may have asked for a repair that this one does not want.
            return record with { Verifying = new VerifyOrder(repairs) };
        });
        return wait.Until((now, view) => now.Record is { Verifying: null, Verified: { } result } && result != earlier
            && UpkeepRules.IsMirrored(now) && !(repairs && view.LastVerify!.HasDifferences));
    }
}
