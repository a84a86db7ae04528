using System.Globalization;
using Mainstay.Operations.Health.Readiness.Probes;

namespace Mainstay.Operations.ServiceFiles.Learning;

/// <summary>What systemd says about one unit of a service.</summary>
internal sealed class UnitReading(ILookup<string, string> properties)
{
    private const int UnitsMax = 200;

    private static readonly string[] s_commands = ["ExecStart", "ExecStartPre", "ExecStartPost", "ExecReload", "ExecStop"];
    private static readonly string[] s_others =
    [
        "Id", "LoadState", "ActiveState", "CanReload", "MainPID", "User", "FragmentPath", "SourcePath", "DropInPaths", "Triggers",
        "ConsistsOf", "BoundBy", "Wants", "Requires", "Accept", "Environment", "EnvironmentFiles", "WorkingDirectory", "StateDirectory",
        "ConfigurationDirectory", "TriggeredBy", "InvocationID", "DynamicUser", "LogsDirectory", "ActiveEnterTimestampMonotonic",
    ];

    public string Name => this["Id"];

    public bool IsLoaded => this["LoadState"] == "loaded";

    public bool IsActive => this["ActiveState"] is "active" or "reloading";

    /// <summary>The part of the name after the @, or null.</summary>
    public string? Instance => Path.GetFileNameWithoutExtension(Name).Split('@', 2).ElementAtOrDefault(1);

    /// <summary>The name without its instance and its type.</summary>
    public string Stem => Path.GetFileNameWithoutExtension(Name).Split('@')[0];

    /// <summary>The file that an administrator would edit. For a generated unit, that is the script or the quadlet.</summary>
    public string Definition => this["SourcePath"] is { Length: > 0 } source ? source : this["FragmentPath"];

    public IEnumerable<string> EnvironmentFiles => properties["EnvironmentFiles"].Select(value => value.Split(" (")[0]);

    /// <summary>The command lines, without their quotes.</summary>
    public IEnumerable<string> Commands =>
        s_commands.SelectMany(key => properties[key]).Select(value => value.Split("argv[]=", 2)[^1].Split(" ; ignore_errors=")[0]);

    /// <summary>The programs that the unit starts.</summary>
    public IEnumerable<string> Programs => properties["ExecStart"].Select(value => value.Split("path=", 2)[^1].Split(" ; ")[0]);

    public string this[string property] => properties[property].FirstOrDefault("");

    /// <summary>Reads some units, and those that they trigger or hold.</summary>
    /// <exception cref="HostException">systemd does not answer.</exception>
    public static List<UnitReading> ReadAll(IEnumerable<string> names)
    {
        var units = new List<UnitReading>();
        var asked = new HashSet<string>(StringComparer.Ordinal);
        var wave = names.Where(asked.Add).ToList();
        while (wave.Count > 0 && asked.Count < UnitsMax)
        {
            string[] arguments = ["show", $"--property={string.Join(',', [.. s_commands, .. s_others])}", "--", .. wave];
            var read = Parse(HostProgram.Run("systemctl", arguments).OrFail("'systemctl show'"));
            units.AddRange(read);
            wave = [.. read.SelectMany(unit => unit.Held()).Where(asked.Add)];
        }

        return [.. units.DistinctBy(unit => unit.Name, StringComparer.Ordinal)];
    }

    /// <summary>Reads the output of <c>systemctl show</c>.</summary>
    public static List<UnitReading> Parse(string shown) =>
    [
        .. from block in shown.Split("\n\n", StringSplitOptions.RemoveEmptyEntries)
           let pairs = block.Split('\n').Select(line => line.Split('=', 2)).Where(parts => parts is [_, [_, ..]])
           select new UnitReading(pairs.ToLookup(parts => parts[0], parts => parts[1], StringComparer.Ordinal)),
    ];

    /// <summary>How long the unit has been active. systemd counts microseconds on the clock that gives .NET its timestamps.</summary>
    public TimeSpan ActiveFor(TimeProvider clock)
    {
        var since = long.TryParse(this["ActiveEnterTimestampMonotonic"], CultureInfo.InvariantCulture, out var value) ? value : 0;
        return clock.GetElapsedTime(0) - TimeSpan.FromMicroseconds(since);
    }

    public IEnumerable<string> Words(string property) =>
        UnitDefinition.Split(this[property]).Select(word => word.Replace(@"\\", @"\", StringComparison.Ordinal));

    private IEnumerable<string> Held()
    {
        // Such a socket starts an instance of a template for each connection, and any name shows the template.
        if (this["Accept"] == "yes") return [$"{Stem}@0.service"];
        var pulledIn = Words("Wants").Concat(Words("Requires"));
        var parts = Words("ConsistsOf").Concat(Words("BoundBy")).Intersect(pulledIn, StringComparer.Ordinal);
        return Words("Triggers").Concat(parts);
    }
}
