namespace Mainstay.Manager.Core;

/// <content>
/// An empty probe of a changed address says nothing about the old one. The cluster therefore probes again with the old parameters.
/// If it finds that address, the next plan sees a changed definition and restarts the resource. Other agents get no such probe,
/// because a refresh is the way to disown what a wrong parameter has pointed at, such as a file system that was already mounted.
/// </content>
internal sealed partial class ReplicatedState
{
    /// <summary>No plan has this many actions, and the probes of migrations come after these.</summary>
    private const int SecondProbeOffset = 500_000_000;

    /// <summary>The old parameters may no longer make sense. An error must not count as a failure, whose stop could fail too.</summary>
    public static ActionOutcome ForgiveSecondProbe(ActionOutcome outcome)
    {
        if (CopyEvidence.IsAnswer(outcome.Status, outcome.ExitCode) || !IsSecondProbe(outcome.TransitionKey)) return outcome;
        return outcome with { Status = 0, ExitCode = NotRunningCode, ExitReason = "" };
    }

    private static bool IsSecondProbe(string transitionKey) =>
        TransitionKey.TryParse(transitionKey, out var key) && key.Action is >= SecondProbeOffset and < 2 * SecondProbeOffset;

    private static bool IsParameter(KeyValuePair<string, string> attribute) =>
        attribute.Key != "crm_feature_set" && !attribute.Key.StartsWith(MetaPrefix, StringComparison.Ordinal);

    /// <summary>Orders the second probe, if the empty one had other parameters than the copy.</summary>
    private bool TryProbeAgain(PossibleCopy copy, InFlightAction? first, long seconds, List<Effect> effects)
    {
        if (!Data.AllSpeakRelease5 || first is not { Task: "monitor", IntervalMs: 0 } || copy.Parameters is not { } old) return false;
        if (first is not { Provider: "mainstay", Type: "Address" }) return false;
        if (!TransitionKey.TryParse(first.TransitionKey, out var key) || key.Action >= SecondProbeOffset) return false;
        if (old.Where(IsParameter).SequenceEqual(first.Attributes.Where(IsParameter))) return false;

        var attributes = new SmallMap<string>();
        foreach (var (name, value) in first.Attributes.Where(attribute => !IsParameter(attribute))) attributes[name] = value;
        foreach (var (name, value) in old.Where(IsParameter)) attributes[name] = value;
        var secondKey = key with { Action = key.Action + SecondProbeOffset };
        var second = first with { TransitionKey = secondKey.ToString(), Since = seconds, Attributes = attributes };
        Data.InFlight[second.TransitionKey] = second;
        effects.Add(new ActionDispatched(second));
        Trigger();
        return true;
    }
}
