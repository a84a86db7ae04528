using System.Net;
using System.Net.Sockets;
using Mainstay.Databases.Checks;
using Mainstay.Databases.Core.Keeping;

namespace Mainstay.Databases.Tests;

/// <summary>The HTTP check for load balancers.</summary>
public sealed class RoleCheckTests
{
    private static readonly DatabaseRecord s_record = DatabaseRecord.First("n1") with { IsBeingAdopted = false, Members = ["n2"] };

    private static readonly KeeperReport s_primary = new(KeeperPhase.Primary)
    {
        Standbys = [new StandbyLag("n2", 0, HasCaughtUp: true), new StandbyLag("n3", 60, HasCaughtUp: false)],
        Survey = new ServerSurvey([]) { Backlogs = [new StandbyBacklog("n2", 2 << 20)] },
    };

    [Theory]
    [InlineData("/", "200 503 503")]
    [InlineData("/primary", "200 503 503")]
    [InlineData("/master", "200 503 503")]
    [InlineData("/leader", "200 503 503")]
    [InlineData("/read-write", "200 503 503")]
    [InlineData("/standby-leader", "503 503 503")]
    [InlineData("/replica", "503 200 200")]
    [InlineData("/replica?lag=16MB", "503 200 503")]
    [InlineData("/replica?lag=1048576", "503 503 503")]
    [InlineData("/replica?lag=soon", "400 400 400")]
    [InlineData("/replica?tag_site=a", "503 503 503")]
    [InlineData("/read-only", "200 200 200")]
    [InlineData("/synchronous", "503 200 503")]
    [InlineData("/read-only-sync", "200 200 503")]
    [InlineData("/asynchronous", "503 503 200")]
    [InlineData("/health", "200 200 200")]
    [InlineData("/liveness", "200 200 200")]
    [InlineData("/readiness", "200 200 503")]
    [InlineData("/config", "404 404 404")]
    public void A_path_tells_the_primary_a_member_and_a_lagging_standby_apart(string path, string codes)
    {
        RoleFacts[] nodes = [Primary(ServerState.Writable), Standby("n2"), Standby("n3")];

        Assert.Equal(codes, string.Join(' ', nodes.Select(facts => Code(path, facts))));
    }

    [Fact]
    public void Old_facts_name_no_primary()
    {
        var facts = Primary(ServerState.Writable);

        Assert.Equal("200", Code("/primary", facts, RoleAnswer.AgeMaxMs));
        Assert.Equal("503", Code("/primary", facts, RoleAnswer.AgeMaxMs + 1));
        Assert.Equal("200", Code("/liveness", facts, RoleAnswer.AgeMaxMs + 1));
        Assert.Equal("503", Code("/liveness", facts, now: 60_000));
    }

    [Fact]
    public void A_silent_server_is_no_primary_although_its_report_still_says_so() =>
        Assert.Equal("503", Code("/primary", Primary(ServerState.Silent)));

    [Theory]
    [InlineData("GET", true)]
    [InlineData("HEAD", false)]
    [InlineData("OPTIONS", false)]
    public void Only_get_has_a_body(string method, bool hasBody)
    {
        var response = RoleAnswer.To($"{method} / HTTP/1.0", Primary(ServerState.Writable), now: 0);

        Assert.StartsWith("HTTP/1.0 200 OK\r\n", response, StringComparison.Ordinal);
        Assert.Equal(hasBody ? """{"state": "running", "role": "primary"}""" + '\n' : "", response.Split("\r\n\r\n")[1]);
    }

    [Fact]
    public void Silent_clients_make_room_for_a_check()
    {
        using var listener = new CheckListener(new IPEndPoint(IPAddress.Loopback, 0), line => $"<{line}>");
        var silent = Enumerable.Range(0, CheckListener.ConnectionsMax * 2).Select(_ => Connect(listener)).ToList();
        using var check = Connect(listener);

        check.Send("GET /primary HT"u8);
        check.Send("TP/1.1\r\nHost: n1\r\n\r\n"u8);

        using var reader = new StreamReader(new NetworkStream(check));
        Assert.Equal("<GET /primary HTTP/1.1>", reader.ReadToEnd());
        Assert.Equal(0, silent[0].Receive(new byte[1]));
        silent.ForEach(socket => socket.Dispose());
    }

    private static Socket Connect(CheckListener listener)
    {
        var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp) { ReceiveTimeout = 60_000 };
        socket.Connect(IPAddress.Loopback, listener.Port);
        return socket;
    }

    private static string Code(string path, RoleFacts facts, long now = 0) =>
        RoleAnswer.To($"GET {path} HTTP/1.1", facts, now).Split(' ')[1];

    private static RoleFacts Primary(ServerState state) => RoleFacts.Of(
        new KeeperView(0, "n1", DatabasePolicy.Default, s_record, [], new ServerFacts(state)) { IsPromoted = true }, s_primary, time: 0);

    private static RoleFacts Standby(string node)
    {
        var server = new ServerFacts(ServerState.ReadOnly) { IsReceiving = true };
        var view = new KeeperView(0, node, DatabasePolicy.Default, s_record, [new KeeperPeer("n1", s_primary, IsDown: false)], server);
        return RoleFacts.Of(view, new KeeperReport(KeeperPhase.Following), time: 0);
    }
}
