namespace Mainstay.Hosts.Setup;

/// <summary>The properties of a unit, as <c>systemctl show</c> prints them.</summary>
/// <param name="text">The lines of the form <c>NAME=VALUE</c>.</param>
public sealed class ShownUnit(string text)
{
    /// <summary>The properties to ask for.</summary>
    public const string Properties = "Id,Names,LoadState,ActiveState,Type,RemainAfterExit,PIDFile,ControlGroup,TimeoutStartUSec,"
        + "TimeoutStopUSec,Accept,Wants,Requires,BindsTo,Upholds,PartOf,ConsistsOf,WantedBy,RequiredBy,BoundBy,Triggers,"
        + "TriggeredBy,After";

    private readonly ILookup<string, string> _values = text.Split('\n').Select(line => line.Split('=', 2))
        .ToLookup(parts => parts[0], parts => parts[^1], StringComparer.Ordinal);

    /// <summary>The unit's own name.</summary>
    public string Name => Units("Id").FirstOrDefault("");

    /// <summary>Whether it runs, starts or stops.</summary>
    public bool IsActive => this["ActiveState"] is not ("inactive" or "failed");

    /// <summary>Whether it is a timer, a path or a socket.</summary>
    public bool IsTrigger => Path.GetExtension(Name) is ".timer" or ".path" or ".socket";

    /// <summary>Whether it stays active when its processes have ended. systemd makes the units of init scripts like that.</summary>
    public bool OutlivesItsProcesses => Path.GetExtension(Name) == ".target"
        || (this["RemainAfterExit"] == "yes" && (this["Type"] != "forking" || this["PIDFile"].Length == 0));

    /// <summary>Whether it has a process now.</summary>
    public bool HasProcess => this["ActiveState"] == "active" && ControlGroup.HasProcess(this["ControlGroup"]) == true;

    /// <summary>The value of a property. It is empty if the unit lacks the property.</summary>
    public string this[string property] => _values[property].FirstOrDefault("");

    /// <summary>Asks the systemd of this host.</summary>
    public static ShownUnit Read(string unit) => new(HostProgram.Require("systemctl", "show", $"--property={Properties}", unit));

    /// <summary>The units that some properties list. systemctl quotes a name that has a backslash.</summary>
    public IEnumerable<string> Units(params string[] properties) => properties
        .SelectMany(property => this[property].Split(' ', StringSplitOptions.RemoveEmptyEntries))
        .Select(word => word.Trim('"').Replace(@"\\", @"\", StringComparison.Ordinal))
        .Distinct(StringComparer.Ordinal);
}
