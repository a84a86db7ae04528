namespace Mainstay.Web.Summaries;

/// <summary>Says what a constraint means.</summary>
public sealed class ConstraintSentences(Words words)
{
    private enum Wish
    {
        Must,
        Prefers,
        Avoids,
        Never,
    }

    /// <summary>Whether a colocation keeps its resources apart.</summary>
    public static bool IsNegative(ConfiguredObject colocation) => ScoreOf(colocation).StartsWith('-');

    public static List<ConfiguredPart> SetsOf(ConfiguredObject constraint) =>
        [.. constraint.Parts.Where(part => part.Kind == "resource_set")];

    public static bool IsSequential(ConfiguredPart set) => !IsFalse(set.Attributes.GetValueOrDefault("sequential"));

    public string Of(ConfiguredObject constraint) => constraint.Kind switch
    {
        "location" => Location(constraint),
        "colocation" => Colocation(constraint),
        "order" => Order(constraint),
        _ => words.T("{0} runs only with the ticket {1}.", Subject(constraint), constraint.Attributes.GetValueOrDefault("ticket")),
    };

    private static bool IsFalse(string? flag) => flag?.ToLowerInvariant() is "false" or "no" or "off" or "n" or "0";

    // The score of a set counts only within that set, unless the constraint has none.
    private static string ScoreOf(ConfiguredObject constraint) => constraint.Attributes.GetValueOrDefault("score")
        ?? constraint.Parts.Select(part => part.Attributes.GetValueOrDefault("score")).FirstOrDefault(score => score is not null)
        ?? "0";

    private static Wish WishOf(string score) => score switch
    {
        "INFINITY" or "+INFINITY" => Wish.Must,
        "-INFINITY" => Wish.Never,
        ['-', ..] => Wish.Avoids,
        _ => Wish.Prefers,
    };

    private string InRole(string name, string? role) => role switch
    {
        "Promoted" or "Master" => words.T("{0} (promoted)", name),
        "Unpromoted" or "Slave" => words.T("{0} (unpromoted)", name),
        _ => name,
    };

    private string Members(ConfiguredPart set) =>
        InRole(words.Names(set.Resources, shownMax: 12), set.Attributes.GetValueOrDefault("role"));

    private string Subject(ConfiguredObject constraint, string? role = null)
    {
        var attributes = constraint.Attributes;
        var name = attributes.GetValueOrDefault("rsc")
            ?? (attributes.GetValueOrDefault("rsc-pattern") is { } pattern ? words.T("Each resource that matches {0}", pattern) : null)
            ?? words.T("Each of {0}", words.Names(SetsOf(constraint).Select(Members), shownMax: 12));
        return InRole(name, role ?? attributes.GetValueOrDefault("role") ?? attributes.GetValueOrDefault("rsc-role"));
    }

    private string Location(ConfiguredObject location)
    {
        if (location.Attributes.GetValueOrDefault("node") is { } node) return Preference(Subject(location), node, ScoreOf(location));
        var sentences = location.Parts.Where(part => part.Kind == "rule").Select(part => part.Attributes).Select(rule => Preference(
            Subject(location, rule.GetValueOrDefault("role")),
            words.T("a node where {0}", rule.GetValueOrDefault("expression")),
            rule.GetValueOrDefault("score") ?? rule.GetValueOrDefault("score-attribute", "0")));
        return string.Join(' ', sentences);
    }

    private string Preference(string subject, string place, string score) => WishOf(score) switch
    {
        Wish.Must => words.T("{0} runs on {1} whenever it can.", subject, place),
        Wish.Never => words.T("{0} never runs on {1}.", subject, place),
        Wish.Avoids => words.T("{0} avoids {1} (score {2}).", subject, place, score),
        _ => words.T("{0} prefers {1} (score {2}).", subject, place, score),
    };

    private string Colocation(ConfiguredObject colocation)
    {
        var score = ScoreOf(colocation);
        if (SetsOf(colocation) is { Count: > 0 } sets) return string.Join(' ', SetSentences(sets, score));
        var attributes = colocation.Attributes;
        var other = InRole(attributes.GetValueOrDefault("with-rsc", ""), attributes.GetValueOrDefault("with-rsc-role"));
        return Company(Subject(colocation), other, score);
    }

    private IEnumerable<string> SetSentences(List<ConfiguredPart> sets, string score)
    {
        foreach (var set in sets.Where(set => set.Resources.Count > 1 && IsSequential(set)))
        {
            var own = set.Attributes.GetValueOrDefault("score", score);
            yield return Company(words.T("Each of {0}", Members(set)), words.T("the others"), own);
        }

        foreach (var (set, next) in sets.Zip(sets.Skip(1)))
        {
            yield return Company(set.Resources.Count > 1 ? words.T("Each of {0}", Members(set)) : Members(set), Members(next), score);
        }
    }

    private string Company(string subject, string other, string score) => WishOf(score) switch
    {
        Wish.Must => words.T("{0} runs only with {1}.", subject, other),
        Wish.Never => words.T("{0} never runs with {1}.", subject, other),
        Wish.Avoids => words.T("{0} avoids running with {1} (score {2}).", subject, other, score),
        _ => words.T("{0} prefers to run with {1} (score {2}).", subject, other, score),
    };

    private string Order(ConfiguredObject order)
    {
        var attributes = order.Attributes;
        var kind = attributes.GetValueOrDefault("kind");
        if (kind == "Serialize") return words.T("{0} never start or stop at the same time.", words.Names(order.Resources, shownMax: 12));
        var firstAction = attributes.GetValueOrDefault("first-action", "start");
        var sets = SetsOf(order);
        List<string> steps = sets.Count > 0
            ? [.. sets.SelectMany(StepsOf)]
            :
            [
                $"{words.T(firstAction)} {attributes.GetValueOrDefault("first")}",
                $"{words.T(attributes.GetValueOrDefault("then-action", firstAction))} {attributes.GetValueOrDefault("then")}",
            ];
        var sequence = steps.DefaultIfEmpty("").Aggregate((earlier, later) => words.T("{0}, then {1}", earlier, later));
        var isOptional = kind == "Optional" || (kind is null && attributes.GetValueOrDefault("score") == "0");
        return isOptional ? words.T("If both are planned, first {0}.", sequence) : words.T("First {0}.", sequence);
    }

    private IEnumerable<string> StepsOf(ConfiguredPart set)
    {
        var action = words.T(set.Attributes.GetValueOrDefault("action", "start"));
        if (IsSequential(set) || set.Resources.Count == 1) return set.Resources.Select(resource => $"{action} {resource}");
        var members = IsFalse(set.Attributes.GetValueOrDefault("require-all"))
            ? words.T("one of {0}", Members(set))
            : words.T("{0} in any order", Members(set));
        return [$"{action} {members}"];
    }
}
