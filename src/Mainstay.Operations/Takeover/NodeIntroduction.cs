using Mainstay.Hosts.Trust;
using static Mainstay.Operations.ShellScript;

namespace Mainstay.Operations.Takeover;

/// <summary>
/// Starts the node agents and lets each node manage the others. Tokens and fingerprints travel through the remote shell, so the
/// introduction also succeeds while a firewall still closes the agents' port.
/// </summary>
internal sealed class NodeIntroduction(NodeShell shell, IReadOnlyList<string> nodes)
{
    // A token must not stand in a command line, which all users can see.
    private const string TokenFile = TakeoverFiles.RunFolder + "/token";
    private const string RemoveTokenAtEnd = $"trap 'rm -f {TokenFile}' EXIT";
    private const string ReceiveToken = $"read -r token; printf %s \"$token\" >{TokenFile}";

    public void Run()
    {
        foreach (var node in nodes) shell.Change(node, "systemctl enable --now mainstay-node");

        // The tokens of pcsd stay valid.
        var askAll = $"mainstay pcsd status {Words(nodes)} >&2";
        if (nodes.All(node => shell.Holds(node, askAll))) return;

        var conf = CorosyncConf.Parse(shell.Ask(nodes[0], $"cat {TakeoverFiles.RingConf}"));
        var hosts = nodes.Select(node => IssueToken(node, conf)).ToList();
        foreach (var node in nodes) MakeKnown(node, hosts);
        foreach (var node in nodes) shell.Ask(node, askAll);
    }

    private static string Endpoint(string address, string port) =>
        address.Contains(':', StringComparison.Ordinal) ? $"[{address}]:{port}" : $"{address}:{port}";

    // Only ssh may know a node's name, but all nodes reach its address in the ring.
    private KnownHost IssueToken(string node, CorosyncConf conf)
    {
        var token = IssuedTokens.NewSecret();
        shell.Change(node, $"{RemoveTokenAtEnd}\n{ReceiveToken}\nmainstay pcsd accept-token {TokenFile}", token + "\n");
        var address = conf.Nodes.FirstOrDefault(entry => entry.NodeName == node)?["ring0_addr"] ?? node;
        return new KnownHost(node, address, Token: token, Fingerprint: shell.Ask(node, "mainstay host fingerprint"));
    }

    private void MakeKnown(string node, List<KnownHost> hosts)
    {
        var known = shell.Ask(node, "mainstay host list").Split('\n').Select(line => line.Split(' ')).ToList();
        List<string> lines = [RemoveTokenAtEnd];
        foreach (var host in hosts)
        {
            var endpoint = known.Find(row => row[0] == host.Name) is [_, var address, var port, ..]
                ? Endpoint(address, port)
                : Endpoint(host.Address, $"{host.Port}");
            var operands = Words([host.Name, $"addr={endpoint}", $"fingerprint={host.Fingerprint}"]);
            lines.Add(ReceiveToken);
            lines.Add($"mainstay host auth {operands} --token {TokenFile} </dev/null");
        }

        shell.Change(node, string.Join('\n', lines), string.Concat(hosts.Select(host => host.Token + "\n")));
    }
}
