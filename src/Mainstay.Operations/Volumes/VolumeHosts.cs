using System.Text.Json;
using Mainstay.Hosts.Calls;
using Mainstay.Keeping.Core;
using Mainstay.Operations.Hosts;
using Mainstay.Volumes.Core;
using Mainstay.Volumes.Core.Hosting;

namespace Mainstay.Operations.Volumes;

/// <summary>Sends requests about volumes to hosts.</summary>
internal sealed class VolumeHosts(HostSession session)
{
    /// <summary>Asks all hosts at once, and passes their warnings on.</summary>
    /// <exception cref="CommandFailure">A host does not answer, or has an obstacle.</exception>
    public List<VolumeHostAnswer> Ask(IReadOnlyList<string> nodes, Func<string, VolumeHostRequest> requestFor)
    {
        var answers = Peers.All(nodes, node => Call(node, requestFor(node)));
        var findings = new Findings(session);
        foreach (var (node, answer) in nodes.Zip(answers)) findings.AddOfHost(node, answer.Obstacles, answer.Warnings);
        findings.StopIfAny();
        return answers;
    }

    public VolumeHostAnswer Ask(string node, VolumeHostRequest request) => Ask([node], _ => request)[0];

    private VolumeHostAnswer Call(string node, VolumeHostRequest request)
    {
        var call = OwnCalls.Volume.With(JsonSerializer.Serialize(request, VolumeJson.Default.VolumeHostRequest));
        return KeeperJson.TryRead(session.Peers.AskIfKnown(node, call), VolumeJson.Default.VolumeHostAnswer)
            ?? throw new HostException(Message.Of("database-request-unknown", "the host runs another release: upgrade all nodes"));
    }
}
