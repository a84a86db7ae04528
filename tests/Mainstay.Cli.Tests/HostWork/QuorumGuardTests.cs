namespace Mainstay.Cli.Tests.HostWork;

public sealed class QuorumGuardTests : IDisposable
{
    private const string Loss = "node.s. will cause a loss of the quorum";
    private const string Unknown = "Unable to determine.*n2: its answer.*unreadable.*--force";
    private const string Totals = "Nodes: 2\nQuorate: Yes\nTotal votes: 2\nQuorum: 2\n";

    // The ring knows the host by another name than the command does.
    private const string Members = """
        {"local_node_id":2,"nodes":[{"id":1,"name":"n1","online":true,"votes":1},{"id":2,"name":"n2.example","online":true,"votes":1}],
        """;

    private readonly AskedHosts _hosts = new();

    public void Dispose() => _hosts.Dispose();

    [Theory]
    [InlineData("stop n2", Members + """ "quorum":{"quorate":true,"votes":2,"quorum":2}}""", null, Loss)]
    [InlineData("stop n2", Members + """ "quorum":{"quorate":true}}""", null, Unknown)]
    [InlineData("stop n2", null, Totals + "1 1 NR n1\n2 1 NR n2.example (local)\n", Loss)]
    [InlineData("stop n2", null, Totals + "1 1 NR n1\n", Unknown)]
    [InlineData("stop n2", null, "", Unknown)]
    [InlineData("node remove n2", "rubbish", null, Unknown)]
    public void No_node_stops_if_the_quorum_would_be_lost_or_is_unknown(string command, string? values, string? text, string error)
    {
        _hosts.Agent.Answers["mainstay_get_ring"] = values;
        _hosts.Agent.Answers["get_quorum_info"] = text;

        Assert.Matches(error, _hosts.Run("pcs cluster " + command, exitCode: 1));

        Assert.False(_hosts.HasStopped);
    }

    [Theory]
    [InlineData("n2", Members + """ "quorum":{"quorate":true,"votes":3,"quorum":2}}""", null)]
    [InlineData("n2", Members + """ "quorum":{"quorate":false,"votes":2,"quorum":3}}""", null)]
    [InlineData("n2", "{}", null)]
    [InlineData("n2", null, "Cannot initialize CMAP service\n")]
    [InlineData("n2 --force", "rubbish", null)]
    [InlineData("n1 n2 n3", "rubbish", null)]
    [InlineData("--all", "rubbish", null)]
    public void A_stop_passes_if_it_is_harmless_or_forced(string nodes, string? values, string? text)
    {
        _hosts.Agent.Answers["mainstay_get_ring"] = values;
        _hosts.Agent.Answers["get_quorum_info"] = text;

        _hosts.Run("pcs cluster stop " + nodes, exitCode: 0);

        Assert.True(_hosts.HasStopped);
    }
}
