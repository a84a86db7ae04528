namespace Mainstay.Operations.Explain;

/// <summary>Names the scheduler's actions in sentences.</summary>
public static class ActionWords
{
    /// <summary>
    /// The key of an operation stays, because the status and the logs show it too. The marks with which the scheduler ends the work on a
    /// group or a clone appear nowhere else, so they get words.
    /// </summary>
    public static Message Of(string? key)
    {
        if (key?.Split('_') is not [.. var parts, var task, "0"]) return Message.Verbatim(key ?? "");
        var resource = string.Join('_', parts);
        return task switch
        {
            "running" => Message.Of("action-whole-start", $"{resource:resource}'s start"),
            "stopped" => Message.Of("action-whole-stop", $"{resource:resource}'s stop"),
            "promoted" => Message.Of("action-whole-promotion", $"{resource:resource}'s promotion"),
            "demoted" => Message.Of("action-whole-demotion", $"{resource:resource}'s demotion"),
            _ => Message.Verbatim(key),
        };
    }
}
