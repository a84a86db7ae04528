using Mainstay.Reports;

namespace Mainstay.Api;

/// <summary>
/// Refuses a large JSON text of tiny values before it is read. A value takes up to 200 bytes of memory however short it
/// is.
/// </summary>
public static class JsonBound
{
    private const int FreeValueCount = 250_000;
    private const int LengthOfFurtherValue = 32;

    /// <summary>
    /// Returns why a request or a stored file is refused, or null. Earlier releases have accepted any number of texts and
    /// members, so an item of a list counts only if it is no text and does not begin with one.
    /// </summary>
    public static Message? Check(ReadOnlySpan<char> text) => Check(text, isEachValueCounted: false);

    /// <summary>The same for a format that no release has filled with short texts. Each value counts.</summary>
    public static Message? CheckEachValue(ReadOnlySpan<char> text) => Check(text, isEachValueCounted: true);

    private static Message? Check(ReadOnlySpan<char> text, bool isEachValueCounted)
    {
        if (text.Length <= FreeValueCount) return null;
        var count = CountValues(text, isEachValueCounted);
        var limit = FreeValueCount + (text.Length / LengthOfFurtherValue);
        if (count <= limit) return null;
        return Message.Of(
            "json-too-dense", $"the JSON has {count:count} small values, but a text of its size may have {limit:limit}");
    }

    // Each value in an array or an object follows a comma or the opening bracket.
    private static int CountValues(ReadOnlySpan<char> text, bool isEachValueCounted)
    {
        var count = 0;
        var isInString = false;
        for (var index = 0; index < text.Length; index++)
        {
            var letter = text[index];
            if (letter == '"') isInString = !isInString;
            else if (isInString && letter == '\\') index++;
            else if (isInString || letter is not (',' or '[' or '{')) continue;
            else if (isEachValueCounted || BeginsWithBareItem(text[(index + 1)..])) count++;
        }

        return count;
    }

    // A member of an object begins with its quoted name, so it is never bare.
    private static bool BeginsWithBareItem(ReadOnlySpan<char> text) => text.TrimStart() switch
    {
        [] or ['"' or ']' or '}', ..] => false,
        ['[', .. var items] => items.TrimStart() is not ['"' or '{', ..],
        ['{', .. var members] => members.TrimStart() is not ['"', ..],
        _ => true,
    };
}
