using System.Xml.Linq;
using Mainstay.Api;
using Mainstay.Databases.Core;
using Mainstay.Databases.Core.Hosting;
using Mainstay.Keeping.Core;
using Mainstay.Operations.Hosts;
using Mainstay.Operations.Keepers;
using Mainstay.Operations.Local;
using Mainstay.Scheduler;
using EffectiveResource = Mainstay.Cib.EffectiveResource;

namespace Mainstay.Operations.Databases;

/// <summary>
/// Turns a running server into a replicated database. The server keeps running until the last step adds the resources, and after its
/// first promotion the cluster does the rest. An interruption between the two has to wait. The command can be repeated at any point.
/// </summary>
public sealed class DatabaseCreation(HostSession session, DatabaseRequest request)
{
    private const int NamedTablesMax = 10;

    private readonly OperationContext _context = session.Context;
    private readonly DatabaseHosts _hosts = new(session, request.Name, request.LoginFile);
    private readonly DatabaseRecordStore _record = new(session.Context, request.Name);

    /// <summary>Checks everything, and changes nothing. Returns null if an earlier run has added the resources.</summary>
    /// <exception cref="CommandFailure">Something speaks against the request.</exception>
    public DatabasePlan? Plan()
    {
        if (!KeeperNames.IsValid(request.Name))
        {
            throw CommandFailure.Of(
                "database-name-invalid",
                $"'{request.Name:id}' cannot name a database: begin with a letter, and use at most {KeeperNames.LengthMax:limit} "
                + $"letters, digits, dots, hyphens and underscores");
        }

        var cib = CibSource.Of(_context).Read();
        if (IsAdded(cib)) return null;
        var state = ClusterSnapshot.Read(cib, _context.Now.ToUnixTimeSeconds()).State;
        var members = state.Nodes.Where(node => node.Kind == NodeKind.Cluster).Select(node => node.Name).ToList();
        var standbys = (request.Nodes.Count > 0 ? request.Nodes : members).Except([request.Source], StringComparer.Ordinal).ToList();
        CheckCluster(cib, state, standbys);
        var source = InspectSource(cib, standbys);
        var answers = _hosts.Ask(standbys, node => new DatabaseHostRequest.InspectStandby(request.Name, source)
        {
            Peers = [request.Source, .. standbys.Where(other => other != node)],
        });
        var byNode = standbys.Zip(answers).ToDictionary(StringComparer.Ordinal);
        CheckOwnTables(byNode, source.Server);
        RefuseRunningRecord(DatabaseJson.ReadRecord(_record.ReadCurrent().Value));
        new DatabasePortCheck(session, [request.Source, .. standbys]).Run(source.Server.ListPeerPorts());
        var plan = new DatabasePlan(request, source, byNode, [.. members.Except([request.Source, .. standbys], StringComparer.Ordinal)]);
        foreach (var warning in Draft(cib, plan).Warnings) session.Emit(warning);
        return plan;
    }

    /// <summary>Prepares the hosts, adds the resources, and waits until the server serves again.</summary>
    /// <param name="plan">The result of <see cref="Plan"/>.</param>
    /// <exception cref="CommandFailure">A step has failed. If that was the first promotion, the plain server runs again.</exception>
    public void Adopt(DatabasePlan? plan)
    {
        if (plan is not null) PrepareHosts(plan);
        else if (DatabaseFacts.Read(_context, request.Name).Record is not { IsBeingAdopted: true }) return;

        // The cluster stops the server as soon as it has the resources, and only this command can give the server back.
        using var deferral = session.DeferInterruption();
        if (plan is not null) CibSource.Of(session.Context).Rewrite(cib => Draft(cib, plan).Cib);
        new FirstPromotion(session, request.Name).AwaitOrGiveBack();
    }

    /// <summary>Waits until all standbys have caught up, and the addresses run.</summary>
    public DatabaseView Finish(DatabaseWait wait)
    {
        var facts = DatabaseFacts.Read(_context, request.Name);
        var nodes = facts.Nodes.Select(node => node.Name).ToList();
        wait.Until(nodes, (_, view) => view.Primary is not null && view.Copies.All(DatabaseWait.IsReady));
        if (request.Policy.Mode != facts.Database.Policy.Mode && request.Policy.Mode == ReplicationMode.Strict)
        {
            CibSource.Of(_context).Rewrite(cib => new DatabaseResources(_context, cib, request.Name).SetMode(ReplicationMode.Strict));
        }

        ClusterSettling.TryWait(_context, TimeSpan.FromMinutes(1));
        var state = ClusterSnapshot.Read(CibSource.Of(_context).Read(), _context.Now.ToUnixTimeSeconds()).State;
        string[] addresses = [DatabaseResources.AddressId(request.Name), DatabaseResources.ReadAddressId(request.Name)];
        var stopped = state.Resources.Where(resource => resource.ActiveNodes.Count == 0);
        if (stopped.FirstOrDefault(resource => addresses.Contains(resource.Id, StringComparer.Ordinal)) is { } down)
        {
            throw CommandFailure.Of(
                "database-address-down", $"the database runs, but {down.Id:resource} does not: 'mainstay explain {down.Id:_}' says why");
        }

        return new DatabaseInquiry(_context, request.Name).OfAll().View();
    }

    private void PrepareHosts(DatabasePlan plan)
    {
        var server = plan.Source.Server;
        session.Peers.Claim([request.Source, .. plan.Standbys.Keys]);
        var copied = plan.Standbys.Where(pair => pair.Value.Content != StandbyContent.Replica);
        List<RebuildOrder> orders = [.. copied.Select(pair => new RebuildOrder(pair.Key, Discards: false))];
        _record.Change(earlier =>
        {
            RefuseRunningRecord(earlier);
            return DatabaseRecord.First(request.Source) with { Orders = orders };
        });
        _hosts.EnsurePassword();
        _hosts.Ask(request.Source, new DatabaseHostRequest.Prepare(request.Name, server, PreparedRole.Source, Files: []));
        _hosts.Ask([.. plan.Standbys.Keys], node => new DatabaseHostRequest.Prepare(request.Name, server, RoleOf(node), plan.Source.Files));

        PreparedRole RoleOf(string node) => orders.Exists(order => order.Node == node) ? PreparedRole.Empty : PreparedRole.Copy;
    }

    /// <summary>Strict replication begins only when the standbys are built, because all commits would wait until then.</summary>
    private (XDocument Cib, List<Report> Warnings) Draft(XDocument cib, DatabasePlan plan)
    {
        var policy = request.Policy.Mode == ReplicationMode.Strict
            ? request.Policy with { Mode = ReplicationMode.Synchronous }
            : request.Policy;
        return new DatabaseResources(_context, cib, request.Name).Add(request with { Policy = policy }, plan.Source.Server, plan.Excluded);
    }

    private bool IsAdded(XDocument cib)
    {
        if (ConfiguredDatabase.AllIn(CibTree.FindSection(cib, "resources")).Find(found => found.Name == request.Name) is not { } present)
        {
            return false;
        }

        var isAsynchronous = present.Policy.Mode == ReplicationMode.Asynchronous;
        var isSame = Has(DatabaseResources.AddressId(request.Name), request.Address)
            && Has(DatabaseResources.ReadAddressId(request.Name), request.ReadAddress)
            && isAsynchronous == (request.Policy.Mode == ReplicationMode.Asynchronous)
            && present.Policy.MaxLagSeconds == request.Policy.MaxLagSeconds
            && present.Policy.RebuildsAutomatically == request.Policy.RebuildsAutomatically;
        return isSame ? true : throw CommandFailure.Of(
            "database-exists",
            $"the database {request.Name:id} exists with other settings: change them with 'mainstay resource update'",
            ReportCategory.AlreadyExists);

        bool Has(string id, string? address) => CibTree.FindResource(cib, id)?.Effective().Parameter("ip") == address?.Split('/')[0];
    }

    private void RefuseRunningRecord(DatabaseRecord? record)
    {
        if (record is not { Generation: > 1 }) return;
        throw CommandFailure.Of(
            "database-not-released",
            $"{request.Name:id} has run before, last on {record.Primary:node}: run 'mainstay database release {request.Name:_}' first");
    }

    private void CheckCluster(XDocument cib, ClusterState state, List<string> standbys)
    {
        var findings = new Findings(session);
        var named = standbys.Prepend(request.Source).Union(request.Replaced, StringComparer.Ordinal);
        foreach (var error in KeeperPreconditions.UnavailableNodes(state, named)) findings.Add(error);
        var needed = request.Policy.Mode == ReplicationMode.Strict ? 3 : 2;
        if (standbys.Count + 1 < needed)
        {
            var mode = DatabaseParameters.WordOf(request.Policy.Mode);
            findings.Add(Report.Error("database-too-few-nodes", $"{mode:mode} replication needs at least {needed:count} nodes"));
        }

        if (!KeeperPreconditions.HasFencing(_context, cib))
        {
            findings.Add(Report.Error(
                "database-needs-fencing", "a database needs fencing: add a fence device or watchdogs, and enable fencing"));
        }

        if (!KeeperPreconditions.StartsNewResources(state))
        {
            findings.Add(Report.Error(
                "database-would-not-start", "the cluster would not start the database: see maintenance-mode and symmetric-cluster"));
        }

        findings.StopIfAny();
    }

    private SourceDescription InspectSource(XDocument cib, List<string> standbys)
    {
        var inspection = new DatabaseHostRequest.InspectSource(request.Name, request.DataFolder) { Peers = standbys };
        var answer = _hosts.Ask(request.Source, inspection);
        var source = answer.Source! with { Server = answer.Source.Server with { SpareFolder = request.SpareFolder } };
        var others = EffectiveResource.Primitives(CibTree.FindSection(cib, "resources"));
        if (others.FirstOrDefault(other => Manages(other, source.Server)) is { } rival)
        {
            if (DatabaseParameters.EngineOf(rival.Provider, rival.Type) is not null)
            {
                throw CommandFailure.Of(
                    "database-adopted-already", $"this server already is the database {rival.Id:resource}: see 'mainstay database status'");
            }

            throw CommandFailure.Of(
                "database-other-resource",
                $"the resource {rival.Id:resource} manages this server or its disk: remove it, and start the server by hand");
        }

        if (answer.UnsafeTables is not [_, ..] tables) return source;
        var names = Message.Join(ListStyle.Commas, tables.Count > NamedTablesMax ? [.. tables.Take(NamedTablesMax), "..."] : tables);
        var report = source.Server.Engine == DatabaseEngine.PostgreSQL
            ? Report.Error("database-unlogged-tables", $"this command and each later restart empty {names:tables}: make them logged tables")
            : Report.Error("database-unsafe-tables", $"a failover can lose the rows of {names:tables}: convert these tables to InnoDB");
        if (!request.AcceptsUnsafeTables) throw new CommandFailure(report with { OverrideHint = ", or use --accept-unsafe-tables" });
        session.Emit(report.AsWarning());
        return source;
    }

    private static bool Manages(EffectiveResource resource, ServerInstallation server)
    {
        if (resource.Class != "ocf")
        {
            var unit = resource.Type?.Replace(".service", "", StringComparison.Ordinal);
            var aliases = server.Engine == DatabaseEngine.PostgreSQL ? unit == "postgresql" : unit is "mysql" or "mysqld" or "mariadb";
            return $"{unit}.service" == server.Unit || aliases;
        }

        var folder = resource.Type switch
        {
            "pgsql" or "pgsqlms" => resource.Parameter("datadir") ?? resource.Parameter("pgdata") ?? "/var/lib/pgsql/data",
            "mysql" or "mariadb" or "galera" => resource.Parameter("datadir") ?? "/var/lib/mysql",
            "Filesystem" => resource.Parameter("directory"),
            _ => resource.Provider == "mainstay" ? resource.Parameter("data") : null,
        };
        return folder is not null && $"{server.DataFolder}/".StartsWith($"{folder.TrimEnd('/')}/", StringComparison.Ordinal);
    }

    private void CheckOwnTables(Dictionary<string, DatabaseHostAnswer> standbys, ServerInstallation server)
    {
        var occupied = standbys.Where(pair => pair.Value.Content == StandbyContent.Data).Select(pair => pair.Key).ToList();
        if (occupied.Except(request.Replaced, StringComparer.Ordinal).ToList() is not [_, ..] refused) return;
        throw CommandFailure.Of(
            "database-standby-has-tables",
            $"{server.DataFolder:path} has tables or files of its own on {Message.Join(ListStyle.And, refused):nodes}: to move them aside, "
            + $"add --replace {string.Join(',', occupied):list}");
    }
}
