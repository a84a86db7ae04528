using System.Xml.Linq;
using Mainstay.Databases.Core;
using Mainstay.Keeping.Core;
using Mainstay.Operations.Databases;
using Mainstay.Operations.Health;
using Mainstay.Operations.Health.Readiness;
using Mainstay.Operations.Health.Readiness.Probes;
using Mainstay.Scheduler;
using EffectiveResource = Mainstay.Cib.EffectiveResource;
using ProtectedUnits = Mainstay.Cib.ProtectedUnits;

namespace Mainstay.Operations.ServiceFiles;

/// <summary>A service that needs the same files on its nodes: systemd units that run on one at a time, or a database.</summary>
/// <param name="Name">The id of its group, or of its only primitive.</param>
/// <param name="Units">Its units.</param>
/// <param name="Nodes">The members that may run it.</param>
/// <param name="Home">The member on which it runs, or null.</param>
internal sealed record FileService(string Name, IReadOnlyList<string> Units, IReadOnlyList<string> Nodes, string? Home)
{
    public FileChoices Choices { get; init; } = FileChoices.None;

    /// <summary>The folders on which the cluster mounts file systems.</summary>
    public IReadOnlyList<string> Mounts { get; init; } = [];

    /// <summary>The addresses that the cluster moves.</summary>
    public IReadOnlyList<string> Addresses { get; init; } = [];

    /// <summary>The ids of the primitives of its units. It is empty if the cluster does not have the service yet.</summary>
    public IReadOnlyList<string> Resources { get; init; } = [];

    /// <summary>Whether the cluster may restart it.</summary>
    public bool IsManaged { get; init; }

    /// <summary>The id of its last sync, as the configuration has it.</summary>
    public string? RevisionId { get; init; }

    /// <summary>The paths of a replicated database. It is null for other services.</summary>
    public DatabasePaths? Database { get; init; }

    public bool IsDatabase => Database is not null;

    public FileSubject Subject => new(Name, Units)
    {
        Added = Choices.Added,
        PerNode = Choices.PerNode,
        Mounts = Mounts,
        Addresses = Addresses,
        Database = Database,
    };

    public static List<FileService> AllOf(ClusterFacts cluster) =>
        [.. OfUnits(cluster), .. cluster.Databases.Select(database => OfDatabase(cluster, database)).OfType<FileService>()];

    /// <summary>A database's home is its primary. A copy replaces the data folder, in which the files may lie.</summary>
    private static FileService? OfDatabase(ClusterFacts cluster, DatabaseFacts database)
    {
        var name = database.Database.Name;
        var server = database.Database.Server;
        var primitives = cluster.Cib.Section("resources")?.Descendants("primitive") ?? [];
        if (primitives.FirstOrDefault(primitive => primitive.Id() == name) is not { } element) return null;
        var nodes = database.Nodes.Where(node => !LacksData(node.Report));
        var primary = database.Nodes.FirstOrDefault(node => node.Report?.Phase == KeeperPhase.Primary);
        return new FileService(name, Units: [], [.. nodes.Select(node => node.Name)], primary?.Name)
        {
            Choices = FileChoices.Of(element),
            Resources = [name],
            IsManaged = !database.IsUnmanaged,
            RevisionId = RevisionOf(element),
            Database = new DatabasePaths(server.FirstSettingsFiles(), [server.DataFolder, server.SparePath(name)]),
        };

        static bool LacksData(KeeperReport? report) =>
            report is { Phase: KeeperPhase.Copying or KeeperPhase.Rewinding or KeeperPhase.AwaitingRebuild };
    }

    private static string? RevisionOf(XElement element) => EffectiveResource.Of(element).Meta(ProtectedUnits.SyncedMeta)?.Split('/')[^1];

    private static List<FileService> OfUnits(ClusterFacts cluster)
    {
        var tops = cluster.State.Resources.Where(top => UnitsOf(top).Count > 0).ToList();
        if (tops.Count == 0) return [];
        var members = cluster.State.Nodes.Where(node => node.Kind == NodeKind.Cluster).ToList();
        var mounts = MountsOf(cluster);
        var addresses = Provided(cluster, ProvisionKind.Address);
        var elements = (cluster.Cib.Section("resources")?.Elements() ?? []).ToLookup(element => element.Id(), StringComparer.Ordinal);
        return
        [
            .. from top in tops
               let units = UnitsOf(top)
               let element = elements[top.Id].FirstOrDefault()
               where element is not null
               let home = units.SelectMany(unit => unit.ActiveNodes).FirstOrDefault(cluster.Members.Contains)
               let nodes = members.Where(node => node == home || MayRun(cluster, top, units[0], node))
               select new FileService(
                   top.Id,
                   [.. units.Select(unit => UnitDefinition.NameOf(unit.AgentType!))],
                   [.. nodes.Select(node => node.Name)],
                   home?.Name)
               {
                   Choices = FileChoices.Of(element),
                   Mounts = mounts,
                   Addresses = addresses,
                   Resources = [.. units.Select(unit => unit.Id)],
                   IsManaged = units.TrueForAll(unit => unit.IsManaged),
                   RevisionId = RevisionOf(element),
               },
        ];
    }

    /// <summary>Finds a service by its name, or by one of its units or members.</summary>
    /// <exception cref="CommandFailure">There is none.</exception>
    public static FileService Find(ClusterFacts cluster, string name)
    {
        var all = AllOf(cluster);
        return all.Find(service => service.Name == name)
            ?? all.Find(service => service.Resources.Contains(name, StringComparer.Ordinal)
                || service.Units.Contains(UnitDefinition.NameOf(name), StringComparer.Ordinal))
            ?? throw CommandFailure.Of(
                "files-service-unknown",
                $"'{name:id}' is neither a database nor a service of systemd units on one node: 'mainstay health' lists the services",
                ReportCategory.NotFound);
    }

    public static List<string> MountsOf(ClusterFacts cluster) =>
        [.. Provided(cluster, ProvisionKind.Path).Select(path => path.TrimEnd('/')).Where(ServicePaths.IsNormal)];

    private static List<string> Provided(ClusterFacts cluster, ProvisionKind kind)
    {
        var questions = new ReadinessQuestions(cluster, cluster);
        var provisions = cluster.Members.SelectMany(node => questions.For(node, includesHost: false).Provisions);
        return [.. provisions.Where(one => one.Kind == kind).Select(one => one.Name).Distinct(StringComparer.Ordinal)];
    }

    // A node that a ban keeps out for a while still needs the files.
    private static bool MayRun(ClusterFacts cluster, ClusterResource top, ClusterResource unit, ClusterNode node) =>
        cluster.AllowedNodes.Includes(unit, node) || ProtectedUnits.IsProbed(cluster.Cib.Xml, top.Id, node.Name);

    private static List<ClusterResource> UnitsOf(ClusterResource top) =>
        top is { IsRemoved: false, Variant: ResourceVariant.Primitive or ResourceVariant.Group }
            ? [.. ResourceStatus.Primitives(top).Where(primitive => primitive is { AgentClass: "systemd", IsRemoved: false })]
            : [];
}
