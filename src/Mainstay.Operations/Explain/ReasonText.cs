using System.Globalization;
using Mainstay.Scheduler;

namespace Mainstay.Operations.Explain;

/// <summary>Reasons in words. A cause is a noun phrase ("location constraint loc-web (line 34)").</summary>
/// <param name="showsLines">Whether the configuration is a file, so that its line numbers mean something.</param>
/// <param name="there">The node that the texts call "there", or null.</param>
public sealed partial class ReasonText(bool showsLines, ClusterNode? there = null)
{
    private const int Infinity = 1_000_000;

    /// <summary>A score as users write it.</summary>
    public static string Score(int score) => score switch
    {
        >= Infinity => "INFINITY",
        <= -Infinity => "-INFINITY",
        _ => score.ToString(CultureInfo.InvariantCulture),
    };

    /// <summary>A clause with a full stop.</summary>
    public static Message Sentence(Message clause) => Message.Of("why-sentence", $"{clause:clause}.");

    /// <summary>The same texts with "there" in place of a node, so that several nodes can share a sentence.</summary>
    public ReasonText SeenFrom(ClusterNode node) => new(showsLines, node);

    /// <summary>"on NODE", or "there".</summary>
    public Message On(ClusterNode? node) => node is not null && node == there
        ? Message.Of("why-there", "there")
        : Message.Of("why-on-node", $"on {node:node}");

    /// <summary>An element of the configuration in words, with its line where the configuration is a file.</summary>
    public Message Place(ConfigurationPlace place) => HasLine(place)
        ? Message.Of("why-element-in-line", $"{Element(place):element} (line {place.Line:line})")
        : Element(place);

    /// <summary>What changes a score, as a noun phrase.</summary>
    public Message Cause(ScoreChange change) => change is { Reason.Kind: ReasonKind.Start, Amount: not 0 }
        ? Message.Of("why-node-score", "score of the node itself")
        : Cause(change.Reason);

    /// <summary>What a fact is, as a noun phrase.</summary>
    public Message Cause(Reason reason) =>
        ScoreCause(reason) ?? InstanceCause(reason) ?? OwnFact(reason) ?? Message.Verbatim(reason.Kind.ToString());

    /// <summary>A fact as a clause without full stop.</summary>
    public Message Fact(Reason reason) => OwnFact(reason) ?? Cause(reason);

    /// <summary>The fact with names instead of objects, for JSON.</summary>
    public AnswerReason Structured(Reason reason) => new()
    {
        Kind = reason.Kind.ToString(),
        Text = Fact(reason),
        Element = reason.Place?.Element,
        Id = reason.Place?.Id,
        Line = reason.Place is { } place && HasLine(place) ? place.Line : null,
        Part = reason.Part?.Id,
        Resource = reason.Resource?.Id,
        Node = reason.Node?.Name,
        Operation = reason.Operation,
        Attribute = reason.Attribute,
        Value = reason.Value,
        Limit = reason.Limit,
        Score = reason.Score,
    };

    private static Message Element(ConfigurationPlace place) => place.Element switch
    {
        "rsc_location" => Message.Of("why-element-location", $"location constraint {place.Id:id}"),
        "rsc_colocation" => Message.Of("why-element-colocation", $"colocation {place.Id:id}"),
        "rsc_order" => Message.Of("why-element-order", $"order {place.Id:id}"),
        "rsc_ticket" => Message.Of("why-element-ticket", $"ticket constraint {place.Id:id}"),
        "resource_set" => Message.Of("why-element-set", $"set {place.Id:id}"),
        "op" => Message.Of("why-element-operation", $"operation {place.Id:id}"),
        "rule" => Message.Of("why-element-rule", $"rule {place.Id:id}"),
        "group" => Message.Of("why-element-group", $"group {place.Id:id}"),
        "clone" => Message.Of("why-element-clone", $"clone {place.Id:id}"),
        "bundle" => Message.Of("why-element-bundle", $"bundle {place.Id:id}"),
        "primitive" => Message.Of("why-element-primitive", $"primitive {place.Id:id}"),
        "nvpair" => Message.Verbatim(place.Id),
        _ => Message.Of("why-element", $"{place.Element:element} {place.Id:id}"),
    };

    private bool HasLine(ConfigurationPlace place) => showsLines && place.Line > 0;

    /// <summary>The id of the element that sets an option, in parentheses.</summary>
    private Message? In(Reason reason) => reason.Place switch
    {
        null => null,
        var place when HasLine(place) => Message.Of("why-source-in-line", $" ({place.Id:id}, line {place.Line:line})"),
        var place => Message.Of("why-source", $" ({place.Id:id})"),
    };

    /// <summary>The node of a reason as an addition to a clause, if the reason has one.</summary>
    private Message? At(Reason reason)
    {
        if (reason.Node is null) return null;
        var place = On(reason.Node);
        return place with { Text = " " + place.Text };
    }

    private Message? Constraint(Reason reason)
    {
        if (reason.Place is not { } place) return null;
        if (reason.Part is not { } part || part.Id == place.Id) return Place(place);
        return Message.Of("why-constraint-part", $"{Place(place):constraint}, {Element(part):part}");
    }

    private Message Location(Reason reason) =>
        Constraint(reason) ?? Message.Of("why-some-location", "a location constraint");

    private Message Colocation(Reason reason) => Constraint(reason) ?? Message.Of(
        "why-some-colocation", "a colocation");

    private Message Ordering(Reason reason) => Constraint(reason) ?? Message.Of("why-some-order", "an order");

    private static Message Primary(Reason reason) => reason.Detail is { } role
        ? Message.Of("why-resource-in-role", $"{reason.Resource:resource} ({role:role})")
        : Message.Verbatim(reason.Resource?.Id ?? "");

    private Message? ScoreCause(Reason reason) => reason.Kind switch
    {
        ReasonKind.Start => Message.Of("why-possible", "possible"),
        ReasonKind.Location when reason.Detail is { } role =>
            Message.Of("why-location-for-role", $"{Location(reason):constraint} for role {role:role}"),
        ReasonKind.Location => Location(reason),
        ReasonKind.Stickiness => Message.Of("why-stickiness", $"resource-stickiness{In(reason):source}"),
        ReasonKind.FailureThreshold => Message.Of(
            "why-failure-threshold",
            $"{Failures(reason):failures} {On(reason.Node):where}, migration-threshold is "
            + $"{reason.Limit:limit}{In(reason):source}"),
        ReasonKind.NodeHealth => Message.Of(
            "why-node-health", $"health of {reason.Node:node} ({reason.Attribute:attribute}={reason.Value:value})"),
        ReasonKind.ShutdownLock =>
            Message.Of("why-shutdown-lock", $"shutdown lock: reserved for {reason.Node:node}, which was shut down"),
        ReasonKind.ExclusiveDiscovery =>
            Message.Of("why-exclusive", $"{Location(reason):constraint} allows only the nodes it names (exclusive)"),
        ReasonKind.Colocation => Message.Of(
            "why-colocation", $"{Colocation(reason):constraint} with {Primary(reason):resource}{At(reason):where}"),
        ReasonKind.DependentWishes => Message.Of(
            "why-dependent", $"{Colocation(reason):constraint}: {reason.Resource:resource} is to be with it"),
        ReasonKind.Group =>
            Message.Of("why-group", $"group: together with {reason.Resource:resource}{At(reason):where}"),
        ReasonKind.Container =>
            Message.Of("why-container", $"together with {reason.Resource:resource}{At(reason):where}"),
        ReasonKind.Bundle => Message.Of("why-bundle", "inside a bundle: only in its own container"),
        ReasonKind.NotOnRemoteNodes =>
            Message.Of("why-not-on-remote-nodes", "connections and fence devices do not run on remote nodes"),
        ReasonKind.Utilization => Message.Of(
            "why-utilization", $"{reason.Attribute:attribute}: {reason.Value:needed} needed, {reason.Limit:left} left"),
        _ => null,
    };

    private Message? InstanceCause(Reason reason) => reason.Kind switch
    {
        ReasonKind.InstanceLimit when (reason.Limit ?? reason.Value) is { } limit => Message.Of(
            "why-instance-limit",
            $"no more than {limit:limit} instances ({reason.Attribute:attribute}){In(reason):source}"),
        ReasonKind.InstanceLimit =>
            Message.Of("why-surplus-instance", $"the instance exceeds the limit ({reason.Attribute:attribute})"),
        ReasonKind.InstanceLimitOnNode => Message.Of(
            "why-node-instance-limit",
            $"no more than {reason.Limit:limit} per node ({reason.Attribute:attribute}){In(reason):source}"),
        ReasonKind.CollectiveBanned =>
            Message.Of("why-collective-banned", $"{reason.Resource:resource} may not run there"),
        ReasonKind.PromotionScore when reason.Attribute is null =>
            Message.Of("why-promotion-score-of", $"promotion score of {reason.Resource:resource}"),
        ReasonKind.PromotionScore =>
            Message.Of("why-promotion-score", $"promotion score {reason.Attribute:attribute}{In(reason):source}"),
        ReasonKind.NoPromotionScore => Message.Of("why-no-promotion-score", "no promotion score is set"),
        _ => null,
    };

    private static Message Failures(Reason reason) => reason.Value switch
    {
        "INFINITY" => Message.Of("why-fatal-failure", $"a fatal failure of {reason.Resource:resource}"),
        "1" => Message.Of("why-one-failure", $"1 failure of {reason.Resource:resource}"),
        _ => Message.Of("why-failures", $"{reason.Value:count} failures of {reason.Resource:resource}"),
    };
}
