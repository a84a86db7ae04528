namespace Mainstay.Agents.Fencing;

/// <summary>What a fence agent's end means (spec/fencing.md section 1.2).</summary>
internal static class FenceOutcome
{
    /// <summary>Derives the status and the reason from the exit status and standard error.</summary>
    public static (ExecutionStatus Status, string Reason) Judge(int exitStatus, string standardError)
    {
        if (exitStatus == 0) return (ExecutionStatus.Done, string.Empty);

        // After a wrong parameter, the agents of fence-agents end with a hint that does not say what is wrong.
        var lines = standardError.Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
        var reason = lines.LastOrDefault(line => !line.EndsWith("Please use '-h' for usage", StringComparison.Ordinal))
            ?? "No data available";
        if (Contains(standardError, "timed out") || Contains(standardError, "timeout")) return (ExecutionStatus.Timeout, reason);
        if (Contains(standardError, "unrecognised action") || Contains(standardError, "unrecognized action")
            || Contains(standardError, "unsupported action"))
        {
            return (ExecutionStatus.NotSupported, reason);
        }

        return (ExecutionStatus.Error, reason);
    }

    private static bool Contains(string text, string part) => text.Contains(part, StringComparison.OrdinalIgnoreCase);
}
