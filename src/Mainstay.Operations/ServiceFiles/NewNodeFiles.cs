using Mainstay.Operations.Health;
using Mainstay.Operations.Hosts;

namespace Mainstay.Operations.ServiceFiles;

/// <summary>Gives a host the files of the protected services before the cluster starts on it.</summary>
public static class NewNodeFiles
{
    /// <summary>Copies the files of each service that may run on the host, from the node that runs it. It reloads nothing.</summary>
    /// <param name="session">The command, which has claimed the host if it claims any.</param>
    /// <param name="node">The host, whose node agent must be known here and must know the members.</param>
    /// <exception cref="CommandFailure">The files of a service could not be copied. The host has its earlier ones.</exception>
    public static void Bring(HostSession session, string node)
    {
        var cluster = ClusterFacts.ReadLive(session.Context, isBrief: true);
        var calls = new ServiceFileCalls(session);
        var online = cluster.Members.ConvertAll(member => member.Name);

        // A database's files come with its first copy, when the host is known to have the server.
        var services = FileService.AllOf(cluster)
            .Where(one => !one.IsDatabase && Mainstay.Cib.ProtectedUnits.IsProbed(cluster.Cib.Xml, one.Name, node));
        foreach (var service in services)
        {
            var source = service.Home ?? service.Nodes.FirstOrDefault(other => other != node && online.Contains(other));
            if (source is null) continue;
            var model = Peers.One(source, _ => calls.Look(source, service.Subject, list: null));
            Peers.One(source, _ => calls.Tell(source, new FileRequest.Keep(service.Name, model.Snapshot)));
            var present = Peers.One(node, _ => calls.Look(node, service.Subject, model.Snapshot.List));

            // Files with a later edit are not those of the last sync.
            var revision = model.Edited is [_, ..] ? null : model.Revision;
            var commit = new FileRequest.Commit(service.Subject, model.Snapshot, present.Snapshot.Fingerprint(), revision)
            {
                DropsEarlierFiles = true,
            };
            Peers.One(node, _ => calls.Tell(node, new FileRequest.Prepare(service.Name, model.Snapshot, source)));
            Peers.One(node, _ => calls.Tell(node, commit));
            session.Emit(Report.Info(
                "files-brought", $"{node:node} has the files of {service.Name:resource} as {source:source} has them."));
        }
    }
}
