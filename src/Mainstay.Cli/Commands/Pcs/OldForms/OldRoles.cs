namespace Mainstay.Cli.Commands.Pcs.OldForms;

/// <summary>The roles Master and Slave, and the clone options that were named after them.</summary>
internal static class OldRoles
{
    /// <summary>Today's name of a role; any other word as it is.</summary>
    public static string Role(string word) => word.ToUpperInvariant() switch
    {
        "MASTER" => "Promoted",
        "SLAVE" => "Unpromoted",
        _ => word,
    };

    /// <summary>The word with today's name of a role, if it is a pair with one of the given names.</summary>
    public static string InPair(string word, params string[] names) =>
        word.Split('=', 2) is [var name, var value] && names.Contains(name, StringComparer.Ordinal)
            ? $"{name}={Role(value)}"
            : word;

    /// <summary>The word with today's name of an option of a promotable clone.</summary>
    public static string CloneOption(string word) => word.Split('=', 2) switch
    {
        ["master-max", var value] => "promoted-max=" + value,
        ["master-node-max", var value] => "promoted-node-max=" + value,
        _ => InPair(word, "target-role"),
    };

    /// <summary>
    /// Renames the roles after <c>op</c> and <c>meta</c>. A parameter of an agent can be called "role" too.
    /// </summary>
    public static void InDefinition(OldLine line)
    {
        var words = line.Arguments;
        var keyword = "";
        for (var index = 1; index < words.Length; index++)
        {
            if (words[index] is "op" or "meta" or "clone" or "promotable") keyword = words[index];
            else if (keyword == "op") words[index] = InPair(words[index], "role");
            else if (keyword.Length > 0) words[index] = InPair(words[index], "target-role");
        }

        line.Arguments = words;
    }
}
