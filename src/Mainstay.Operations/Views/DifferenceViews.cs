using System.Text;
using System.Xml.Linq;
using Mainstay.Api;
using Mainstay.Operations.Definitions;
using Mainstay.Operations.Records;
using Mainstay.Operations.Sessions;

namespace Mainstay.Operations.Views;

/// <summary>What differs between two states.</summary>
internal static class DifferenceViews
{
    /// <summary>The differences between two moments.</summary>
    public static DifferenceView Between(ApiSession session, string? from, string? to)
    {
        if (from is null)
        {
            var missing = Message.Of("difference-without-start", "a difference needs 'from'");
            throw new ApiException(ApiCodes.InvalidRequest, missing);
        }

        var before = session.CibAt(from);
        var after = session.CibAt(to);
        var oldStates = States(session, before);
        var newStates = States(session, after);
        var differences = new List<StateDifference>();
        foreach (var key in oldStates.Keys.Union(newStates.Keys))
        {
            var oldState = oldStates.GetValueOrDefault(key);
            var newState = newStates.GetValueOrDefault(key);
            if (oldState != newState) differences.Add(new StateDifference(key.Kind, key.Name, oldState, newState));
        }

        var oldConfiguration = ConfigurationViews.Masked(before.Upgraded.PackedRoot);
        var newConfiguration = ConfigurationViews.Masked(after.Upgraded.PackedRoot);

        // The progress of a routine is no change that a person has made, or could read.
        RoutineEdits.SetProperty(oldConfiguration, ReservedRecords.RoutineProperty, "");
        RoutineEdits.SetProperty(newConfiguration, ReservedRecords.RoutineProperty, "");
        return new DifferenceView(differences, Lines(session, oldConfiguration, newConfiguration));
    }

    /// <summary>The difference of two configurations, in the language of crm and the unified form of diff.</summary>
    public static string Lines(ApiSession session, XDocument before, XDocument after)
    {
        if (XNode.DeepEquals(CibTree.Configuration(before), CibTree.Configuration(after))) return "";
        var difference = LineDifference.Of(("before", Text(session, before)), ("after", Text(session, after)));

        // The first two lines only name the files.
        return string.Join('\n', difference.Split('\n').Skip(2));
    }

    private static byte[] Text(ApiSession session, XDocument cib)
    {
        var text = new DefinitionPrinter(session.Agents, cib).Print(CrmObject.All(CibTree.Configuration(cib)));
        return Encoding.UTF8.GetBytes(text);
    }

    private static Dictionary<(string Kind, string Name), string> States(ApiSession session, CibMoment cib)
    {
        var view = ClusterViews.Of(session, cib, "past", live: null);
        var states = new Dictionary<(string Kind, string Name), string>();
        foreach (var node in view.Nodes) states[("node", node.Name)] = StateOf(node);
        foreach (var resource in view.Resources) states[("resource", resource.Id)] = StateOf(resource);
        return states;
    }

    private static string StateOf(MemberView node)
    {
        var state = node.State;
        if (node.IsStandby) state += " standby";
        if (node.IsInMaintenance) state += " maintenance";
        return state;
    }

    private static string StateOf(ResourceView resource)
    {
        var places = resource.Nodes.Select(node =>
            resource.Promoted.Contains(node, StringComparer.Ordinal) ? node + " (promoted)" : node);
        return string.Join(' ', places.Prepend(resource.State));
    }
}
