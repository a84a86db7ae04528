using Mainstay.Hosts.Calls;
using Mainstay.Operations.Hosts;

namespace Mainstay.Operations.Databases;

/// <summary>
/// Tries the ports of a database between its nodes: each node listens while the others connect. Without a listener, a firewall that
/// answers with a reset or with "port unreachable" would look like an open port.
/// </summary>
internal sealed class DatabasePortCheck(HostSession session, IReadOnlyList<string> nodes)
{
    /// <exception cref="CommandFailure">A node cannot reach a listener, or does not answer.</exception>
    public void Run(IReadOnlyList<int> ports)
    {
        var findings = new Findings(session);
        var trials = nodes.SelectMany(node => ports, (node, port) => new Trial(node, AddressOf(node), port))
            .ToDictionary(trial => $"{trial.Node}:{trial.Port}", StringComparer.Ordinal);
        var outcomes = Peers.All(trials.Keys, key => Ask(trials[key]));
        foreach (var (trial, answers) in trials.Values.Zip(outcomes))
        {
            session.Context.Cancellation.ThrowIfCancellationRequested();

            // Among so many calls, a busy host may have listened too late. Only a trial that runs alone can refuse the command.
            if (Callers(trial, answers).Any(caller => caller.Value != "")) Judge(trial, Ask(trial), findings);
        }

        findings.StopIfAny();
    }

    private static IEnumerable<PeerAnswer<string?>> Callers(Trial trial, List<PeerAnswer<string?>> answers) =>
        answers.Where(answer => answer.Name != trial.Node);

    private static void Judge(Trial trial, List<PeerAnswer<string?>> answers, Findings findings)
    {
        Peers.Require(answers);
        var (node, address, port) = trial;
        var hasListened = answers.Exists(answer => answer.Name == node && answer.Value == "");
        foreach (var caller in Callers(trial, answers).Where(caller => caller.Value != ""))
        {
            // A host cannot listen beside a public server, or against a security policy. An earlier release does not know the call.
            if (!hasListened || caller.Value is null)
            {
                var doubt = Message.Of(
                    "database-port-unchecked",
                    $"Mainstay could not test whether it reaches TCP port {port:port} of {node:node}: check that no firewall closes it");
                findings.AddOfHost(caller.Name, obstacles: [], warnings: [doubt]);
                continue;
            }

            var obstacle = Message.Of(
                "database-port-blocked",
                $"it cannot reach TCP port {port:port} of {node:node} ({address:address}): open that port between all nodes "
                + $"(firewalld: 'firewall-cmd --add-port {port:port}/tcp', and again with --permanent)");
            findings.AddOfHost(caller.Name, [obstacle], warnings: []);
        }
    }

    private List<PeerAnswer<string?>> Ask(Trial trial) => Peers.Each(nodes, name =>
    {
        var request = name == trial.Node
            ? new PortProbeRequest(Host: null, trial.Port, Callers: nodes.Count - 1) { SharesPort = true }
            : new PortProbeRequest(trial.Address, trial.Port, Callers: 0);
        return session.Peers.AskIfKnown(name, OwnCalls.ProbePort.With(request));
    });

    /// <summary>Servers replicate over the ring's first link. On a ring of Corosync, they use the names of the nodes.</summary>
    private string AddressOf(string node)
    {
        if (!session.Peers.Local.Ring.IsAnswering) return node;
        var entry = session.Paths.ReadConf()?.Nodes.FirstOrDefault(entry => entry.NodeName == node);
        return entry?.Addresses is [var first, ..] ? first.Address : node;
    }

    private sealed record Trial(string Node, string Address, int Port);
}
