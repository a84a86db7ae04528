using Mainstay.Operations.Changes;

namespace Mainstay.Operations.Sessions;

/// <summary>The outcome of a command that the API has run.</summary>
/// <param name="ExitCode">The exit code.</param>
/// <param name="Output">Its standard output.</param>
/// <param name="Error">What it has written to standard error beside its reports.</param>
public sealed record ToolResult(int ExitCode, string Output, string Error)
{
    /// <summary>Its errors, warnings and information, in their order.</summary>
    public IReadOnlyList<Report> Reports { get; init; } = [];

    /// <summary>What the command has parsed its words into, if it has a request.</summary>
    public StepRequest? Request { get; init; }
}
