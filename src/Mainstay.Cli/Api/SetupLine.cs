using Mainstay.Operations.Changes;
using Mainstay.Operations.Definitions;

namespace Mainstay.Cli.Api;

/// <summary>The line <c>cluster NAME NODE...</c> of a file for <c>mainstay apply</c>.</summary>
internal static class SetupLine
{
    /// <summary>The line's first word.</summary>
    public const string Word = "cluster";

    /// <summary>The line with the operands of the step that sets up a cluster; null if no step does.</summary>
    public static string? Of(IEnumerable<CheckedStep> steps)
    {
        if (steps.FirstOrDefault(step => step.Effect == CommandEffect.CreatesCluster) is not { } setup) return null;
        return $"{Word} {string.Join(' ', setup.Arguments.Select(ScriptText.Word))}\n";
    }
}
