namespace Mainstay.Manager.Core;

/// <summary>
/// Reports that a rule of docs/internals/invariants.md is broken. The manager goes on, because its end could stop healthy
/// services. The simulator fails the run.
/// </summary>
internal static class SafetyRules
{
    public const string BrokenCode = "event-rule-broken";

    /// <param name="rule">The name of the rule, such as <c>RES-1</c>.</param>
    /// <param name="detail">What has happened.</param>
    public static Noted Broken(string rule, Message detail)
    {
        var text = Message.Of(
            "event-rule-broken",
            $"The manager has broken its rule {rule:rule}: {detail:detail}. Please report this with the output of 'mainstay report'");
        return new Noted(TraceTopic.Replication, text, Subject: rule) { Level = TraceLevel.Error };
    }
}
