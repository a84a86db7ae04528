using Mainstay.Agents;

namespace Mainstay.Configuration.Checks;

/// <summary>Finds a parameter inside the value of another one, as in <c>ip=192.0.2.3,cidr_netmask=24</c>.</summary>
internal static class JoinedParameters
{
    private static readonly char[] s_separators = [' ', '\t', '\n', ',', ';'];

    // Parameters with these words in their names hold free text or lists of settings, such as mount options.
    private static readonly string[] s_freeTextWords =
        ["opt", "param", "arg", "cmd", "command", "env", "extra", "flag", "conn", "script", "sql", "pass", "secret"];

    /// <summary>The finding about one value, or null. It omits the value, which may hold a password.</summary>
    public static Report? Check(string id, AgentMetadata metadata, string name, string value)
    {
        var words = value.Split(s_separators, StringSplitOptions.RemoveEmptyEntries);
        if (words.Length < 2 || words[0].StartsWith('-') || IsPair(words[0])) return null;
        if (s_freeTextWords.Any(word => name.Contains(word, StringComparison.OrdinalIgnoreCase))) return null;

        var inner = words.Where(IsPair).Select(word => word.Split('=')[0])
            .FirstOrDefault(candidate => metadata.Parameters.Any(parameter => parameter.Name == candidate));
        if (inner is null) return null;
        return Report.Error(
            "parameter-inside-value",
            $"{id:id}: the value of {name:option} contains '{inner:other}=', which is a parameter of the agent: "
            + $"give each parameter as a separate argument");
    }

    private static bool IsPair(string word) => word.Contains('=', StringComparison.Ordinal);
}
