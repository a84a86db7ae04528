using Mainstay.Reports;

namespace Mainstay.Platform.Watchdog;

/// <summary>
/// Exceptions that carry a typed reason. They are of the framework's own types, because every caller handles them
/// together with the errors of the operating system.
/// </summary>
public static class WatchdogErrors
{
    private const string ReasonKey = "Mainstay.Reason";

    /// <summary>A failure that may be transient.</summary>
    public static IOException Failure(Message reason, Exception? cause = null) =>
        new(reason.Text, cause) { Data = { [ReasonKey] = reason } };

    /// <summary>A refusal that holds until the device or the host changes.</summary>
    public static NotSupportedException Refusal(Message reason) => new(reason.Text) { Data = { [ReasonKey] = reason } };

    /// <summary>The typed reason of an exception, or else its text.</summary>
    public static Message ReasonOf(Exception error) =>
        error.Data[ReasonKey] as Message ?? Message.Verbatim(error.Message);
}
