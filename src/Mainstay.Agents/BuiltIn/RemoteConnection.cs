using Mainstay.Agents.Queueing;

namespace Mainstay.Agents.BuiltIn;

/// <summary>
/// <c>ocf:pacemaker:remote</c>: the manager itself makes the connection to a remote node, and the installed file only describes it. An
/// action reaches an executor only while the cluster has a member of a release without remote nodes.
/// </summary>
internal static class RemoteConnection
{
    public static bool Is(AgentId agent) => agent is { Standard: AgentStandard.Ocf, Provider: "pacemaker", Type: "remote" };

    public static RunOutcome Run(string action) => action switch
    {
        "monitor" or "status" => RunOutcome.Done(OcfExitCode.NotRunning),
        "stop" => RunOutcome.Done(OcfExitCode.Success),
        _ => RunOutcome.Done(OcfExitCode.Generic, "Remote nodes need Mainstay 0.3.0 or later on all members"),
    };
}
