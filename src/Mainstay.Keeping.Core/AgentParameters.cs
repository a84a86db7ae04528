using System.Globalization;

namespace Mainstay.Keeping.Core;

/// <summary>Reads the parameters of an agent, and collects what is wrong with them.</summary>
public abstract class AgentParameters(Func<string, string?> valueOf)
{
    private readonly List<Message> _problems = [];

    /// <summary>What was wrong with the values that were read so far. Each was replaced by its default.</summary>
    public IReadOnlyList<Message> Problems => _problems;

    /// <summary>Reads a boolean as the cluster's configuration writes it.</summary>
    public static bool? ParseSwitch(string? word) => word?.ToLowerInvariant() switch
    {
        "true" or "yes" or "y" or "on" or "1" => true,
        "false" or "no" or "n" or "off" or "0" => false,
        _ => null,
    };

    /// <summary>A value that is not empty, or null.</summary>
    protected string? Text(string name) => valueOf(name) is { Length: > 0 } text ? text : null;

    /// <summary>An absolute path that must be given.</summary>
    protected string RequiredPath(string name)
    {
        Required(name);
        return Path(name) ?? "";
    }

    /// <summary>A value that must be given.</summary>
    protected string Required(string name)
    {
        if (Text(name) is null) _problems.Add(Message.Of("database-parameter-missing", $"the parameter {name:parameter} is missing"));
        return Text(name) ?? "";
    }

    /// <summary>An absolute path, or null.</summary>
    public string? Path(string name)
    {
        var path = Text(name)?.TrimEnd('/');
        if (path is null || (path.StartsWith('/') && !path.Any(char.IsControl))) return path;
        Refuse(name, Message.Of("database-absolute-path", "an absolute path"));
        return null;
    }

    /// <summary>A whole number within bounds, or null.</summary>
    protected int? Number(string name, int most, int least = 1)
    {
        if (Text(name) is not { } text) return null;
        if (int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) && number >= least && number <= most)
        {
            return number;
        }

        Refuse(name, Message.Of("database-number-range", $"a number from {least:least} to {most:most}"));
        return null;
    }

    /// <summary>A boolean, or null.</summary>
    protected bool? Switch(string name)
    {
        var value = ParseSwitch(Text(name));
        if (value is null && Text(name) is not null) Refuse(name, Message.Join(ListStyle.Or, ["true", "false"]));
        return value;
    }

    /// <summary>Notes a wrong value.</summary>
    protected void Refuse(string name, Message expected) => _problems.Add(
        Message.Of("database-parameter-invalid", $"{name:parameter} must be {expected:expected}, not '{valueOf(name):value}'"));
}
