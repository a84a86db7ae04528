using System.Xml.Linq;
using Mainstay.Hosts.Setup;
using ProtectedUnits = Mainstay.Cib.ProtectedUnits;

namespace Mainstay.Operations.Health;

/// <summary>
/// What an interrupted <c>protect</c> or <c>unprotect</c> leaves in the configuration. The group has no units yet while
/// <c>protect</c> pins it to a node, so its description holds the command.
/// </summary>
internal static class UnfinishedProtection
{
    public const string PinSuffix = "being-adopted";
    public const string DataPinSuffix = "awaits-data";
    public const string CommandStart = "mainstay protect ";

    private const string Description = "description";

    public static void Note(XElement group, string command)
    {
        if (group.Text(Description) is null && IsPlainCommand(command)) group.SetAttributeValue(Description, command);
    }

    public static void RemoveNote(XElement group)
    {
        if (NotedCommand(group) is not null) group.SetAttributeValue(Description, null);
    }

    /// <summary>The command that finishes the work on a group, or null if there is no such work.</summary>
    public static string? FinishingCommand(XElement group, IReadOnlySet<string> constraintIds)
    {
        var name = ShellScript.Words([group.Id()]);
        if (constraintIds.Contains($"{group.Id()}-{ProtectedUnits.ReleaseSuffix}")) return $"mainstay unprotect {name}";
        var awaitsData = constraintIds.Contains($"{group.Id()}-{DataPinSuffix}");
        if (!awaitsData && !constraintIds.Contains($"{group.Id()}-{PinSuffix}")) return null;
        return NotedCommand(group) ?? $"{CommandStart}UNIT... --name {name}{(awaitsData ? " --data FOLDER..." : "")}";
    }

    private static string? NotedCommand(XElement group) => group.Text(Description) is { } text && IsPlainCommand(text) ? text : null;

    // A check can be a command for root. Quotes can split any word, and an option can be shortened.
    private static bool HasCommandCheck(string text)
    {
        var words = text.Replace("'", "", StringComparison.Ordinal).Split([' ', '='], StringSplitOptions.RemoveEmptyEntries);
        return words.Zip(words.Skip(1)).Any(pair =>
            pair.First.StartsWith("--c", StringComparison.Ordinal) && pair.Second != "URL" && UrlCheck.Parse(pair.Second) is null);
    }

    // Whoever may edit the group must not be able to offer root another command, or one with --overwrite.
    private static bool IsPlainCommand(string text) => text.StartsWith(CommandStart, StringComparison.Ordinal)
        && !HasCommandCheck(text)
        && !text.Replace("'", "", StringComparison.Ordinal).Contains(" --o", StringComparison.Ordinal)
        && text.All(letter => char.IsAsciiLetterOrDigit(letter) || " _-./:,@=+%'".Contains(letter, StringComparison.Ordinal));
}
