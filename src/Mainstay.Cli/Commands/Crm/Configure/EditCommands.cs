using System.Xml.Linq;
using Mainstay.Agents;
using Mainstay.Operations.Definitions;
using CibBoolean = Mainstay.Cib.CibBoolean;
using Interval = Mainstay.Cib.Interval;

namespace Mainstay.Cli.Commands.Crm.Configure;

/// <summary>The commands of <c>configure</c> that make or change single objects.</summary>
internal static class EditCommands
{
    /// <summary>Any definition.</summary>
    public static void Define(CrmShell shell, string word, string[] args)
    {
        var element = shell.Syntax.Read([word, .. args]);
        foreach (var warning in new RepeatedValues().Check(element)) shell.Reporter.Remark(warning);
        if (word == "ms")
        {
            var meta = args.Contains("meta") ? "" : " meta";
            shell.Reporter.Warning(Report.Warning(
                "ms-deprecated",
                $"\"ms\" is deprecated. Please use \"clone {string.Join(' ', args):words}{meta:meta} "
                + $"promotable=true\""));
        }

        if (word == "property"
            && element.Elements().Any(pair => pair.Text("name") == "maintenance-mode" && CibBoolean.IsTrue(pair.Text("value"))))
        {
            Pairs.OfferRemoval(shell, Pairs.Resources(shell.Draft).Concat(CibTree.Nodes(shell.Draft.Cib)), "maintenance");
        }

        new Definitions(shell, shell.Draft).Create(element);
        if (word == CrmObject.Topology && shell.Source.IsLive && !args[0].Contains(':'))
        {
            shell.Reporter.Remark(Report.Warning(
                "levels-for-present-nodes",
                "the levels apply to the current nodes: a node that joins later has none, unless the target is 'pattern:.*'"));
        }
    }

    /// <summary><c>monitor RESOURCE[:ROLE] INTERVAL[:TIMEOUT]</c>.</summary>
    public static void Monitor(CrmShell shell, string[] args)
    {
        var names = args[0].Split(':', 2);
        var times = args[1].Split(':', 2);
        var primitive = Primitive(shell, names[0]);
        if (Operations(primitive, "monitor").Any(op => op.Text("interval") == times[0]))
        {
            throw CommandFailure.Of(
                "operation-duplicate",
                $"{primitive.Id():id} already has a {"monitor":operation} op with interval {times[0]:interval}");
        }

        var role = names is [_, var typed] ? new WordReader(["monitor"]).Choose("role", typed, RuleSyntax.Roles) : null;
        var id = shell.Draft.Ids.Take(CibTree.CleanId($"{primitive.Id()}-monitor-{times[0]}"));
        shell.Draft.Change(primitive, () => OperationEdits.CopyInherited(primitive, _ => false, shell.Draft.Ids.Take));
        shell.Draft.Change(primitive, () => AddOperation(
            primitive, "monitor", ("role", role), ("interval", times[0]), ("timeout", times.ElementAtOrDefault(1)), ("id", id)));
    }

    /// <summary><c>default-timeouts RESOURCE...</c>.</summary>
    public static void DefaultTimeouts(CrmShell shell, string[] args)
    {
        foreach (var primitive in args.Select(id => Primitive(shell, id)).ToList())
        {
            var agent = ConfiguredAgent.AgentOf(primitive);
            var metadata = (agent is null ? null : shell.Agents.Describe(agent))
                ?? throw CommandFailure.Of(
                    "agent-not-installed",
                    $"{agent:agent}: no such resource "
                    + $"agent{(agent is null ? null : shell.Agents.Hint(agent)):hint}",
                    ReportCategory.AgentMissing);
            shell.Draft.Change(primitive, () =>
            {
                var untimed = primitive.Effective().Operations.Where(operation => operation.Attribute("timeout") is null).ToList();
                OperationEdits.CopyInherited(primitive, name => untimed.Exists(op => op.Text("name") == name), shell.Draft.Ids.Take);
                foreach (var name in AgentAdvice.ImpliedOperations(primitive)
                    .Where(name => primitive.Effective().Operations.All(operation => operation.Text("name") != name)))
                {
                    var timeout = Advised(metadata, name, null) ?? (agent!.Standard == AgentStandard.Stonith ? "20s" : null);
                    if (timeout is not null) AddOperation(primitive, name, ("timeout", timeout), ("interval", "0"));
                }

                foreach (var operation in primitive.Elements("operations").Elements()
                    .Where(op => op.Attribute("timeout") is null))
                {
                    operation.SetAttributeValue("timeout", Advised(metadata, operation.Text("name"), operation.Text("role")));
                }
            });
        }

        static string? Advised(AgentMetadata metadata, string? name, string? role) =>
            AgentAdvice.For(metadata, name, role) is { Timeout: [_, ..] timeout } ? timeout : null;
    }

    /// <summary><c>modgroup GROUP add RESOURCE [before|after RESOURCE] | remove RESOURCE</c>.</summary>
    public static void ModifyGroup(CrmShell shell, string[] args)
    {
        var group = shell.Draft.Require(args[0]);
        if (group.Name != "group") throw CommandFailure.Of("not-a-group", $"element {args[0]:id} is not a group");
        var members = ResourceSyntax.Members(group).Select(member => member.Id()).ToList();
        switch (args[1..])
        {
            case ["add", var id, ..] when members.Contains(id):
                throw CommandFailure.Of(
                    "group-has-member", $"{id:id} is a member of {args[0]:group} already", ReportCategory.AlreadyExists);
            case ["add", var id]: members.Add(id); break;
            case ["add", var id, ("before" or "after") and var side, var other]:
                members.Insert(Place(other) + (side == "after" ? 1 : 0), id);
                break;
            case ["remove", var id]: members.RemoveAt(Place(id)); break;
            default:
                throw new UsageMistake(Message.Of(
                    "modgroup-verb-expected", $"Expected add or remove{Suggestion.For(args[1], ["add", "remove"]):hint}"));
        }

        if (members.Count == 0) throw CommandFailure.Of(
            "group-needs-member", $"a group needs a member: 'delete {args[0]:id}' dissolves it");
        new Definitions(shell, shell.Draft).SetMembers(group, members);

        int Place(string id) => members.IndexOf(id) is >= 0 and var place
            ? place
            : throw CommandFailure.Of(
                "not-a-group-member", $"{id:id} is not member of {args[0]:group}{Suggestion.For(id, members):hint}");
    }

    /// <summary><c>set ID.[OPERATION.[INTERVAL.]]NAME VALUE</c>: of a value that is there.</summary>
    public static void Set(CrmShell shell, string[] args)
    {
        // Ids may have dots.
        var words = args[0].Split('.');
        var length = Enumerable.Range(1, words.Length - 1)
            .LastOrDefault(count => shell.Draft.Find(string.Join('.', words[..count])) is not null, 1);
        if (words.Length < 2) throw new UsageMistake(Message.Of(
            "attribute-path-invalid", $"Invalid path: \"{args[0]:path}\""));
        var element = shell.Draft.Require(string.Join('.', words[..length]));
        var rest = words[length..];
        var pairs = CrmObject.Parts(element).Where(part => part.Name == "nvpair" && part.Attribute("id-ref") is null).ToList();
        if (pairs.OrderBy(pair => pair.Ancestors("op").Any())
            .FirstOrDefault(pair => pair.Text("name") == string.Join('.', rest)) is { } found)
        {
            Replace(shell.Draft, element, found, args[1]);
            return;
        }

        var path = string.Join('.', rest);
        foreach (var kind in (string[])[PairSyntax.Parameters, PairSyntax.Meta, "utilization"])
        {
            if (SharedSettings.Named(element, kind, path).Count == 0) continue;
            if (SharedSettings.TrySet(element, kind, path, args[1], shell.Draft.Ids.Take) is null) continue;
            new ValueWish(kind, path, args[1]).NoteOn(element);
            return;
        }

        if (element.Effective().Operations.Any(operation => operation.Text("name") == rest[0]))
        {
            OperationEdits.CopyInherited(element, name => name == rest[0], shell.Draft.Ids.Take);
        }

        var operations = Operations(element, rest[0])
            .Where(op => rest.Length == 2
            || (rest.Length == 3 && Interval.Parse(op.Text("interval"), -1) == Interval.Parse(rest[1], -2)))
            .ToList();
        if (operations.Count > 1)
        {
            throw CommandFailure.Of(
                "operation-ambiguous",
                $"Should specify interval of {rest[0]:operation}: "
                + $"{element.Id():id}.{rest[0]:_}.INTERVAL.{rest[^1]:option}");
        }

        if (operations is not [var operation] || CibTree.CheckId(rest[^1], "name") is not null)
        {
            throw CommandFailure.Of(
                "attribute-path-not-found",
                $"Attribute not found: "
                + $"{args[0]:path}{Suggestion.For(rest[^1], pairs.Select(pair => pair.Text("name") ?? "")):hint}");
        }

        var inner = operation.Descendants("nvpair").FirstOrDefault(pair => pair.Text("name") == rest[^1]);
        (inner ?? operation).SetAttributeValue(inner is null ? rest[^1] : "value", args[1]);
    }

    // The path names either a set, whose own pair changes, or an object, whose value in effect changes.
    private static void Replace(Draft draft, XElement named, XElement pair, string value)
    {
        var (set, name) = (pair.Parent!, pair.Text("name")!);
        var (owner, kind) = (set.Parent!, set.Name.LocalName);
        var isPlain = set != named && SharedSettings.Named(owner, kind, name).Exists(setting => !setting.IsConditional);
        if (!isPlain || SharedSettings.TrySet(owner, kind, name, value, draft.Ids.Take) is null) pair.SetAttributeValue("value", value);
        if (isPlain || set.Element("rule") is null) new ValueWish(kind, name, value).NoteOn(owner);
    }

    /// <summary><c>delete [--force] ID...</c>: those that exist go, also where another does not.</summary>
    public static void Delete(CrmShell shell, string[] args)
    {
        var objects = new List<XElement>();
        var missing = new List<Report>();
        foreach (var name in args.Where(word => word is not ("--force" or "-f")))
        {
            try
            {
                objects.AddRange(Selection.Named(shell.Draft, name));
            }
            catch (CommandFailure failure)
            {
                missing.AddRange(failure.Reports);
            }
        }

        var removal = new Removal(shell, shell.Draft);
        var users = CibTree.Resources(shell.Draft.Cib)
            .Where(user => objects.Exists(other => other.Id() == user.Text("template")));
        if (!args.Any(word => word is "--force" or "-f"))
        {
            removal.RequireStopped(objects.Where(element => element.Name != "group").Concat(users), "delete");
        }

        removal.Delete(objects);
        if (missing.Count > 0) throw new CommandFailure(missing);
    }

    /// <summary><c>erase [nodes]</c>: the nodes, or all else.</summary>
    public static void Erase(CrmShell shell, string[] args)
    {
        if (args is not ([] or ["nodes"])) throw new UsageMistake(Message.Of(
            "configure-argument-unknown", $"Unknown argument {args[0]:word}"));
        var objects = shell.Draft.Objects.Where(element => element.Name == "node" == args.Length > 0).ToList();
        new Removal(shell, shell.Draft).RequireStopped(objects.Where(element => element.Name == "primitive"), "erase");
        objects.Reverse();
        objects.ForEach(shell.Draft.Remove);
    }

    /// <summary><c>rename OLD NEW</c>.</summary>
    public static void Rename(CrmShell shell, string[] args)
    {
        var element = shell.Draft.Require(args[0]);
        new Removal(shell, shell.Draft).RequireStopped([element], "rename");
        new References(shell, shell.Draft).Rename(element, args[1]);
    }

    /// <summary><c>assist template RESOURCE...</c>: their agent becomes a template.</summary>
    public static void MakeTemplate(CrmShell shell, string[] args)
    {
        var users = args.Select(id => Primitive(shell, id)).ToList();
        if (users.Select(ResourceSyntax.AgentName).Distinct(StringComparer.Ordinal).ToList() is not [[_, ..]])
        {
            throw CommandFailure.Of(
                "template-needs-one-agent", "the resources need one and the same agent, and no template yet");
        }

        var stem = CibTree.CleanId("template-" + users[0].Text("type")!.ToLowerInvariant());
        var id = Enumerable.Range(1, int.MaxValue - 1).Select(number => $"{stem}-{number}")
            .First(name => !shell.Draft.HasId(name));
        shell.Draft.Add(new XElement("template", new XAttribute("id", id), users[0].Attributes().Where(IsOfAgent)));
        users.Attributes().Where(IsOfAgent).Remove();
        users.ForEach(user => user.SetAttributeValue("template", id));
        shell.Reporter.Info(Report.Info("template-created", $"{shell.CommandPath:command}: Template created: {id:id}"));

        static bool IsOfAgent(XAttribute attribute) => attribute.Name.LocalName is "class" or "provider" or "type";
    }

    /// <summary>A primitive or template.</summary>
    public static XElement Primitive(CrmShell shell, string id) =>
        shell.Draft.Require(id) is { Name.LocalName: "primitive" or "template" } found
        ? found
        : throw CommandFailure.Of("not-a-primitive", $"{id:id} is not a primitive");

    /// <summary>The operations of a name.</summary>
    public static IEnumerable<XElement> Operations(XElement primitive, string name) =>
        primitive.Elements("operations").Elements("op").Where(operation => operation.Text("name") == name);

    /// <summary>Adds an operation, with those of the attributes that have a value.</summary>
    public static XElement AddOperation(XElement primitive, string name, params (string Name, string? Value)[] attributes)
    {
        var operation = new XElement("op", new XAttribute("name", name));
        foreach (var (attribute, value) in attributes) operation.SetAttributeValue(attribute, value);
        CrmObject.Child(primitive, "operations").Add(operation);
        return operation;
    }
}
