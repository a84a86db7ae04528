namespace Mainstay.Operations.Guided;

/// <summary>The plugs or machines that a fence device lists. Each line of its agent has the form <c>PLUG,LABEL</c>.</summary>
internal sealed class PlugList(string output)
{
    private const int ShownMax = 50;

    private readonly List<string[]> _entries = output.Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
        .Where(line => line != "N/A" && !line.StartsWith("NOTICE:", StringComparison.Ordinal))
        .Select(line => line.Split(',', 2, StringSplitOptions.TrimEntries))
        .ToList();

    public bool IsEmpty => _entries.Count == 0;

    /// <summary>The plug that has one of some names, or null unless there is exactly one.</summary>
    public string? Find(params IEnumerable<string> names) =>
        _entries.FindAll(entry => entry.Intersect(names, StringComparer.OrdinalIgnoreCase).Any()) is [var only] ? only[0] : null;

    /// <summary>The single plug that has the machine id or the name of a host, or null.</summary>
    public string? Find(SurveyedHost host) => Find(host.Machine.Identifiers) ?? Find(host.Name, host.Name.Split('.')[0]);

    /// <summary>The plug that an administrator means by a plug or a label; null if the device lists no such plug.</summary>
    public string? Resolve(string typed) => IsEmpty || _entries.Exists(entry => entry[0] == typed) ? typed : Find(typed);

    public Message Describe()
    {
        var shown = _entries.Take(ShownMax).Select(entry => entry is [var plug, [_, ..] label] ? $"{plug} ({label})" : entry[0]);
        return Message.Join(ListStyle.Commas, _entries.Count > ShownMax ? shown.Append("...") : shown);
    }
}
