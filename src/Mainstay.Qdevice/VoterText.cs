using Mainstay.Qnetd.Voting;
using Mainstay.Qnetd.Wire;

namespace Mainstay.Qdevice;

/// <summary>What <c>corosync-qdevice-tool -s</c> prints.</summary>
internal sealed class VoterText(Voter core)
{
    public uint ExpectedVotes { get; set; }

    public bool HasSentCertificate { get; set; }

    public string LastPoll { get; set; } = "Never";

    public string Status(bool isVerbose, long now)
    {
        var (settings, results) = (core.Settings, core.Heuristics);
        var states = core.Latest.Nodes.Reverse().Select(node => $"{node}, State = {(core.Members.Contains(node) ? "member" : "dead")}");
        var occasions = isVerbose ? $" (regular: {results.Regular}, membership: {results.Membership}, connect: {results.Connect})" : "";
        return string.Concat(
            "Qdevice information\n-------------------\n",
            Line("Model", "Net"),
            Line("Node ID", settings.NodeId),
            More("HB interval", $"{settings.TimeoutMs}ms"),
            More("Sync HB interval", $"{settings.SyncTimeoutMs}ms"),
            Line("Configuration version", core.Latest.ConfigVersion),
            Nodes("Configured", core.Latest.Nodes),
            More("Heuristics",
                settings.Commands.Count == 0 ? "Disabled" : settings.HeuristicsIntervalMs is null ? "Enabled only on sync" : "Enabled"),
            More("Ring ID", core.Ring),
            Line("Membership node list", string.Join(", ", core.Members)),
            More("Quorate", core.IsQuorate ? "Yes" : "No"),
            isVerbose ? Nodes("Quorum", states) : "",
            More("Expected votes", ExpectedVotes),
            More("Last poll call", LastPoll),
            "\nQdevice-net information\n----------------------\n",
            Line("Cluster name", settings.Cluster),
            Line("QNetd host", $"{settings.Host}:{settings.Port}"),
            More("Connect timeout", $"{settings.ConnectTimeoutMs}ms"),
            More("HB interval", $"{settings.HeartbeatMs}ms"),
            More("VQ vote timer interval", $"{settings.TimeoutMs / 2}ms"),
            More("TLS", settings.Tls),
            Line("Algorithm", QnetWords.Of(settings.Algorithm)),
            Line("Tie-breaker", settings.TieBreaker),
            More("KAP Tie-breaker",
                settings.Algorithm != QnetAlgorithm.FiftyFifty ? "Algorithm hard-coded" : settings.KeepsActive ? "Enabled" : "Disabled"),
            More("Poll timer running", core.Casts switch { true => "Yes (cast vote)", false => "Yes", null => "No" }),
            Line("State", core.IsConnected ? "Connected" : core.Problem is null ? "Waiting for connect" : "Connect failed"),
            Line("Reason", core.Problem),
            Line("Heuristics result", settings.Commands.Count > 0 ? results.Last + occasions : null),
            More("TLS active",
                !core.IsConnected ? null : !core.IsSecure ? "No" : HasSentCertificate ? "Yes (client certificate sent)" : "Yes"),
            More("Connected since", core.IsConnected ? $"{DateTimeOffset.Now.AddMilliseconds(core.ConnectedAt - now):s}" : null));

        string More(string label, object? value) => isVerbose ? Line(label, value) : "";
    }

    private static string Line(string label, object? value) => QnetWords.Line(label, 24, value);

    private static string Nodes<T>(string kind, IEnumerable<T> nodes) =>
        $"{kind} node list:\n" + string.Concat(nodes.Select((node, index) => $"    {index}\tNode ID = {node}\n"));
}
