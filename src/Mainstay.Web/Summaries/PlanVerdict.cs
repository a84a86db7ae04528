namespace Mainstay.Web.Summaries;

/// <summary>The planned actions of one service, or the fencing of one node.</summary>
public sealed record ServiceMoves(string Name, IReadOnlyList<PlannedMove> Moves)
{
    /// <summary>The kinds of action with their nodes, such as "n1 → n2". The blocked ones come last.</summary>
    public IEnumerable<(string Action, bool IsBlocked, IEnumerable<string> Places)> Actions => Moves
        .GroupBy(move => (move.Action, move.IsBlocked), (kind, moves) => (kind.Action, kind.IsBlocked, PlacesOf(moves)))
        .OrderBy(kind => kind.IsBlocked);

    public static List<ServiceMoves> Of(ChangePreview preview) =>
    [
        .. preview.Moves.GroupBy(
            move => (IsFencing: move.Action == "fence", Name: move.Service ?? move.Subject),
            (key, moves) => new ServiceMoves(key.Name, [.. moves])),
    ];

    private static IEnumerable<string> PlacesOf(IEnumerable<PlannedMove> moves) => moves
        .Select(move => string.Join(" → ", move.Places()))
        .Where(places => places.Length > 0)
        .Distinct(StringComparer.Ordinal);
}

/// <summary>Says in one sentence what a preview comes to.</summary>
public sealed class PlanVerdict(ChangePreview preview, Words words)
{
    /// <summary>The resources before the change.</summary>
    public ResourceTree Present { get; init; } = new([]);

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
            return new Verdict("error", words.T("The cluster would lose its quorum."), Actions());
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
        return new Verdict("warning", words.T("The outcome is not certain."), Actions());
    }

    private bool Has(string code) => preview.Reports.Any(report => report.Code == code);

    private string Actions()
    {
        var moving = preview.Moves.Select(move => move.Subject).ToHashSet(StringComparer.Ordinal);
        var clauses = preview.Moves.Where(move => !move.IsBlocked).GroupBy(
            move => move.Action,
            (action, moves) => $"{words.T(action)} {words.Names(moves.Select(move => NameOf(move, moving)), shownMax: 3)}",
            StringComparer.Ordinal).ToList();
        return clauses.Count == 0 ? "" : words.T("The cluster will {0}.", words.Of(Message.Join(ListStyle.Commas, clauses)));
    }

    // A group that goes on running is not started, but only its new member.
    private string NameOf(PlannedMove move, HashSet<string> moving)
    {
        if (move.Service is null) return move.Subject;
        var goesOn = move.Action == "start" && Present.Find(move.Service) is { } service
            && Present.PrimitivesOf(service).Any(member => member.State == "started" && !moving.Contains(member.Id));
        return goesOn ? move.Subject : move.Service;
    }
}
