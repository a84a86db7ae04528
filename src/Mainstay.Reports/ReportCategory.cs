namespace Mainstay.Reports;

/// <summary>The broad class of a report. The API derives its <c>code</c> and the HTTP status from it.</summary>
public enum ReportCategory
{
    /// <summary>None of the other classes applies.</summary>
    General,

    /// <summary>The object in the argument <c>id</c> does not exist.</summary>
    NotFound,

    /// <summary>The name in the argument <c>id</c> is taken.</summary>
    AlreadyExists,

    /// <summary>The required option in the argument <c>option</c> is missing.</summary>
    OptionMissing,

    /// <summary>The option in the argument <c>option</c> does not exist.</summary>
    OptionUnknown,

    /// <summary>The argument <c>value</c> is not valid for the argument <c>option</c>.</summary>
    ValueInvalid,

    /// <summary>A rule cannot be parsed.</summary>
    RuleInvalid,

    /// <summary>The agent in the argument <c>agent</c> is not installed.</summary>
    AgentMissing,

    /// <summary>The command line was not understood.</summary>
    Usage,
}
