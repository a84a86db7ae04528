using System.Text.RegularExpressions;

namespace Mainstay.Operations.Input;

/// <summary>A regular expression that a user has typed.</summary>
public static class TypedPattern
{
    /// <summary>Returns an expression whose search takes linear time.</summary>
    /// <exception cref="CommandFailure">The text is no such expression.</exception>
    public static Regex Parse(string pattern)
    {
        try
        {
            return new Regex(pattern, RegexOptions.NonBacktracking);
        }
        catch (Exception error) when (error is ArgumentException or NotSupportedException)
        {
            throw CommandFailure.Of(
                "pattern-invalid",
                $"'{pattern:pattern}' is not a regular expression that can be used: {error.Message:reason}");
        }
    }
}
