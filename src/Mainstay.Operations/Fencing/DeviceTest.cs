using Mainstay.Agents;
using Mainstay.Agents.Fencing;
using Mainstay.Scheduler;

namespace Mainstay.Operations.Fencing;

/// <summary>What a fence device has said about the power of a node.</summary>
public enum NodePower
{
    /// <summary>The node is on.</summary>
    On,

    /// <summary>The node is off.</summary>
    Off,

    /// <summary>The device is a plug-in of cluster-glue, which cannot report the power.</summary>
    UnknownToPlugin,

    /// <summary>The fence agent has no action that reports the power.</summary>
    UnknownToAgent,

    /// <summary>The caller did not want to know.</summary>
    NotAsked,

    /// <summary>The question has failed, or the answer cannot be true.</summary>
    Failed,
}

/// <summary>The result of a test of a fence device.</summary>
/// <param name="HasAnswered">Whether the login has worked.</param>
/// <param name="Covered">The nodes that the device can fence, each with its power.</param>
/// <param name="Failures">All that is wrong.</param>
public sealed record DeviceTestResult(
    bool HasAnswered, IReadOnlyList<(string Node, NodePower Power)> Covered, IReadOnlyList<Report> Failures);

/// <summary>Logs in to a fence device from this host, and asks for the power of nodes. Nothing is switched.</summary>
/// <param name="context">The caller.</param>
/// <param name="device">The device. Its secrets are read from the manager.</param>
/// <param name="isOnline">Whether a node is known to run.</param>
public sealed class DeviceTest(OperationContext context, EnabledFenceDevice device, Func<string, bool> isOnline)
{
    private const int LeastTimeoutMs = 30_000;
    private const int PoweredOff = 2;

    private readonly List<Report> _failures = [];

    /// <summary>The time for each question, in milliseconds.</summary>
    public int TimeoutMs { get; init; } = LeastTimeoutMs;

    /// <summary>Whether the device has to cover each of the nodes. Otherwise one of them is enough.</summary>
    public bool RequiresAllNodes { get; init; }

    /// <summary>Chooses the covered nodes whose power is asked for. It is called right before each question.</summary>
    public Func<string, bool> AsksPowerOf { get; init; } = _ => true;

    /// <summary>Receives the doubts about the device's parameters.</summary>
    public Action<Report>? Warn { get; init; }

    /// <summary>The longest time that a successful call of the test has taken, in milliseconds; null if there was none.</summary>
    public int? SlowestAnswerMs { get; private set; }

    /// <summary>The time that the cluster gives a device for its start or its monitor, which both log in.</summary>
    public static int TimeoutOf(Cib.EffectiveResource definition)
    {
        var timeouts = definition.Operations.Where(operation => operation.Text("name") is "start" or "monitor")
            .Select(operation => (long)Cib.Interval.Parse(operation.Text("timeout") ?? "0"));
        return (int)Math.Clamp(timeouts.DefaultIfEmpty().Max(), LeastTimeoutMs, int.MaxValue);
    }

    /// <summary>Runs the test.</summary>
    /// <exception cref="CommandFailure">A secret of the device cannot be read.</exception>
    public async Task<DeviceTestResult> RunAsync(IReadOnlyList<string> nodes)
    {
        await using var session = new FenceDeviceSession(context, device, TimeoutMs);
        foreach (var warning in session.Doubts)
        {
            Warn?.Invoke(Report.Warning("device-parameter-doubt", $"{warning:problem}"));
        }

        var login = await session.RunAsync("monitor");
        NoteTime(login);
        if (!login.IsSuccess)
        {
            var refusal = Report.Error(
                "device-does-not-answer",
                $"device '{device.Id:device}' does not answer: {Cause(login):reason}; check its address and login");
            return new DeviceTestResult(HasAnswered: false, [], [refusal]);
        }

        var covered = new List<(string Node, NodePower Power)>();
        foreach (var node in nodes)
        {
            if (await session.CoversAsync(node))
            {
                covered.Add((node, await AskPowerAsync(session, node)));
            }
            else if (RequiresAllNodes)
            {
                _failures.Add(Report.Error(
                    "device-does-not-cover",
                    $"device '{device.Id:device}' does not cover {node:node}: name it in pcmk_host_list or "
                    + $"pcmk_host_map"));
            }
        }

        if (covered.Count == 0 && !RequiresAllNodes)
        {
            _failures.Add(Report.Error(
                "device-covers-no-node",
                $"device '{device.Id:device}' covers no node: set pcmk_host_list or pcmk_host_map"));
        }

        return new DeviceTestResult(HasAnswered: true, covered, _failures);
    }

    private static string Cause(FenceResult result) =>
        FenceDeviceQueries.Reason(result with { Reason = result.Reason.Trim() }).ReplaceLineEndings(" ");

    private async Task<NodePower> AskPowerAsync(FenceDeviceSession session, string node)
    {
        if (!AsksPowerOf(node)) return NodePower.NotAsked;
        if (await session.Catalog.IsGluePluginAsync(device.Agent, context.Cancellation)) return NodePower.UnknownToPlugin;

        var status = await session.RunAsync("status", node);
        NoteTime(status);
        if (status.IsSuccess) return NodePower.On;
        if (status.ExitStatus == PoweredOff && !isOnline(node)) return NodePower.Off;

        var agent = new AgentId(AgentStandard.Stonith, "", device.Agent);
        var metadata = await session.Catalog.GetMetadataAsync(agent, refresh: false, context.Cancellation);
        if (metadata?.Supports("status") == false) return NodePower.UnknownToAgent;

        // A device that takes a running node for off would report success without touching the node.
        var problem = status.ExitStatus == PoweredOff
            ? Message.Of("device-claims-node-off", $"reports that {node:node} is off, but it runs")
            : Message.Of("device-cannot-tell-power", $"cannot report the power state of {node:node}: {Cause(status):reason}");
        _failures.Add(Report.Error(
            "device-power-check-failed",
            $"device '{device.Id:device}' {problem:problem}; check the node's plug or name in pcmk_host_map"));
        return NodePower.Failed;
    }

    private void NoteTime(FenceResult result)
    {
        if (result.IsSuccess) SlowestAnswerMs = Math.Max(SlowestAnswerMs ?? 0, result.ExecTimeMs);
    }
}
