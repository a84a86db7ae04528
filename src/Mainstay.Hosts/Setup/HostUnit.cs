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
}

/// <summary>One change of one unit.</summary>
public sealed record UnitChangeRequest(string Unit, UnitChange Change);

/// <summary>A user's systemd unit on this host, which the cluster takes over or gives back.</summary>
public sealed class HostUnit
{
    private const string Properties = "Id,LoadState,ActiveState,Type,RemainAfterExit,TimeoutStartUSec,TimeoutStopUSec,TriggeredBy";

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
        var shown = Show(OwnName());
        var name = shown("Id");
        return new UnitFacts(
            name,
            shown("LoadState"),
            IsActive(shown("ActiveState")),
            IsEnabled: HostProgram.Run("systemctl", ["is-enabled", name]).Output.Trim() == "enabled",
            UnitDropIn.Exists(name),
            IsOneShot: shown("Type") == "oneshot",
            RemainsAfterExit: shown("RemainAfterExit") == "yes",
            SecondsOf(shown("TimeoutStartUSec")),
            SecondsOf(shown("TimeoutStopUSec")),
            [.. shown("TriggeredBy").Split(' ', StringSplitOptions.RemoveEmptyEntries).Where(unit => IsActive(Show(unit)("ActiveState")))]);
    }

    internal void Apply(UnitChange change)
    {
        switch (change)
        {
            case UnitChange.Disable: ChangeFiles(Disable); break;
            case UnitChange.Enable: HostProgram.Require("systemctl", "enable", _name); break;
            case UnitChange.Stop: HostProgram.Require("systemctl", "stop", _name); break;
            case UnitChange.AddDropIn: ChangeFiles(() => UnitDropIn.Write(_name)); break;
            case UnitChange.RemoveDropIn: ChangeFiles(() => UnitDropIn.Remove(_name)); break;
        }
    }

    private static string LinkOf(string unit) => $"/etc/systemd/system/{unit}";

    private static bool IsActive(string state) => state is not ("inactive" or "failed");

    private static Func<string, string> Show(string unit)
    {
        var lines = HostProgram.Require("systemctl", "show", $"--property={Properties}", unit).Split('\n');
        var values = lines.Select(line => line.Split('=', 2)).ToLookup(parts => parts[0], parts => parts[^1], StringComparer.Ordinal);
        return property => values[property].FirstOrDefault("");
    }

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

    // systemctl also removes the link by which systemd finds a unit file outside its own folders.
    private void Disable()
    {
        var link = LinkOf(_name);
        var target = new FileInfo(link).LinkTarget;
        HostProgram.Require("systemctl", "disable", "--no-reload", _name);
        if (target is not null && !File.Exists(link)) File.CreateSymbolicLink(link, target);
    }
}
