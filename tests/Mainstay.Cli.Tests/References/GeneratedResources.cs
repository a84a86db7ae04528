using System.Xml.Linq;

namespace Mainstay.Cli.Tests.References;

/// <summary>Draws resources from a seed, and rewrites them with templates and references without changing their meaning.</summary>
internal sealed class GeneratedResources(int seed)
{
    public const string Password = "s3cret-word";

    private readonly Random _random = new(seed);
    private int _idCount;

    public XElement Plain() => new(
        "resources",
        Primitive(
            "power",
            "stonith::fence_mock",
            ["account=a", $"password={Password}", Pick("pcmk_host_list=n1", "pcmk_host_list=n1,n2,n3"),
                .. Some("pcmk_delay_max=1", "method=cycle")]),
        Primitive("ip", "ocf:heartbeat:IPaddr2", [$"ip=192.0.2.{_random.Next(1, 250)}", .. Some("nic=eth0", "nick=eth1")]),
        new XElement(
            "group",
            new XAttribute("id", "g"),
            Set("meta_attributes", Some("resource-stickiness=5", "is-managed=false")),
            Primitive("a", "ocf:heartbeat:Dummy", Some("state=lrm://")),
            Primitive("b", "ocf:heartbeat:Dummy", Some("state=/b"))),
        new XElement(
            "clone",
            new XAttribute("id", "c"),
            Set("meta_attributes", Some("promotable=true", "clone-max=2", "promoted-max=3")),
            Primitive("db", "ocf:pacemaker:Stateful", [])));

    public XElement WithReferences(XElement plain)
    {
        var resources = new XElement(plain);
        foreach (var primitive in resources.Descendants("primitive").ToList())
        {
            if (_random.Next(4) > 0) resources.AddFirst(ExtractTemplate(primitive));
        }

        foreach (var part in resources.Descendants().Reverse().Where(CanBeReference).ToList())
        {
            if (_random.Next(2) == 0) resources.Add(ReplaceByReference(part));
        }

        return resources;
    }

    private static bool CanBeReference(XElement part) =>
        part.Name.LocalName is "nvpair" or "instance_attributes" or "meta_attributes" or "utilization" or "operations";

    private XElement ExtractTemplate(XElement primitive)
    {
        var agent = primitive.Attributes().Where(attribute => attribute.Name != "id").ToList();
        var template = new XElement("template", NewId(), agent);
        agent.Remove();
        primitive.SetAttributeValue("template", template.Id());
        foreach (var child in primitive.Elements().ToList())
        {
            var choice = _random.Next(4);
            if (choice < 2)
            {
                template.Add(child);
                child.Remove();
            }

            // A value that loses shows whether a reader has the right precedence: a higher score wins, and else the own set.
            if (child.Name == "operations" || choice is 0 or 3) continue;

            // A device fences with its own values, whatever their score.
            if (choice == 1 && template.Text("class") == "stonith") continue;
            var loser = Set(child.Name.LocalName, [Rival(child.Elements().First())])!;
            if (choice == 1) loser.SetAttributeValue("score", -1);
            (choice == 1 ? primitive : template).Add(loser);
        }

        return template;
    }

    private static string Rival(XElement pair) => pair.Text("name") switch
    {
        "target-role" => pair.Text("value") == "Stopped" ? "target-role=Started" : "target-role=Stopped",
        "ip" => "ip=192.0.2.254",
        var name => $"{name}=7",
    };

    /// <summary>Moves a part into a template that nobody uses, and returns that template.</summary>
    private XElement ReplaceByReference(XElement part)
    {
        var reference = new XElement(part.Name, new XAttribute("id-ref", part.Id()));
        var kind = part.Parent!.Name;
        part.ReplaceWith(reference);
        if (part.Name == "nvpair" && _random.Next(2) == 0)
        {
            reference.Add(part.Attribute("name"));
            part.SetAttributeValue("name", "other");
        }

        var content = part.Name == "nvpair" ? new XElement(kind, NewId(), part) : part;
        return new XElement("template", NewId(), Agent("ocf:heartbeat:Dummy"), content);
    }

    private XElement Primitive(string id, string agent, string[] parameters) => new(
        "primitive",
        new XAttribute("id", id),
        Agent(agent),
        Set("instance_attributes", parameters),
        Set("meta_attributes", Some(Pick("target-role=Stopped", "target-role=Started"), "priority=3")),
        Set("utilization", Some("cpu=2")),
        new XElement("operations", NewId(), Operation("monitor", Pick("15s", "40s")), Operation("start", "0")));

    private static IEnumerable<XAttribute> Agent(string agent) => agent.Split(':')
        .Zip(["class", "provider", "type"], (value, name) => new XAttribute(name, value))
        .Where(attribute => attribute.Value.Length > 0);

    private XElement Operation(string name, string interval) =>
        new("op", NewId(), new XAttribute("name", name), new XAttribute("interval", interval), new XAttribute("timeout", Pick("5", "30")));

    private XElement? Set(string kind, string[] pairs) => pairs.Length == 0 ? null : new XElement(kind, NewId(), pairs.Select(Pair));

    private XElement Pair(string text) =>
        new("nvpair", NewId(), new XAttribute("name", text.Split('=')[0]), new XAttribute("value", text.Split('=')[1]));

    private XAttribute NewId() => new("id", $"part{_idCount++}");

    private string Pick(params string[] choices) => choices[_random.Next(choices.Length)];

    private string[] Some(params string[] choices) => Array.FindAll(choices, _ => _random.Next(2) == 0);
}
