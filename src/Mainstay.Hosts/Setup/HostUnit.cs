using System.Globalization;

namespace Mainstay.Hosts.Setup;

/// <summary>What a host does with a unit. Hosts exchange the numbers, so a new value goes to the end.</summary>
public enum UnitChange
{
    /// <summary>The unit no longer starts at boot.</summary>
    Disable,

    /// <summary>The unit starts at boot.</summary>
    Enable,

    /// <summary>The unit stops.</summary>
    Stop,

    /// <summary>The running unit gets the drop-in that a start by the cluster would have written.</summary>
    AddDropIn,

    /// <summary>The unit loses that drop-in.</summary>
    RemoveDropIn,

    /// <summary>The unit restarts. Releases before 0.5.0 do nothing.</summary>
    Restart,
}

/// <summary>One change of one unit.</summary>
public sealed record UnitChangeRequest(string Unit, UnitChange Change);

/// <summary>A user's systemd unit on this host, which the cluster takes over or gives back.</summary>
public sealed class HostUnit
{
    private const string AdministratorFolder = "/etc/systemd/system";
    private const string Mask = "/dev/null";
    private const string Generated = "generated";

    private readonly string _name;

    internal HostUnit(string name) => _name = CheckName(name) is { } problem ? throw new HostException(problem) : name;

    /// <summary>Says why a text cannot name a unit, or returns null. systemctl would take some characters for a pattern.</summary>
    public static Message? CheckName(string name)
    {
        var isValid = name is [not ('-' or '.'), ..] and { Length: < 256 }
            && name.All(letter => char.IsAsciiLetterOrDigit(letter) || @":_.-@\".Contains(letter, StringComparison.Ordinal))
            && !name.Contains("@.", StringComparison.Ordinal);
        return isValid ? null : Message.Of(
            "unit-name-invalid", $"'{name:unit}' cannot name a systemd unit: give a name such as nginx or openvpn@office");
    }

    /// <summary>Reads a time that systemd has printed, such as <c>1min 30s</c>. A day or more counts as no limit.</summary>
    public static int? SecondsOf(string text)
    {
        double? seconds = 0;
        foreach (var part in text.Split(' ', StringSplitOptions.RemoveEmptyEntries))
        {
            var digits = part.TakeWhile(letter => !char.IsAsciiLetter(letter)).Count();
            if (!double.TryParse(part[..digits], CultureInfo.InvariantCulture, out var number)) return null;
            seconds += part[digits..] switch
            {
                "us" or "ms" => 1,
                "s" => number,
                "min" => number * 60,
                "h" => number * 3600,
                _ => null,
            };
        }

        return seconds is { } known ? (int)Math.Ceiling(known) : null;
    }

    internal UnitFacts Describe()
    {
        var shown = ShownUnit.Read(OwnName());
        var name = shown.Name;
        var wantedBy = shown.Units("WantedBy", "RequiredBy").ToList();

        // systemctl takes the link that masks a dependency for one that enables the unit.
        var isEnabled = wantedBy.Exists(UnitFamily.IsHostTarget) || (EnableState(name) == "enabled" && !BootMasks(name).Any());
        return new UnitFacts(
            name,
            shown["LoadState"],
            shown.IsActive,
            isEnabled,
            UnitDropIn.Exists(name),
            IsOneShot: shown["Type"] == "oneshot",
            RemainsAfterExit: shown["RemainAfterExit"] == "yes",
            SecondsOf(shown["TimeoutStartUSec"]),
            SecondsOf(shown["TimeoutStopUSec"]),
            [.. shown.Units("TriggeredBy").Where(unit => ShownUnit.Read(unit).IsActive)])
        {
            Holds = new UnitFamily(ShownUnit.Read).Behind(shown),
            WantedBy = wantedBy,
            HidesCrash = shown.OutlivesItsProcesses,
            HasProcess = shown.HasProcess,
        };
    }

    internal void Apply(UnitChange change)
    {
        switch (change)
        {
            case UnitChange.Disable: Disable(); break;
            case UnitChange.Enable: ChangeFiles(Enable); break;
            case UnitChange.Stop: HostProgram.Require("systemctl", "stop", _name); break;
            case UnitChange.Restart: HostProgram.Require("systemctl", "restart", _name); break;
            case UnitChange.AddDropIn: ChangeFiles(() => UnitDropIn.Write(_name, FollowsManager())); break;
            case UnitChange.RemoveDropIn: ChangeFiles(() => UnitDropIn.Remove(_name)); break;
        }
    }

    private static string LinkOf(string unit) => Path.Combine(AdministratorFolder, unit);

    private static string EnableState(string unit) => HostProgram.Run("systemctl", ["is-enabled", unit]).Output.Trim();

    private static IEnumerable<string> BootMasks(string unit) => Directory.GetDirectories(AdministratorFolder, "*.target.*")
        .Select(folder => Path.Combine(folder, unit))
        .Where(link => new FileInfo(link).LinkTarget == Mask);

    private bool FollowsManager() => UnitDropIn
        .FollowsManagerAsync(_name, unit => Task.FromResult<IReadOnlyList<string>>([.. ShownUnit.Read(unit).Units("After")]))
        .GetAwaiter().GetResult();

    // If the unit's file lies outside systemd's folders, systemd takes its alias for a second unit, which could run beside it.
    private string OwnName()
    {
        var target = new FileInfo(LinkOf(_name)).LinkTarget;
        return Path.GetFileName(target) is { } name && new FileInfo(LinkOf(name)).LinkTarget == target && CheckName(name) is null
            ? name
            : _name;
    }

    private void ChangeFiles(Action change) => HostFile.Guarded("write", _name, () =>
    {
        change();
        return HostProgram.Require("systemctl", "daemon-reload");
    });

    private void Disable()
    {
        ChangeFiles(RemoveLinks);

        // systemctl cannot remove the links of a generator or a package, such as that of a quadlet. A link in /etc masks them.
        var shown = ShownUnit.Read(_name);
        var links = shown.Units("WantedBy").Where(UnitFamily.IsHostTarget).SelectMany(NamesOf).Select(target => $"{target}.wants")
            .Concat(shown.Units("RequiredBy").Where(UnitFamily.IsHostTarget).SelectMany(NamesOf).Select(target => $"{target}.requires"))
            .Select(folder => Path.Combine(AdministratorFolder, folder, shown.Name))
            .ToList();
        if (links.Count > 0) ChangeFiles(() => links.ForEach(WriteMask));

        // A link can also lie in the folder of an alias, such as default.target.
        static IEnumerable<string> NamesOf(string target) => ShownUnit.Read(target).Units("Names");
    }

    private static void WriteMask(string link)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(link)!);
        File.Delete(link);
        File.CreateSymbolicLink(link, Mask);
    }

    // systemctl also removes the link by which systemd finds a unit file outside its own folders.
    private void RemoveLinks()
    {
        var link = LinkOf(_name);
        var target = new FileInfo(link).LinkTarget;
        if (EnableState(_name) != Generated) HostProgram.Require("systemctl", "disable", "--no-reload", _name);
        if (target is not null && !File.Exists(link)) File.CreateSymbolicLink(link, target);
    }

    private void Enable()
    {
        foreach (var link in BootMasks(_name).ToList()) File.Delete(link);
        if (EnableState(_name) != Generated) HostProgram.Require("systemctl", "enable", "--no-reload", _name);
    }
}
