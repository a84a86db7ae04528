using Mainstay.Keeping.Core;
using Mainstay.Operations.Hosts;
using Mainstay.Volumes.Core.Hosting;

namespace Mainstay.Operations.Volumes.Upkeep;

/// <summary>Shows the files of a copy that is not in use, without a write to it.</summary>
/// <param name="session">The caller.</param>
/// <param name="name">The volume.</param>
/// <param name="node">The node of the copy.</param>
public sealed class VolumeInspection(HostSession session, string name, string node)
{
    /// <summary>Where the files appear on that node.</summary>
    public string Path => UpkeepPaths.Inspection(name);

    /// <summary>Returns the request for the host. It changes nothing.</summary>
    /// <param name="ends">Whether the inspection is to end.</param>
    /// <exception cref="CommandFailure">The copy is in use, or unusable.</exception>
    public UpkeepRequest Plan(bool ends)
    {
        var facts = UpkeepRules.RequireSound(VolumeFacts.Read(session.Context, name));
        var backing = UpkeepRules.CopyOn(facts, node).Backing;
        if (ends) return new EndInspection(name, facts.Volume.Settings, backing);
        UpkeepRules.RequireIdleCopy(facts, node);
        if (facts.Record?.Held != node && facts.ReportOf(node)?.Phase != KeeperPhase.Held)
        {
            session.Emit(Report.Warning(
                "volume-inspect-may-change",
                $"the copy on {node:node} is not held. If the cluster uses it again, the inspection shows damaged files: end it then"));
        }

        return new OpenInspection(name, facts.Volume.Settings, backing);
    }

    /// <summary>Mounts the copy, or unmounts it.</summary>
    public void Run(bool ends)
    {
        var request = Plan(ends);
        session.Peers.Claim([node]);
        new VolumeHosts(session).Ask(node, request);
    }
}
