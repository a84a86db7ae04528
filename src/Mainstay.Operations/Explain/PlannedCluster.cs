using System.Globalization;
using System.Xml.Linq;
using Mainstay.Cib;
using Mainstay.Manager.Core;
using Mainstay.Scheduler;

namespace Mainstay.Operations.Explain;

/// <summary>A configuration, planned with reasons, and ways to plan it with a change.</summary>
public sealed class PlannedCluster
{
    private readonly CibDocument _document;
    private readonly PlannerOptions _options;

    /// <summary>Plans a CIB and keeps the reasons of the plan.</summary>
    public PlannedCluster(CibDocument document, PlannerOptions options, bool showsLines)
    {
        _document = document;
        _options = options.ForPrediction();
        Plan = Planner.Plan(document, _options with { RecordReasons = true });
        Explanation = Plan.Explanation!; // asked for one line above
        Text = new ReasonText(showsLines);
    }

    /// <summary>The plan.</summary>
    public Plan Plan { get; }

    /// <summary>Its reasons.</summary>
    public PlanExplanation Explanation { get; }

    /// <summary>The state that was planned.</summary>
    public ClusterState State => Plan.State;

    /// <summary>Reasons in words.</summary>
    public ReasonText Text { get; }

    /// <summary>Plans the configuration with a change; null if the change cannot be made.</summary>
    public Plan? With(Func<CibDocument, bool> change)
    {
        var copy = _document.Clone();
        return change(copy) ? Planner.Plan(copy, _options) : null;
    }

    /// <summary>The resource by id; the name of what is cloned stands for the clone.</summary>
    public ClusterResource? Find(string name)
    {
        if (State.FindResource(name) is { } exact) return exact;
        string first = name + ":0";
        var instance = State.Resources.SelectMany(Descendants).FirstOrDefault(r => r.Id == first);
        for (var r = instance; r is not null; r = r.Parent)
        {
            if (r.Variant == ResourceVariant.Clone) return r;
        }

        return null;
    }

    /// <summary>All ids that can be asked about.</summary>
    public IEnumerable<string> ResourceNames => State.Resources.SelectMany(Descendants).Select(r => r.Id);

    private static IEnumerable<ClusterResource> Descendants(ClusterResource resource) =>
        resource.Children.SelectMany(Descendants).Prepend(resource);

    /// <summary>Where the primitives of a resource will run, as a text to compare; empty if none will.</summary>
    public static string Outcome(Plan plan, string resourceId) => Places(plan, resourceId).Text;

    /// <summary>The sorted list of the nodes where a resource will run, with a mark where it is promoted.</summary>
    public static Message Places(Plan plan, string resourceId)
    {
        var places = new SortedDictionary<string, Message>(StringComparer.Ordinal);
        var resource = plan.State.FindResource(resourceId);
        foreach (var primitive in resource is null ? [] : ResourceStatus.Primitives(resource))
        {
            if (Plan.WillRunOn(primitive) is not { } node) continue;
            var place = primitive.NextRole == Role.Promoted
                ? Message.Of("why-node-with-primary", $"{node:node} (promoted)")
                : Message.Verbatim(node.Name);
            places[place.Text] = place;
        }

        return Message.Join(ListStyle.Commas, places.Values);
    }

    /// <summary>A fact as a sentence. A name at its beginning keeps its case.</summary>
    public Message Sentence(Reason reason)
    {
        var sentence = ReasonText.Sentence(Text.Fact(reason));
        string first = sentence.Text[..^1].Split(' ', ':', ',')[0];
        bool isName = State.FindResource(first) is not null || State.FindNode(first) is not null;
        if (isName || !first.All(char.IsAsciiLetterLower)) return sentence;
        return sentence with { Text = char.ToUpperInvariant(sentence.Text[0]) + sentence.Text[1..] };
    }

    /// <summary>The element of a copy that is the one named.</summary>
    public static XElement? Locate(CibDocument copy, ConfigurationPlace place) =>
        copy.Root.Descendants(place.Element).FirstOrDefault(e => e.Id() == place.Id);

    /// <summary>An integer as text.</summary>
    public static string Number(int value) => value.ToString(CultureInfo.InvariantCulture);
}
