using System.Xml.Linq;

namespace Mainstay.Cli.Tests.Plans;

/// <summary>Makes a CIB of the lines that README.md in this folder describes. It uses nothing of the product.</summary>
internal sealed class ClusterSketch
{
    private const string DigestOfNoParameters = "f2317cad3d54cec5d7d7aa7d0bf35cf8";
    private const string DigestOfUsualTimeout = "4811cef7f7f94e3a35a70be7916cb2fd";

    private readonly XElement _cib = XElement.Parse("""
        <cib crm_feature_set="3.20.1" validate-with="pacemaker-4.0" admin_epoch="0" epoch="1" num_updates="0" have-quorum="1" dc-uuid="n3"
             execution-date="1800000000">
          <configuration><crm_config/><nodes/><resources><primitive id="fence" class="stonith" type="fence_dummy"/></resources>
          <constraints/><rsc_defaults/></configuration><status><tickets/></status>
        </cib>
        """);

    private readonly SortedDictionary<string, string> _states = new(StringComparer.Ordinal) { ["n1"] = "", ["n2"] = "", ["n3"] = "" };
    private readonly List<(string Node, string Resource, string Action)> _history = [("n3", "fence", "start")];
    private int _count;

    public static XElement ToCib(IEnumerable<string> lines)
    {
        var sketch = new ClusterSketch();
        foreach (var node in sketch._states.Keys) sketch.Last("nodes").Add(Element("node", $"id={node}", $"uname={node}"));
        foreach (var words in lines.Select(line => line.Split(' '))) sketch.Read(words[0], words[1..]);
        foreach (var (node, state) in sketch._states.Where(node => node.Value != "unseen")) sketch.Last("status").Add(sketch.NodeState(node, state));
        return sketch._cib;
    }

    private void Read(string kind, string[] words)
    {
        string[] pairs = [.. words.Where(word => word.Contains('='))];
        string[] names = [.. words.Except(pairs)];
        switch (kind)
        {
            case "cib":
                foreach (var pair in Element(kind, pairs).Attributes()) _cib.SetAttributeValue(pair.Name, pair.Value);
                break;
            case "options":
                AddPairs(Last("crm_config"), "cluster_property_set", pairs);
                break;
            case "defaults":
                AddPairs(Last("rsc_defaults"), "meta_attributes", pairs);
                break;
            case "node":
                if (names is [_, var state]) _states[names[0]] = state;
                AddPairs(Find(names[0])!, "instance_attributes", pairs);
                break;
            case "primitive" or "group" or "clone":
                var members = names[1..].Select(name => Resource("primitive", name)).ToList();
                members.Remove();
                Resource(kind, names[0]).Add(members);
                AddPairs(Find(names[0])!, "meta_attributes", pairs);
                break;
            case "op":
                var primitive = Resource("primitive", names[0]);
                if (primitive.Element("operations") is null) primitive.Add(new XElement("operations"));
                primitive.Element("operations")!.Add(Numbered(kind, pairs));
                break;
            case "location" or "colocation" or "order" or "ticket":
                Last("constraints").Add(Numbered($"rsc_{kind}", pairs));
                break;
            case "set" or "rule":
                var part = Numbered(kind == "set" ? "resource_set" : kind, pairs);
                part.Add(names.Select(name => Element("resource_ref", $"id={name}")));
                Last("constraints").Elements().Last().Add(part);
                break;
            case "expression" or "date_expression":
                Last("rule").Add(Numbered(kind, pairs));
                break;
            case "grant":
                Last("tickets").Add(Element("ticket_state", [$"id={names[0]}", .. pairs]));
                break;
            case "history":
                _history.AddRange(from node in words[0].Split(',') from id in words[1].Split(',') from action in words[2..] select (node, id, action));
                break;
            default:
                throw new InvalidDataException($"'{kind}' begins no line of a cluster: see README.md");
        }
    }

    private XElement Resource(string kind, string id)
    {
        if (Find(id) is null) Last("resources").Add(Element(kind, [$"id={id}", .. kind == "primitive" ? Agent(id) : []]));
        return Find(id)!;
    }

    private void AddPairs(XElement owner, string usualSet, string[] pairs)
    {
        foreach (var pair in pairs.Select(pair => pair.Split('=', 2)))
        {
            var name = pair[0].Split(':');
            var set = name switch { ["param", _] => "instance_attributes", ["use", _] => "utilization", _ => usualSet };
            if (owner.Element(set) is null) owner.Add(Numbered(set));
            owner.Element(set)!.Add(Numbered("nvpair", $"name={name[^1]}", $"value={pair[1]}"));
        }
    }

    private XElement NodeState(string node, string state)
    {
        var element = Element("node_state", [$"id={node}", $"uname={node}", .. (state switch
        {
            "lost" => "in_ccm=false crmd=offline join=down expected=member",
            "offline" => "in_ccm=false crmd=offline join=down expected=down",
            "joining" => "in_ccm=true crmd=online join=pending expected=down",
            "" or "new" or "leaving" => "in_ccm=true crmd=online join=member expected=member",
            _ => throw new InvalidDataException($"'{state}' is no state of a node: see README.md"),
        }).Split(' ')]);
        var attributes = Numbered("transient_attributes");
        AddPairs(attributes, "instance_attributes", state == "leaving" ? ["shutdown=1799999990"] : []);
        var done = _history.Index().Where(entry => entry.Item.Node == node).ToLookup(entry => entry.Item.Resource);
        var probed = state is "new" or "joining" or "offline" ? [] : _cib.Descendants("primitive").Select(one => one.Attribute("id")!.Value);
        var resources = probed.Union(done.Select(group => group.Key)).Select(id => new XElement(
            "lrm_resource",
            Element("agent", [$"id={id}", .. Agent(id)]).Attributes(),
            done[id].Select(entry => Operation(id, entry.Item.Action, entry.Index + 2)).DefaultIfEmpty(Operation(id, "probe", 1))));
        element.Add(attributes, new XElement("lrm", new XAttribute("id", node), new XElement("lrm_resources", resources)));
        return element;
    }

    private static XElement Operation(string resource, string action, int call)
    {
        var words = action.Split('=');
        var (name, interval, expected) = words[0] switch { "probe" => ("monitor", 0, "7"), "monitor" => ("monitor", 10000, "0"), var other => (other, 0, "0") };
        var (status, code) = words switch { [_, "pending"] => (-1, "193"), [_, "timeout"] => (2, "1"), [_, var given] => (0, given), _ => (0, expected) };
        var (key, transition) = ($"{resource}_{name}_{interval}", $"{call}:1:{expected}:00000000-0000-0000-0000-000000000000");
        return Element("lrm_rsc_op", [
            $"id={(status >= 0 && code != expected ? $"{resource}_last_failure_0" : key)}", $"operation_key={key}", $"operation={name}",
            $"interval={interval}", $"call-id={(status < 0 ? -1 : call)}", $"rc-code={code}", $"op-status={status}", $"transition-key={transition}",
            $"transition-magic={status}:{code};{transition}", $"last-rc-change={1799999000 + call}", "crm_feature_set=3.20.1",
            $"op-digest={(interval == 0 ? DigestOfNoParameters : DigestOfUsualTimeout)}",
            .. name.StartsWith("migrate", StringComparison.Ordinal) ? (string[])["migrate_source=n1", "migrate_target=n2"] : []]);
    }

    private static string[] Agent(string id) => id switch
    {
        "fence" => ["class=stonith", "type=fence_dummy"],
        "guest" => ["class=ocf", "provider=pacemaker", "type=remote"],
        "script" => ["class=lsb", "type=script"],
        _ => ["class=ocf", "provider=test", "type=Service"],
    };

    private XElement Last(string name) => _cib.Descendants(name).Last();

    private XElement? Find(string id) => _cib.Descendants().FirstOrDefault(element => element.Attribute("id")?.Value == id);

    private XElement Numbered(string name, params string[] pairs) => Element(name, [$"id={name}-{++_count}", .. pairs]);

    private static XElement Element(string name, params string[] pairs) =>
        new(name, pairs.Select(pair => pair.Split('=', 2)).Select(pair => new XAttribute(pair[0], pair[1])));
}
