using Mainstay.Operations.Fencing;
using Mainstay.Scheduler;

namespace Mainstay.Operations.Explain.Resilience;

/// <summary>Asks the fence devices that have no list of hosts which nodes they cover, as fencing would.</summary>
public static class DeviceQuestions
{
    private const int TimeoutMs = 20_000;

    /// <summary>Returns the answers by the id of the device. No node is fenced.</summary>
    public static Dictionary<string, DeviceTargets> Ask(
        OperationContext context, FencingMeans means, IReadOnlyList<string> nodes, LiveFacts? known = null)
    {
        var answers = new Dictionary<string, DeviceTargets>(StringComparer.Ordinal);
        if (!means.IsEnabled) return answers;
        foreach (var device in means.Devices)
        {
            if (nodes.All(node => device.Covers(node) is not null)) continue;
            var last = known?.Targets.GetValueOrDefault(device.Id);
            answers.Add(device.Id, last is { RefusesLogins: true } ? last : Ask(context, device, nodes));
        }

        return answers;
    }

    private static DeviceTargets Ask(OperationContext context, EnabledFenceDevice device, IReadOnlyList<string> nodes)
    {
        try
        {
            return AskAsync(context, device, nodes).GetAwaiter().GetResult();
        }
        catch (CommandFailure failure)
        {
            var problem = Message.Of(
                "loss-device-secrets",
                $"it has no pcmk_host_list, and its secrets cannot be read: {failure.Reason:reason}");
            return new DeviceTargets([], problem);
        }
    }

    // The fencer itself decides what is covered, so the check cannot promise more than a real fencing would do.
    private static async Task<DeviceTargets> AskAsync(OperationContext context, EnabledFenceDevice device, IReadOnlyList<string> nodes)
    {
        await using var session = new FenceDeviceSession(context, device, TimeoutMs);
        var isCovered = await Task.WhenAll(nodes.Select(session.CoversAsync));
        var covered = nodes.Where((_, index) => isCovered[index]).ToList();
        if (covered.Count == nodes.Count) return new DeviceTargets(covered, Problem: null);

        // Only a device that gives its list has said that it does not cover the other nodes.
        var list = await session.RunAsync("list");
        if (list.IsSuccess) return new DeviceTargets(covered, Problem: null);
        var problem = Message.Of(
            "loss-device-silent",
            $"it has no pcmk_host_list, and does not say which nodes it covers; 'mainstay stonith test "
            + $"{device.Id:device}' says why");
        return new DeviceTargets(covered, problem);
    }
}
