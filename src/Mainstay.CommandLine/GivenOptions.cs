namespace Mainstay.CommandLine;

/// <summary>An option as it was given.</summary>
/// <param name="Name">The name under which it is recorded.</param>
/// <param name="Value">The argument, empty if there is none.</param>
public readonly record struct GivenOption(string Name, string Value);

/// <summary>The options given to a command, in order.</summary>
public sealed class GivenOptions
{
    // A list of structures that begins empty has to have that beginning compiled at every start.
    private const int RoomAtFirst = 16;

    private readonly List<GivenOption> _given = new(RoomAtFirst);

    /// <summary>The arguments that are no options.</summary>
    public List<string> Rest { get; } = [];

    /// <summary>What is wrong with the command line, or null. What stood before the mistake has been read.</summary>
    public Report? Mistake { get; set; }

    /// <summary>The English text of <see cref="Mistake"/>.</summary>
    public string? Error => Mistake?.Text;

    /// <summary>The last value of an option, or <see langword="null"/>.</summary>
    public string? this[string name]
    {
        get
        {
            for (var i = _given.Count - 1; i >= 0; i--)
            {
                if (_given[i].Name == name) return _given[i].Value;
            }

            return null;
        }
    }

    /// <summary>All options given, in order.</summary>
    public IReadOnlyList<GivenOption> Given => _given;

    /// <summary>Whether an option was given.</summary>
    public bool Has(string name) => this[name] is not null;

    /// <summary>All values of an option.</summary>
    public IEnumerable<string> All(string name)
    {
        foreach (var option in _given)
        {
            if (option.Name == name) yield return option.Value;
        }
    }

    /// <summary>Notes an option.</summary>
    public void Add(Option option, string value) => _given.Add(new GivenOption(option.Name, value));
}
