using System.IO.Enumeration;
using System.Text.Json;

namespace Mainstay.Simulator.Interruptions;

/// <summary>The parts of a case's name, and the patterns that select cases by them.</summary>
internal static class CaseWords
{
    /// <summary>What each part says, in the order of a name.</summary>
    public static IReadOnlyList<string> Dimensions { get; } = ["operation", "hosts", "fencing", "discovery", "moment", "interruption"];

    public static string Of<T>(T value)
        where T : struct, Enum => JsonNamingPolicy.KebabCaseLower.ConvertName(value.ToString());

    /// <summary>Whether each word matches one of the alternatives in its part of the pattern. A missing part matches all.</summary>
    public static bool Match(string pattern, IEnumerable<string> words) =>
        pattern.Split('/').Zip(words).All(pair => MatchPart(pair.First, pair.Second));

    private static bool MatchPart(string part, string word) =>
        part.Length == 0 || part.Split(',').Any(choice => FileSystemName.MatchesSimpleExpression(choice, word, ignoreCase: false));
}
