namespace Mainstay.Scheduler;

/// <summary>Results of operations and tools in words (spec/scheduler-output.md section 5.3, spec/cli-crm.md section 3).</summary>
public static class ResultText
{
    /// <summary>The words of an exit status: an agent's, or a tool's.</summary>
    /// <param name="status">The status.</param>
    public static string ExitStatus(int status) => ExitMessage(status).Text;

    /// <summary>The words of an exit status as a message.</summary>
    /// <param name="status">The status.</param>
    public static Message ExitMessage(int status) => status switch
    {
        0 => Message.Of("exit-status-ok", "OK"),
        1 or 255 => Message.Of("exit-status-error-occurred", "Error occurred"),
        2 => Message.Of("exit-status-invalid-parameter", "Invalid parameter"),
        3 => Message.Of("exit-status-unimplemented", "Unimplemented"),
        4 or 77 => Message.Of("exit-status-insufficient-privileges", "Insufficient privileges"),
        5 => Message.Of("exit-status-not-installed", "Not installed"),
        6 => Message.Of("exit-status-not-configured", "Not configured"),
        7 => Message.Of("exit-status-not-running", "Not running"),
        8 => Message.Of("exit-status-promoted", "Promoted"),
        9 => Message.Of("exit-status-failed-in-promoted-role", "Failed in promoted role"),
        64 => Message.Of("exit-status-incorrect-usage", "Incorrect usage"),
        65 => Message.Of("exit-status-invalid-data-given", "Invalid data given"),
        66 => Message.Of("exit-status-input-file-not-available", "Input file not available"),
        67 => Message.Of("exit-status-user-does-not-exist", "User does not exist"),
        68 => Message.Of("exit-status-host-does-not-exist", "Host does not exist"),
        69 => Message.Of("exit-status-necessary-service-unavailable", "Necessary service unavailable"),
        70 => Message.Of("exit-status-internal-software-bug", "Internal software bug"),
        71 => Message.Of("exit-status-operating-system-error-occurred", "Operating system error occurred"),
        72 => Message.Of("exit-status-system-file-not-available", "System file not available"),
        73 => Message.Of("exit-status-cannot-create-output-file", "Cannot create output file"),
        74 => Message.Of("exit-status-i-o-error-occurred", "I/O error occurred"),
        75 => Message.Of("exit-status-temporary-failure-try-again", "Temporary failure, try again"),
        76 => Message.Of("exit-status-protocol-violated", "Protocol violated"),
        78 => Message.Of("exit-status-invalid-configuration", "Invalid configuration"),
        100 =>
            Message.Of("exit-status-fatal-error-occurred-will-not-respawn", "Fatal error occurred, will not respawn"),
        101 => Message.Of("exit-status-system-panic-required", "System panic required"),
        102 => Message.Of("exit-status-not-connected", "Not connected"),
        103 => Message.Of(
            "exit-status-update-was-older-than-existing-configuration", "Update was older than existing configuration"),
        104 => Message.Of("exit-status-digest-mismatch", "Digest mismatch"),
        105 => Message.Of("exit-status-no-such-object", "No such object"),
        106 => Message.Of("exit-status-quorum-required", "Quorum required"),
        107 => Message.Of("exit-status-operation-not-safe", "Operation not safe"),
        108 => Message.Of("exit-status-requested-item-already-exists", "Requested item already exists"),
        109 => Message.Of("exit-status-multiple-items-match-request", "Multiple items match request"),
        110 => Message.Of("exit-status-requested-item-has-expired", "Requested item has expired"),
        111 => Message.Of("exit-status-requested-item-is-not-yet-in-effect", "Requested item is not yet in effect"),
        112 => Message.Of("exit-status-could-not-determine-status", "Could not determine status"),
        113 => Message.Of(
            "exit-status-not-applicable-under-current-conditions", "Not applicable under current conditions"),
        124 => Message.Of("exit-status-timeout-occurred", "Timeout occurred"),
        190 => Message.Of("exit-status-service-is-active-but-might-fail-soon", "Service is active but might fail soon"),
        191 => Message.Of(
            "exit-status-service-is-promoted-but-might-fail-soon", "Service is promoted but might fail soon"),
        193 => Message.Of("exit-status-no-exit-status-available", "No exit status available"),
        > 128 => Message.Of("exit-status-interrupted-by-signal", "Interrupted by signal"),
        _ => Message.Of("exit-status-unknown-exit-status", "Unknown exit status"),
    };

    /// <summary>The words of an execution status.</summary>
    /// <param name="status">The status, -2 to 11.</param>
    public static string Execution(int status) => ExecutionMessage(status).Text;

    /// <summary>The words of an execution status as a message.</summary>
    /// <param name="status">The status, -2 to 11.</param>
    public static Message ExecutionMessage(int status) => status switch
    {
        -1 => Message.Of("execution-status-pending", "Pending"),
        0 => Message.Of("execution-status-done", "Done"),
        1 => Message.Of("execution-status-cancelled", "Cancelled"),
        2 => Message.Of("execution-status-timed-out", "Timed out"),
        3 => Message.Of("execution-status-unsupported", "Unsupported"),
        4 => Message.Of("execution-status-error", "Error"),
        5 => Message.Of("execution-status-hard-error", "Hard error"),
        6 => Message.Of("execution-status-fatal-error", "Fatal error"),
        7 => Message.Of("execution-status-not-installed", "Not installed"),
        8 => Message.Of("execution-status-internal-communication-failure", "Internal communication failure"),
        9 => Message.Of("execution-status-cannot-execute-now", "Cannot execute now"),
        10 => Message.Of("execution-status-no-fence-device", "No fence device"),
        11 => Message.Of("execution-status-cib-secrets-unavailable", "CIB secrets unavailable"),
        _ => Message.Of("execution-status-unknown", "Unknown"),
    };
}
