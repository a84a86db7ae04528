using System.Runtime.InteropServices;

namespace Mainstay.Cli.Commands.Native;

/// <summary>A number that a tool or a log may show, with its name and its meaning.</summary>
internal sealed record ResultCode(int Code, string Name, string Description);

/// <summary>The three families of codes that <c>crm_error</c> explains, as of Pacemaker 2.1.5.</summary>
internal static class ResultCodes
{
    private static readonly Dictionary<int, string> s_exitNames = new()
    {
        [0] = "CRM_EX_OK",
        [1] = "CRM_EX_ERROR",
        [2] = "CRM_EX_INVALID_PARAM",
        [3] = "CRM_EX_UNIMPLEMENT_FEATURE",
        [4] = "CRM_EX_INSUFFICIENT_PRIV",
        [5] = "CRM_EX_NOT_INSTALLED",
        [6] = "CRM_EX_NOT_CONFIGURED",
        [7] = "CRM_EX_NOT_RUNNING",
        [8] = "CRM_EX_PROMOTED",
        [9] = "CRM_EX_FAILED_PROMOTED",
        [64] = "CRM_EX_USAGE",
        [65] = "CRM_EX_DATAERR",
        [66] = "CRM_EX_NOINPUT",
        [67] = "CRM_EX_NOUSER",
        [68] = "CRM_EX_NOHOST",
        [69] = "CRM_EX_UNAVAILABLE",
        [70] = "CRM_EX_SOFTWARE",
        [71] = "CRM_EX_OSERR",
        [72] = "CRM_EX_OSFILE",
        [73] = "CRM_EX_CANTCREAT",
        [74] = "CRM_EX_IOERR",
        [75] = "CRM_EX_TEMPFAIL",
        [76] = "CRM_EX_PROTOCOL",
        [77] = "CRM_EX_NOPERM",
        [78] = "CRM_EX_CONFIG",
        [100] = "CRM_EX_FATAL",
        [101] = "CRM_EX_PANIC",
        [102] = "CRM_EX_DISCONNECT",
        [103] = "CRM_EX_OLD",
        [104] = "CRM_EX_DIGEST",
        [105] = "CRM_EX_NOSUCH",
        [106] = "CRM_EX_QUORUM",
        [107] = "CRM_EX_UNSAFE",
        [108] = "CRM_EX_EXISTS",
        [109] = "CRM_EX_MULTIPLE",
        [110] = "CRM_EX_EXPIRED",
        [111] = "CRM_EX_NOT_YET_IN_EFFECT",
        [112] = "CRM_EX_INDETERMINATE",
        [113] = "CRM_EX_UNSATISFIED",
        [124] = "CRM_EX_TIMEOUT",
        [190] = "CRM_EX_DEGRADED",
        [191] = "CRM_EX_DEGRADED_PROMOTED",
        [193] = "CRM_EX_NONE",
    };

    private static readonly ResultCode[] s_legacy =
    [
        new(201, "pcmk_err_generic", "Error"),
        new(202, "pcmk_err_no_quorum", "Operation requires quorum"),
        new(203, "pcmk_err_schema_validation", "Update does not conform to the configured schema"),
        new(204, "pcmk_err_transform_failed", "Schema transform failed"),
        new(205, "pcmk_err_old_data", "Update was older than existing configuration"),
        new(206, "pcmk_err_diff_failed", "Application of update diff failed"),
        new(207, "pcmk_err_diff_resync", "Application of update diff failed, requesting full refresh"),
        new(208, "pcmk_err_cib_modified", "On-disk configuration was manually modified"),
        new(209, "pcmk_err_cib_backup", "Could not archive previous configuration"),
        new(210, "pcmk_err_cib_save", "Could not save new configuration to disk"),
        new(212, "pcmk_err_cib_corrupt", "Could not parse on-disk configuration"),
        new(213, "pcmk_err_multiple", "Resource active on multiple nodes"),
        new(214, "pcmk_err_node_unknown", "Node not found"),
        new(215, "pcmk_err_already", "Already in requested state"),
        new(216, "pcmk_err_bad_nvpair", "Bad name/value pair given"),
        new(217, "pcmk_err_unknown_format", "Unknown output format"),
    ];

    private static readonly ResultCode[] s_standard =
    [
        new(-1033, "pcmk_rc_duplicate_id", "Two or more XML elements have the same ID"),
        new(-1032, "pcmk_rc_unpack_error", "Unable to parse CIB XML"),
        new(-1031, "pcmk_rc_invalid_transition", "Cluster simulation produced invalid transition"),
        new(-1030, "pcmk_rc_graph_error", "Error writing graph file"),
        new(-1029, "pcmk_rc_dot_error", "Error writing dot(1) file"),
        new(-1028, "pcmk_rc_underflow", "Value too small to be stored in data type"),
        new(-1027, "pcmk_rc_no_input", "Input file not available"),
        new(-1026, "pcmk_rc_no_output", "Output message produced no output"),
        new(-1025, "pcmk_rc_after_range", "Result occurs after given range"),
        new(-1024, "pcmk_rc_within_range", "Result occurs within given range"),
        new(-1023, "pcmk_rc_before_range", "Result occurs before given range"),
        new(-1022, "pcmk_rc_undetermined", "Result undetermined"),
        new(-1021, "pcmk_rc_op_unsatisfied", "Not applicable under current conditions"),
        new(-1020, "pcmk_rc_ipc_pid_only", "IPC server process is active but not accepting connections"),
        new(-1019, "pcmk_rc_ipc_unresponsive", "IPC server is unresponsive"),
        new(-1018, "pcmk_rc_ipc_unauthorized", "IPC server is blocked by unauthorized process"),
        new(-1017, "pcmk_rc_no_quorum", "Operation requires quorum"),
        new(-1016, "pcmk_rc_schema_validation", "Update does not conform to the configured schema"),
        new(-1015, "pcmk_rc_schema_unchanged", "Schema is already the latest available"),
        new(-1014, "pcmk_rc_transform_failed", "Schema transform failed"),
        new(-1013, "pcmk_rc_old_data", "Update was older than existing configuration"),
        new(-1012, "pcmk_rc_diff_failed", "Application of update diff failed"),
        new(-1011, "pcmk_rc_diff_resync", "Application of update diff failed, requesting full refresh"),
        new(-1010, "pcmk_rc_cib_modified", "On-disk configuration was manually modified"),
        new(-1009, "pcmk_rc_cib_backup", "Could not archive previous configuration"),
        new(-1008, "pcmk_rc_cib_save", "Could not save new configuration to disk"),
        new(-1007, "pcmk_rc_cib_corrupt", "Could not parse on-disk configuration"),
        new(-1006, "pcmk_rc_multiple", "Resource active on multiple nodes"),
        new(-1005, "pcmk_rc_node_unknown", "Node not found"),
        new(-1004, "pcmk_rc_already", "Already in requested state"),
        new(-1003, "pcmk_rc_bad_nvpair", "Bad name/value pair given"),
        new(-1002, "pcmk_rc_unknown_format", "Unknown output format"),
        new(-1001, "pcmk_rc_error", "Error"),
    ];

    /// <summary>The exit statuses of tools.</summary>
    public static IEnumerable<ResultCode> Exits => s_exitNames.Keys.Order().Select(Exit);

    /// <summary>The older return values of functions. Logs show them with a minus sign.</summary>
    public static IEnumerable<ResultCode> Legacies => SystemErrors.Concat(s_legacy);

    /// <summary>The newer return codes of functions.</summary>
    public static IEnumerable<ResultCode> Standards => s_standard.Concat(SystemErrors);

    private static IEnumerable<ResultCode> SystemErrors =>
        Enumerable.Range(0, SystemErrorNames.Last + 1)
            .Where(code => code == 0 || SystemErrorNames.Of(code) is not null)
            .Select(SystemError);

    /// <summary>One of <see cref="Exits"/>.</summary>
    public static ResultCode Exit(int code) =>
        new(code, s_exitNames.GetValueOrDefault(code, "CRM_EX_UNKNOWN"), NativeExit.Text(code));

    /// <summary>One of <see cref="Legacies"/>, with either sign.</summary>
    public static ResultCode Legacy(int code)
    {
        var positive = code == int.MinValue ? int.MaxValue : Math.Abs(code);
        var found = Array.Find(s_legacy, known => known.Code == positive) ?? SystemError(positive);
        return found with { Code = code };
    }

    /// <summary>One of <see cref="Standards"/>.</summary>
    public static ResultCode Standard(int code) =>
        Array.Find(s_standard, known => known.Code == code) ?? SystemError(code);

    private static ResultCode SystemError(int code)
    {
        if (code == 0) return new ResultCode(0, "pcmk_rc_ok", "OK");
        var name = SystemErrorNames.Of(code) ?? "Unknown";
        return new ResultCode(code, name, Marshal.GetPInvokeErrorMessage(code));
    }
}
