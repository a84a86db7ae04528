using Mainstay.Agents;
using Mainstay.Agents.Fencing;
using Mainstay.Operations.Local;
using Mainstay.Scheduler;

namespace Mainstay.Operations.Fencing;

/// <summary>
/// Lists the configured fence devices, and asks their agents on this host. The cluster does not learn of it.
/// </summary>
/// <param name="context">The caller.</param>
/// <param name="timeoutMs">The time limit for an agent. 0 means one minute.</param>
public sealed class FenceDeviceQueries(OperationContext context, int timeoutMs = 0)
{
    private const int DefaultTimeoutMs = 60_000;

    /// <summary>The configured devices that are not disabled.</summary>
    public IEnumerable<FenceDevice> Enabled() =>
        DeviceCatalog.For(CibEditor.Open(context).Document, node: null, context.Now.ToUnixTimeSeconds())
            .Select(device => FenceDevice.Parse(device.Id, device.Agent, device.Parameters, []));

    /// <summary>The enabled device that has an id.</summary>
    /// <exception cref="CommandFailure">There is no such device.</exception>
    public FenceDevice Find(string id) =>
        Enabled().FirstOrDefault(device => device.Id == id) ?? throw CommandFailure.Of(
            "native-device-not-in-use",
            $"there is no fence device '{id:id}' in use",
            ReportCategory.NotFound,
            NativeExit.NoSuchObject);

    /// <summary>Runs the monitor action of a device.</summary>
    /// <exception cref="CommandFailure">The action has failed.</exception>
    public void Monitor(FenceDevice device)
    {
        var result = Run(device, "monitor");
        if (result.IsSuccess) return;
        throw CommandFailure.Of(
            "native-device-monitor-failed",
            $"the monitor action of {device.Id:device} failed: {Reason(result):reason}");
    }

    /// <summary>Asks the agent whether the parameters of a device are valid.</summary>
    public FenceResult Validate(FenceDevice device) => Run(device, "validate-all");

    /// <summary>The hosts that a device can fence: the configured ones, or else those that its agent lists.</summary>
    /// <exception cref="CommandFailure">No host is configured, and the agent cannot list any.</exception>
    public IReadOnlyList<string> Targets(FenceDevice device)
    {
        if (device.StaticTargets.Count > 0) return device.StaticTargets;
        var result = Run(device, "list");
        if (result.IsSuccess) return FenceDevice.ParseTargets(result.Output);
        throw CommandFailure.Of(
            "native-device-cannot-list",
            $"{device.Id:device} names no hosts, and its agent cannot list them: {Reason(result):reason}; "
            + $"set pcmk_host_list");
    }

    /// <summary>
    /// Whether a device is meant for a host. A plug-in of cluster-glue is asked, because it takes its hosts from its
    /// own parameters. Any other device without a host list counts for every host.
    /// </summary>
    public bool Covers(FenceDevice device, string host)
    {
        if (device.StaticTargets.Count > 0) return device.IsStaticTarget(host);
        var isAsked = device.ConfiguredCheck is null or FenceTargetCheck.DynamicList;
        if (!isAsked || device.Agent.StartsWith("fence_", StringComparison.Ordinal)) return true;
        return AgentLists(device, host);
    }

    /// <summary>
    /// Whether a device names a host, or its <c>pcmk_host_check</c> asks for no name. The BMC of one node answers for any name, so
    /// without this test a mistyped name could reset that node.
    /// </summary>
    internal bool IsMeantFor(FenceDevice device, string host)
    {
        if (device.ConfiguredCheck is FenceTargetCheck.None or FenceTargetCheck.Status || device.IsStaticTarget(host)) return true;
        var usesList = device.ConfiguredCheck == FenceTargetCheck.DynamicList || device.StaticTargets.Count == 0;
        return usesList && AgentLists(device, host);
    }

    /// <summary>Whether the manager would offer a device for every host, although nobody has configured that.</summary>
    internal bool AcceptsAnyName(FenceDevice device)
    {
        if (device.ConfiguredCheck is not null || device.StaticTargets.Count > 0) return false;
        var agent = new HostFacts(InstalledAgents.Open(context)).Describe(new AgentId(AgentStandard.Stonith, "", device.Agent));
        return device.CheckWith(agent) != FenceTargetCheck.DynamicList;
    }

    /// <summary>The reason that the agent gives for a failure, or else its exit status.</summary>
    public static string Reason(FenceResult result) =>
        result.Reason.Length > 0 ? result.Reason : $"exit status {result.ExitStatus}";

    private bool AgentLists(FenceDevice device, string host)
    {
        var result = Run(device, "list");
        return result.IsSuccess && FenceDevice.ParseTargets(result.Output).Contains(host, StringComparer.OrdinalIgnoreCase);
    }

    private FenceResult Run(FenceDevice device, string action)
    {
        var limit = timeoutMs > 0 ? timeoutMs : DefaultTimeoutMs;
        return FenceDeviceSession.Run(context, new EnabledFenceDevice(device.Id, device.Agent, device.Parameters), action, limit);
    }
}
