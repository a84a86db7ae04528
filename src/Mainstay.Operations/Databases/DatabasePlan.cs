using Mainstay.Databases.Core;
using Mainstay.Databases.Core.Hosting;

namespace Mainstay.Operations.Databases;

/// <summary>What the creation of a database will do.</summary>
/// <param name="Request">The administrator's choices.</param>
/// <param name="Source">The server that is adopted.</param>
/// <param name="Standbys">The other nodes that get a copy, with what they have now.</param>
/// <param name="Excluded">The nodes that get none.</param>
public sealed record DatabasePlan(
    DatabaseRequest Request,
    SourceDescription Source,
    IReadOnlyDictionary<string, DatabaseHostAnswer> Standbys,
    IReadOnlyList<string> Excluded)
{
    /// <summary>The plan in sentences.</summary>
    public IEnumerable<Message> Lines()
    {
        var server = Source.Server;
        yield return Message.Of(
            "database-plan-adopt",
            $"{Request.Source:node}: Mainstay adopts {server.Engine:engine} {Source.Version:version} with {Source.Bytes >> 20:size} MiB in "
            + $"{server.DataFolder:path}, adds its own accounts, and restarts the server once.");
        foreach (var (node, answer) in Standbys)
        {
            yield return Describe(node, answer.Content);
            if (answer.ChangedFiles is not [_, ..] files) continue;
            yield return Message.Of(
                "database-plan-files",
                $"{node:node}: It gets the source's {Message.Join(ListStyle.And, files):paths}. Old files stay as FILE.before-mainstay.");
        }

        yield return Message.Of("database-plan-listen", $"All servers will listen on port {server.Port:port} of all addresses.");
        if (server.Engine != DatabaseEngine.PostgreSQL)
        {
            yield return Message.Of(
                "database-plan-log", "They will write a binary log of rows with global transaction ids, and flush each commit.");
        }

        if (server.Unit is { } unit) yield return Message.Of("database-plan-unit", $"The unit {unit:unit} will no longer start a server.");
        yield return Message.Of("database-plan-address", $"The address {Request.Address:address} will follow the primary.");
        if (Request.ReadAddress is { } readers)
        {
            yield return Message.Of("database-plan-readers", $"The address {readers:address} will prefer a standby that has caught up.");
        }

        yield return Request.Policy.Mode switch
        {
            ReplicationMode.Asynchronous => Message.Of(
                "database-plan-asynchronous",
                $"A failover can lose the commits of about the last {Request.Policy.MaxLagSeconds:seconds} s."),
            ReplicationMode.Strict => Message.Of("database-plan-strict", "Each commit will wait for a standby, even if there is none."),
            _ =>
                Message.Of(
                    "database-plan-synchronous",
                    "Each commit will wait for a standby. Without one, the primary commits alone and cannot fail over."),
        };
    }

    private Message Describe(string node, StandbyContent content) => content switch
    {
        StandbyContent.Replica => Message.Of("database-plan-replica", $"{node:node}: The server replicates already, and keeps its data."),
        StandbyContent.Data => Message.Of(
            "database-plan-replace",
            $"{node:node}: A copy replaces the server's own tables, which move to {Source.Server.SparePath(Request.Name):path}."),
        _ => Message.Of("database-plan-copy", $"{node:node}: The host has no tables, and gets a copy."),
    };
}
