using System.Xml.Linq;
using Mainstay.Operations.Local;
using Mainstay.Scheduler;

namespace Mainstay.Cli.Commands.Pcs.Status;

/// <summary><c>status query resource</c>: single questions for scripts. Exit code 0 is yes, 2 is no (spec/cli-pcs.md section 14).</summary>
/// <param name="session">The command.</param>
/// <param name="instances">The resource, once for each time that a clone or bundle has it.</param>
internal sealed class ResourceQuery(PcsSession session, IReadOnlyList<ClusterResource> instances)
{
    /// <summary>The arguments.</summary>
    public const string Usage = "ID exists | is-stonith | is-type TYPE [unique] [promotable] | get-type | is-state STATE [on-node NODE] "
        + "[members all|any|none] [instances all|any|none] | is-in-group|is-in-clone|is-in-bundle [ID] | get-nodes | get-members "
        + "| get-index-in-group [--quiet]";

    private ClusterResource First => instances[0];

    private string Name => ResourceStatus.BaseId(First.Id);

    /// <summary>Answers.</summary>
    public static int Run(PcsSession session, IReadOnlyList<string> args)
    {
        if (args.Count < 2) throw new UsageFailure();
        var state = ClusterSnapshot.Read(session.Cib, session.Context.Now.ToUnixTimeSeconds()).State;
        List<ClusterResource> found =
            [.. state.Resources.SelectMany(Within).Where(one => one.Id == args[0] || ResourceStatus.BaseId(one.Id) == args[0])];
        var query = new ResourceQuery(session, found);
        if (args is [_, "exists"]) return query.Answer(found.Count > 0);
        return found.Count > 0 ? query.Ask([.. args.Skip(1)]) : throw CommandFailure.Of(
            "queried-resource-not-found", $"Resource '{args[0]:id}' does not exist", ReportCategory.NotFound);
    }

    private static IEnumerable<ClusterResource> Within(ClusterResource resource) =>
        resource.Children.SelectMany(Within).Prepend(resource).Union(ResourceStatus.Primitives(resource));

    private static string Kind(ClusterResource resource) => resource.Variant.ToString().ToLowerInvariant();

    private static bool Holds(string quantifier, IEnumerable<bool> facts) => quantifier switch
    {
        "all" => facts.All(fact => fact),
        "any" => facts.Any(fact => fact),
        "none" => !facts.Any(fact => fact),
        _ => throw CommandFailure.Of(
            "quantifier-unknown", $"'{quantifier:value}' is not a valid quantifier, use 'all', 'any', 'none'"),
    };

    private static bool IsIn(ClusterResource one, string state, string? value) => state switch
    {
        "started" or "stopped" or "promoted" or "unpromoted" =>
            state.Equals(ResourceStatus.RoleName(one), StringComparison.OrdinalIgnoreCase),
        "starting" or "stopping" or "promoting" or "demoting" or "migrating" =>
            state.Equals(ResourceStatus.PendingState(one), StringComparison.OrdinalIgnoreCase),
        "monitoring" => one.PendingTask == "monitor",
        "pending" => one.PendingTask is not null && (value is null || IsIn(one, value.ToLowerInvariant(), null)),
        "locked_to" => one.LockNode is { } node && (value is null || node.Name == value),
        "active" => ResourceStatus.IsActive(one),
        "blocked" => one.IsBlocked,
        "disabled" => ResourceStatus.IsDisabled(one),
        "enabled" => !ResourceStatus.IsDisabled(one),
        "failed" => one.IsFailed,
        "failure_ignored" => one.IsFailureIgnored,
        "maintenance" => one.IsInMaintenance,
        "managed" => one.IsManaged,
        "unmanaged" => !one.IsManaged,
        "orphaned" => one.IsRemoved,
        _ => throw new UsageFailure(Message.Of("queried-state-unknown", $"'{state:state}' is not a resource state")),
    };

    private int Ask(string[] words) => words switch
    {
        ["is-stonith"] => Answer(First.AgentClass == "stonith"),
        ["get-type"] => session.Print([string.Join(' ', TypeWords())]),
        ["is-type", "primitive" or "group"] or ["is-type", "bundle"] or ["is-type", "bundle", "unique"] or ["is-type", "clone", ..]
            when words[2..].All(word => word is "unique" or "promotable") => Answer(words[1..].All(TypeWords().Contains)),
        ["is-state", _, ..] => Answer(IsInState(words[1..])),
        ["is-in-group" or "is-in-clone" or "is-in-bundle", .. { Length: < 2 } named] => IsInside(words[0]["is-in-".Length..], named),
        ["get-nodes"] => session.Print(
            ResourceStatus.Locations(instances).Select(place => place.Node).Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal)),
        ["get-members"] => session.Print(Element("bundle", "clone", "group").Elements().Where(CibTree.IsResource).Select(one => one.Id())),
        ["get-index-in-group"] => Element("primitive") is { Parent.Name.LocalName: "group" } member
            ? session.Print([$"{member.ElementsBeforeSelf("primitive").Count()}"])
            : throw CommandFailure.Of("queried-resource-not-grouped", $"Resource '{Name:resource}' is not in a group"),
        _ => throw new UsageFailure(),
    };

    private IEnumerable<string> TypeWords()
    {
        yield return Kind(First);
        if (First.Variant is ResourceVariant.Clone or ResourceVariant.Bundle && First.IsUnique) yield return "unique";
        if (First.Variant == ResourceVariant.Clone && First.IsPromotable) yield return "promotable";
    }

    private XElement Element(params string[] kinds) => kinds.Contains(Kind(First))
        ? session.Resource(Name)
        : throw CommandFailure.Of(
            "query-for-other-kind",
            $"Resource '{Name:resource}' is a {Kind(First):kind}; the question is for "
            + $"{OptionNames.Quoted(kinds):kinds}");

    private int IsInside(string kind, string[] named)
    {
        var outer = Element(kind == "clone" ? ["group", "primitive"] : ["primitive"]).Ancestors()
            .FirstOrDefault(one => kind == "clone" ? CibTree.IsClone(one) : one.Name == kind)?.Id();
        return Answer(outer is not null && named.All(id => id == outer), outer);
    }

    private bool IsInState(string[] words)
    {
        var groups = PcsArguments.Groups(words, "on-node", "members", "instances");
        var (node, members, several) = (Word("on-node"), Word("members"), Word("instances"));
        if (groups[0].Words is not ([_] or ["locked_to" or "pending", _])) throw new UsageFailure();
        var copies = First.Variant is ResourceVariant.Clone or ResourceVariant.Bundle ? First.Children : instances;
        if (members is not null && !copies.Any(copy => copy.Variant == ResourceVariant.Group))
        {
            throw CommandFailure.Of("query-members-needs-group", "'members' is for groups and cloned groups only");
        }

        if (several is not null && CibTree.Outermost(session.Resource(Name)).Name.LocalName is "primitive" or "group")
        {
            throw CommandFailure.Of(
                "query-instances-needs-clone", "'instances' is for clones, bundles and what is in them only");
        }

        return Holds(several ?? "any", copies.Select(copy => Holds(members ?? "all", ResourceStatus.Primitives(copy).Select(one =>
            IsIn(one, words[0].ToLowerInvariant(), groups[0].Words.ElementAtOrDefault(1))
            && (node is null || one.ActiveNodes.Any(place => place.Name == node))))));

        string? Word(string keyword) =>
            PcsArguments.Single(groups, keyword) switch { null => null, [var one] => one, _ => throw new UsageFailure() };
    }

    private int Answer(bool isTrue, string? detail = null)
    {
        if (!session.Options.Has("quiet")) session.Print(new[] { isTrue ? "True" : "False", detail }.OfType<string>());
        return isTrue ? 0 : 2;
    }
}
