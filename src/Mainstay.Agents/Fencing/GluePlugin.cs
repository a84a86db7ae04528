namespace Mainstay.Agents.Fencing;

/// <summary>
/// How a fence plug-in of cluster-glue, such as <c>external/ipmi</c>, is called (spec/fencing.md section 1.5). A
/// plug-in is no program of its own: cluster-glue's <c>stonith</c> loads it.
/// </summary>
internal static class GluePlugin
{
    /// <summary>The name of cluster-glue's program.</summary>
    public const string Program = "stonith";

    /// <summary>
    /// The actions that the fencer can use with every plug-in. A plug-in's own meta-data lists resource actions
    /// instead. <c>status</c> is omitted, because a plug-in only reports whether its device works. There is no host
    /// argument, because a plug-in's <c>port</c> parameter is a network port.
    /// </summary>
    public static AgentMetadata Abilities { get; } = new()
    {
        Actions =
        [
            new AgentAction { Name = "off" },
            new AgentAction { Name = "on" },
            new AgentAction { Name = "reboot" },
            new AgentAction { Name = "list" },
            new AgentAction { Name = "monitor" },
        ],
    };

    /// <summary>The arguments of <c>stonith</c>, or null if it has no such action.</summary>
    /// <param name="plugin">The plug-in's name.</param>
    /// <param name="lines">What a fence agent would get on its standard input.</param>
    public static string[]? Arguments(string plugin, IReadOnlyList<KeyValuePair<string, string>> lines)
    {
        var target = lines.FirstOrDefault(static line => line.Key == "nodename").Value ?? string.Empty;
        string[]? request = lines.Last(static line => line.Key == "action").Value switch
        {
            "reboot" or "reset" => ["-T", "reset", target],
            "off" or "poweroff" => ["-T", "off", target],
            "on" or "poweron" => ["-T", "on", target],
            "monitor" or "status" => ["-S"],
            "list" => ["-l"],
            _ => null,
        };
        return request is null ? null : ["-t", plugin, "-E", .. request];
    }

    /// <summary>The parameters go into the environment, where other users cannot read a password.</summary>
    /// <param name="inherited">The environment of every fence agent.</param>
    /// <param name="lines">What a fence agent would get on its standard input.</param>
    public static Dictionary<string, string> Environment(
        IReadOnlyDictionary<string, string> inherited, IReadOnlyList<KeyValuePair<string, string>> lines)
    {
        var variables = new Dictionary<string, string>(inherited, StringComparer.Ordinal);
        foreach (var (name, value) in lines)
        {
            if (name != "action") variables[name] = value;
        }

        return variables;
    }

    /// <summary>
    /// Interprets the exit status of <c>stonith</c>. Every status except 0 is a failure. Unlike with a fence agent, 2
    /// does not mean "off".
    /// </summary>
    public static FenceResult Judge(string plugin, int exitStatus, string output, string error)
    {
        if (exitStatus == 0) return new FenceResult { Status = ExecutionStatus.Done, ExitStatus = 0, Output = output };
        var (status, reason) = FenceOutcome.Judge(exitStatus, error);
        if (string.IsNullOrWhiteSpace(error))
        {
            reason = $"{plugin} failed with exit status {exitStatus}; cluster-glue writes the reason to the system log";
        }

        return new FenceResult { Status = status, ExitStatus = 1, Reason = reason, Output = output };
    }
}
