using Mainstay.Web.Forms;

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

    /// <summary>Whether the cluster has quorum before the change.</summary>
    public bool HasQuorum { get; init; } = true;

    /// <summary>What the form says of a change that has no plan.</summary>
    public ChangeOutline? Outline { get; init; }

    /// <summary>Whether the form or a check of the hosts has a warning, which the preview does not know.</summary>
    public bool HasOtherWarnings { get; init; }

    /// <summary>Whether the form says that the change loses data, or can corrupt it.</summary>
    public bool EndangersData { get; init; }

    /// <summary>Whether a report is about a service that would be lost, which the verdict has named.</summary>
    public static bool IsLoss(ApiReport report) => report.Code is "would-not-run" or "would-degrade";

    /// <summary>The verdict on a change.</summary>
    public Verdict OfChange()
    {
        var trouble = Trouble();
        if (preview.ConfirmedOff.Count > 0) return OfConfirmation(trouble);
        if (trouble is not null && (trouble.Tone == "error" || !preview.IsPredicted)) return trouble;

        var actions = preview.Moves.Count == 0 ? words.T("Nothing will start, stop or move.") : Actions();
        if (preview.Safety is { Risks.Count: > 0 } safety)
        {
            var tone = safety.Risks.Any(risk => risk.Severity == "error") ? "error" : "warning";
            return new Verdict(tone, words.T("This change makes the cluster less safe."), actions);
        }

        if (trouble is not null) return trouble;
        if (preview.Safety is { Deletions.Count: > 0 })
        {
            return new Verdict("warning", words.T("This change deletes parts of the configuration."), actions);
        }

        var interrupts = preview.Moves.Any(move => move.Action is not ("start" or "promote" or "reload" or "migrate"));
        var hasWarnings = HasOtherWarnings || preview.Reports.Any(report => report.Severity != "info");
        if (interrupts || hasWarnings) return new Verdict("warning", actions);
        return preview.Safety is { IsComplete: true }
            ? new Verdict("good", actions)
            : new Verdict("info", actions, words.T("The effect on a later failover was not checked."));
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
        if (!preview.IsPredicted)
        {
            var result = Outline?.Result ?? words.T("The effect of this change on the resources cannot be predicted.");
            if (EndangersData) return new Verdict("error", result);
            return new Verdict(HasOtherWarnings ? "warning" : "info", result);
        }

        if (Has("would-lose-quorum"))
        {
            var quorum = HasQuorum ? words.T("The cluster would lose its quorum.") : words.T("The cluster would still lack its quorum.");
            return new Verdict("error", quorum, Actions());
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

    private Verdict OfConfirmation(Verdict? trouble)
    {
        var answer =
            words.T("Nobody will switch {0} off. You state that it is off.", words.Names(preview.ConfirmedOff));
        var services = preview.Moves
            .Where(move => move is { IsBlocked: false, Action: "start" or "move" or "recover" or "promote" })
            .ToLookup(move => move.Action == "promote", move => move.Service ?? move.Subject);
        var sentences = new List<string>();
        if (services.Contains(false))
        {
            sentences.Add(words.T("The cluster then starts {0} on the other nodes.", words.Names(services[false])));
        }

        if (services.Contains(true)) sentences.Add(words.T("The cluster then promotes {0}.", words.Names(services[true])));
        if (services.Count == 0) sentences.Add(words.T("No service starts now. Its services may start later without a fencing."));
        if (trouble is not null) sentences.Add(trouble.Answer);
        return new Verdict("error", answer, string.Join(' ', sentences));
    }

    private string Actions()
    {
        var moves = preview.Moves.Where(move => !move.IsBlocked).ToList();
        var sentences = new List<string>();
        foreach (var clone in Present.Services.Where(service => service.Kind is "clone" or "promotable" or "bundle"))
        {
            var own = moves.FindAll(move => move.Service == clone.Id);
            if (DescribeClone(clone, own) is not { Count: > 0 } told) continue;
            sentences.AddRange(told);
            moves.RemoveAll(move => move.Service == clone.Id && move.Action is "stop" or "demote" or "promote");
        }

        var moving = preview.Moves.Select(move => move.Subject).ToHashSet(StringComparer.Ordinal);
        var clauses = moves.GroupBy(
            move => move.Action,
            (action, same) =>
                $"{words.T(action)} {words.Names(same.Select(move => NameOf(move, moving)), shownMax: 3)}",
            StringComparer.Ordinal).ToList();
        if (clauses.Count > 0)
        {
            sentences.Insert(0, words.T("The cluster will {0}.", words.Of(Message.Join(ListStyle.Commas, clauses))));
        }

        return string.Join(' ', sentences);
    }

    // A clone serves while one instance is left, so "stop" is the right word only for the end of all instances.
    private List<string> DescribeClone(ResourceView clone, List<PlannedMove> moves)
    {
        HashSet<string> Places(string action) =>
            [with(StringComparer.Ordinal), .. moves.Where(move => move.Action == action).SelectMany(move => move.Places().TakeLast(1))];
        var stopped = Places("stop");

        // A node can run several instances of a unique clone, and each member of an instance has a stop of its own.
        var running = Math.Max(clone.RunningParts, clone.Nodes.Count);
        var members = Math.Max(1, Present.PrimitivesOf(clone).Count());
        var lost = running == clone.Nodes.Count ? stopped.Count : moves.Count(move => move.Action == "stop") / members;
        if (lost >= running) return [];

        var demoted = words.Names(clone.Promoted.Intersect(stopped.Concat(Places("demote")), StringComparer.Ordinal));
        var promoted = words.Names(Places("promote"));
        List<string> sentences = (demoted, promoted) switch
        {
            ("", "") => [],
            ("", _) => [words.T("{0} gets a primary on {1}.", clone.Id, promoted)],
            (_, "") => [words.T("{0} loses its primary on {1}.", clone.Id, demoted)],
            _ => [words.T("The primary of {0} moves from {1} to {2}.", clone.Id, demoted, promoted)],
        };
        if (stopped.Count == 0) return sentences;
        return [.. sentences, words.T("{0} loses {1} of {2} instances.", clone.Id, Math.Max(lost, 1), running)];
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
