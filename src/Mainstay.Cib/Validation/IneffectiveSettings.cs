using System.Text;
using System.Xml.Linq;
using Mainstay.Reports;

namespace Mainstay.Cib;

/// <summary>
/// Values that the schema allows and the cluster ignores, or that can never apply. They are told of, not refused: a stored configuration
/// that has them keeps working as it did.
/// </summary>
public static class IneffectiveSettings
{
    /// <summary>Linux gives a program no variable that is longer, with its name and the zero at its end (MAX_ARG_STRLEN).</summary>
    private const int VariableSizeMax = 131_072;

    private static readonly Dictionary<string, ClusterOption> Meta = ByName(ResourceOptionTable.Meta, ResourceOptionTable.Collective);
    private static readonly Dictionary<string, ClusterOption> Operation = ByName(ResourceOptionTable.Operation, []);
    private static readonly Dictionary<string, ClusterOption> Fencing = ByName(ResourceOptionTable.Fencing(all: true), []);

    /// <summary>Finds them, in document order.</summary>
    /// <param name="cib">The root of a CIB.</param>
    public static IReadOnlyList<CibProblem> Find(XElement? cib) => [.. OfAll(cib, withSlips: false)];

    /// <summary>Finds them, the <see cref="MistypedSettings"/> and the <see cref="DoubtfulSettings"/>.</summary>
    /// <param name="cib">The root of a CIB.</param>
    public static IReadOnlyList<CibProblem> FindWithSlips(XElement? cib) =>
        [.. OfAll(cib, withSlips: true), .. DoubtfulSettings.Find(cib)];

    /// <summary>
    /// Those of one element, without those of its children, and with the <see cref="MistypedSettings"/>.
    /// </summary>
    /// <param name="element">An element of a configuration.</param>
    /// <param name="ids">The index of its configuration.</param>
    public static IEnumerable<CibProblem> Of(XElement element, IdIndex ids) => Of(element, ids, withSlips: true);

    /// <summary>Those that a change brings, without lines: the changed document is in no file.</summary>
    /// <param name="before">The root of the CIB as it was.</param>
    /// <param name="after">The root of the CIB as it is to be.</param>
    public static IReadOnlyList<CibProblem> Added(XElement? before, XElement? after)
    {
        var found = FindWithSlips(after);
        if (found.Count == 0) return found;
        var known = FindWithSlips(before).Select(problem => (problem.Id, problem.Message)).ToHashSet();
        return [.. found.Where(problem => !known.Contains((problem.Id, problem.Message))).Select(problem => problem with { Line = 0 })];
    }

    private static IEnumerable<CibProblem> OfAll(XElement? cib, bool withSlips)
    {
        if (cib?.Element("configuration") is not { } configuration) return [];
        var ids = IdIndex.OnDemand(configuration);
        return configuration.Descendants().SelectMany(element => Of(element, ids, withSlips));
    }

    private static IEnumerable<CibProblem> Of(XElement element, IdIndex ids, bool withSlips)
    {
        switch (element.Name.LocalName)
        {
            case "nvpair":
                var problem = OfPair(element, ids);
                if (withSlips) problem ??= MistypedSettings.Of(element);
                return problem is null ? [] : [problem];
            case "operations": return OfTwins(element);
            case "op": return OfOperation(element);
            case "date_expression": return ImpossibleDates.Find(element);
            default: return [];
        }
    }

    private static CibProblem? OfPair(XElement pair, IdIndex ids)
    {
        if (pair.Parent!.Name.LocalName is not ("meta_attributes" or "instance_attributes")) return null;
        if (pair.Value("name") is not { } name || ids.Resolve(pair)?.Value("value") is not { } value) return null;
        if (value == "#default") return null;
        return (pair.Parent!.Parent!.Name.LocalName, pair.Parent.Is("meta_attributes")) switch
        {
            ("op" or "op_defaults", true) => OfOperationValue(pair, name, value),
            ("primitive" or "template" or "group" or "clone" or "master" or "bundle" or "rsc_defaults", true) =>
                OfMeta(pair, name, value, ids),
            ("primitive" or "template" or "group" or "clone" or "master", false) => OfParameter(pair, name, value, ids),
            _ => null,
        };
    }

    private static CibProblem? OfMeta(XElement pair, string name, string value, IdIndex ids)
    {
        var word = value.ToLowerInvariant();
        if (word == "default") return null;
        var isOfPromotion = name == "target-role" && word is "promoted" or "unpromoted" or "master" or "slave";
        if (!isOfPromotion) return OfValue(pair, Meta, name, value);
        if (MayBePromoted(pair, ids)) return null;
        return CibProblem.Error(
            pair,
            Message.Of(
                "role-needs-promotable",
                $"target-role '{value:value}' is ignored: only promotable clones have that role"),
            Message.Of("advice-started-or-stopped", "use Started or Stopped"));
    }

    private static CibProblem? OfParameter(XElement pair, string name, string value, IdIndex ids)
    {
        if (value.Length == 0 && name is "password" or "passwd")
        {
            return CibProblem.Warning(
                pair,
                Message.Of("password-empty", $"{name:option} is empty"),
                Message.Of("advice-give-value", "was a variable not set? Give a value, or remove the parameter"));
        }

        if (new EffectiveResource(pair.Parent!.Parent!, ids).Class == "stonith") return OfValue(pair, Fencing, name, value);
        var size = Encoding.UTF8.GetByteCount(value);
        return size + name.Length + "OCF_RESKEY_=".Length < VariableSizeMax ? null : CibProblem.Error(
            pair,
            Message.Of(
                "parameter-too-long",
                $"{name:option} has {size:size} bytes: the agent cannot be run, since the system allows "
                + $"{VariableSizeMax:limit} in a variable with its name"),
            Message.Of("advice-use-file", "keep the content in a file, and give the agent its path"));
    }

    private static CibProblem? OfOperationValue(XElement place, string name, string value)
    {
        if (name != "interval-origin" || ImpossibleDates.TryRead(value, out _))
        {
            return OfValue(place, Operation, name, value);
        }

        return CibProblem.Error(
            place,
            Message.Of("interval-origin-invalid", $"interval-origin '{value:value}' is not a valid date and is ignored"),
            Message.Of("advice-origin-format", "use ISO 8601, as 02:00 or 2026-03-01 02:00"));
    }

    private static CibProblem? OfValue(XElement place, Dictionary<string, ClusterOption> options, string name, string value)
    {
        if (!options.TryGetValue(Spelling(name), out var option)) return null;
        if (option.Name != name) return MistypedSettings.Misspelt(place, name, option.Name);
        if (option.IsValid(value) || (option.Type == ClusterOptionType.Score && Score.TryParse(value, out _))) return null;
        var cause = place.Is("op")
            ? Message.Of("operation-value-invalid", $"'{value:value}' is not a valid value of {name:option}")
            : Message.Of("setting-value-invalid", $"'{value:value}' is not a valid value of {name:option}");
        return CibProblem.Error(place, cause, MistypedSettings.Use(option));
    }

    private static IEnumerable<CibProblem> OfOperation(XElement op)
    {
        foreach (var attribute in op.Attributes())
        {
            if (OfOperationValue(op, attribute.Name.LocalName, attribute.Value) is { } problem) yield return problem;
        }

        var (name, onFail) = (op.Value("name"), op.Value("on-fail"));
        var isRecurring = Interval.Parse(op.Value("interval")) > 0;
        if (isRecurring && name is "start" or "stop" or "promote" or "demote" or "reload-agent" or "migrate_to" or "migrate_from")
        {
            yield return CibProblem.Error(
                op,
                Message.Of(
                    "operation-cannot-recur",
                    $"{name:operation} cannot recur: interval '{op.Value("interval"):interval}' disables it"),
                Message.Of("advice-interval-zero", "use interval 0"));
        }

        var mayDemote = name == "promote" || (name == "monitor" && isRecurring && op.Value("role") is "Promoted" or "Master");
        if (name == "stop" && onFail is "standby" or "stop" or "demote")
        {
            yield return CibProblem.Error(
                op,
                Message.Of("on-fail-ignored-for-stop", $"on-fail '{onFail:value}' is ignored for a stop"),
                Message.Of("advice-fence-or-block", "use fence or block"));
        }
        else if (onFail == "demote" && !mayDemote)
        {
            yield return CibProblem.Error(
                op,
                Message.Of("on-fail-demote-ignored", "on-fail 'demote' is ignored here"),
                Message.Of("advice-demote-place", "set it for promote or a monitor of role Promoted"));
        }
    }

    /// <summary>The cluster tells operations apart by name and interval, not by role, and runs neither of two that are alike.</summary>
    private static IEnumerable<CibProblem> OfTwins(XElement operations)
    {
        var first = new Dictionary<(string?, long), XElement>();
        foreach (var op in operations.Elements("op"))
        {
            var key = (Name: op.Value("name"), Ms: Interval.Parse(op.Value("interval")));
            if (key.Ms == 0 || first.TryAdd(key, op)) continue;
            yield return CibProblem.Error(
                op,
                Message.Of(
                    "operation-duplicate",
                    $"is a duplicate of '{first[key].Id():other}' ({key.Name:operation} every "
                    + $"{op.Value("interval"):interval}): neither of them runs"),
                Message.Of("advice-different-intervals", "give them different intervals, or remove one"));
        }
    }

    /// <summary>Of defaults, templates and sets that stand elsewhere that cannot be told here.</summary>
    private static bool MayBePromoted(XElement element, IdIndex ids) => element.Ancestors().Any(owner => owner.Name.LocalName switch
    {
        "master" or "bundle" or "template" or "rsc_defaults" => true,
        "clone" => new EffectiveResource(owner, ids).IsPromotable,
        _ => false,
    });

    private static string Spelling(string name) => name.ToLowerInvariant().Replace('_', '-');

    private static Dictionary<string, ClusterOption> ByName(IEnumerable<ClusterOption> some, IEnumerable<ClusterOption> more) =>
        some.Concat(more).ToDictionary(option => Spelling(option.Name), StringComparer.Ordinal);
}
