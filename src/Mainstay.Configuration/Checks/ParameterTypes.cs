using System.Globalization;
using Mainstay.Agents;
using Mainstay.Cib;

namespace Mainstay.Configuration.Checks;

/// <summary>
/// Compares a value with the type that an agent declares. Agents declare loosely, so doubtful values pass.
/// </summary>
internal static class ParameterTypes
{
    private static readonly string[] s_timeWords = ["time", "delay", "interval", "wait", "sleep", "period"];

    /// <summary>What the agent expects in place of the value, or null if the value fits.</summary>
    public static Message? Expected(AgentParameter parameter, string value)
    {
        if (value is "" or "#default" or SecretFiles.Marker || parameter.IsPrivate) return null;
        if (Fits(parameter, value) || IsDescribed(parameter, value)) return null;

        // An agent whose own default does not fit has declared the wrong type.
        if (parameter.Default is { Length: > 0 } usual && !Fits(parameter, usual)) return null;
        var type = parameter.Type switch
        {
            "boolean" => ClusterOptionType.Boolean,
            "select" => ClusterOptionType.Choice,
            "time" or "duration" or "timeout" => ClusterOptionType.Duration,
            _ => ClusterOptionType.Integer,
        };
        return new ClusterOption(parameter.Name, type, Default: null, Choices: parameter.Options).Expectation;
    }

    private static bool Fits(AgentParameter parameter, string value) => parameter.Type switch
    {
        "boolean" => CibBoolean.Parse(value) is not null,
        "select" => parameter.Options.Count == 0 || parameter.Options.Contains(value, StringComparer.OrdinalIgnoreCase),
        "integer" or "second" when IsTime(parameter) => Interval.TryParse(value, out _) || IsInteger(value),
        "time" or "duration" or "timeout" => Interval.TryParse(value, out _),
        "integer" or "second" or "port" => IsInteger(value),
        _ => true,
    };

    private static bool IsTime(AgentParameter parameter) =>
        s_timeWords.Any(word => parameter.Name.Contains(word, StringComparison.OrdinalIgnoreCase));

    private static bool IsInteger(string value) =>
        long.TryParse(value, NumberStyles.Integer, CultureInfo.InvariantCulture, out _);

    // Filesystem declares force_unmount as a boolean, and its description names the third value "safe".
    private static bool IsDescribed(AgentParameter parameter, string value)
    {
        var words = parameter.LongDescription.Split(
            [' ', '\t', '\n', '"', '\'', '(', ')', ',', '.', ':', ';', '/', '|']);
        return value != parameter.Name && words.Contains(value, StringComparer.Ordinal);
    }
}
