namespace Mainstay.Databases.Servers.MySql;

/// <summary>A line of an option file, or a word of a command line.</summary>
/// <param name="Name">Its name as a variable would have it.</param>
/// <param name="Value">Its value; null for a bare switch.</param>
internal sealed record ServerOption(string Name, string? Value)
{
    /// <summary>Whether a server that does not know the option starts all the same.</summary>
    public bool IsLoose { get; init; }

    public static ServerOption Parse(string text)
    {
        var parts = text.TrimStart('-').Split('=', 2, StringSplitOptions.TrimEntries);
        var name = parts[0].Split('#')[0].Trim().Replace('-', '_').ToLowerInvariant();
        var isLoose = name.StartsWith("loose_", StringComparison.Ordinal);
        var value = parts.Length == 2 && !parts[0].Contains('#', StringComparison.Ordinal) ? Unquote(parts[1]) : null;
        return new ServerOption(isLoose ? name["loose_".Length..] : name, value) { IsLoose = isLoose };
    }

    public static string Unquote(string text)
    {
        var isQuoted = text is ['"' or '\'', ..] && text.LastIndexOf(text[0]) > 0;
        var value = isQuoted ? text[1..text.LastIndexOf(text[0])] : text.Split('#')[0].TrimEnd();
        var parts = value.Split(@"\\")
            .Select(part => part.Replace("\\\"", "\"", StringComparison.Ordinal).Replace(@"\'", "'", StringComparison.Ordinal));
        return string.Join('\\', parts);
    }

    /// <summary>Whether its value must stay off a command line, which everybody can read.</summary>
    public bool IsSecret => Name.Split('_') is var words
        && (words.Contains("secret") || words[^1] is "password" or "pwd" or "passphrase" or "filekey" or "token" or "auth"
            || words is [.., "access", "key"]);

    public string ToWord() => $"--{(IsLoose ? "loose-" : "")}{Name}{(Value is null ? "" : $"={Value}")}";
}
