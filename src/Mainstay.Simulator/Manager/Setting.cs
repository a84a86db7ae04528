using System.Globalization;
using Mainstay.Manager.Core;
using Mainstay.Simulator.Excusing;

namespace Mainstay.Simulator.Manager;

/// <summary>
/// One value of the configuration that people change, and what they know of it: what was acknowledged last, and what may have taken effect
/// besides because the answer was lost. One change at a time.
/// </summary>
internal sealed class Setting
{
    /// <summary>A change whose outcome was called unknown may still be on the ring for this time.</summary>
    private const int TransitMs = 1000;

    private readonly HashSet<string> _doubtful = new(StringComparer.Ordinal);

    /// <summary>The doubtful values that would undo an acknowledged change, and that have not been seen yet.</summary>
    private readonly Dictionary<string, Excuse> _excused = new(StringComparer.Ordinal);

    /// <summary>The value that was acknowledged before <see cref="Known"/>.</summary>
    private string? _knownBefore;

    private bool _isDoubtNew;

    /// <summary>The time until which the last change with an unknown outcome may still overtake a new one.</summary>
    private long _inTransitUntilMs;

    private bool _mayBeOvertaken;

    /// <summary>Id of the element that holds the value.</summary>
    public required string Id { get; init; }

    /// <summary>Attribute of the element that changes.</summary>
    public string Attribute { get; init; } = "value";

    /// <summary>Value in good days; null: the element is not there.</summary>
    public required string? Normal { get; init; }

    /// <summary>Values that are tried.</summary>
    public required string[] Values { get; init; }

    /// <summary>The change that brings a value about.</summary>
    public required Func<string?, CibChange> Write { get; init; }

    /// <summary>A change of it is no reason to touch any service.</summary>
    public bool IsHarmless { get; init; }

    /// <summary>The node or the resource that a change of it concerns; null for all.</summary>
    public string? Subject { get; init; }

    /// <summary>The services that a change of it restarts, for <see cref="Checkers.InterruptionChecker"/>.</summary>
    public IReadOnlyList<string> Interrupts { get; init; } = [];

    /// <summary>The value that was acknowledged last.</summary>
    public string? Known { get; private set; }

    /// <summary>An answer is awaited.</summary>
    public bool IsBusy { get; private set; }

    /// <summary>A change may have taken effect or may not.</summary>
    public bool IsDoubtful => _doubtful.Count > 0;

    /// <summary>An excuse allows an earlier value to return.</summary>
    public bool MayBeUndone => _excused.Count > 0;

    /// <summary>It is what it is in good days, for certain.</summary>
    public bool IsNormal => !IsBusy && !IsDoubtful && (Known == Normal || Known is null);

    /// <summary>Counts changes.</summary>
    public int Attempt { get; private set; }

    /// <summary>A configuration as it was loaded.</summary>
    public void Load(string xml) => Known = Read(xml);

    /// <summary>A change is under way.</summary>
    public void Ask(string? value, long nowMs)
    {
        _mayBeOvertaken = nowMs < _inTransitUntilMs;
        IsBusy = true;
        Attempt++;
        _isDoubtNew = _doubtful.Add(value ?? "");
        _excused.Remove(value ?? "");
    }

    /// <summary>The answer has come; null: it never will.</summary>
    public void Answer(string? value, RequestAnswer? answer, long nowMs)
    {
        IsBusy = false;
        switch (answer)
        {
            case CibChanged:
                _knownBefore = Known;
                Known = value;
                if (!_mayBeOvertaken) _doubtful.Clear();
                _excused.Clear();
                break;
            case Refused { Code: not (AnswerCodes.Disconnected or AnswerCodes.InputOutput) }:
                // A refusal says nothing about an earlier try whose answer was lost.
                if (_isDoubtNew) _doubtful.Remove(value ?? "");
                break;
            default:
                // Without an answer, and where the disks failed: a node that comes back may have the change.
                if (answer is Refused { Detail.Code: "request-manager-rejoins" }) _inTransitUntilMs = nowMs + TransitMs;
                break;
        }
    }

    /// <summary>The value of this configuration may return, whatever was acknowledged since.</summary>
    public void Doubt(string xml, Excuse excuse)
    {
        var value = Read(xml) ?? "";
        if (_doubtful.Add(value)) _excused[value] = excuse;
    }

    /// <summary>The value before the acknowledged one may return.</summary>
    public void DoubtPrevious(Excuse excuse)
    {
        var value = _knownBefore ?? "";
        if (_doubtful.Add(value)) _excused[value] = excuse;
    }

    /// <summary>The excuse that this configuration needs for its value, or null. Each doubt gives it once.</summary>
    public Excuse? TakeExcuse(string xml)
    {
        var found = Read(xml);
        return found != Known && _excused.Remove(found ?? "", out var excuse) ? excuse : null;
    }

    /// <summary>Whether a configuration may hold what it does.</summary>
    public bool Allows(string xml, out string? found)
    {
        found = Read(xml);
        return found == Known || _doubtful.Contains(found ?? "");
    }

    /// <summary>Reads the value from a configuration's text.</summary>
    private string? Read(string xml)
    {
        var at = xml.IndexOf($" id=\"{Id}\"", StringComparison.Ordinal);
        if (at < 0) return null;
        var begin = xml.LastIndexOf('<', at);
        var element = xml.AsSpan(begin, xml.IndexOf('>', at) - begin);
        var name = $" {Attribute}=\"";
        var value = element.IndexOf(name, StringComparison.Ordinal);
        if (value < 0) return null;
        var rest = element[(value + name.Length)..];
        return rest[..rest.IndexOf('"')].ToString();
    }
}

/// <summary>The settings that a simulated cluster's operators change.</summary>
internal static class Settings
{
    /// <summary>The id of a setting that concerns no resource.</summary>
    public const string FirstToken = "token-1";

    /// <summary>The id of the resource that comes and goes.</summary>
    public const string ExtraId = "extra";

    /// <summary>The id of the property <c>maintenance-mode</c>.</summary>
    public const string Maintenance = "cib-bootstrap-options-maintenance-mode";

    public static List<Setting> For(ServicePlans plans, int nodes)
    {
        List<Setting> settings =
        [
            Option("maintenance-mode", "false", "true"),
            Default("resource-stickiness", "0", "1", "100", "INFINITY"),
            Default("migration-threshold", "INFINITY", "1", "3"),
            Extra(plans.MonitorSeconds),
        ];
        for (var token = 1; token <= 4; token++) settings.Add(Token(token));
        for (var node = 1; node <= nodes; node++)
        {
            settings.Add(NodeAttribute(node, "standby", "off", "on"));
            settings.Add(NodeAttribute(node, "maintenance", "false", "true"));
        }

        foreach (var top in plans.Services.Select(service => service.Top).Distinct(StringComparer.Ordinal).ToList())
        {
            var tag = top.EndsWith("-clone", StringComparison.Ordinal) ? "clone" : top == "grp" ? "group" : "primitive";
            settings.Add(Meta(tag, top, "target-role", "Started", "Stopped"));
            settings.Add(Meta(tag, top, "is-managed", "true", "false"));
            settings.Add(Location(top, 1 + (settings.Count % nodes)));
        }

        return settings;
    }

    /// <summary>The ways in which remote nodes come into maintenance.</summary>
    public static List<Setting> ForRemotes(IEnumerable<SimRemoteHost> hosts) =>
    [
        Option("maintenance-mode", "false", "true", "false"),
        .. hosts.Select(host => Meta("primitive", host.Machine ?? host.Name, "maintenance", "false", "true", "false")),
    ];

    /// <summary>Settings whose changes are no reason to interrupt any of the planned services.</summary>
    public static List<Setting> WithoutInterruption() => [Token(1), Option("maintenance-mode", "false", "true", "false")];

    /// <summary>An existing parameter whose id is its name.</summary>
    public static Setting Parameter(string name, IReadOnlyList<string> interrupts) => new()
    {
        Id = name,
        Normal = "0",
        Values = ["1", "2"],
        IsHarmless = interrupts.Count == 0,
        Interrupts = interrupts,
        Write = value => Modify("resources", Pair(name, name, value)),
    };

    /// <summary>A number that only rises, and concerns no resource.</summary>
    public static Setting Token(int number) => new()
    {
        Id = string.Create(CultureInfo.InvariantCulture, $"token-{number}"),
        Normal = null,
        Values = [],
        IsHarmless = true,
        Write = value => Modify("crm_config", string.Create(
            CultureInfo.InvariantCulture,
            $"<cluster_property_set id=\"tokens\">{Pair($"token-{number}", $"token-{number}", value)}</cluster_property_set>")),
    };

    private static Setting Option(string name, string normal, params string[] values) => new()
    {
        Id = "cib-bootstrap-options-" + name,
        Normal = normal,
        Values = values,
        Write = value => Modify(
            "crm_config",
            $"<cluster_property_set id=\"cib-bootstrap-options\">{Pair($"cib-bootstrap-options-{name}", name, value)}"
            + "</cluster_property_set>"),
    };

    private static Setting Default(string name, string normal, params string[] values) => new()
    {
        Id = "rsc-defaults-" + name,
        Normal = normal,
        Values = values,
        Write = value => Modify(
            "rsc_defaults", $"<meta_attributes id=\"rsc-defaults\">{Pair("rsc-defaults-" + name, name, value)}</meta_attributes>"),
    };

    private static Setting NodeAttribute(int node, string name, string normal, params string[] values)
    {
        var id = string.Create(CultureInfo.InvariantCulture, $"nodes-{node}");
        return new Setting
        {
            Id = $"{id}-{name}",
            Subject = string.Create(CultureInfo.InvariantCulture, $"node{node}"),
            Normal = normal,
            Values = values,
            Write = value => Modify("nodes", string.Create(
                CultureInfo.InvariantCulture,
                $"<node id=\"{node}\"><instance_attributes id=\"{id}\">{Pair($"{id}-{name}", name, value)}</instance_attributes></node>")),
        };
    }

    private static Setting Meta(string tag, string top, string name, string normal, params string[] values) => new()
    {
        Id = $"{top}-{name}",
        Subject = top,
        Normal = normal,
        Values = values,
        Write = value => Modify(
            "resources",
            $"<{tag} id=\"{top}\"><meta_attributes id=\"{top}-meta\">{Pair($"{top}-{name}", name, value)}</meta_attributes></{tag}>"),
    };

    /// <summary>Where it is wanted, or banned from.</summary>
    private static Setting Location(string top, int node) => new()
    {
        Id = top + "-place",
        Subject = top,
        Attribute = "score",
        Normal = "0",
        Values = ["INFINITY", "-INFINITY", "50"],
        Write = value => Modify("constraints", string.Create(
            CultureInfo.InvariantCulture, $"<rsc_location id=\"{top}-place\" rsc=\"{top}\" node=\"node{node}\" score=\"{value}\"/>")),
    };

    /// <summary>A resource that comes and goes.</summary>
    public static Setting Extra(int monitorSeconds) => new()
    {
        Id = ExtraId,
        Subject = ExtraId,
        Attribute = "type",
        Normal = null,
        Values = [SimAgentType.For("extra").Name],
        Write = value => value is null
            ? new CibChange { Operation = "delete", Scope = "resources", Xml = "<primitive id=\"extra\"/>", Client = "sim" }
            : Modify("resources", ServicePlans.Primitive("extra", "", monitorSeconds, isPromotable: false)),
    };

    private static string Pair(string id, string name, string? value) => $"<nvpair id=\"{id}\" name=\"{name}\" value=\"{value}\"/>";

    private static CibChange Modify(string scope, string xml) => new()
    {
        Operation = "modify",
        Scope = scope,
        AllowCreate = true,
        Client = "sim",
        Xml = xml,
    };
}
