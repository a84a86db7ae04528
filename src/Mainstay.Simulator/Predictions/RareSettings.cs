using System.Xml.Linq;

namespace Mainstay.Simulator.Predictions;

/// <summary>Adds settings that few clusters have, and that change what follows a failure.</summary>
internal sealed class RareSettings(XElement configuration, Prng random)
{
    private static readonly string[] s_failurePolicies = ["block", "ignore", "stop", "fence", "standby"];

    private List<XElement> Nodes => [.. configuration.Elements("nodes").Elements("node")];

    private List<XElement> Services =>
        [.. configuration.Descendants("primitive").Where(primitive => Text(primitive, "class") != "stonith")];

    /// <param name="needsUtilization">Whether the cluster places by utilization in any case.</param>
    public void Add(bool needsUtilization)
    {
        if (random.Below(6) == 0) AddFailurePolicy();
        if (random.Below(6) == 0) AddRule();
        if (random.Below(6) == 0 || needsUtilization) AddUtilization();
    }

    private static string Text(XElement element, string attribute) => element.Attribute(attribute)!.Value;

    private static void SetProcessors(XElement owner, int count)
    {
        var id = $"cpu-{Text(owner, "id")}";
        var pair = $"<nvpair id='{id}-count' name='cpu' value='{count}'/>";
        owner.Add(XElement.Parse($"<utilization id='{id}'>{pair}</utilization>"));
    }

    private void AddFailurePolicy()
    {
        var policy = Pick(s_failurePolicies);
        var start = $"<op id='rare-start' name='start' interval='0' timeout='20s' on-fail='{policy}'/>";
        Pick(Services).Element("operations")!.Add(XElement.Parse(start));
    }

    private void AddRule()
    {
        var resource = Pick(configuration.Elements("resources").Elements().ToList());
        var node = Text(Pick(Nodes), "uname");
        var comparison = Pick(["eq", "ne"]);
        configuration.Element("constraints")!.Add(XElement.Parse($"""
            <rsc_location id="rare-ban" rsc="{Text(resource, "id")}">
              <rule id="rare-rule" score="-INFINITY">
                <expression id="rare-expression" attribute="#uname" operation="{comparison}" value="{node}"/>
              </rule>
            </rsc_location>
            """));
    }

    private void AddUtilization()
    {
        var strategy = XElement.Parse("<nvpair id='rare-strategy' name='placement-strategy' value='utilization'/>");
        configuration.Descendants("cluster_property_set").First().Add(strategy);
        foreach (var node in Nodes) SetProcessors(node, 1 + random.Below(5));
        foreach (var service in Services) SetProcessors(service, 1);
    }

    private T Pick<T>(IReadOnlyList<T> items) => items[random.Below(items.Count)];
}
