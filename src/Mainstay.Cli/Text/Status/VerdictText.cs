using Mainstay.Api;

namespace Mainstay.Cli.Text.Status;

/// <summary>The two answers of the services, and the facts behind them.</summary>
internal static class VerdictText
{
    private const int ServicesShown = 30;

    /// <summary>The answers for the whole cluster. They name no service, because scripts search the status for those names.</summary>
    public static IEnumerable<string> Summary(HealthReport report)
    {
        if (report is not { Runs: { } runs, Survives: { } survives } || report.Services.All(service => service.IsSwitchedOff)) yield break;
        yield return $"  All services run: {Name(runs.Answer)}. They would survive the loss of a node: {Name(survives.Answer)}.";
    }

    /// <summary>One line for each service, those in trouble first.</summary>
    public static IEnumerable<string> Lines(HealthReport report, bool isFull)
    {
        if (report.Services.Count == 0) yield break;
        var shown = report.Services.OrderBy(Urgency).Take(isFull ? int.MaxValue : ServicesShown).ToList();
        var width = shown.Max(service => service.Name.Length);
        yield return "";
        yield return "Services:";
        foreach (var service in shown) yield return $"  {service.Name.PadRight(width)}  {Describe(service)}";
        if (report.Services.Count > shown.Count) yield return $"  --full shows {report.Services.Count - shown.Count} more services.";
    }

    /// <summary>Both answers of a service, each with its facts and their sources and ages.</summary>
    public static IEnumerable<string> Facts(ServiceVerdict service)
    {
        yield return $"Does {service.Name} run? {Name(service.Runs.Answer)}";
        foreach (var fact in service.Runs.Facts) yield return Describe(fact);
        foreach (var blocker in service.Blockers) yield return $"  {"cause",-9}  {HealthText.OneLine(blocker.Summary)}";
        yield return $"Would it survive the loss of its node? {Name(service.Survives.Answer)}";
        foreach (var fact in service.Survives.Facts) yield return Describe(fact);
    }

    private static string Name(Enum value) => value.ToString().ToLowerInvariant();

    private static int Urgency(ServiceVerdict service) => service switch
    {
        { IsSwitchedOff: true } => 4,
        { Runs.Answer: VerdictAnswer.No } => 0,
        { Runs.Answer: VerdictAnswer.Unknown } => 1,
        { Survives.Answer: not VerdictAnswer.Yes } => 2,
        _ => 3,
    };

    private static string Describe(ServiceVerdict service)
    {
        var addresses = service.Addresses.Count > 0 ? $" at {string.Join(", ", service.Addresses)}" : "";
        var runs = $"runs on {string.Join(", ", service.Nodes)}{addresses}";
        return service switch
        {
            { IsSwitchedOff: true } => $"off: {HealthText.OneLine(service.Runs.Reason)}",
            { Runs.Answer: VerdictAnswer.No, Blockers: [{ Kind: not BlockerKind.Starting } root, ..] } =>
                $"DOWN: {HealthText.OneLine(root.Summary)}",
            { Runs.Answer: VerdictAnswer.No } => $"DOWN: {HealthText.OneLine(service.Runs.Reason)}",
            { Runs.Answer: VerdictAnswer.Unknown } => $"UNKNOWN: {HealthText.OneLine(service.Runs.Reason)}",
            { Survives.Answer: VerdictAnswer.Yes } => $"{runs}, and would survive",
            { Survives.Answer: VerdictAnswer.No } => $"{runs}, AT RISK: {HealthText.OneLine(service.Survives.Reason)}",
            _ => $"{runs}, survival UNKNOWN: {HealthText.OneLine(service.Survives.Reason)}",
        };
    }

    private static string Describe(VerdictFact fact)
    {
        var age = fact.AgeMs switch
        {
            null => "",
            < 1000 => ", now",
            < 120_000 and var ms => $", at most {(ms + 999) / 1000} s old",
            < 7_200_000 and var ms => $", at most {(ms + 59_999) / 60_000} min old",
            var ms => $", at most {(ms + 3_599_999) / 3_600_000} h old",
        };
        return $"  {Name(fact.State),-9}  {HealthText.OneLine(fact.Summary)} ({Name(fact.Source)}{age})";
    }
}
