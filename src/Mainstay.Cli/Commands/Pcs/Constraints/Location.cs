using System.Xml.Linq;
using Mainstay.Operations.Rules;

namespace Mainstay.Cli.Commands.Pcs.Constraints;

/// <summary><c>constraint location</c>: preferences, avoidances, rules.</summary>
internal static class Location
{
    private static readonly string[] s_ruleOptions = ["id", "constraint-id", "role", "score", "score-attribute", "resource-discovery"];

    /// <summary><c>constraint location RESOURCE prefers|avoids|rule ...</c>; alone: the listing.</summary>
    public static int Run(PcsSession session, IReadOnlyList<string> args)
    {
        switch (args)
        {
            case []:
                return ConstraintListing.ConfigLocation(session, args);
            case [var resource, "prefers" or "avoids", _, ..]:
                return Prefer(session, Subject(session, resource), args[1] == "avoids", [.. args.Skip(2)]);
            case [var resource, "rule", _, ..]:
                return Rule(session, Subject(session, resource), [.. args.Skip(2)]);
            default:
                throw new UsageFailure();
        }
    }

    /// <summary><c>constraint location add ID RESOURCE NODE [score=S] [resource-discovery=D]</c>.</summary>
    public static int Add(PcsSession session, IReadOnlyList<string> args)
    {
        if (args.Count < 3)
        {
            throw new UsageFailure();
        }

        var options = PcsArguments.Pairs(args.Skip(3));
        PcsArguments.CheckNames(options.Keys, ["score", "resource-discovery"], "");
        var score = ConstraintParts.Score(options.GetValueOrDefault("score", "INFINITY"));
        var subject = Subject(session, args[1]);
        if (CibTree.CheckId(args[0], "constraint id") is { } problem)
        {
            throw new CommandFailure(problem);
        }

        CheckNode(session, args[2]);
        LocationEdits.SetPreference(session, subject, args[2], score, args[0], Discovery(options));
        session.Push();
        return 0;
    }

    /// <summary>Whether a word after <c>rule</c> is an option of the rule and not yet its expression.</summary>
    public static bool IsRuleOption(string word) =>
        word.Split('=', 2) is [var name, _] && s_ruleOptions.Contains(name, StringComparer.Ordinal);

    private static int Prefer(PcsSession session, LocationSubject subject, bool avoids, List<string> nodes)
    {
        foreach (var word in nodes)
        {
            var equals = word.IndexOf('=', StringComparison.Ordinal);
            var node = equals < 0 ? word : word[..equals];
            var score = equals < 0 ? "INFINITY" : ConstraintParts.Score(word[(equals + 1)..]);
            if (avoids)
            {
                score = score.StartsWith('-') ? score[1..] : "-" + score.TrimStart('+');
            }

            CheckNode(session, node);
            LocationEdits.SetPreference(session, subject, node, score);
        }

        session.Push();
        return 0;
    }

    private static void CheckNode(PcsSession session, string node)
    {
        var known = NodeSection.Names(session.Cib);
        if (!session.Store.KnowsNodes || known.Contains(node)) return;
        var error = Report.Error(
            "constraint-node-unknown",
            $"Node '{node:node}' does not seem to be in the cluster{Suggestion.ForNode(node, known):hint}",
            ReportCategory.NotFound);

        // The API names what was not found "id".
        session.Overridable(error.With("id", node));
    }

    private static string? Discovery(Dictionary<string, string> options)
    {
        if (!options.TryGetValue("resource-discovery", out var discovery)) return null;
        return ConstraintParts.OneOf("resource-discovery", discovery, "always", "exclusive", "never");
    }

    private static int Rule(PcsSession session, LocationSubject subject, List<string> words)
    {
        var named = words.TakeWhile(IsRuleOption).ToList();
        var options = PcsArguments.Pairs(named);
        if (options.ContainsKey("score") && options.ContainsKey("score-attribute"))
        {
            throw CommandFailure.Of(
                "rule-has-two-scores",
                "Only one of rule options 'score', 'score-attribute' can be used");
        }

        var expression = words[named.Count..];
        var rule = new NewLocationRule(subject, (id, ids) => RuleWriter.Write(expression, id, RulePlace.Location, ids))
        {
            ConstraintId = options.GetValueOrDefault("constraint-id"),
            RuleId = options.GetValueOrDefault("id"),
            Role = options.TryGetValue("role", out var role) ? ConstraintParts.RequireRole(role) : null,
            Score = ConstraintParts.Score(options.GetValueOrDefault("score", "INFINITY")),
            ScoreAttribute = options.GetValueOrDefault("score-attribute"),
            Discovery = Discovery(options),
        };
        LocationEdits.AddRule(session, rule, Meaning);
        session.Push();
        return 0;
    }

    // The parts of a rule are printed sorted, because their order does not count.
    private static string Meaning(XElement part)
    {
        if (part.Name != "rule") return RuleText.Expression(new XElement("rule", part));
        var separator = $" {part.Text("boolean-op") ?? "and"} ";
        var parts = part.Elements().Select(Meaning).Order(StringComparer.Ordinal);
        return $"({string.Join(separator, parts)})";
    }

    /// <summary>Reads <c>ID</c>, <c>resource%ID</c>, <c>%ID</c> or <c>regexp%PATTERN</c>.</summary>
    private static LocationSubject Subject(PcsSession session, string text)
    {
        var percent = text.IndexOf('%', StringComparison.Ordinal);
        var value = text[(percent + 1)..];
        return (percent < 0 ? "" : text[..percent]) switch
        {
            "regexp" => new LocationSubject(value, IsPattern: true),
            "" or "resource" => new LocationSubject(ConstraintEdits.RequireResource(session, value), IsPattern: false),
            var type => throw CommandFailure.Of(
                "constraint-target-type-unknown",
                $"'{type:type}' is not an allowed type for '{text:target}', use regexp, resource"),
        };
    }
}
