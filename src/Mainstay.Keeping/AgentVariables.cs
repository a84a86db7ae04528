using Mainstay.Agents;

namespace Mainstay.Keeping;

/// <summary>The environment of an agent, which its keeper inherits.</summary>
internal static class AgentVariables
{
    /// <summary>The id of the resource, without the number of the instance.</summary>
    public static string? Resource => Environment.GetEnvironmentVariable("OCF_RESOURCE_INSTANCE")?.Split(':')[0];

    public static TimeSpan Timeout =>
        TimeSpan.FromMilliseconds(int.TryParse(Parameter("CRM_meta_timeout"), out var given) ? given : 60_000);

    public static bool IsProbe => Parameter("CRM_meta_interval") is null or "" or "0";

    public static string? Parameter(string name) => Environment.GetEnvironmentVariable($"OCF_RESKEY_{name}");

    /// <summary>Gives the manager the reason for a failed action, and returns the exit code.</summary>
    public static int Fail(string reason, int code = OcfExitCode.Generic)
    {
        Console.Error.WriteLine($"ocf-exit-reason:{reason}");
        return code;
    }
}
