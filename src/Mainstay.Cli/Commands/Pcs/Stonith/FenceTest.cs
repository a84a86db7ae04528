using Mainstay.Operations.Fencing;
using Mainstay.Operations.Local;
using Mainstay.Scheduler;

namespace Mainstay.Cli.Commands.Pcs.Stonith;

/// <summary><c>stonith test DEVICE [NODE...]</c>: logs in to the device from this host and asks for each node's power.</summary>
internal static class FenceTest
{
    /// <summary>Runs the command. It switches nothing, and works with <c>-f</c> on a device that is not in the cluster yet.</summary>
    public static int Run(PcsSession session, IReadOnlyList<string> args)
    {
        var device = args.Count > 0 ? session.Resource(args[0]) : throw new UsageFailure();
        if (!CibTree.IsFenceDevice(device))
        {
            throw CommandFailure.Of("tested-resource-is-no-device", $"'{args[0]:resource}' is not a fence device");
        }

        var tested = DeviceCatalog.Read(device.Effective(), session.Context.Now.ToUnixTimeSeconds());
        var test = new DeviceTest(session.Context, tested, node => IsOnline(session, node))
        {
            RequiresAllNodes = args.Count > 1,
            Warn = session.Emit,
            TimeoutMs = DeviceTest.TimeoutOf(device.Effective()),
        };

        // The CIB lists the nodes in the order in which they first joined.
        var nodes = args.Count > 1
            ? args.Skip(1).Select(session.Node)
            : CibTree.Nodes(session.Cib).OrderBy(node => node.Text("uname"), StringComparer.Ordinal);
        var result = test.RunAsync([.. nodes.Select(node => node.Text("uname")!)]).GetAwaiter().GetResult();
        if (result.HasAnswered) session.Out.WriteLine($"{tested.Id} answers");
        foreach (var (node, power) in result.Covered.Where(covered => covered.Power != NodePower.Failed))
        {
            session.Out.WriteLine($"{node}: power is {Describe(power)}");
        }

        return result.Failures.Count > 0 ? throw new CommandFailure(result.Failures) : 0;
    }

    private static string Describe(NodePower power) => power switch
    {
        NodePower.On => "on",
        NodePower.Off => "off",
        NodePower.UnknownToPlugin => "unknown, because a plug-in of cluster-glue cannot report it",
        _ => "unknown, because the fence agent has no status action",
    };

    private static bool IsOnline(PcsSession session, string node) =>
        ClusterSnapshot.Read(session.Cib, session.Context.Now.ToUnixTimeSeconds()).State.FindNode(node) is { Online: true };
}
