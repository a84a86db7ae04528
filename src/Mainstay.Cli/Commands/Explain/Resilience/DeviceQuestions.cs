using Mainstay.Agents.Fencing;
using Mainstay.Cli.Cluster;
using Mainstay.Scheduler;

namespace Mainstay.Cli.Commands.Explain.Resilience;

/// <summary>Asks the fence devices that have no list of hosts which nodes they cover, as fencing would.</summary>
internal static class DeviceQuestions
{
    private const int TimeoutMs = 20_000;
    private const int PoweredOff = 2;

    /// <summary>The answers by device id. Nothing is switched.</summary>
    public static Dictionary<string, DeviceTargets> Ask(
        ToolContext context, FencingMeans means, IReadOnlyList<string> nodes) =>
        means.Devices
            .Where(device => means.IsEnabled && nodes.Any(node => device.Covers(node) is null))
            .ToDictionary(device => device.Id, device => Ask(context, device, nodes), StringComparer.Ordinal);

    private static DeviceTargets Ask(ToolContext context, EnabledFenceDevice device, IReadOnlyList<string> nodes)
    {
        Dictionary<string, string> parameters;
        try
        {
            parameters = device.Parameters.ToDictionary(
                pair => pair.Key, pair => Reveal(context, device.Id, pair.Key, pair.Value), StringComparer.Ordinal);
        }
        catch (CommandFailure failure)
        {
            return new DeviceTargets(
                [], $"it has no pcmk_host_list, and its secrets cannot be read: {failure.Message}");
        }

        var call = new DeviceCall { DeviceId = device.Id, Action = "list", TimeoutMs = TimeoutMs };
        if (parameters.GetValueOrDefault("pcmk_host_check") != "status"
            && AgentCall.Run(context, device.Agent, parameters, call) is { IsSuccess: true } list)
        {
            var names = FenceDevice.Parse(device.Id, device.Agent, parameters, []);
            var plugs = FenceDevice.ParseTargets(list.Output);
            var listed = nodes.Where(node => plugs.Contains(names.AliasOf(node), StringComparer.OrdinalIgnoreCase));
            return new DeviceTargets([.. listed], Problem: null);
        }

        var covered = new List<string>();
        foreach (var node in nodes)
        {
            var question = call with { Action = "status", Target = node };
            var status = AgentCall.Run(context, device.Agent, parameters, question);
            if (!status.IsSuccess && status.ExitStatus != PoweredOff)
            {
                // One failure is enough: a device that does not answer would take its whole time for each node.
                var remedy = $"'mainstay stonith test {device.Id}' says why";
                return new DeviceTargets(
                    covered, $"it has no pcmk_host_list, and does not say which nodes it covers; {remedy}");
            }

            covered.Add(node);
        }

        return new DeviceTargets(covered, Problem: null);
    }

    private static string Reveal(ToolContext context, string device, string name, string value) => value == "lrm://"
        ? LocalManager.Ask(context, (client, token) => client.GetSecretAsync(device, name, token)).Value
        : value;
}
