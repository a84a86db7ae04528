using Mainstay.Agents;
using Mainstay.Agents.Fencing;
using Mainstay.Cli.Cluster;
using Mainstay.Cli.Cluster.Editing;

namespace Mainstay.Cli.Commands.Pcs.Stonith;

/// <summary><c>stonith test DEVICE [NODE...]</c>: logs in to the device from this host and asks for each node's power.</summary>
internal static class FenceTest
{
    private const int TimeoutMs = 30_000;
    private const int PoweredOff = 2;

    /// <summary>Runs the command. It switches nothing, and works with <c>-f</c> on a device that is not in the cluster yet.</summary>
    public static int Run(PcsSession session, IReadOnlyList<string> args)
    {
        var device = args.Count > 0 ? session.Resource(args[0]) : throw new UsageFailure();
        if (ConfiguredAgent.AgentOf(device) is not { Standard: AgentStandard.Stonith } agent)
        {
            throw new CommandFailure($"'{args[0]}' is no fence device");
        }

        var parameters = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var (name, value) in device.Elements("instance_attributes").SelectMany(NvSetEditor.Pairs))
        {
            parameters.TryAdd(name, value != "lrm://" ? value
                : LocalManager.Ask(session.Context, (client, token) => client.GetSecretAsync(args[0], name, token)).Value);
        }

        var nodes = args.Count > 1 ? args.Skip(1).Select(session.Node) : CibTree.Nodes(session.Cib);
        var test = TestAsync(session, args[0], agent, parameters, [.. nodes.Select(node => node.Text("uname")!)], areNamed: args.Count > 1);
        return test.GetAwaiter().GetResult() is { Count: > 0 } failures ? throw new CommandFailure(failures) : 0;
    }

    private static async Task<List<string>> TestAsync(
        PcsSession session, string id, AgentId agent, Dictionary<string, string> parameters, List<string> nodes, bool areNamed)
    {
        var cancellation = session.Context.Cancellation;
        await using var runtime = new AgentRuntime(new AgentOptions { NodeName = HostName.Local(session.Context) });
        var (fencer, failures, covered) = (new LocalFencer(runtime), new List<string>(), 0);
        foreach (var warning in fencer.Register(id, agent.Type, parameters, FenceDeviceOrigin.Api)) session.Warn(warning);
        var call = new DeviceCall { DeviceId = id, Action = "monitor", TimeoutMs = TimeoutMs };
        if (await fencer.RunAsync(call, cancellation) is { IsSuccess: false } refusal)
        {
            return [$"device '{id}' does not answer: {Cause(refusal)}; check its address and login"];
        }

        session.Out.WriteLine($"{id} answers");
        foreach (var node in nodes)
        {
            if (await fencer.FindAsync(node, "reboot", TimeoutMs, allowSelf: true, cancellation) is [])
            {
                if (areNamed) failures.Add($"device '{id}' does not cover {node}: name it in pcmk_host_list or pcmk_host_map");
                continue;
            }

            covered++;
            if (await runtime.Catalog.IsGluePluginAsync(agent.Type, cancellation))
            {
                session.Out.WriteLine($"{node}: power is unknown, because a plug-in of cluster-glue cannot tell it");
                continue;
            }

            var status = await fencer.RunAsync(call with { Action = "status", Target = node }, cancellation);
            if (status.IsSuccess || (status.ExitStatus == PoweredOff && !IsOnline(session, node)))
            {
                session.Out.WriteLine($"{node}: power is {(status.IsSuccess ? "on" : "off")}");
                continue;
            }

            // Such a device would report success without touching the node.
            var problem = status.ExitStatus == PoweredOff ? $"says that {node} is off, but it runs"
                : $"cannot tell the power of {node}: {Cause(status)}";
            failures.Add($"device '{id}' {problem}; check the node's plug or name in pcmk_host_map");
        }

        return covered > 0 || areNamed ? failures : [$"device '{id}' covers no node: set pcmk_host_list or pcmk_host_map"];
    }

    private static bool IsOnline(PcsSession session, string node) =>
        ClusterSnapshot.Read(session.Cib, session.Context.Now.ToUnixTimeSeconds()).State.FindNode(node) is { Online: true };

    private static string Cause(FenceResult result) =>
        result.Reason.Trim() is { Length: > 0 } reason ? reason.ReplaceLineEndings(" ") : $"exit status {result.ExitStatus}";
}
