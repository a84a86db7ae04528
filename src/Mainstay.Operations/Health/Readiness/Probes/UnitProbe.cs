using Mainstay.Agents.Systemd;
using Mainstay.Operations.Health.Rules;

namespace Mainstay.Operations.Health.Readiness.Probes;

/// <summary>Checks a systemd unit, its conditions and the units that it requires.</summary>
internal sealed class UnitProbe(ServiceCheck probe, string unit)
{
    private const string Properties = "LoadState,ActiveState,UnitFileState,FragmentPath,DropInPaths,Requires,"
        + "Requisite,BindsTo,WantedBy,RequiredBy,TriggeredBy,Restart";

    public static bool HasSystemd => Directory.Exists("/run/systemd/system");

    private ILookup<string, string> State => field ??= ReadState();

    private bool IsActive => Property("ActiveState") is "active" or "reloading";

    private string StatusCommand => HealthRules.Command("systemctl status", unit);

    private List<string> Files => field ??= FindFiles();

    private UnitDefinition Definition =>
        field ??= new UnitDefinition(unit, Files.Select(ProbeTools.ReadText).OfType<string>());

    /// <summary>Checks the unit of a resource.</summary>
    public void CheckService()
    {
        CheckStart(Need.Required);
        if (Files.Count > 0) probe.ShowsCrash = Path.GetExtension(unit) != ".target" && !Definition.OutlivesItsProcesses;
        var hasDropIn = State["DropInPaths"].Any(file => Path.GetFileName(file) == UnitDropIn.OwnName);
        WatchProbe.CheckUnit(probe, unit, restartsItself: hasDropIn && Property("Restart") is not ("no" or ""));
        if (Definition.IsOn("RefuseManualStart"))
        {
            Note(unit, Need.Required, Message.Of("ready-unit-refuses", $"{unit:unit} has RefuseManualStart=yes"));
        }

        CheckBoot();
        if (probe.Question is { MayBeActive: false, IsPlainClone: false } && IsActive)
        {
            var problem = Message.Of("ready-unit-active", $"the unit {unit:unit} is active");
            probe.Note(ObservationKind.Stray, unit, Need.Required, StatusCommand, problem);
        }
    }

    /// <summary>Checks that the host does not start the unit by itself.</summary>
    public void CheckBoot()
    {
        if (probe.Question.IsPlainClone || !HasSystemd || FindStarter(depth: 0) is not { } starter) return;
        var problem = Message.Of("ready-unit-enabled", $"the unit {starter:unit} is enabled");
        var command = HealthRules.Command("systemctl disable", starter);
        probe.Note(ObservationKind.StartsAtBoot, starter, Need.Required, command, problem);
    }

    /// <summary>Checks all that a start of the unit needs.</summary>
    public void CheckStart(Need need)
    {
        if (!probe.IsNew($"unit {unit}") || !CheckLoaded(need)) return;
        var files = new PathProbe(probe, user: null);
        CheckDependencies();
        CheckConditions(files, need, "Assert");

        // systemd starts a unit even if the condition of a required unit is not met.
        if (need == Need.Required) CheckConditions(files, need, "Condition");
        else if (Definition.Keys.Any(key => key.StartsWith("Condition", StringComparison.Ordinal))) need = Need.Optional;

        if (Definition.Last("What") is { } device && PathResolver.IsWithin(device, "/dev")) files.CheckExists(device, need);
        new UnitExecutionProbe(probe, Definition, need).Check();
    }

    private ILookup<string, string> ReadState()
    {
        var shown = probe.Tools.Run("systemctl", "show", $"--property={Properties}", "--", unit).OrFail("'systemctl show'");
        return shown.Split('\n').Select(line => line.Split('=', 2)).Where(parts => parts.Length == 2)
            .SelectMany(parts => UnitDefinition.Split(parts[1]), (parts, word) => (Name: parts[0], Word: word))
            .ToLookup(entry => entry.Name, entry => entry.Word.Replace(@"\\", @"\", StringComparison.Ordinal), StringComparer.Ordinal);
    }

    private string Property(string name) => State[name].FirstOrDefault("");

    private void Note(string subject, Need need, Message? problem) =>
        probe.Note(ObservationKind.Unit, subject, need, StatusCommand, problem);

    private List<string> FindFiles()
    {
        // systemd does not list a drop-in that was added after it had loaded the unit.
        var folder = $"/etc/systemd/system/{unit}.d";
        var added = Directory.Exists(folder) ? Directory.GetFiles(folder, "*.conf") : [];
        var dropIns = added.Concat(State["DropInPaths"])
            .Where(file => Path.GetFileName(file) is var name && name != UnitGuards.DropInName && !UnitDropIn.IsOfCluster(name))
            .DistinctBy(Path.GetFileName, StringComparer.Ordinal)
            .OrderBy(Path.GetFileName, StringComparer.Ordinal);
        return [.. State["FragmentPath"].Concat(dropIns).Where(File.Exists)];
    }

    private bool CheckLoaded(Need need)
    {
        var state = Property("LoadState");
        var problem = state == "loaded"
            ? null
            : Message.Of("ready-unit-not-loaded", $"systemd cannot load the unit {unit:unit} ({state:state})");
        probe.Add(new HostObservation(ObservationKind.Unit, unit, need, HealthRules.Command("systemctl cat", unit))
        {
            Problem = problem,
            Value = problem is null ? string.Join(' ', Files.Select(probe.Tools.DigestOf)) : null,
        });
        return problem is null;
    }

    private void CheckDependencies()
    {
        var requisites = State["Requisite"].Concat(Definition.Words("Requisite")).ToList();
        string[] names = [.. State["Requires"], .. State["BindsTo"], .. Definition.Words("Requires", "BindsTo"), .. requisites];
        foreach (var name in names.Distinct(StringComparer.Ordinal).Where(NeedsCheck))
        {
            var required = new UnitProbe(probe, name);
            if (required.IsActive)
            {
                required.CheckLoaded(Need.Expected);
            }
            else if (requisites.Contains(name) || Path.GetExtension(name) == ".device")
            {
                var problem = Message.Of("ready-unit-inactive", $"{unit:unit} needs {name:required}, which is not active");
                if (!probe.Question.FollowsUnknownProvider) required.Note(name, Need.Expected, problem);
            }
            else
            {
                required.CheckInactiveDependency();
            }
        }
    }

    private void CheckInactiveDependency()
    {
        CheckStart(Need.Expected);
        if (Definition.Last("Where") is { } mountPoint) probe.Created.Add(mountPoint);
        if (Property("ActiveState") != "failed") return;
        Note(unit, Need.Expected, Message.Of("ready-unit-failed", $"the required unit {unit:unit} has failed"));
    }

    private bool NeedsCheck(string name)
    {
        if (name is "sysinit.target" or "-.mount" || Path.GetExtension(name) == ".slice") return false;
        if (probe.Tools.ProviderOf(ProvisionKind.Unit, name) is not null) return false;
        var mountPoint = "/" + UnitDefinition.Unescape(Path.GetFileNameWithoutExtension(name));
        return Path.GetExtension(name) != ".mount" || probe.Tools.Resolver.Resolve(mountPoint).Provider is null;
    }

    private void CheckConditions(PathProbe files, Need need, string family)
    {
        foreach (var key in Definition.Keys.Where(key => key.StartsWith(family, StringComparison.Ordinal)))
        {
            // Of the conditions that begin with a bar, only one has to hold.
            foreach (var value in Definition.All(key).Where(value => !value.StartsWith('|')))
            {
                var path = value.TrimStart('!');
                if (path.StartsWith('/') && probe.Tools.Resolver.Resolve(path).Provider is not null) continue;
                var isPlainPath = value.StartsWith('/') && !key.EndsWith("Glob", StringComparison.Ordinal);
                if (isPlainPath && !files.CheckExists(value, need)) continue;
                CheckCondition(key, value);
            }
        }
    }

    /// <summary>Returns null if this host cannot tell. systemd tests conditions on request only since version 243.</summary>
    private bool? Holds(string key, string value)
    {
        if (Analyze($"{key}={value}")) return true;
        if (Analyze("ConditionPathExists=/")) return false;
        if (key is not ("ConditionPathExists" or "AssertPathExists")) return null;
        var exists = FileStatus.Find(value.TrimStart('!')) is not null;
        return exists != value.StartsWith('!');

        bool Analyze(string condition) => probe.Tools.Run("systemd-analyze", "condition", condition).Code == 0;
    }

    // The running service can itself end a condition. That also shows on the working node.
    private void CheckCondition(string key, string value)
    {
        var condition = $"{key}={value}";
        if (Holds(key, value) is not { } isMet) return;
        var problem = Message.Of("ready-condition-fails", $"{condition:condition} of {unit:unit} is not met");
        var mayChange = probe.Question.FollowsUnknownProvider && condition.Contains("=/", StringComparison.Ordinal);
        Note(condition, mayChange ? Need.Optional : Need.Expected, isMet ? null : problem);
    }

    /// <summary>The enabled unit that would pull this one in, which may be this one.</summary>
    private string? FindStarter(int depth)
    {
        const int DepthMax = 3;
        var isForTarget = Definition.Words("WantedBy", "RequiredBy").Any(IsBootTarget);
        if (Property("UnitFileState") == "enabled" && isForTarget) return unit;
        var others = State["WantedBy"].Concat(State["RequiredBy"]).Concat(State["TriggeredBy"]).ToList();
        if (others.Contains("multi-user.target") && Property("UnitFileState") != "disabled") return unit;
        if (depth == DepthMax) return null;
        return others.Where(other => !IsBootTarget(other) && probe.Tools.ProviderOf(ProvisionKind.Unit, other) is null)
            .Select(other => new UnitProbe(probe, other).FindStarter(depth + 1))
            .FirstOrDefault(starter => starter is not null);
    }

    private static bool IsBootTarget(string name) => name
        is "multi-user.target" or "default.target" or "graphical.target" or "basic.target" or "sysinit.target"
        or "sockets.target" or "timers.target" or "paths.target" or "local-fs.target" or "remote-fs.target";
}
