using System.Collections.Concurrent;
using System.Xml.Linq;
using Mainstay.Cli.Commands.Pcs;
using Mainstay.Cli.Tools;
using Mainstay.Hosts;
using Mainstay.Operations.Records;
using Mainstay.Operations.Routines;
using Mainstay.Scheduler;

namespace Mainstay.Cli.Tests.Routines;

/// <summary>Three nodes and the sticky service <c>web</c>, in virtual time.</summary>
internal sealed class PlayedCluster : TimeProvider, IRoutineCluster
{
    private static readonly string[] s_nodes = ["n1", "n2", "n3"];
    private TimeSpan _elapsed;
    private int _lastProcess;

    public VersionedCib Store { get; } = new();

    public HashSet<string> Online { get; } = [.. s_nodes];

    public HashSet<string> Unreachable { get; } = [];

    public HashSet<string> WithBadKernel { get; } = [];

    public HashSet<int> Processes { get; } = [];

    public List<string> WebCanRunOn { get; } = [.. s_nodes];

    public string? Web { get; private set; } = "n2";

    public List<Surprise> Findings { get; } = [];

    public Dictionary<string, int> Boots { get; } = s_nodes.ToDictionary(node => node, _ => 0, StringComparer.Ordinal);

    public ConcurrentDictionary<(string, Guid), (string Command, int? ExitCode, string Output)> Jobs { get; } = [];

    public ConcurrentDictionary<(string Node, Guid Routine), byte[]> Keys { get; } = [];

    public Action? BeforeHandover { get; set; }

    public Func<string, bool> IsClaimed { get; set; } = _ => false;

    public DateTimeOffset CaughtUpAt { get; set; }

    public string? OnlyCopyOn { get; set; }

    public string? Stopping { get; set; }

    public string? Unclean { get; set; }

    public bool IsFencingOff { get; set; }

    public string? CommandFailsOn { get; set; }

    public string FencingDevice { get; set; } = "power";

    /// <summary>What was done to the hosts.</summary>
    public List<string> Deeds { get; } = [];

    /// <summary>What happens, once, right after a deed.</summary>
    public Dictionary<string, Action> After { get; } = [];

    public CancellationToken Cancellation { get; set; }

    /// <summary>Further stand-ins for the commands.</summary>
    public List<object> StandIns { get; } = [];

    public IEnumerable<string> Standby => s_nodes.Where(node => Attribute(node, "standby") == "on");

    public IEnumerable<XElement> Constraints => Store.Read().Descendants("rsc_location");

    public override long TimestampFrequency => TimeSpan.TicksPerSecond;

    public override long GetTimestamp() => _elapsed.Ticks;

    public override DateTimeOffset GetUtcNow() => DateTimeOffset.FromUnixTimeSeconds(1_800_000_000) + _elapsed;

    public (int Code, string Text) Run(string node, string line, string variable = "")
    {
        string? Lookup(string name) => variable.Split('=') is [var key, var value] && key == name ? value : null;
        var process = ++_lastProcess;
        using var text = new StringWriter();
        var context = new ToolContext(
            "mainstay", text, text, TextReader.Null, Lookup, TerminalFacts.Plain, () => Cancellation)
        {
            StandIns = [this, Store, new PlayedHosts(this, new RoutineDriver(node, process, "")), .. StandIns],
            Clock = this,
        };
        Processes.Add(process);
        try
        {
            return (new PcsTool([]).Run(context, line.Split(' ')), text.ToString());
        }
        finally
        {
            Processes.Remove(process);
        }
    }

    public string Expect(int code, string line, string part = "", string on = "n1")
    {
        var result = Run(on, line);
        Assert.True(result.Code == code && result.Text.Contains(part, StringComparison.Ordinal), $"{line}: {result}");
        return result.Text;
    }

    public void Did(string deed)
    {
        Deeds.Add(deed);
        if (After.Remove(deed, out var action)) action();
    }

    public void Reach(string node)
    {
        if (Unreachable.Contains(node)) throw new HostException("no route", HostLayer.Route);
    }

    public string? Attribute(string node, string name) => NvSetEditor.Value(
        CibTree.Nodes(Store.Read()).Single(entry => entry.Text("uname") == node), "instance_attributes", name);

    public RoutineView View()
    {
        var usable = WebCanRunOn.Where(Online.Contains).Except(Standby, StringComparer.Ordinal);
        Web = usable.Where(node => ScoreOn(node) != "-INFINITY")
            .OrderByDescending(node => ScoreOn(node) == "INFINITY")
            .ThenByDescending(node => node == Web)
            .FirstOrDefault();
        return new RoutineView([.. s_nodes.Select(NodeOf)], Web is null ? [] : [new ServicePlace("web", 1, [Web], [])])
        {
            IsFencingOff = IsFencingOff,
        };
    }

    public bool IsSettled() => View() is not null;

    public LiveFacts Votes() =>
        new() { Votes = new PresentVotes(Online.ToDictionary(node => node, _ => 1, StringComparer.Ordinal), 3, 2) };

    public IReadOnlyList<LostService> LostWithout(string node) => WebCanRunOn is [var only] && only == node
        ? [new LostService("web", ServiceLoss.Stopped, 1, 0, default, Message.Verbatim("banned"))]
        : [];

    public IReadOnlyList<(string Volume, Message Reason)> OnlyCopiesOn(string node) =>
        node == OnlyCopyOn ? [("data", Message.Verbatim($"{node} has the only complete copy"))] : [];

    public bool WouldStopIfBanned(ServicePlace place) => LostWithout(place.Nodes[0]).Count > 0;

    public IReadOnlyList<Surprise> Health() => Findings;

    public IReadOnlyList<Message> CatchingUp() => GetUtcNow() < CaughtUpAt ? [Message.Verbatim("shop is catching up")] : [];

    public string Fence(string node)
    {
        Assert.Equal(3, Online.Count);
        Online.Remove(node);
        Boots[node]++;
        Pause(TimeSpan.FromSeconds(4));
        Did($"fence {node}");
        return FencingDevice;
    }

    public void Pause(TimeSpan time) => _elapsed += time;

    private string? ScoreOn(string node) =>
        Constraints.FirstOrDefault(rule => rule.Text("node") == node)?.Text("score");

    private RoutineNode NodeOf(string node) =>
        new(node, Online.Contains(node), Attribute(node, "standby") == "on", node == Web ? ["web"] : [])
        {
            IsStopping = node == Stopping,
            IsUnclean = node == Unclean,
        };
}
