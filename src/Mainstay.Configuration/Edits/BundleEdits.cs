using System.Xml.Linq;
using Mainstay.Configuration.Checks;

namespace Mainstay.Configuration.Edits;

/// <summary>Edits bundles. An option with an empty value is removed.</summary>
public static class BundleEdits
{
    private static readonly Dictionary<string, Dictionary<string, ValueRule>> s_rules = new(StringComparer.Ordinal)
    {
        ["container"] = ValueRule.Table(
            ("image network options run-command", ValueRule.Any), ("promoted-max", ValueRule.Count),
            ("replicas replicas-per-host", ValueRule.Positive)),
        ["network"] = ValueRule.Table(
            ("add-host host-interface ip-range-start", ValueRule.Any), ("control-port", ValueRule.Port),
            ("host-netmask", ValueRule.Between(1, 128))),
        ["port-map"] = ValueRule.Table(
            ("id", ValueRule.Any), ("port internal-port", ValueRule.Port),
            ("range", new(
                Message.Verbatim("port-port"),
                value => value.Split('-') is { Length: 2 } ends && ends.All(ValueRule.Port.Accepts)))),
        ["storage-map"] = ValueRule.Table(("id options source-dir source-dir-root target-dir", ValueRule.Any)),
    };

    /// <summary>Finds a bundle, or fails.</summary>
    public static XElement Find(ICibDraft draft, string id)
    {
        var bundle = draft.Resource(id);
        if (bundle.Name != "bundle")
        {
            throw CommandFailure.Of("not-a-bundle", $"'{id:id}' is not a bundle");
        }

        return bundle;
    }

    /// <summary>Puts a new primitive into a bundle, which must be free and reachable.</summary>
    public static void Insert(ICibDraft draft, string id, XElement primitive)
    {
        var bundle = Find(draft, id);
        if (bundle.Element("primitive") is { } inner)
        {
            throw CommandFailure.Of(
                "bundle-occupied",
                $"bundle '{id:id}' already contains resource '{inner.Id():resource}', a bundle may contain at "
                + $"most one resource");
        }

        var network = bundle.Element("network");
        if (network?.Attribute("control-port") is null && network?.Attribute("ip-range-start") is null)
        {
            draft.Overridable(Report.Error(
                "bundle-not-accessible",
                $"Resource in bundle '{id:id}' would not be accessible. Set 'control-port' or 'ip-range-start' "
                + $"of the bundle's network to enable access"));
        }

        bundle.Add(primitive);
    }

    /// <summary>Adds a bundle whose container has no options yet.</summary>
    public static XElement Create(ICibDraft draft, string id, string containerType)
    {
        if (ValueRule.OneOf("docker", "podman").Problem("container type", containerType) is { } problem)
        {
            throw new CommandFailure(problem);
        }

        draft.Ids.TakeNamed(id, "bundle name");
        var bundle = new XElement("bundle", new XAttribute("id", id), new XElement(containerType));
        ResourceEdits.Add(draft, bundle);
        return bundle;
    }

    /// <summary>Removes all settings except the type of the container and the resource inside.</summary>
    public static void Reset(XElement bundle)
    {
        Runtime(bundle).RemoveAll();
        foreach (var part in bundle.Elements().Where(part => part.Name.LocalName is "network" or "storage"))
        {
            part.RemoveAll();
        }

        bundle.Elements("meta_attributes").Elements().Remove();
    }

    /// <summary>Gives the container of a new or reset bundle its options, which must include the image.</summary>
    public static void DefineContainer(ICibDraft draft, XElement bundle, IReadOnlyDictionary<string, string> options)
    {
        Check(draft, options, "container", "image");
        Apply(Runtime(bundle), options);
    }

    /// <summary>Removes the old option <c>masters</c>, which can no longer be set.</summary>
    public static void RemoveMasters(XElement bundle) => Runtime(bundle).SetAttributeValue("masters", null);

    /// <summary>Changes options of the container.</summary>
    public static void UpdateContainer(ICibDraft draft, XElement bundle, IReadOnlyDictionary<string, string> options)
    {
        var runtime = Runtime(bundle);
        Check(draft, options, "container");
        Apply(runtime, options);
        if (runtime.Text("masters") is not null && runtime.Text("promoted-max") is not null)
        {
            throw CommandFailure.Of(
                "bundle-masters-set",
                "Cannot set container option 'promoted-max' because 'masters' is set: add 'masters=' to remove "
                + "that");
        }
    }

    /// <summary>Changes options of the network.</summary>
    public static void UpdateNetwork(ICibDraft draft, XElement bundle, IReadOnlyDictionary<string, string> options)
    {
        Check(draft, options, "network");
        Apply(Child(bundle, "network"), options);
    }

    /// <summary>Changes meta attributes. A new set comes first in the bundle.</summary>
    public static void UpdateMeta(ICibDraft draft, XElement bundle, IReadOnlyDictionary<string, string> meta) =>
        NvSetEditor.SetInFront(bundle, "meta_attributes", meta, draft.Ids);

    /// <summary>Forwards a port or a range of ports into the container.</summary>
    public static void AddPortMap(ICibDraft draft, XElement bundle, IReadOnlyDictionary<string, string> options)
    {
        Check(draft, options, "port-map");
        if (options.ContainsKey("port") == options.ContainsKey("range"))
        {
            throw CommandFailure.Of(
                "bundle-port-or-range", "exactly one of port-map options 'port' and 'range' is needed");
        }

        var ports = options.GetValueOrDefault("port") ?? options["range"];
        var usual = $"{bundle.Id()}-port-map-{ports}";
        var id = draft.Ids.TakeNamedOr(options.GetValueOrDefault("id"), usual, "port-map id");
        Child(bundle, "network").Add(Mapping("port-mapping", id, options));
    }

    /// <summary>Mounts a directory in the container.</summary>
    public static void AddStorageMap(ICibDraft draft, XElement bundle, IReadOnlyDictionary<string, string> options)
    {
        Check(draft, options, "storage-map");
        var hasOneSource = options.ContainsKey("source-dir") != options.ContainsKey("source-dir-root");
        if (!hasOneSource || !options.ContainsKey("target-dir"))
        {
            throw CommandFailure.Of(
                "bundle-storage-incomplete",
                "storage-map needs 'target-dir' and exactly one of 'source-dir' and 'source-dir-root'");
        }

        var id = draft.Ids.TakeNamedOr(options.GetValueOrDefault("id"), $"{bundle.Id()}-storage-map", "storage-map id");
        Child(bundle, "storage").Add(Mapping("storage-mapping", id, options));
    }

    /// <summary>Removes a port map.</summary>
    public static void RemovePortMap(XElement bundle, string id) => RemoveMap(bundle, "port-mapping", id, "port-map");

    /// <summary>Removes a storage map.</summary>
    public static void RemoveStorageMap(XElement bundle, string id) =>
        RemoveMap(bundle, "storage-mapping", id, "storage-map");

    private static void RemoveMap(XElement bundle, string element, string id, string keyword)
    {
        var found = bundle.Descendants(element).FirstOrDefault(map => map.Id() == id)
            ?? throw CommandFailure.Of(
                "bundle-map-not-found",
                $"{keyword:keyword} '{id:id}' does not exist in bundle '{bundle.Id():bundle}'",
                ReportCategory.NotFound);
        found.Remove();
    }

    private static XElement Runtime(XElement bundle) =>
        bundle.Elements().FirstOrDefault(part => part.Name.LocalName is "docker" or "podman")
        ?? throw CommandFailure.Of(
            "bundle-runtime-unsupported",
            $"Bundle '{bundle.Id():id}' has neither a docker nor a podman container: delete it and create it again");

    private static XElement Child(XElement bundle, string name)
    {
        if (bundle.Element(name) is { } found)
        {
            return found;
        }

        var made = new XElement(name);
        bundle.Elements().Last(e => e.Name.LocalName is "docker" or "podman" or "network").AddAfterSelf(made);
        return made;
    }

    private static void Apply(XElement element, IReadOnlyDictionary<string, string> options)
    {
        foreach (var (name, value) in options)
        {
            element.SetAttributeValue(name, value.Length == 0 ? null : value);
        }
    }

    private static void Check(
        ICibDraft draft, IReadOnlyDictionary<string, string> options, string what, params string[] required)
    {
        var findings = new Findings(draft);
        findings.Require(what, options, required);
        findings.Check(what, options, s_rules[what]);
        findings.StopIfAny();
    }

    private static XElement Mapping(string name, string id, IReadOnlyDictionary<string, string> options)
    {
        var attributes = options
            .Where(option => option.Key != "id" && option.Value.Length > 0)
            .Select(option => new XAttribute(option.Key, option.Value));
        return new XElement(name, attributes, new XAttribute("id", id));
    }
}
