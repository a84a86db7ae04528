using System.Xml.Linq;

namespace Mainstay.Cib;

/// <summary>
/// Settings that the cluster accepts, but that hardly do what their author meant. All of them are warnings, and none
/// makes a configuration invalid. Some depend on other parts of the configuration, so the whole of it is searched.
/// </summary>
public static class DoubtfulSettings
{
    /// <summary>Finds the settings. The work grows linearly with the configuration.</summary>
    /// <param name="cib">The root of a CIB.</param>
    public static IReadOnlyList<CibProblem> Find(XElement? cib)
    {
        if (cib?.Element("configuration") is not { } configuration) return [];
        var nodes = new KnownNodes(configuration);
        var ids = IdIndex.OnDemand(configuration);
        var problems = new List<CibProblem>();
        foreach (var element in configuration.Descendants())
        {
            if (element.Is("op")) problems.AddRange(PartlyReadValues.OfOperation(element));
            if (Of(element, nodes, ids) is { } problem) problems.Add(problem);
        }

        problems.AddRange(DoubtfulConstraints.Find(configuration, ids));
        return problems;
    }

    private static CibProblem? Of(XElement element, KnownNodes nodes, IdIndex ids) => element.Name.LocalName switch
    {
        "nvpair" => OfPair(element, nodes),
        "op" => DoubtfulValues.OfOperation(element),
        "clone" or "master" => DoubtfulValues.OfClone(element, ids),
        "expression" => DoubtfulExpressions.OfNodeTest(element, nodes),
        "date_spec" => DoubtfulExpressions.OfDateSpec(element),
        "rsc_location" => DoubtfulExpressions.OfResourcePattern(element),
        "fencing-level" => DoubtfulExpressions.OfNodePattern(element),
        "acl_permission" => DoubtfulExpressions.OfPermission(element),
        _ => null,
    };

    private static CibProblem? OfPair(XElement pair, KnownNodes nodes)
    {
        if (pair.Value("name") is not { } name || pair.Value("value") is not { } value) return null;
        if (value is "" or "#default") return null;
        return DoubtfulValues.OfStrayCharacters(pair, name, value)
            ?? PartlyReadValues.OfPair(pair, name, value)
            ?? DoubtfulValues.OfPair(pair, name, value)
            ?? DoubtfulFencing.OfPair(pair, name, value, nodes);
    }
}
