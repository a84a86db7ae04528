namespace Mainstay.RemoteProtocol;

/// <summary>The bits of <c>cib_callopt</c> (spec/remote.md section 10).</summary>
[Flags]
public enum CibCallOptions
{
    /// <summary>No option.</summary>
    None = 0,

    /// <summary>The section is an XPath.</summary>
    XPath = 2,

    /// <summary>The call applies to all matches.</summary>
    AllMatches = 4,

    /// <summary>A modification may create its element.</summary>
    MayCreate = 8,

    /// <summary>The tool wants no reply.</summary>
    NoReply = 16,

    /// <summary>Elements come without their children.</summary>
    NoChildren = 32,

    /// <summary>Paths come instead of elements.</summary>
    Paths = 64,

    /// <summary>The change is only checked.</summary>
    DryRun = 512,

    /// <summary>The reply is a response, not an event.</summary>
    Synchronous = 4096,
}

/// <summary>The results of calls to Pacemaker's services, and the exit codes that tools make of them.</summary>
public static class CallResults
{
    /// <summary>The attribute in which Mainstay tells its own tools the exact exit code.</summary>
    public const string ExitCodeName = "mainstay_exit_code";

    /// <summary>The attribute in which Mainstay says why it has refused.</summary>
    public const string ReasonName = "mainstay_reason";

    /// <summary>The attribute with the version of the configuration that a change builds on. Only Mainstay checks it.</summary>
    public const string IfVersionName = "mainstay_if_version";

    private const int GenericResult = -201;
    private const int GenericExitCode = 1;

    // The names are those that crm_error prints. The first pair for a result or an exit code counts.
    private static readonly (int Result, int ExitCode, string Text)[] s_known =
    [
        (0, 0, "OK"),
        (-6, 105, "No such device or address"),
        (-13, 4, "Permission denied"),
        (-22, 64, "Invalid argument"),
        (-22, 65, "Invalid argument"),
        (-62, 124, "Timer expired"),
        (-76, 108, "Name not unique on network"),
        (-17, 108, "File exists"),
        (-95, 3, "Operation not supported"),
        (-107, 102, "Transport endpoint is not connected"),
        (-202, 106, "Operation requires quorum"),
        (-203, 78, "Update does not conform to the configured schema"),
        (-205, 103, "Update was older than existing configuration"),
        (-206, 103, "Application of update diff failed"),
    ];

    /// <summary>The result of a call for an exit code.</summary>
    public static int OfExitCode(int exitCode) =>
        Array.FindIndex(s_known, known => known.ExitCode == exitCode) is >= 0 and var index ? s_known[index].Result : GenericResult;

    /// <summary>The exit code and the error text for the result of a call.</summary>
    public static (int ExitCode, string Text) Explain(long result) =>
        Array.FindIndex(s_known, known => known.Result == result) is >= 0 and var index
            ? (s_known[index].ExitCode, s_known[index].Text)
            : (GenericExitCode, $"Error {result}");
}
