using System.Xml.Linq;
using Mainstay.Agents;
using Mainstay.Cli.Cluster;
using Mainstay.Cli.Cluster.Editing;
using Mainstay.Cli.Commands.Crm.Language;
using CibBoolean = Mainstay.Cib.CibBoolean;
using IdIndex = Mainstay.Cib.IdIndex;
using Interval = Mainstay.Cib.Interval;
using ResourceOptionTable = Mainstay.Cib.ResourceOptionTable;

namespace Mainstay.Cli.Commands.Crm.Configure;

/// <summary>What agents and the other objects have against an object (spec/crmsh.md section 6).</summary>
internal sealed class ObjectChecks(CrmShell shell, Draft draft)
{
    private static readonly string[] s_otherMeta =
    [
        "description", "provides", "restart-type", "interval-origin", "remote-node", "remote-addr", "remote-port", "remote-connect-timeout",
        "remote-allow-migrate", "notify",
    ];
    private static readonly string[] s_otherCollectiveMeta = ["master-max", "master-node-max", "collocated", "container"];
    private readonly IdIndex _index = new(draft.Cib.Root!);
    private bool _hasErrors;

    /// <summary>Tells the findings, and says whether there is no error among them.</summary>
    public bool Check(IReadOnlyList<XElement> objects)
    {
        foreach (var element in objects)
        {
            if (CibTree.IsResource(element) && element.Name != "bundle") CheckMeta(element);
            if (element.Name.LocalName is "primitive" or "template") CheckAgent(element);
            if (CrmObject.Section(element) == "constraints") CheckConstraint(element);
            if (element.Name == "fencing-topology") CheckTopology(element);
        }

        CheckUniqueness(objects.ToHashSet());
        return !_hasErrors;
    }

    /// <summary>What the agent advises for an operation: for its role, else for any.</summary>
    public static AgentAction? Advice(AgentMetadata metadata, string? name, string? role) =>
        metadata.Actions.Where(action => action.Name == name).OrderBy(action => Modern(action.Role) != Modern(role)).FirstOrDefault();

    /// <summary>The operations that the cluster runs whether they are configured or not.</summary>
    public static string[] Implied(XElement primitive) =>
        primitive.Ancestors().Any(IsPromotable) ? ["start", "stop", "promote", "demote"] : ["start", "stop"];

    /// <summary>Whether it is a clone whose copies are promoted.</summary>
    public static bool IsPromotable(XElement resource) => resource.Name == "master"
        || (resource.Name == "clone" && CibBoolean.IsTrue(NvSetEditor.Value(resource, PairSyntax.Meta, "promotable")));

    private static string Modern(string? role) => role switch { "Master" => "Promoted", "Slave" => "Unpromoted", _ => role ?? "" };

    private void Error(string message)
    {
        _hasErrors = true;
        shell.Reporter.Error([message]);
    }

    /// <summary>The parameters of a primitive, with those that it refers to and those of its template.</summary>
    private IEnumerable<(string Name, string? Value)> Parameters(XElement primitive) =>
        from owner in new[] { primitive, primitive.Text("template") is { } id ? draft.Find(id) : null }.OfType<XElement>()
        from set in owner.Elements(PairSyntax.Parameters)
        from pair in Target(set).Elements("nvpair")
        select (pair.Text("name") ?? Target(pair).Text("name") ?? "", Target(pair).Text("value"));

    private XElement Target(XElement part) => part.Text("id-ref") is { } id ? _index.Find(id) ?? part : part;

    private void CheckMeta(XElement resource)
    {
        var known = ResourceOptionTable.Meta.Select(option => option.Name).Concat(s_otherMeta);
        if (resource.Name != "primitive")
        {
            known = known.Concat(ResourceOptionTable.Collective.Select(one => one.Name)).Concat(s_otherCollectiveMeta);
        }

        foreach (var name in resource.Elements(PairSyntax.Meta).Elements("nvpair").Attributes("name").Select(one => one.Value)
            .Except(known, StringComparer.Ordinal))
        {
            shell.Reporter.Warning($"{resource.Id()}: unknown attribute '{name}'", Suggestion.For(name, known)?.Text ?? "");
        }
    }

    private void CheckAgent(XElement primitive)
    {
        var id = primitive.Id();
        if (ConfiguredAgent.AgentOf(primitive) is not { } agent)
        {
            Error($"{primitive.Text("template")}: no such resource template{draft.Hint(primitive.Text("template") ?? "")}");
        }
        else if (shell.Agents.Describe(agent) is not { } metadata)
        {
            if (shell.Settings.IsOn("ignore_missing_metadata")) return;
            Error($"{id}: {ResourceSyntax.AgentName(primitive)}: no such resource agent{shell.Agents.Hint(agent)}; 'ra list' shows this "
                + "host's");
        }
        else
        {
            CheckOperations(primitive, metadata, isFence: agent.Standard == AgentStandard.Stonith);
            var (given, known) = (Parameters(primitive).Select(pair => pair.Name).ToList(), ConfiguredAgent.KnownNames(agent, metadata));

            // The fencer fills in some that fence agents call required, and a template's users the rest.
            foreach (var name in metadata.Parameters.Where(one => one.IsRequired).Select(one => one.Name)
                .Except(given, StringComparer.Ordinal)
                .Where(_ => agent.Standard != AgentStandard.Stonith && primitive.Name == "primitive"))
            {
                Error($"{id}: required parameter \"{name}\" not defined");
            }

            foreach (var name in given.Except(known, StringComparer.Ordinal))
            {
                Error($"{id}: parameter \"{name}\" is not known{Suggestion.For(name, known)}");
            }
        }
    }

    private void CheckOperations(XElement primitive, AgentMetadata metadata, bool isFence)
    {
        var operations = primitive.Elements("operations").Elements("op").ToList();
        var (id, intervals) = (primitive.Id(), new HashSet<long>());
        foreach (var operation in operations)
        {
            var (name, interval) = (operation.Text("name") ?? "", operation.Text("interval"));
            var advice = Advice(metadata, name, operation.Text("role"));
            var (isTime, advised) = (Interval.TryParse(interval, out var ms), advice is { Interval.Length: > 0 }
                ? $", advised is {advice.Interval}"
                : "");
            var (problem, hint) = name switch
            {
                "start" or "stop" => (ms > 0 ? $"Specified interval for {name} is {interval}, it must be 0" : null, ""),
                "monitor" when isTime && ms == 0 && operation.Element(PairSyntax.Parameters) is null =>
                    ($"interval in monitor should be larger than 0{advised}", ""),
                "monitor" => (isTime && !intervals.Add(ms) ? $"interval in monitor must be unique{advised}" : null, ""),
                _ => (advice is null || isFence ? $"action '{name}' not found in Resource Agent meta-data" : null,
                    Suggestion.For(name, metadata.Actions.Select(action => action.Name))?.Text ?? ""),
            };
            if (problem is not null) shell.Reporter.Warning($"{id}: {problem}", hint);
        }

        if (isFence) return;
        var usual = draft.Configuration.Elements("op_defaults").Elements().Where(set => set.Element("rule") is null).Elements()
            .FirstOrDefault(pair => pair.Text("name") == "timeout")?.Text("value");
        var timeouts = operations.Select(one => (Name: one.Text("name") ?? "", Role: one.Text("role"), Timeout: one.Text("timeout")))
            .ToList();
        timeouts.AddRange(
            Implied(primitive).Where(name => primitive.Attribute("template") is null && !timeouts.Exists(one => one.Name == name))
            .Select(name => (name, (string?)null, (string?)null)).ToList());
        var warnings =
            from one in timeouts.OrderBy(one => one.Name, StringComparer.Ordinal)
            let advised = Advice(metadata, one.Name, one.Role)?.Timeout
            where (one.Timeout ?? usual) is { } timeout && Interval.Parse(timeout) < Interval.Parse(advised)
            select $"{id}: {(one.Timeout is null ? "default" : "specified")} timeout {one.Timeout ?? usual} for {one.Name} is smaller than "
                + $"the advised {advised}";
        foreach (var warning in warnings.Distinct(StringComparer.Ordinal)) shell.Reporter.Warning(warning);
    }

    private void CheckConstraint(XElement constraint)
    {
        foreach (var id in ConstraintSyntax.References(constraint).Select(reference => reference.Value))
        {
            if (draft.Find(id) is not { } resource) shell.Reporter.Warning(
                $"{constraint.Id()}: resource {id} does not exist", draft.Hint(id));
            else if (resource.Ancestors().Any(CibTree.IsClone))
            {
                shell.Reporter.Warning($"{constraint.Id()}: resource {id} ambiguous, apply constraints to container");
            }
            else if (constraint.Name == "rsc_colocation" && resource.Parent!.Name == "group")
            {
                shell.Reporter.Warning($"{constraint.Id()}: resource {id} is grouped, constraints should apply to the group");
            }
        }

        var named = constraint.Descendants("expression")
            .Where(test => test.Text("attribute") == "#uname" && test.Text("value-source") is null);
        foreach (var node in constraint.Attributes("node").Concat(named.Attributes("value")).Select(one => one.Value).Where(IsNoNode))
        {
            shell.Reporter.Warning($"{constraint.Id()}: referenced node {node} does not exist",
                Suggestion.ForNode(node, draft.NodeNames)?.Text ?? "");
        }
    }

    private void CheckTopology(XElement topology)
    {
        foreach (var node in topology.Elements().Attributes("target").Select(one => one.Value).Distinct(StringComparer.Ordinal)
            .Where(IsNoNode))
        {
            shell.Reporter.Warning($"{CrmObject.Topology}: target {node} not a node",
                Suggestion.ForNode(node, draft.NodeNames)?.Text ?? "");
        }

        foreach (var id in topology.Elements().Attributes("devices").SelectMany(one => one.Value.Split(','))
            .Distinct(StringComparer.Ordinal))
        {
            if (draft.Find(id) is null) shell.Reporter.Warning($"{CrmObject.Topology}: resource {id} does not exist", draft.Hint(id));
        }
    }

    private bool IsNoNode(string name) => !draft.NodeNames.Contains(name, StringComparer.OrdinalIgnoreCase) && draft.Find(name) is null;

    private void CheckUniqueness(HashSet<XElement> objects)
    {
        var agents = objects.Where(one => one.Name == "primitive").Select(ConfiguredAgent.AgentOf).OfType<AgentId>().ToHashSet();
        var uses =
            from primitive in CibTree.Resources(draft.Cib).Where(one => agents.Count > 0 && one.Name == "primitive")
            let agent = ConfiguredAgent.AgentOf(primitive)
            where agent is not null && agents.Contains(agent)
            from pair in primitive.Elements(PairSyntax.Parameters).Elements("nvpair")
            where pair.Text("value") is not null
                && shell.Agents.Describe(agent)?.Parameters.Any(one => one.IsUnique && one.Name == pair.Text("name")) == true
            group primitive by (agent, Name: pair.Text("name"), Value: pair.Text("value"));
        foreach (var use in uses.Where(use => use.Distinct().Count() > 1 && use.Any(objects.Contains)))
        {
            _hasErrors = true;
            shell.Reporter.Warning(
                $"Resources {string.Join(',', use.Distinct().Select(one => one.Id()).Order(StringComparer.Ordinal))} violate "
                + $"uniqueness for parameter \"{use.Key.Name}\": \"{use.Key.Value}\"");
        }
    }
}
