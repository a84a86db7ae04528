using Mainstay.Reports;

namespace Mainstay.Api;

/// <summary>
/// Refuses a large JSON text of tiny values before it is read. A value takes up to 200 bytes of memory however short it
/// is.
/// </summary>
public static class JsonBound
{
    // A change with the most steps and edits stays below this.
    private const int FreeValueCount = 250_000;
    private const int LengthOfFurtherValue = 32;

    /// <summary>Returns why a text is refused, or null.</summary>
    public static Message? Check(ReadOnlySpan<char> text)
    {
        if (text.Length <= FreeValueCount) return null;
        var count = CountValues(text);
        var limit = FreeValueCount + (text.Length / LengthOfFurtherValue);
        if (count <= limit) return null;
        return Message.Of(
            "json-too-dense", $"the JSON has {count:count} values, but a text of its size may have {limit:limit}");
    }

    // Each value in an array or an object follows a comma or the opening bracket.
    private static int CountValues(ReadOnlySpan<char> text)
    {
        var count = 0;
        var isInString = false;
        for (var index = 0; index < text.Length; index++)
        {
            var letter = text[index];
            if (letter == '"') isInString = !isInString;
            else if (isInString && letter == '\\') index++;
            else if (!isInString && letter is ',' or '[' or '{') count++;
        }

        return count;
    }
}
