using System.Text.Json;

namespace Mainstay.Web.Forms;

/// <summary>What stands in the fields of a form, or of one row of a list.</summary>
public sealed class FormValues
{
    /// <summary>What the names of an agent's parameters begin with.</summary>
    public const string Parameter = "parameter:";

    private readonly Dictionary<string, string> _values = new(StringComparer.Ordinal);
    private readonly Dictionary<string, List<FormValues>> _rows = new(StringComparer.Ordinal);

    /// <summary>The definition that a row was filled from. It supplies the members for which there is no field.</summary>
    public object? Origin { get; init; }

    /// <summary>The description of the form's agent, once it is known.</summary>
    public AgentView? Agent { get; set; }

    /// <summary>Why the cluster has refused the value of a field.</summary>
    public Dictionary<string, Message> Errors { get; } = new(StringComparer.Ordinal);

    /// <summary>The agent's parameters that have a field or a value, by their own names.</summary>
    public Dictionary<string, string> Parameters => _values
        .Where(pair => pair.Key.StartsWith(Parameter, StringComparison.Ordinal))
        .ToDictionary(pair => pair.Key[Parameter.Length..], pair => pair.Value, StringComparer.Ordinal);

    /// <summary>The parameters that have a value, as <c>name=value</c>.</summary>
    public IEnumerable<string> GivenParameters =>
        Parameters.Where(pair => pair.Value.Length > 0).Select(pair => $"{pair.Key}={pair.Value}");

    public string this[string name]
    {
        get => _values.GetValueOrDefault(name, "");
        set => _values[name] = value;
    }

    /// <summary>How a member of an enum stands in a field.</summary>
    public static string? TextOf<T>(T? member)
        where T : struct, Enum => member is null ? null : JsonNamingPolicy.KebabCaseLower.ConvertName(member.Value.ToString());

    /// <summary>How a boolean stands in a field.</summary>
    public static string? TextOf(bool? flag) => flag is null ? null : flag.Value ? "true" : "false";

    /// <summary>A value without the blanks around it.</summary>
    public string Word(string name) => this[name].Trim();

    /// <summary>The same, but null for an empty field.</summary>
    public string? Optional(string name) => Word(name) is { Length: > 0 } word ? word : null;

    public bool? Flag(string name) => Optional(name) is { } word ? word == "true" : null;

    public T? Member<T>(string name)
        where T : struct, Enum => Enum.GetValues<T>().Cast<T?>().FirstOrDefault(member => TextOf(member) == this[name]);

    /// <summary>The words of a value; none where it is empty.</summary>
    public string[] Words(string name) => this[name].Split([' ', ',', '\n', '\r', '\t'], StringSplitOptions.RemoveEmptyEntries);

    /// <summary><c>name=value</c> for each of the fields that is filled.</summary>
    public IEnumerable<string> Pairs(params string[] names) =>
        names.Where(name => Word(name).Length > 0).Select(name => $"{name}={Word(name)}");

    /// <summary>The lines of a value.</summary>
    public string[] Lines(string name) => this[name].Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);

    /// <summary>The rows of a list.</summary>
    public List<FormValues> Rows(string name)
    {
        if (!_rows.TryGetValue(name, out var rows)) _rows[name] = rows = [];
        return rows;
    }

    /// <summary>The rows of a list as definitions; null if there are none.</summary>
    public List<T>? Items<T>(string name, Func<FormValues, T> read) =>
        Rows(name).Count > 0 ? Rows(name).ConvertAll(row => read(row)) : null;

    /// <summary>The filled values of a list that has the one field <c>name</c>.</summary>
    public List<string> Names(string list) => [.. Rows(list).Select(row => row.Optional("name")).OfType<string>()];

    /// <summary>A list with the fields <c>name</c> and <c>value</c>. Of two rows with one name, the later counts.</summary>
    public Dictionary<string, string> Map(string list)
    {
        var map = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var row in Rows(list).Where(row => row.Optional("name") is not null)) map[row.Word("name")] = row["value"];
        return map;
    }

    /// <summary>Sets values; a missing one is left out.</summary>
    public FormValues With(params IEnumerable<(string Name, string? Value)> values)
    {
        foreach (var (name, value) in values)
        {
            if (value is not null) this[name] = value;
        }

        return this;
    }

    public FormValues WithRows(string list, IEnumerable<FormValues>? rows)
    {
        _rows[list] = [.. rows ?? []];
        return this;
    }

    public FormValues WithNames(string list, IEnumerable<string>? names) =>
        WithRows(list, names?.Select(name => new FormValues().With(("name", name))));

    public FormValues WithMap(string list, IReadOnlyDictionary<string, string>? map) =>
        WithRows(list, map?.Select(pair => new FormValues().With(("name", pair.Key), ("value", pair.Value))));

    public FormValues WithParameters(IReadOnlyDictionary<string, string>? parameters) =>
        With(parameters?.Select(pair => (Parameter + pair.Key, (string?)pair.Value)) ?? []);

    public void ForgetParameters()
    {
        foreach (var name in Parameters.Keys) _values.Remove(Parameter + name);
    }

    /// <summary>A copy that shares no row with this.</summary>
    public FormValues Copy()
    {
        var copy = new FormValues { Origin = Origin }.With(_values.Select(pair => (pair.Key, (string?)pair.Value)));
        foreach (var (name, rows) in _rows) copy.WithRows(name, rows.Select(row => row.Copy()));
        return copy;
    }
}
