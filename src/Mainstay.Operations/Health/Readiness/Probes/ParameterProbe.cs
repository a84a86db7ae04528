using Mainstay.Agents;

namespace Mainstay.Operations.Health.Readiness.Probes;

/// <summary>Checks what the parameters of an agent name. Their names and values have to tell what they are.</summary>
internal sealed class ParameterProbe
{
    private readonly ServiceCheck _probe;
    private readonly Dictionary<string, string> _remaining;

    public ParameterProbe(ServiceCheck probe, AgentMetadata? metadata)
    {
        _probe = probe;
        _remaining = probe.Question.Parameters.Where(pair => pair.Value.Length > 0).ToDictionary(StringComparer.Ordinal);
        foreach (var parameter in metadata?.Parameters ?? [])
        {
            if (parameter.Default is { Length: > 0 } value) _remaining.TryAdd(parameter.Name, value);
        }

        Paths = new PathProbe(probe, user: null);
    }

    /// <summary>An agent sets the variables of its service itself, so none are known.</summary>
    public static IReadOnlyDictionary<string, string> NoVariables { get; } =
        new Dictionary<string, string>(StringComparer.Ordinal);

    /// <summary>Checks files with the rights of the service, as far as they are known by now.</summary>
    public PathProbe Paths { get; private set; }

    public ProgramProbe Programs => new(Paths, NoVariables);

    public bool IsGiven(string name) => _probe.Question.Parameters.GetValueOrDefault(name, "").Length > 0;

    /// <summary>Returns a value or its default, which the caller then has to check.</summary>
    public string? Take(string name) => _remaining.Remove(name, out var value) ? value : null;

    /// <summary>Checks the user that a parameter names. All later checks use the rights of that user.</summary>
    public void BecomeUser(string parameter)
    {
        if (Take(parameter) is { } name) Paths = _probe.As(name, Need.Required);
    }

    /// <summary>Checks all parameters that nobody has taken.</summary>
    public void CheckRemaining()
    {
        if (Take("user") is { } user) Paths = _probe.As(user, Need.Possible);
        foreach (var (name, value) in _remaining) Check(name, value);
    }

    private static bool HasAny(string name, params string[] parts) =>
        Array.Exists(parts, part => name.Contains(part, StringComparison.OrdinalIgnoreCase));

    private void Check(string name, string value)
    {
        var isPath = value.StartsWith('/') && !value.Contains(' ', StringComparison.Ordinal);
        var isWord = value.All(character => char.IsAsciiLetterOrDigit(character) || character is '-' or '_' or '.');
        if (isWord && HasAny(name, "user", "owner"))
        {
            // The name may also be that of an account in a database.
            _probe.CheckUser(value, HasAny(name, "monitor", "test", "rep", "db") ? Need.Optional : Need.Possible);
        }
        else if (isWord && name == "group")
        {
            _probe.CheckGroup(value, Need.Possible);
        }
        else if (isWord && name is "nic" or "interface" or "iface")
        {
            NetworkAgentProbe.CheckInterface(_probe, value);
        }
        else if ((isPath || isWord) && !HasAny(name, "dir", "bind") && HasAny(name, "bin", "program", "daemon", "script"))
        {
            Programs.CheckProgram(value, Need.Possible);
        }
        else if (isPath && !HasAny(name, "dir", "conf") && HasAny(name, "log", "pid", "sock", "state", "lock"))
        {
            Paths.CheckOutput(value, IsGiven(name) ? Need.Possible : Need.Optional);
        }
        else if (IsGiven(name) || HasAny(name, "conf") || PathResolver.IsWithin(value, "/etc", "/usr"))
        {
            Programs.CheckPathsIn(value, Need.Possible);
        }
    }
}
