using System.ComponentModel;

namespace Mainstay.Reports;

/// <summary>A named value in a message.</summary>
/// <param name="Name">The name that translations refer to.</param>
/// <param name="Value">The value as the English text has it.</param>
/// <param name="Message">The value as a message of its own, if it has words that need a translation.</param>
public sealed record MessageArgument(
    [property: Description("The name that translations refer to.")] string Name,
    [property: Description("The value as the English text has it.")] string Value,
    [property: Description("The value as a message, if it has words of its own.")] Message? Message = null);
