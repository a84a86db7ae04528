using System.Xml.Linq;
using Mainstay.Agents;
using Mainstay.Hosts.Setup;
using Mainstay.Operations.Health;
using Mainstay.Operations.Resources;
using ProtectedUnits = Mainstay.Cib.ProtectedUnits;

namespace Mainstay.Operations.Protection;

/// <summary>Edits the group of a protected service in a copy of the CIB.</summary>
internal sealed partial class ServiceGroup(OperationContext context, XDocument original, string name) : ResourceDraft(context, original)
{
    public static readonly AgentId AddressAgent = new(AgentStandard.Ocf, "mainstay", "Address");
    public static readonly AgentId DiskAgent = new(AgentStandard.Ocf, "heartbeat", "Filesystem");
    public static readonly AgentId PageAgent = new(AgentStandard.Ocf, "mainstay", "HttpCheck");
    public static readonly AgentId PortAgent = new(AgentStandard.Ocf, "mainstay", "PortCheck");
    public static readonly AgentId CommandAgent = new(AgentStandard.Ocf, "mainstay", "CommandCheck");
    public static readonly AgentId AnchorAgent = new(AgentStandard.Ocf, "mainstay", "Dummy");

    private const string AnchorSuffix = "anchor";
    private const string PinSuffix = UnfinishedProtection.PinSuffix;
    private const int LeastSeconds = 100;
    private const int UnlimitedSeconds = 1800;

    public XElement? Element => CibTree.FindResource(Cib, name);

    /// <summary>Whether <c>unprotect</c> has begun.</summary>
    public bool IsBeingReleased => CibTree.FindById(Cib, $"{name}-{ProtectedUnits.ReleaseSuffix}") is not null;

    /// <summary>
    /// The members in their order. The address comes first, because a running service can then be added behind it without a restart.
    /// </summary>
    public static List<NewPrimitive> MembersFor(string group, ProtectionWish wish, IReadOnlyList<UnitFacts> units, ServiceUnits found)
    {
        var members = new List<NewPrimitive>();
        if (wish.Address is { } address)
        {
            members.Add(new($"{group}-address", AddressAgent, AddressParameters(address), Pairs(("failure-timeout", "60s")), []));
        }
        else if (wish.Disk is null)
        {
            // A unit that runs twice has no stickiness, so an earlier member must tell the scheduler which copy is in use.
            members.Add(new($"{group}-{AnchorSuffix}", AnchorAgent, Pairs(), Pairs(), []));
        }

        if (wish.Disk is { } disk)
        {
            var parameters = Pairs(("device", disk.Device), ("directory", disk.Directory), ("fstype", disk.Type ?? ""));
            members.Add(new($"{group}-files", DiskAgent, parameters, Pairs(), []));
        }

        members.AddRange(units.Select(unit => OfUnit(unit, found.Held[unit.Name])));
        if (wish.Url is { } url)
        {
            var command = CommandCheck.Parse(url);
            var agent = UrlCheck.Parse(url) is { Scheme: "tcp" or "tls" } ? PortAgent : PageAgent;
            var parameters = command is null ? Pairs(("url", url)) : Pairs(("command", command));
            if (wish.Ip is { } ip) parameters["connect_to"] = ip;

            // A failure of the check restarts its container, and counts against that resource.
            var meta = Pairs(("container", IdOf(units[0].Name)));
            members.Add(new($"{group}-check", command is null ? agent : CommandAgent, parameters, meta, []));
        }

        return members;
    }

    /// <summary>Whether a member asks the service for an answer.</summary>
    public static bool IsCheck(NewPrimitive member) =>
        member.Agent == PageAgent || member.Agent == PortAgent || member.Agent == CommandAgent;

    /// <summary>Whether a member only marks the node of a service that has no address and no file system.</summary>
    public static bool IsAnchor(XElement member, string group) =>
        member.Id() == $"{group}-{AnchorSuffix}" && member.Text("type") == AnchorAgent.Type;

    /// <summary>The node that an interrupted protection has chosen, or null.</summary>
    public static string? PinnedNode(XDocument cib, string group) =>
        CibTree.FindById(cib, $"{group}-{PinSuffix}")?.Descendants("expression").FirstOrDefault()?.Text("value");

    /// <summary>The id for the name of a unit.</summary>
    public static string IdOf(string unit)
    {
        var id = string.Concat(unit.Select(letter => char.IsAsciiLetterOrDigit(letter) || letter == '_' ? letter : '-'));
        return char.IsAsciiLetter(id[0]) ? id : $"unit-{id}";
    }

    /// <summary>Adds those of some members that the group lacks. The first one creates the group.</summary>
    public ServiceGroup Extend(IEnumerable<NewPrimitive> members, ProtectionWish wish)
    {
        var isNew = Element is null;
        var present = Element?.Elements("primitive").Count(member => !IsFolder(member)) ?? 0;
        List<string> added = [.. members.Skip(present).Select(member => Add(member).Id())];
        if (added.Count > 0) GroupEdits.AddMembers(this, name, added, position: null);
        Unpin();
        Exclude(wish.ExcludedUnits);
        if (!isNew) return this;
        ResourceEdits.SetMeta(this, Element!, ServiceDefaults.MissingIn(Cib));

        // The address is meant to keep its own failure-timeout, so no check may warn that it overrides the group's.
        Element!.RemoveAnnotations<ValueWish>();
        Limit(wish.Nodes);
        return this;
    }

    /// <summary>Keeps the group on one node until it is extended again. Until then, its description is the command.</summary>
    public ServiceGroup Pin(string node, ProtectionWish wish)
    {
        UnfinishedProtection.Note(Element!, wish.Command);
        AddRule(Outside([node], PinSuffix));
        return this;
    }

    /// <summary>Makes the cluster neither touch nor probe the group.</summary>
    public ServiceGroup LetGo()
    {
        if (IsBeingReleased) return this;

        // The cluster stops a deleted anchor. One that stayed would draw the service back if it were protected again.
        var anchor = Element!.Elements("primitive").FirstOrDefault(member => IsAnchor(member, name));
        if (anchor is not null) new ResourceRemoval(Cib).Remove([anchor]);
        foreach (var resource in Element.DescendantsAndSelf().Where(CibTree.IsResource).ToList())
        {
            ResourceEdits.SetMeta(this, resource, Pairs(("maintenance", "true")));
        }

        AddRule(Rule(name, ProtectedUnits.ReleaseSuffix, "defined", "#uname") with { Discovery = "never" });
        return this;
    }

    public ServiceGroup Remove()
    {
        if (Element is { } group) new ResourceRemoval(Cib).Remove([group]);
        return this;
    }

    // A stop that times out gets its node fenced. systemd grants its limit to the stop command, and then again to SIGTERM.
    private static NewPrimitive OfUnit(UnitFacts unit, IEnumerable<string> held)
    {
        var type = unit.Name.EndsWith(".service", StringComparison.Ordinal) ? Path.GetFileNameWithoutExtension(unit.Name) : unit.Name;
        NewOperation[] operations =
        [
            Operation("start", "0s", unit.StartSeconds + 10),
            Operation("stop", "0s", (2 * unit.StopSeconds) + 20),
            Operation("monitor", "10s", LeastSeconds),
        ];

        // A package can start the unit on a second node. The cluster then stops only one of the two copies.
        var meta = Pairs(("multiple-active", "stop_unexpected"));
        if (held.Any()) meta[ProtectedUnits.HeldMeta] = string.Join(' ', held);
        return new(IdOf(unit.Name), new AgentId(AgentStandard.Systemd, "", type), Pairs(), meta, operations);

        static NewOperation Operation(string action, string interval, int? seconds) =>
            new(action, Pairs(("interval", interval), ("timeout", $"{Math.Max(LeastSeconds, seconds ?? UnlimitedSeconds)}s")));
    }

    // Nobody has checked the other nodes, and a unit of the same name may have another job there.
    private void Limit(IReadOnlyList<string> nodes)
    {
        if (nodes.Count > 0) AddRule(Outside(nodes, ProtectedUnits.NodesSuffix) with { Discovery = "never" });
        else AddRule(Rule(name, ProtectedUnits.MembersSuffix, "#kind", "ne", "cluster") with { Discovery = "never" });
    }

    private NewLocationRule Outside(IEnumerable<string> nodes, string suffix) =>
        Rule(name, suffix, [.. nodes.SelectMany(node => new[] { "and", "#uname", "ne", node }).Skip(1)]);
}
