using Mainstay.Api;

namespace Mainstay.Operations.Health.Verdicts;

/// <summary>The only place that turns facts into an answer.</summary>
internal static class Conclusions
{
    /// <summary>No if a fact fails, else unknown if a fact does not hold, else yes.</summary>
    /// <param name="facts">The facts. There must be at least one, because a yes needs evidence.</param>
    /// <param name="confirm">Gives the reason for a yes.</param>
    public static Conclusion Of(IReadOnlyList<VerdictFact> facts, Func<Message> confirm)
    {
        if (facts.Count == 0) throw new ArgumentException("An answer needs at least one fact.", nameof(facts));
        var answer = AnswerOf(facts);
        return new Conclusion(answer, DecidingFact(facts)?.Summary ?? confirm()) { Facts = facts };
    }

    public static VerdictAnswer AnswerOf(IReadOnlyList<VerdictFact> facts) => DecidingFact(facts)?.State switch
    {
        null => VerdictAnswer.Yes,
        FactState.Fails => VerdictAnswer.No,
        _ => VerdictAnswer.Unknown,
    };

    /// <summary>The state of a fact that only repeats an answer.</summary>
    public static FactState StateOf(VerdictAnswer answer) => answer switch
    {
        VerdictAnswer.Yes => FactState.Holds,
        VerdictAnswer.No => FactState.Fails,
        _ => FactState.Missing,
    };

    /// <summary>The first fact that fails, or else the first that does not hold.</summary>
    public static VerdictFact? DecidingFact(IReadOnlyList<VerdictFact> facts) =>
        facts.FirstOrDefault(fact => fact.State == FactState.Fails) ?? facts.FirstOrDefault(fact => fact.State != FactState.Holds);

    /// <summary>The report without the facts that hold, and without ages. It is small, and changes only with the cluster.</summary>
    public static HealthReport Shorten(HealthReport report) => report with
    {
        Runs = report.Runs is { } runs ? Shorten(runs) : null,
        Survives = report.Survives is { } survives ? Shorten(survives) : null,
        Services = [.. report.Services.Select(one => one with { Runs = Shorten(one.Runs), Survives = Shorten(one.Survives) })],
    };

    private static Conclusion Shorten(Conclusion conclusion) => conclusion with
    {
        Facts = [.. conclusion.Facts.Where(fact => fact.State != FactState.Holds).Select(fact => fact with { AgeMs = null })],
    };
}
