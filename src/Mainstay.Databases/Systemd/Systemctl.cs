namespace Mainstay.Databases.Systemd;

/// <summary>Talks to systemd.</summary>
internal static class Systemctl
{
    /// <summary>The keeper's thread waits for these calls, and the agent gives that thread 30 s.</summary>
    public static TimeSpan Limit { get; } = TimeSpan.FromSeconds(10);

    public static bool IsAvailable => Directory.Exists("/run/systemd/system");

    public static string Run(params string[] words) => KeeperTool.Run(KeeperTool.Prepare(["systemctl", .. words]), limit: Limit);

    /// <summary>The properties of some units, in their order.</summary>
    public static List<UnitProperties> Show(IEnumerable<string> properties, params string[] units) =>
        [.. Run(["show", "-p", string.Join(',', properties.Append("Id")), "--", .. units]).Split("\n\n").Select(UnitProperties.Parse)];
}

/// <summary>What <c>systemctl show</c> prints about one unit.</summary>
internal sealed class UnitProperties(ILookup<string, string> values)
{
    public static UnitProperties None { get; } = Parse("");

    /// <summary>The value of a property. It is empty if the property is not set, or unknown to this version of systemd.</summary>
    public string this[string name] => All(name).FirstOrDefault("");

    public static UnitProperties Parse(string text) => new(text.Split('\n')
        .Select(line => line.Split('=', 2))
        .Where(parts => parts is [_, not ("" or "[not set]")])
        .ToLookup(parts => parts[0], parts => parts[1], StringComparer.Ordinal));

    /// <summary>The values of a property that has a line for each.</summary>
    public IEnumerable<string> All(string name) => values[name];

    public List<string> Words(string name) => UnitText.Words(this[name]);

    public int? Number(string name) => int.TryParse(this[name], out var number) ? number : null;
}
