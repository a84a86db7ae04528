using System.ComponentModel;
using System.Text.Json.Serialization;

namespace Mainstay.Api;

/// <summary>What a PUT or a DELETE has done, or would do in a dry run.</summary>
[Description("What a PUT or a DELETE has done, or would do in a dry run.")]
public sealed record WriteResult(
    [property: Description("What happens to the object.")]
    WriteOutcome Outcome,
    [property: Description("True if nothing was written because a dry run was asked for.")]
    bool IsDryRun,
    [property: Description("The version that the object has now; null if it does not exist.")]
    string? Version,
    [property: Description("The lines of the configuration that change, without secrets.")]
    string Difference,
    [property: Description("The names of all objects that go, including members and constraints.")]
    IReadOnlyList<string> Removed,
    [property: Description("In a dry run: what would start, stop or move.")]
    IReadOnlyList<PlannedMove> Moves,
    [property: Description("Warnings and information.")]
    IReadOnlyList<ApiReport> Reports);

/// <summary>What a write does to an object.</summary>
[Description("What a write does to an object.")]
[JsonConverter(typeof(KebabCaseEnumConverter<WriteOutcome>))]
public enum WriteOutcome
{
    /// <summary>It already is as requested, and nothing is written.</summary>
    Unchanged,

    /// <summary>It is new.</summary>
    Created,

    /// <summary>It gets another definition.</summary>
    Changed,

    /// <summary>It is removed.</summary>
    Deleted,
}

/// <summary>The configuration as a file for mainstay apply.</summary>
[Description("The configuration as a file for mainstay apply.")]
public sealed record ConfigurationExport(
    [property: Description("The version of the whole configuration.")]
    string Version,
    [property: Description("The definitions, with secrets masked.")]
    string Text);
