using System.Text;
using System.Text.RegularExpressions;

namespace Mainstay.Operations.Health.Readiness.Probes;

/// <summary>
/// The settings of a systemd unit with its drop-ins (systemd.syntax(7)). They come from the files, because
/// <c>systemctl show</c> loses the quotes of a command line, and a start reloads the files anyway.
/// </summary>
internal sealed partial class UnitDefinition
{
    private readonly OrderedDictionary<string, List<string>> _settings = new(StringComparer.Ordinal);

    public UnitDefinition(string unit, IEnumerable<string> texts)
    {
        foreach (var text in texts)
        {
            var lines = text.Split('\n').Select(line => line.Trim()).Where(line => line is not ['#' or ';', ..]);
            foreach (var line in string.Join('\n', lines).Replace("\\\n", " ", StringComparison.Ordinal).Split('\n'))
            {
                if (line.Split('=', 2) is [var key, var value]) Set(key.Trim(), WithSpecifiers(unit, value.Trim()));
            }
        }
    }

    public IEnumerable<string> Keys => _settings.Keys;

    /// <summary>Whether the unit stays active after a crash. systemd makes the units of init scripts like that.</summary>
    public bool OutlivesItsProcesses => IsOn("RemainAfterExit") && (Last("Type") != "forking" || Raw("PIDFile").Count == 0);

    [GeneratedRegex(@"\$\{(?<name>\w+)\}", RegexOptions.NonBacktracking)]
    private static partial Regex Variable { get; }

    /// <summary>The full name of the unit that a resource's type stands for.</summary>
    public static string NameOf(string type) =>
        Path.GetExtension(type) is ".service" or ".socket" or ".mount" or ".timer" or ".path" or ".target"
            ? type
            : type + ".service";

    /// <summary>The path that the name of a mount unit or an instance stands for.</summary>
    public static string Unescape(string name) => name.Replace('-', '/').Replace(@"\x2d", "-", StringComparison.Ordinal);

    /// <summary>Splits a value into words, and removes their quotes.</summary>
    public static List<string> Split(string text)
    {
        var words = new List<string>();
        var word = new StringBuilder();
        char? quote = null;
        foreach (var character in text.Append(' '))
        {
            if (character == quote)
            {
                quote = null;
            }
            else if (quote is null && character is '"' or '\'')
            {
                quote = character;
            }
            else if (quote is not null || !char.IsWhiteSpace(character))
            {
                word.Append(character);
            }
            else if (word.Length > 0)
            {
                words.Add(word.ToString());
                word.Clear();
            }
        }

        return words;
    }

    /// <summary>The words of a command line with the values of its variables.</summary>
    public static List<string> Expand(string command, IReadOnlyDictionary<string, string> variables) =>
    [
        .. Split(command).SelectMany(word => word is ['$', not '{', ..]
            ? Split(variables.GetValueOrDefault(word[1..], ""))
            : [Variable.Replace(word, match => variables.GetValueOrDefault(match.Groups["name"].Value, match.Value))]),
    ];

    /// <summary>All values of a setting. Those with a specifier that is not known here are left out.</summary>
    public IEnumerable<string> All(string key) =>
        Raw(key).Where(value => !value.Contains('%', StringComparison.Ordinal));

    /// <summary>All values of a setting, which may still hold specifiers.</summary>
    public IReadOnlyList<string> Raw(string key) => _settings.GetValueOrDefault(key) ?? [];

    public IEnumerable<string> Words(params string[] keys) => keys.SelectMany(All).SelectMany(Split);

    public string? Last(string key) => All(key).LastOrDefault();

    public bool IsOn(string key) => Last(key) is "yes" or "true" or "on" or "1";

    private static string WithSpecifiers(string unit, string value)
    {
        var name = Path.GetFileNameWithoutExtension(unit);
        var instance = name.Split('@', 2).ElementAtOrDefault(1) ?? "";
        return new StringBuilder(value)
            .Replace("%i", instance).Replace("%I", Unescape(instance))
            .Replace("%n", unit).Replace("%N", name).Replace("%p", name.Split('@')[0])
            .Replace("%t", "/run").Replace("%S", "/var/lib").Replace("%L", "/var/log").Replace("%E", "/etc")
            .ToString();
    }

    private void Set(string key, string value)
    {
        // An empty condition ends the conditions of all kinds.
        var family = Array.Find(["Condition", "Assert"], start => key.StartsWith(start, StringComparison.Ordinal));
        _settings.TryAdd(key, []);
        if (value.Length > 0)
        {
            _settings[key].Add(value);
            return;
        }

        var ended = _settings.Where(
            setting => family is null ? setting.Key == key : setting.Key.StartsWith(family, StringComparison.Ordinal));
        foreach (var setting in ended) setting.Value.Clear();
    }
}
