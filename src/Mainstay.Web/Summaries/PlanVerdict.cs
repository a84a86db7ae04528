namespace Mainstay.Web.Summaries;

/// <summary>The planned actions of one service, or the fencing of one node.</summary>
public sealed record ServiceMoves(string Name, IReadOnlyList<PlannedMove> Moves)
{
    public IEnumerable<string> Actions => Moves.Select(move => move.Action).Distinct(StringComparer.Ordinal);

    /// <summary>The nodes of one kind of action, such as "n1 → n2".</summary>
    public IEnumerable<string> PlacesOf(string action) => Moves
        .Where(move => move.Action == action)
        .Select(move => string.Join(" → ", move.Places()))
        .Where(places => places.Length > 0)
        .Distinct(StringComparer.Ordinal);

    public static List<ServiceMoves> Of(ChangePreview preview) =>
    [
        .. preview.Moves.GroupBy(
            move => (IsFencing: move.Action == "fence", Name: move.Service ?? move.Subject),
            (key, moves) => new ServiceMoves(key.Name, [.. moves])),
    ];
}

/// <summary>Says in one sentence what a preview comes to.</summary>
public sealed class PlanVerdict(ChangePreview preview, Words words)
{
    /// <summary>Whether a report is about a service that would be lost, which the verdict has named.</summary>
    public static bool IsLoss(ApiReport report) => report.Code is "would-not-run" or "would-degrade";

    /// <summary>The verdict on a change.</summary>
    public Verdict OfChange()
    {
        if (Trouble() is { } trouble) return trouble;
        if (preview.Moves.Count == 0) return new Verdict("good", words.T("Nothing will start, stop or move."));
        var interrupts = preview.Moves.Any(move => move.Action is not ("start" or "promote" or "reload" or "migrate"));
        return new Verdict(interrupts ? "warning" : "good", Actions());
    }

    /// <summary>The verdict on an assumed failure.</summary>
    public Verdict OfFailure()
    {
        if (Trouble() is { } trouble) return trouble;
        var isClean = preview.Reports.All(report => report.Severity == "info");
        return isClean
            ? new Verdict("good", words.T("Everything would run again."))
            : new Verdict("warning", words.T("The services would run again, but there are warnings."));
    }

    private Verdict? Trouble()
    {
        if (!preview.IsPredicted) return new Verdict("info", words.T("The effect of this change on the resources cannot be predicted."));
        if (Has("would-lose-quorum"))
        {
            return new Verdict("error", words.T("The cluster would lose its quorum."), preview.Moves.Count > 0 ? Actions() : "");
        }

        var services = preview.Moves.DistinctBy(move => move.Subject, StringComparer.Ordinal)
            .ToDictionary(move => move.Subject, move => move.Service ?? move.Subject, StringComparer.Ordinal);
        var lost = preview.Reports.Where(report => report.Code == "would-not-run")
            .Select(report => report.Parameters.GetValueOrDefault("resource", ""))
            .Select(resource => services.GetValueOrDefault(resource, resource))
            .ToList();
        if (lost.Count > 0) return new Verdict("error", words.T("{0} would not run.", words.Names(lost)));
        if (preview.Moves.Any(move => move.IsBlocked)) return new Verdict("error", words.T("Some actions would be blocked."));
        if (!Has("outcome-unknown")) return null;
        return new Verdict("warning", words.T("The outcome is not certain."), preview.Moves.Count > 0 ? Actions() : "");
    }

    private bool Has(string code) => preview.Reports.Any(report => report.Code == code);

    private string Actions()
    {
        var clauses = preview.Moves.GroupBy(
            move => move.Action,
            (action, moves) => $"{words.T(action)} {words.Names(moves.Select(move => move.Service ?? move.Subject), shownMax: 3)}",
            StringComparer.Ordinal);
        return words.T("The cluster will {0}.", words.Of(Message.Join(ListStyle.Commas, clauses)));
    }
}
