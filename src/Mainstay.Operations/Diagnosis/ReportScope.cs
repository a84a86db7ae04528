namespace Mainstay.Operations.Diagnosis;

/// <summary>What goes into the archive of <c>mainstay report</c>.</summary>
/// <param name="From">The beginning of the period.</param>
/// <param name="To">The end of the period.</param>
public sealed record ReportScope(DateTimeOffset From, DateTimeOffset To)
{
    /// <summary>The hosts to ask. An empty list means all nodes of the cluster.</summary>
    public IReadOnlyList<string> Hosts { get; init; } = [];

    /// <summary>Whether the archive keeps passwords, and with them the recordings that can be replayed.</summary>
    public bool KeepsSecrets { get; init; }

    /// <summary>Further logs, secrets and searches.</summary>
    public ReportExtras Extras { get; init; } = new(LogFiles: [], SecretNames: null, SoughtLines: null);

    /// <summary>Reads a period as a user types it. The default is the last twelve hours.</summary>
    /// <exception cref="CommandFailure">One of the texts is not a point in time.</exception>
    public static ReportScope OfPeriod(string? from, string? to, DateTimeOffset now)
    {
        var beginning = MomentText.Parse(from ?? "12H", now);
        return new ReportScope(beginning, MomentText.ParseEnd(to ?? "0M", beginning, now.AddSeconds(1)));
    }
}
