using System.Xml.Linq;

namespace Mainstay.Cli.Commands.Pcs.Resources;

/// <summary><c>resource bundle create|reset|update</c>.</summary>
internal static class ResourceBundles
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

    /// <summary>A bundle by id.</summary>
    /// <param name="session">The session.</param>
    /// <param name="id">Its id.</param>
    /// <param name="forPrimitive">A primitive is to be put into it: it must be free and reachable.</param>
    public static XElement Find(PcsSession session, string id, bool forPrimitive = false)
    {
        var bundle = session.Resource(id);
        if (bundle.Name != "bundle")
        {
            throw CommandFailure.Of("not-a-bundle", $"'{id:id}' is not a bundle");
        }

        if (!forPrimitive)
        {
            return bundle;
        }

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
            session.Overridable(Report.Error(
                "bundle-not-accessible",
                $"Resource in bundle '{id:id}' would not be accessible. Set 'control-port' or 'ip-range-start' "
                + $"of the bundle's network to enable access"));
        }

        return bundle;
    }

    /// <summary><c>resource bundle create ID container TYPE [options] [network ...] [port-map ...] [storage-map ...] [meta
    /// ...]</c>.</summary>
    public static int Create(PcsSession session, IReadOnlyList<string> args)
    {
        if (args.Count < 2)
        {
            throw new UsageFailure();
        }

        var groups = Groups(session, args);
        var container = PcsArguments.Single(groups, "container") ?? throw new UsageFailure(Message.Of(
            "bundle-container-missing", "'container' is missing"));
        var isTyped = container is [var first, ..] && !PcsArguments.IsPair(first);
        if (!isTyped) session.Emit(Report.Warning(
            "bundle-container-type-missing", "the type of the container is missing, use 'docker', 'podman'"));
        var type = isTyped ? container[0] : "docker";
        if (ValueRule.OneOf("docker", "podman").Problem("container type", type) is { } problem) throw new CommandFailure(problem);
        if (isTyped) container.RemoveAt(0);
        var bundle = new XElement("bundle", new XAttribute("id", session.Ids.TakeNamed(args[0], "bundle name")), new XElement(type));
        CibTree.Section(session.Cib, "resources").Add(bundle);
        return Fill(session, bundle, groups);
    }

    /// <summary><c>resource bundle reset ID ...</c>: all but the kind of container and the resource inside is replaced.</summary>
    public static int Reset(PcsSession session, IReadOnlyList<string> args)
    {
        var bundle = args.Count > 0 ? Find(session, args[0]) : throw new UsageFailure();
        Runtime(bundle).RemoveAll();
        bundle.Elements().Where(part => part.Name.LocalName is "network" or "storage").ToList().ForEach(part => part.RemoveAll());
        bundle.Elements("meta_attributes").Elements().Remove();
        return Fill(session, bundle, Groups(session, args));
    }

    /// <summary><c>resource bundle update ID ...</c>: options are changed, maps added or deleted by id.</summary>
    public static int Update(PcsSession session, IReadOnlyList<string> args)
    {
        if (args.Count < 2)
        {
            throw new UsageFailure();
        }

        var bundle = Find(session, args[0]);
        var groups = Groups(session, args);
        var runtime = Runtime(bundle);
        var container = PcsArguments.Single(groups, "container") ?? [];
        if (container.Remove("masters=")) runtime.SetAttributeValue("masters", null);
        Apply(runtime, Checked(session, container, "container"));
        if (runtime.Text("masters") is not null && runtime.Text("promoted-max") is not null)
        {
            throw CommandFailure.Of(
                "bundle-masters-set",
                "Cannot set container option 'promoted-max' because 'masters' is set: add 'masters=' to remove "
                + "that");
        }

        if (PcsArguments.Single(groups, "network") is { } network)
        {
            Apply(Child(bundle, "network"), Checked(session, network, "network"));
        }

        foreach (var (keyword, words) in groups.Where(g => g.Keyword is "port-map" or "storage-map"))
        {
            Maps(session, bundle, keyword, words);
        }

        NvSetEditor.SetInFront(bundle, "meta_attributes", PcsArguments.Pairs(PcsArguments.Single(groups, "meta") ?? []), session.Ids);
        session.Push();
        return 0;
    }

    private static List<(string Keyword, List<string> Words)> Groups(PcsSession session, IReadOnlyList<string> args)
    {
        var groups = PcsArguments.Groups(args.Skip(1), [.. s_rules.Keys, "meta"]);
        if (groups[0].Words is [var stray, ..]) throw new UsageFailure(Message.Of(
            "bundle-word-unexpected", $"unexpected '{stray:word}'"));
        foreach (var (keyword, _) in groups.Skip(1).Where(group => group.Words.Count == 0))
        {
            session.Emit(Report.Warning("bundle-options-missing", $"No {keyword:keyword} options specified"));
        }

        return groups;
    }

    private static XElement Runtime(XElement bundle) =>
        bundle.Elements().FirstOrDefault(part => part.Name.LocalName is "docker" or "podman")
        ?? throw CommandFailure.Of(
            "bundle-runtime-unsupported",
            $"Bundle '{bundle.Id():id}' has neither a docker nor a podman container: delete it and create it anew");

    private static int Fill(PcsSession session, XElement bundle, List<(string Keyword, List<string> Words)> groups)
    {
        Apply(Runtime(bundle), Checked(session, PcsArguments.Single(groups, "container") ?? [], "container", "image"));
        if (PcsArguments.Single(groups, "network") is { } network) Apply(Child(bundle, "network"), Checked(session, network, "network"));
        foreach (var (keyword, words) in groups.Where(group => group.Keyword is "port-map" or "storage-map"))
        {
            Maps(session, bundle, keyword, ["add", .. words]);
        }

        NvSetEditor.Set(bundle, "meta_attributes", PcsArguments.Pairs(PcsArguments.Single(groups, "meta") ?? []).ByName(), session.Ids);
        if (session.Options.Has("disabled"))
        {
            NvSetEditor.SetInFront(bundle, "meta_attributes", [new("target-role", "Stopped")], session.Ids);
        }

        session.Push();
        return 0;
    }

    private static void Maps(PcsSession session, XElement bundle, string keyword, List<string> words)
    {
        var isPort = keyword == "port-map";
        switch (words)
        {
            case ["add", .. var pairs]:
                var options = Checked(session, pairs, keyword);
                Child(bundle, isPort ? "network" : "storage")
                    .Add(isPort ? Port(session, bundle.Id(), options) : Storage(session, bundle.Id(), options));
                break;
            case ["delete" or "remove", .. var ids] when ids.Count > 0:
                foreach (var id in ids)
                {
                    var found = bundle.Descendants(isPort ? "port-mapping" : "storage-mapping").FirstOrDefault(m => m.Id() == id)
                        ?? throw CommandFailure.Of(
                            "bundle-map-not-found",
                            $"{keyword:keyword} '{id:id}' does not exist in bundle '{bundle.Id():bundle}'",
                            ReportCategory.NotFound);
                    found.Remove();
                }

                break;
            default:
                throw new UsageFailure(Message.Of(
                    "bundle-map-form", $"write '{keyword:keyword} add name=value...' or '{keyword:_} delete ID...'"));
        }
    }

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

    private static void Apply(XElement element, Dictionary<string, string> options)
    {
        foreach (var (name, value) in options)
        {
            element.SetAttributeValue(name, value.Length == 0 ? null : value);
        }
    }

    private static Dictionary<string, string> Checked(PcsSession session, IEnumerable<string> words, string what, params string[] required)
    {
        var options = PcsArguments.Pairs(words);
        var findings = new Findings(session);
        findings.Require(what, options, required);
        findings.Check(what, options, s_rules[what]);
        findings.StopIfAny();
        return options;
    }

    private static XElement Element(string name, Dictionary<string, string> options) =>
        new(name, options.Where(o => o.Value.Length > 0).Select(o => new XAttribute(o.Key, o.Value)));

    private static XElement Port(PcsSession session, string bundle, Dictionary<string, string> options)
    {
        if (options.ContainsKey("port") == options.ContainsKey("range"))
        {
            throw CommandFailure.Of(
                "bundle-port-or-range", "exactly one of port-map options 'port' and 'range' is needed");
        }

        options.Remove("id", out var named);
        var usual = $"{bundle}-port-map-{options.GetValueOrDefault("port") ?? options.GetValueOrDefault("range")}";
        var element = Element("port-mapping", options);
        element.SetAttributeValue("id", named is null ? session.Ids.Take(usual) : session.Ids.TakeNamed(named, "port-map id"));
        return element;
    }

    private static XElement Storage(PcsSession session, string bundle, Dictionary<string, string> options)
    {
        if (options.ContainsKey("source-dir") == options.ContainsKey("source-dir-root") || !options.ContainsKey("target-dir"))
        {
            throw CommandFailure.Of(
                "bundle-storage-incomplete",
                "storage-map needs 'target-dir' and exactly one of 'source-dir' and 'source-dir-root'");
        }

        options.Remove("id", out var named);
        var element = Element("storage-mapping", options);
        element.SetAttributeValue("id", named is null ? session.Ids.Take($"{bundle}-storage-map")
            : session.Ids.TakeNamed(named, "storage-map id"));
        return element;
    }
}
