using Mainstay.Api;
using Mainstay.Client;
using Mainstay.Databases.Core;
using Mainstay.Keeping.Core;
using Mainstay.Operations.Keepers;
using Mainstay.Operations.Local;
using Mainstay.Scheduler;
using CibDocument = Mainstay.Cib.CibDocument;
using CibUpgrade = Mainstay.Cib.CibUpgrade;

namespace Mainstay.Operations.Databases;

/// <summary>What the manager of this host knows about a database. Reading it asks no other host.</summary>
/// <param name="Database">Its resource.</param>
/// <param name="Nodes">The nodes that may run it.</param>
/// <param name="Stored">Its record; null if the caller may not read that.</param>
public sealed record DatabaseFacts(ConfiguredDatabase Database, IReadOnlyList<DatabaseNode> Nodes, DurableRecord? Stored)
{
    /// <summary>Whether the resource is disabled.</summary>
    public bool IsDisabled { get; init; }

    /// <summary>Whether the cluster leaves the resource alone on some node.</summary>
    public bool IsUnmanaged { get; init; }

    /// <summary>Why the cluster would promote nobody after the loss of the primary's node, although the copies allow it.</summary>
    public Lazy<Message?>? ClusterObstacle { get; init; }

    /// <summary>The content of the record, which may be outdated.</summary>
    public DatabaseRecord? Record => DatabaseJson.ReadRecord(Stored?.Value);

    /// <summary>Reads all databases of the running cluster.</summary>
    public static List<DatabaseFacts> ReadAll(OperationContext context) =>
        ReadAll(context, CibUpgrade.UpgradeInPlace(new CibLiveSource(context, user: null).ReadBrief()).Document);

    /// <summary>Reads the databases of a CIB that has just come from the running cluster.</summary>
    public static List<DatabaseFacts> ReadAll(OperationContext context, CibDocument cib)
    {
        var databases = ConfiguredDatabase.AllIn(cib.Section("resources"));
        if (databases.Count == 0) return [];
        var state = Planner.ReadState(cib, PlanningInput.ManagerOptions(context.Now.ToUnixTimeSeconds()));
        return databases.ConvertAll(database => Read(context, database, cib, state));
    }

    /// <summary>Reads one database.</summary>
    /// <exception cref="CommandFailure">There is none of that name.</exception>
    public static DatabaseFacts Read(OperationContext context, string name) =>
        ReadAll(context).Find(facts => facts.Database.Name == name) ?? throw ConfiguredDatabase.NotFound(name);

    /// <summary>The state as people and programs see it.</summary>
    public DatabaseView View() => new DatabaseVerdict(this).View();

    /// <summary>The report of a node's keeper, or null.</summary>
    public KeeperReport? ReportOf(string node) => Nodes.FirstOrDefault(entry => entry.Name == node)?.Report;

    private static DatabaseFacts Read(OperationContext context, ConfiguredDatabase database, CibDocument cib, ClusterState state)
    {
        var clone = new KeptClone(context, cib, state, database.Name, database.Service);
        var store = new DatabaseRecordStore(context, database.Name);
        var (stored, reports) = clone.AskManager(DatabaseNames.ReportAttribute(database.Name), store.Read);
        var excluded = DatabaseResources.ExcludedNodes(cib.Section("constraints"), database.Service);
        var nodes =
            from node in state.Nodes
            where node.Kind == NodeKind.Cluster && !excluded.Contains(node.Name)
            let isOnline = node is { Online: true, Unclean: false }
            let text = isOnline ? reports.FirstOrDefault(value => value.Node == node.Name)?.Value : null
            select new DatabaseNode(node.Name, isOnline, KeeperJson.TryRead(text, DatabaseJson.Default.KeeperReport))
            {
                HasFailed = clone.HasFailedOn(node),
            };
        var copies = nodes.ToList();
        var primary = copies.Find(node => node.Report?.Phase == KeeperPhase.Primary)?.Name;
        return new DatabaseFacts(database, copies, stored)
        {
            IsDisabled = clone.IsDisabled,
            IsUnmanaged = clone.IsUnmanaged,
            ClusterObstacle = clone.ObstacleWithout(primary),
        };
    }
}

/// <summary>A node that may run a database. It has a report only while it is online.</summary>
public sealed record DatabaseNode(string Name, bool IsOnline, KeeperReport? Report)
{
    /// <summary>Whether an action of the resource has failed there lately.</summary>
    public bool HasFailed { get; init; }
}
