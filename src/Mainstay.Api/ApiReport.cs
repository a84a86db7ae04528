using System.ComponentModel;
using Mainstay.Reports;

namespace Mainstay.Api;

/// <summary>A message for people with the same for programs. The severity is <c>error</c>, <c>warning</c> or <c>info</c>.</summary>
public sealed record ApiReport(
    [property: Description("'error', 'warning' or 'info'.")] string Severity,
    [property: Description("The broad class of the report.")] string Code,
    [property: Description("The English text.")] string Message,
    [property: Description("Named values, such as 'id' or 'step'.")] IReadOnlyDictionary<string, string> Parameters)
{
    /// <summary>Whether <see cref="ChangeRequest.Force"/> makes a warning of it.</summary>
    [Description("Whether 'force' makes a warning of it.")]
    public bool CanForce { get; init; }

    /// <summary>The exact message with its own code and arguments. <see cref="Code"/> is only its broad class.</summary>
    [Description("The exact message with its own code and arguments. 'code' is only its broad class.")]
    public Message? Detail { get; init; }

    /// <summary>A report whose parameters are the arguments of a message.</summary>
    public static ApiReport Of(string severity, string code, Message message)
    {
        var parameters = message.Arguments.DistinctBy(argument => argument.Name, StringComparer.Ordinal)
            .ToDictionary(argument => argument.Name, argument => argument.Value, StringComparer.Ordinal);
        return new ApiReport(severity, code, message.Text, parameters) { Detail = message };
    }

    /// <summary>The same report with a parameter that its message does not name.</summary>
    public ApiReport WithParameter(string name, string value) => this with
    {
        Parameters = new Dictionary<string, string>(Parameters, StringComparer.Ordinal) { [name] = value },
    };

    /// <summary>An error.</summary>
    public static ApiReport Error(string code, string message, params (string Name, string Value)[] parameters) =>
        new("error", code, message, parameters.ToDictionary(pair => pair.Name, pair => pair.Value, StringComparer.Ordinal));

    /// <summary>A warning.</summary>
    public static ApiReport Warning(string code, string message, params (string Name, string Value)[] parameters) =>
        Error(code, message, parameters) with { Severity = "warning" };
}

/// <summary>The body of every refusal: the code and message of its first error, and all reports.</summary>
public sealed record ApiProblem(
    [property: Description("The code of the first error. A later release may add codes.")] string Code,
    [property: Description("The English text of the first error.")] string Message,
    [property: Description("All errors, warnings and information.")] IReadOnlyList<ApiReport> Reports);

/// <summary>A request is refused, or has failed.</summary>
public sealed class ApiException(ApiProblem problem) : Exception(problem.Message)
{
    /// <summary>For one reason.</summary>
    public ApiException(string code, string message, params (string Name, string Value)[] parameters)
        : this([ApiReport.Error(code, message, parameters)])
    {
    }

    /// <summary>For one reason that has a code of its own.</summary>
    public ApiException(string code, Message message)
        : this([ApiReport.Of("error", code, message)])
    {
    }

    /// <summary>With reports of which at least one is an error.</summary>
    public ApiException(IReadOnlyList<ApiReport> reports)
        : this(reports.Where(one => one.Severity == "error").Select(one => new ApiProblem(one.Code, one.Message, reports)).First())
    {
    }

    /// <summary>What the caller is told.</summary>
    public ApiProblem Problem => problem;
}

/// <summary>The codes that decide the status of an answer. docs/reference/api.md lists the others.</summary>
public static class ApiCodes
{
    /// <summary>The request is not understood.</summary>
    public const string InvalidRequest = "invalid-request";

    /// <summary>No session or token, or one that has ended.</summary>
    public const string NotSignedIn = "not-signed-in";

    /// <summary>The role or token does not allow it.</summary>
    public const string ScopeMissing = "scope-missing";

    /// <summary>The access control lists do not allow it.</summary>
    public const string AclDenied = "acl-denied";

    /// <summary>A page of another site has asked.</summary>
    public const string CrossSite = "cross-site";

    /// <summary>There is no such thing.</summary>
    public const string NotFound = "not-found";

    /// <summary>The path exists, but not with this method.</summary>
    public const string MethodNotAllowed = "method-not-allowed";

    /// <summary>The name is taken.</summary>
    public const string AlreadyExists = "already-exists";

    /// <summary>The configuration is not the one that the change was made on.</summary>
    public const string VersionConflict = "version-conflict";

    /// <summary>The object is not as <c>If-Match</c> or <c>If-None-Match</c> requires.</summary>
    public const string PreconditionFailed = "precondition-failed";

    /// <summary>The change names no version.</summary>
    public const string VersionMissing = "version-missing";

    /// <summary>Too many at once.</summary>
    public const string TooMany = "too-many";

    /// <summary>The cluster does not run on the node.</summary>
    public const string ClusterDown = "cluster-down";

    /// <summary>No answer came.</summary>
    public const string Unreachable = "unreachable";

    /// <summary>A fault of the node; its log says more.</summary>
    public const string Internal = "internal";

    /// <summary>Follows the cause of a failure: the change has disabled the resources that it removes.</summary>
    public const string LeftDisabled = "left-disabled";

    /// <summary>A change on trial is confirmed. Its task runs until its actions have ended.</summary>
    public const string Kept = "kept";

    /// <summary>A <c>PUT</c> or <c>DELETE</c> has failed after it had changed the configuration as asked.</summary>
    public const string Stored = "stored";

    /// <summary>The task does not wait for an answer to this question.</summary>
    public const string NotAsked = "not-asked";

    /// <summary>A later change stands in the way of an undo.</summary>
    public const string UndoConflict = "undo-conflict";

    /// <summary>This node cannot undo the revision.</summary>
    public const string UndoImpossible = "undo-impossible";

    /// <summary>The codes that a refusal can have. A later release may add more.</summary>
    public static IReadOnlyList<string> OfRefusals { get; } =
    [
        InvalidRequest, NotSignedIn, ScopeMissing, AclDenied, CrossSite, NotFound, MethodNotAllowed, AlreadyExists,
        VersionConflict, UndoConflict, PreconditionFailed, VersionMissing, TooMany, Internal, ClusterDown, Unreachable,
        UndoImpossible, SignInReasons.ProviderFailed, "command-unknown", "usage", "option-missing", "option-unknown",
        "value-invalid", "rule-invalid", "agent-missing", "configuration-invalid", "not-on-trial", "host-failed",
        "command-failed", "actions-failed", "outcome-unknown", "take-back-failed", NotAsked,
    ];

    /// <summary>The HTTP status of a refusal.</summary>
    public static int StatusOf(string code) => code switch
    {
        InvalidRequest => 400,
        NotSignedIn => 401,
        ScopeMissing or AclDenied or CrossSite => 403,
        NotFound => 404,
        MethodNotAllowed => 405,
        AlreadyExists or VersionConflict or UndoConflict or NotAsked => 409,
        PreconditionFailed => 412,
        VersionMissing => 428,
        TooMany => 429,
        Internal => 500,
        ClusterDown or Unreachable => 503,
        _ => 422,
    };
}
