using System.Xml.Linq;
using Mainstay.Cib;

namespace Mainstay.Operations.Predictions;

/// <summary>
/// Changes the copy of a configuration that a prediction is made for. A method throws a <see cref="CommandFailure"/> if
/// its resource or node does not exist.
/// </summary>
public sealed class WhatIfEditor(CibDocument cib)
{
    private const long DefaultMonitorIntervalMs = 10_000;

    /// <summary>Keeps a resource off a node.</summary>
    public void Ban(string resource, string node)
    {
        RequireResource(resource);
        RequireNode(node);
        Section("constraints").Add(new XElement(
            "rsc_location",
            new XAttribute("id", $"what-if-ban-{resource}-{node}"),
            new XAttribute("rsc", resource),
            new XAttribute("node", node),
            new XAttribute("score", "-INFINITY")));
    }

    /// <summary>Sets a cluster option.</summary>
    public void SetOption(string name, string value) =>
        SetPair(Section("crm_config"), "cluster_property_set", name, value);

    /// <summary>Sets a meta-attribute of a resource.</summary>
    public void SetMetaAttribute(string resource, string name, string value) =>
        SetPair(RequireResource(resource), "meta_attributes", name, value);

    /// <summary>Sets a permanent attribute of a node.</summary>
    public void SetNodeAttribute(string node, string name, string value) =>
        SetPair(RequireNode(node), "instance_attributes", name, value);

    /// <summary>Returns the interval of a primitive's first monitor, or null if the id is not a primitive's.</summary>
    public long? MonitorIntervalMs(string id)
    {
        var primitive = Resources().Find(resource => resource.Name == "primitive" && resource.Id() == id);
        return primitive?.Effective().Operations
            .Where(operation => operation.Value("name") == "monitor")
            .Select(operation => Interval.Parse(operation.Value("interval")))
            .FirstOrDefault(interval => interval > 0, DefaultMonitorIntervalMs);
    }

    /// <summary>Returns the element of a configured node.</summary>
    public XElement RequireNode(string name)
    {
        var nodes = Section("nodes").Elements("node").ToList();
        return nodes.Find(node => node.Value("uname") == name)
            ?? throw UnknownObject.Node(name, nodes.Select(node => node.Value("uname") ?? ""));
    }

    // The new value replaces all other values of the name, whatever rules they stand under.
    private static void SetPair(XElement parent, string setName, string name, string value)
    {
        if (SharedSettings.TrySet(parent, setName, name, value) is not null) return;
        parent.Elements(setName).Elements("nvpair").Where(old => old.Value("name") == name).Remove();
        var id = $"what-if-{parent.Id() ?? "options"}-{name}";
        var pair = new XElement(
            "nvpair", new XAttribute("id", id), new XAttribute("name", name), new XAttribute("value", value));
        parent.Add(new XElement(setName, new XAttribute("id", id + "-set"), pair));
    }

    private static XElement ChildOrNew(XElement parent, string name)
    {
        if (parent.Element(name) is { } existing) return existing;
        var child = new XElement(name);
        parent.Add(child);
        return child;
    }

    private XElement RequireResource(string id)
    {
        var resources = Resources();
        return resources.Find(resource => resource.Id() == id)
            ?? throw UnknownObject.Resource(id, resources.Select(resource => resource.Id() ?? ""));
    }

    private List<XElement> Resources() => Section("resources").Descendants()
        .Where(element => element.Name.LocalName is "primitive" or "group" or "clone" or "master" or "bundle")
        .ToList();

    private XElement Section(string name)
    {
        var configuration = cib.PackedRoot.Element("configuration");
        if (configuration is null)
        {
            configuration = new XElement("configuration");
            cib.PackedRoot.AddFirst(configuration);
        }

        return ChildOrNew(configuration, name);
    }
}
