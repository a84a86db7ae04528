using System.Text.RegularExpressions;

namespace Mainstay.Web.Forms;

/// <summary>Applies the definitions that a user has changed in an export to a newer export.</summary>
public static partial class TextMerge
{
    [GeneratedRegex(@"(?<!\\)\n", RegexOptions.None, matchTimeoutMilliseconds: 1000)]
    private static partial Regex EndOfDefinition { get; }

    /// <exception cref="ApiException">Both have changed the same definition.</exception>
    public static string Merge(Words words, string original, string mine, string theirs)
    {
        var old = DefinitionsOf(original);
        var own = DefinitionsOf(mine);
        var present = DefinitionsOf(theirs);
        var replaced = old.Except(own, StringComparer.Ordinal).ToHashSet(StringComparer.Ordinal);
        if (replaced.Except(present, StringComparer.Ordinal).FirstOrDefault() is { } disputed)
        {
            var name = string.Join(' ', disputed.Split(' ').Take(2));
            throw new ApiException(ApiCodes.InvalidRequest, words.T(
                "Somebody else has also changed '{0}'. Copy your change, and open the text again.", name));
        }

        var known = old.Concat(present).ToHashSet(StringComparer.Ordinal);
        present.RemoveAll(replaced.Contains);
        own.RemoveAll(known.Contains);
        return string.Join('\n', present.Concat(own));
    }

    private static List<string> DefinitionsOf(string text) =>
        [.. EndOfDefinition.Split(text.Replace("\r\n", "\n", StringComparison.Ordinal)).Where(line => line is [not '#', ..])];
}
