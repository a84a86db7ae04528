using System.Text;

namespace Mainstay.Qdevice;

/// <summary>
/// Splits a line into words without a shell. White space separates words, double quotes group them, and a backslash
/// escapes the next character.
/// </summary>
internal static class QuotedWords
{
    public static List<string> Split(string line)
    {
        var (words, isQuoted) = (new List<string>(), false);
        StringBuilder? word = null;
        for (var index = 0; index <= line.Length; index++)
        {
            if (index == line.Length || (char.IsWhiteSpace(line[index]) && !isQuoted))
            {
                if (word is not null) words.Add(word.ToString());
                word = null;
                continue;
            }

            word ??= new StringBuilder();
            if (line[index] == '"') isQuoted = !isQuoted;
            else word.Append(line.AsSpan(index) is ['\\', var next, ..] && (!isQuoted || next is '"' or '\\')
                ? line[++index]
                : line[index]);
        }

        return words;
    }
}
