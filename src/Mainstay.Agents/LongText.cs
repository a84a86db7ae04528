namespace Mainstay.Agents;

/// <summary>Keeps one line of an agent from filling the log or the cluster's state.</summary>
internal static class LongText
{
    public const int LengthMax = 2000;

    /// <summary>The beginning of a long line. Secrets must be hidden before, because half of one is not recognised.</summary>
    public static string Shorten(string line)
    {
        if (line.Length <= LengthMax) return line;
        var length = char.IsHighSurrogate(line[LengthMax - 1]) ? LengthMax - 1 : LengthMax;
        return $"{line[..length]} ({line.Length - length} more characters were left out)";
    }
}
