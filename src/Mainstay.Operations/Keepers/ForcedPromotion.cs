using Mainstay.Operations.Databases;
using Mainstay.Operations.Hosts;
using Mainstay.Operations.Local;
using Mainstay.Operations.Volumes;

namespace Mainstay.Operations.Keepers;

/// <summary>What a promotion with <c>--accept-data-loss</c> needs from the cluster, for a database as for a volume.</summary>
internal static class ForcedPromotion
{
    /// <summary>Returns the names of all members.</summary>
    /// <exception cref="CommandFailure">Another primary may still run.</exception>
    public static List<string> RequireQuorum(OperationContext context)
    {
        var status = LocalManager.Ask(context, static (client, token) => client.GetStatusAsync(token));
        return status.HaveQuorum && !status.Nodes.Any(member => member.Unclean || member.Pending)
            ? [.. status.Nodes.Select(member => member.Name)]
            : throw CommandFailure.Of(
                "database-needs-quorum", "the cluster needs quorum, and must have fenced all lost nodes: see 'mainstay health'");
    }

    /// <summary>The manager drops all records at once, so the other databases and volumes can no longer resume by themselves.</summary>
    public static void ForceRecords(HostSession session, string name)
    {
        var resources = CibTree.FindSection(CibSource.Of(session.Context).Read(), "resources");
        var others = ConfiguredDatabase.AllIn(resources).Select(database => database.Name)
            .Concat(ConfiguredVolume.AllIn(resources).Select(volume => volume.Name))
            .Where(other => other != name)
            .ToList();
        if (others.Count > 0)
        {
            session.Overridable(Report.Error(
                "database-forces-others",
                $"{Message.Join(ListStyle.And, others):resources} would lose their records, and need this command too"));
        }

        LocalManager.Tell(session.Context, static (client, token) => client.ForceRecordsAsync(token));
    }
}
