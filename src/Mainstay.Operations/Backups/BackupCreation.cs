using System.Xml.Linq;
using Mainstay.Hosts.Backups;
using Mainstay.Operations.Hosts;
using Mainstay.Operations.Local;
using Mainstay.Operations.Records;

namespace Mainstay.Operations.Backups;

/// <summary>
/// Collects a backup from all nodes. It claims no host, because a nightly backup must not stop other work. Instead it
/// checks that the parts fit together.
/// </summary>
public sealed class BackupCreation(OperationContext context, HostSession session)
{
    private const int Attempts = 3;

    /// <summary>Collects the backup.</summary>
    /// <param name="included">Further files and folders to save from each node.</param>
    public ClusterBackup Collect(IReadOnlyList<string> included)
    {
        var nodes = session.Peers.Reach(session.Peers.Members.OrderByDescending(session.Peers.IsLocal));
        if (session.Peers.Local.Status() is not { HaveQuorum: true, Replica: "member" })
        {
            session.Overridable(Report.Error(
                "backup-without-quorum",
                "this node is stopped or has no quorum, so its configuration may be outdated: use a node with quorum"));
        }

        for (var attempt = 0; attempt < Attempts; attempt++)
        {
            var cib = ReadCib();
            session.Emit(Report.Info(
                "backup-collecting", $"Collecting the files of {Message.Join(ListStyle.And, nodes):nodes}"));
            var images = new HostImages(session).Collect(nodes, cib, included);
            if (!SectionsWithFiles(cib).SequenceEqual<XNode>(SectionsWithFiles(ReadCib()), XNode.EqualityComparer)) continue;
            RequireOneRing(images);
            var release = typeof(BackupCreation).Assembly.GetName().Version!.ToString(3);
            return new ClusterBackup(session.Context.Now, release, CibXml.Print(cib.Root!), images);
        }

        throw CommandFailure.Of(
            "backup-overtaken", "the configuration keeps changing, so no backup was made: try again later");
    }

    // Agents may write node attributes all the time. Those name no files, so the earlier CIB still fits the collected ones.
    private static IEnumerable<XElement> SectionsWithFiles(XDocument cib) =>
        CibTree.Configuration(cib).Elements().Where(section => section.Name != "nodes");

    private static void RequireOneRing(List<HostImage> images)
    {
        var ring = images[0].ReadRing();
        var keyFile = ring.Find("totem")?["keyfile"] ?? "/etc/corosync/authkey";
        var key = images[0].ContentOf(keyFile) ?? [];
        var differing = images
            .Where(image => image.ReadRing().Print() != ring.Print()
                || !key.SequenceEqual(image.ContentOf(keyFile) ?? []))
            .Select(image => image.Node)
            .ToList();
        if (differing.Count == 0) return;
        throw CommandFailure.Of(
            "backup-rings-differ",
            $"corosync.conf or its key differs on {OptionNames.Quoted(differing):nodes}, so no backup was made: run "
            + $"'cluster sync' on the node that has the right files");
    }

    private static void RemoveRunTimeState(XDocument cib)
    {
        ReservedRecords.RemoveForBackup(cib);
        cib.Root!.Element("status")?.RemoveAll();
        cib.Root.SetAttributeValue("dc-uuid", null);
        cib.Root.SetAttributeValue("have-quorum", null);
    }

    private XDocument ReadCib()
    {
        var present = new LocalCluster(context).ReadCib(out _) ?? throw CommandFailure.Of(
            "backup-without-cib", "this node has no readable configuration: start the cluster, or use another node");

        // Without its record, the unconfirmed change would become permanent at a restore.
        if (ReservedRecords.Trials(present).Any())
        {
            throw CommandFailure.Of(
                "backup-during-trial",
                "a change is waiting for confirmation, so no backup was made: try again when it has been confirmed or rolled back");
        }

        var cib = new XDocument(present);
        RemoveRunTimeState(cib);
        return cib;
    }
}
