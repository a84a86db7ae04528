using System.Xml.Linq;
using Mainstay.Agents;
using Mainstay.Databases.Core;
using Mainstay.Databases.Core.Hosting;
using Mainstay.Operations.Resources;

namespace Mainstay.Operations.Databases;

/// <summary>Edits the resources and constraints of one database in a copy of the CIB.</summary>
internal sealed class DatabaseResources(OperationContext context, XDocument original, string name) : ResourceDraft(context, original)
{
    private string CloneId => $"{name}-clone";

    public static string AddressId(string database) => $"{database}-address";

    public static string ReadAddressId(string database) => $"{database}-read-address";

    /// <summary>The nodes from which a constraint bans all instances.</summary>
    public static HashSet<string?> ExcludedNodes(XElement? constraints, string clone) => (constraints?.Elements("rsc_location") ?? [])
        .Where(ban => ban.Text("rsc") == clone && ban.Text("score") == Never && ban.Text("role") is null or "Started")
        .Select(ban => ban.Text("node"))
        .ToHashSet(StringComparer.Ordinal);

    /// <summary>Returns the CIB with the database, and the warnings of the usual checks.</summary>
    /// <exception cref="CommandFailure">A check has refused it.</exception>
    public (XDocument Cib, List<Report> Warnings) Add(DatabaseRequest request, ServerInstallation server, IEnumerable<string> excluded)
    {
        AddClone(server, request.Policy, excluded);
        if (request.AcceptsUnsafeTables)
        {
            ResourceEdits.SetMeta(this, this.Resource(name), Pairs((ConfiguredDatabase.UnsafeTablesMeta, "true")));
        }

        var address = AddAddress(AddressId(name), request.Address, Pairs());
        ConstraintEdits.Add(
            this, ColocationEdits.Build(this, new NewColocation(address, CloneId, "INFINITY", Pairs()) { WithRole = "Promoted" }));
        AddOrder("promote", address, "start", "Mandatory");

        // The server ends its sessions while it still has the address. Its clients would otherwise wait for a timeout of their own.
        // A mandatory order would keep the address from stopping while no instance is promoted.
        AddOrder("demote", address, "stop", "Optional");
        if (request.ReadAddress is { } reading)
        {
            // Without stickiness, the address leaves the primary as soon as a standby has caught up.
            var readers = AddAddress(ReadAddressId(name), reading, Pairs(("resource-stickiness", "10")));
            var attribute = DatabaseNames.ReadersAttribute(name);
            AddRule(Rule(readers, "none", "not_defined", attribute));
            AddRule(Rule(readers, "best", "defined", attribute) with { ScoreAttribute = attribute });
        }

        return (Cib, Check());
    }

    public XDocument SetMode(ReplicationMode mode)
    {
        ResourceEdits.SetParameters(this, this.Resource(name), Pairs(("replication", DatabaseParameters.WordOf(mode))));
        return Cib;
    }

    public XDocument Disable()
    {
        foreach (var resource in Own()) ResourceStateEdits.Disable(this, resource);
        return Cib;
    }

    public XDocument Remove()
    {
        new ResourceRemoval(Cib).Remove(Own());
        return Cib;
    }

    private List<XElement> Own() =>
        [.. new[] { name, AddressId(name), ReadAddressId(name) }.Select(id => CibTree.FindResource(Cib, id)).OfType<XElement>()];

    private void AddClone(ServerInstallation server, DatabasePolicy policy, IEnumerable<string> excluded)
    {
        var parameters = Pairs([.. DatabaseParameters.Write(server, policy), (DatabaseParameters.Password, SecretFiles.Marker)]);

        // The keepers decide which node is fit. A node that earlier failures had banned could not return as a standby.
        var meta = Pairs(("failure-timeout", "10min"), ("migration-threshold", "INFINITY"));
        CloneEdits.Clone(
            this, AddPrimitive(name, $"{server.Engine}", parameters, meta), new NewClone(CloneId, Pairs(), IsPromotable: true));
        AddRule(Rule(CloneId, "on-members", "#kind", "ne", "cluster") with { Discovery = "never" });
        foreach (var node in excluded) BanFrom(node);
    }

    private void AddOrder(string cloneAction, string address, string addressAction, string kind)
    {
        var order = new NewOrderConstraint(CloneId, cloneAction, address, addressAction, Pairs(("symmetrical", "false"), ("kind", kind)));
        ConstraintEdits.Add(this, OrderEdits.Build(this, order));
    }

    private void BanFrom(string node) => LocationEdits.SetPreference(this, new LocationSubject(CloneId, IsPattern: false), node, Never);

    private string AddAddress(string id, string address, Dictionary<string, string> meta) =>
        AddPrimitive(id, "Address", AddressParameters(address), meta).Id();

    private XElement AddPrimitive(string id, string type, Dictionary<string, string> parameters, Dictionary<string, string> meta) =>
        Add(new NewPrimitive(id, new AgentId(AgentStandard.Ocf, "mainstay", type), parameters, meta, Operations: []));
}
