using System.Net;
using System.Net.Sockets;
using Mainstay.Hosts.Calls;
using Mainstay.Operations.Databases;
using Mainstay.Operations.Hosts;

namespace Mainstay.Cli.Tests.HostWork;

/// <summary>How <c>database create</c> tries its ports. One agent plays n1, and another one n2.</summary>
public sealed class DatabasePortTests : IDisposable
{
    private const string Listening = "shares=1";
    private const string Calling = "host=";

    private readonly ActingClock _clock = new();
    private readonly AskedHosts _hosts;
    private readonly RecordingAgent _second = new() { Answer = "" };
    private readonly StringWriter _text = new();
    private readonly HostSession _session;

    public DatabasePortTests()
    {
        _hosts = new AskedHosts { Clock = _clock };
        _hosts.Agent.Answer = "";
        _session = new HostSession(_hosts.Context("mainstay", _text), new HostOptions());
        _session.Peers.Known.Change([_second.As("n2")]);
    }

    public void Dispose()
    {
        _session.Dispose();
        _text.Dispose();
        _second.Dispose();
        _hosts.Dispose();
    }

    [Fact]
    public void Each_node_listens_on_each_port_while_the_other_connects()
    {
        Check(3306, 4444);

        string[] expected =
        [
            "host=n2&port=3306&callers=0", "host=n2&port=4444&callers=0", "port=3306&callers=1&shares=1", "port=4444&callers=1&shares=1",
        ];
        Assert.Equal(expected, _hosts.Calls("(?<=mainstay_probe_port ).*").Order(StringComparer.Ordinal));
        Assert.Equal("", _text.ToString());
    }

    [Fact]
    public void A_refusal_in_front_of_a_listener_is_a_firewall()
    {
        _hosts.Agent.Answers[Calling] = "Connection refused";

        var report = Assert.Single(Assert.Throws<CommandFailure>(() => Check(5432)).Reports);

        Assert.Contains("cannot reach TCP port 5432 of n2", report.Message.Text);
    }

    [Fact]
    public void A_listener_that_was_late_once_does_not_fail_the_command()
    {
        var refusals = new Queue<string>(["Connection refused", ""]);
        _hosts.Agent.OnCall = call => _hosts.Agent.Answer = call.Contains(Calling) ? refusals.Dequeue() : "";

        Check(5432);

        Assert.Empty(refusals);
        Assert.Equal("", _text.ToString());
    }

    [Theory]
    [InlineData("Permission denied")]
    [InlineData(null)]
    public void A_refusal_without_a_listener_is_reported_as_untested(string? answer)
    {
        _hosts.Agent.Answers[Calling] = "Connection refused";
        _second.Answers[Listening] = answer;

        Check(5432);

        Assert.Contains("could not test whether it reaches TCP port 5432 of n2", _text.ToString());
    }

    [Fact]
    public void A_host_without_a_server_listens_in_its_place()
    {
        using var server = new TcpListener(IPAddress.Loopback, 0);
        server.Start();
        var port = ((IPEndPoint)server.LocalEndpoint).Port;
        server.Stop();
        using var caller = new TcpClient();
        _clock.DuringPause = () => caller.Connect(IPAddress.Loopback, port);

        Assert.Equal("", Listen(port));
        Assert.True(caller.Connected);
    }

    [Fact]
    public void A_local_client_of_a_server_does_not_reach_the_listener()
    {
        using var server = new TcpListener(IPAddress.Parse("127.0.0.2"), 0);
        server.Start();
        var port = ((IPEndPoint)server.LocalEndpoint).Port;
        using var client = new TcpClient();
        Exception? failure = null;
        _clock.DuringPause = () => failure = Record.Exception(() => client.Connect(IPAddress.Loopback, port));

        Assert.Equal("", Listen(port));
        Assert.Equal(SocketError.ConnectionRefused, Assert.IsType<SocketException>(failure, exactMatch: false).SocketErrorCode);
    }

    private string Listen(int port) => _session.Peers.Ask("desk", OwnCalls.ProbePort.With(new(null, port, 1) { SharesPort = true }));

    private void Check(params int[] ports) => new DatabasePortCheck(_session, ["n1", "n2"]).Run(ports);

    /// <summary>Ends a pause as soon as an action has run, if it has one.</summary>
    private sealed class ActingClock : TimeProvider
    {
        public Action? DuringPause { get; set; }

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            DuringPause?.Invoke();
            return base.CreateTimer(callback, state, DuringPause is null ? dueTime : TimeSpan.Zero, period);
        }
    }
}
