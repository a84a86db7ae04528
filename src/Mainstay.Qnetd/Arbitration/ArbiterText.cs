using Mainstay.Qnetd.Wire;

namespace Mainstay.Qnetd.Arbitration;

/// <summary>What <c>corosync-qnetd-tool</c> prints.</summary>
public static class ArbiterText
{
    /// <summary>The output of option <c>-s</c>.</summary>
    public static string Status(Arbiter arbiter, string address, int clientsMax, bool isVerbose) =>
        Line("QNetd address", address)
        + Line("TLS", arbiter.Options.Tls
            + (arbiter.Options is { Tls: not QnetTls.Unsupported, NeedsClientCertificate: true } ? " (client certificate required)" : ""))
        + Line("Connected clients", arbiter.ClientCount)
        + Line("Connected clusters", arbiter.Clusters.Count())
        + Line("Maximum allowed clients", isVerbose && clientsMax > 0 ? clientsMax : null)
        + Line("Maximum send/receive size", isVerbose ? $"{QnetMessage.SizeMax}/{QnetMessage.SizeMax} bytes" : null);

    /// <summary>The output of option <c>-l</c>, for one cluster or for all.</summary>
    public static string List(Arbiter arbiter, string? only, bool isVerbose) => string.Concat(
        from cluster in arbiter.Clusters
        where only is null || cluster.Name == only
        let keeps = cluster.Algorithm == QnetAlgorithm.FiftyFifty && cluster.Clients.TrueForAll(client => client.KeepsActive)
        select $"Cluster \"{cluster.Name}\":\n"
            + QnetWords.Line("    Algorithm", 24, QnetWords.Of(cluster.Algorithm) + (keeps ? " (KAP Tie-breaker)" : ""))
            + QnetWords.Line("    Tie-breaker", 24, cluster.TieBreaker)
            + string.Concat(cluster.Clients.Select(client => Node(client, arbiter.Options.NeedsClientCertificate, isVerbose))));

    private static string Node(ArbiterClient client, bool isCertified, bool isVerbose)
    {
        var decisive = client.LastDecisive == QnetVote.None ? "" : $" ({QnetWords.Of(client.LastDecisive)})";
        (string Label, bool IsShown, object? Value)[] rows =
        [
            ("Client address", true, client.Address),
            ("HB interval", isVerbose, $"{client.HeartbeatMs}ms"),
            ("Configuration version", true, client.ConfigVersion),
            ("Configured node list", true, Ids(client.Configured)),
            ("Ring ID", isVerbose, client.Ring),
            ("Membership node list", true, Ids(client.Members)),
            ("Heuristics", isVerbose || client.Heuristics != QnetHeuristics.Undefined,
                client.Heuristics
                    + (isVerbose ? $" (membership: {client.MembershipHeuristics}, regular: {client.RegularHeuristics})" : "")),
            ("TLS active", isVerbose, DescribeTls(client.IsSecure, isCertified)),
            ("Vote", client.LastSent != QnetVote.None, QnetWords.Of(client.LastSent) + decisive),
            ("Vote may still be with", client is { Verdict: QnetVote.Ack, IsTold: false }, Ids([.. client.Cluster!.Obstacles(client)])),
        ];
        return $"    Node ID {client.NodeId}:\n"
            + string.Concat(rows.Where(row => row.IsShown).Select(row => Line("        " + row.Label, row.Value)));
    }

    private static string DescribeTls(bool isSecure, bool isCertified)
    {
        if (!isSecure) return "No";
        return isCertified ? "Yes (client certificate verified)" : "Yes";
    }

    private static string? Ids(uint[] nodes) => nodes.Length > 0 ? string.Join(", ", nodes) : null;

    private static string Line(string label, object? value) => QnetWords.Line(label, 32, value);
}
