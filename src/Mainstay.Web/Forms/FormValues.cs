namespace Mainstay.Web.Forms;

/// <summary>What stands in the fields of a form.</summary>
public sealed class FormValues(IReadOnlyDictionary<string, string> initial)
{
    /// <summary>What the names of an agent's parameters begin with.</summary>
    public const string Parameter = "parameter:";

    private readonly Dictionary<string, string> _values = new(initial, StringComparer.Ordinal);

    /// <summary>The parameters that differ from the first values, as <c>name=value</c>. An empty value removes one.</summary>
    public IEnumerable<string> ChangedParameters => Parameters(pair => pair.Value != initial.GetValueOrDefault(pair.Key, ""));

    /// <summary>The parameters that have a value.</summary>
    public IEnumerable<string> GivenParameters => Parameters(pair => pair.Value.Length > 0);

    public string this[string name]
    {
        get => _values.GetValueOrDefault(name, "");
        set => _values[name] = value;
    }

    /// <summary>A value without the blanks around it.</summary>
    public string Word(string name) => this[name].Trim();

    /// <summary>The words of a value; none where it is empty.</summary>
    public string[] Words(string name) => this[name].Split([' ', ',', '\n', '\r', '\t'], StringSplitOptions.RemoveEmptyEntries);

    /// <summary><c>name=value</c> for each of the fields that is filled.</summary>
    public IEnumerable<string> Pairs(params string[] names) => names.Where(name => Word(name).Length > 0)
        .Select(name => $"{name}={Word(name)}");

    /// <summary>The lines of a value.</summary>
    public string[] Lines(string name) => this[name].Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);

    public void ForgetParameters()
    {
        foreach (var name in _values.Keys.Where(name => name.StartsWith(Parameter, StringComparison.Ordinal)).ToList())
        {
            _values.Remove(name);
        }
    }

    private IEnumerable<string> Parameters(Func<KeyValuePair<string, string>, bool> counts) => _values
        .Where(pair => pair.Key.StartsWith(Parameter, StringComparison.Ordinal)).Where(counts)
        .Select(pair => $"{pair.Key[Parameter.Length..]}={pair.Value}");
}
