using System.Xml.Linq;
using Mainstay.Cib;
using Mainstay.Manager.Core;

namespace Mainstay.Manager.Alerts;

/// <summary>An alert agent to call for an event and one recipient.</summary>
internal sealed record AlertTarget
{
    public required string Id { get; init; }

    public required string Path { get; init; }

    /// <summary>The recipient. It is empty if the alert has no recipients.</summary>
    public required string Recipient { get; init; }

    public required TimeSpan Timeout { get; init; }

    public required string TimestampFormat { get; init; }

    /// <summary>The agent's own variables.</summary>
    public required IReadOnlyDictionary<string, string> Parameters { get; init; }
}

/// <summary>Finds the configured alerts and recipients for an event (spec/manager.md section 19).</summary>
internal sealed class AlertBook
{
    private const string DefaultTimestampFormat = "%H:%M:%S.%06N";
    private static readonly TimeSpan DefaultTimeout = TimeSpan.FromSeconds(30);

    private readonly List<XElement> _alerts;
    private readonly NvSets _sets;

    private AlertBook(XElement? configuration)
    {
        var ids = new IdIndex(configuration ?? new XElement("configuration"));
        _sets = new NvSets(ids, new RuleEvaluator(ids));
        _alerts = [.. configuration?.Elements("alerts").Elements("alert") ?? []];
    }

    /// <summary>Reads the alerts of a configuration. A null configuration has no alerts.</summary>
    public static AlertBook Read(string? configuration) =>
        new(configuration is null ? null : CibDocument.Parse(configuration).Document?.Configuration);

    /// <summary>The targets to notify of an event, in the configuration's order.</summary>
    public List<AlertTarget> For(Alert alert, long epochSeconds)
    {
        var targets = new List<AlertTarget>();
        var input = new RuleInput { Now = new CibDateTime(epochSeconds) };
        foreach (var element in _alerts.Where(element => IsSelected(element, alert)))
        {
            if (element.Id() is not { } id || element.Value("path") is not { Length: > 0 } path) continue;
            var own = _sets.Evaluate(element, "meta_attributes", input);
            if (CibBoolean.Parse(own["enabled"]) == false) continue;
            var recipients = element.Elements("recipient").ToList();
            if (recipients.Count == 0) targets.Add(Target(id, path, element, recipient: null, input));
            targets.AddRange(recipients
                .Where(recipient => CibBoolean.Parse(_sets.Evaluate(recipient, "meta_attributes", input)["enabled"]) != false)
                .Select(recipient => Target(id, path, element, recipient, input)));
        }

        return targets;
    }

    /// <summary>
    /// Whether an alert selects the event. By default it selects all events except attribute changes.
    /// </summary>
    private static bool IsSelected(XElement element, Alert alert)
    {
        var kinds = element.Elements("select").Elements().ToList();
        if (kinds.Count == 0) return alert is not AttributeAlert;
        return kinds.Exists(kind => (kind.Name.LocalName, alert) switch
        {
            ("select_nodes", NodeAlert) or ("select_fencing", FencingAlert) or ("select_resources", ResourceAlert) => true,
            ("select_attributes", AttributeAlert attribute) =>
                !kind.HasElements || kind.Elements("attribute").Any(chosen => chosen.Value("name") == attribute.Name),
            _ => false,
        });
    }

    private AlertTarget Target(string id, string path, XElement alert, XElement? recipient, RuleInput input)
    {
        string? Meta(string name) =>
            (recipient is null ? null : _sets.Evaluate(recipient, "meta_attributes", input)[name])
            ?? _sets.Evaluate(alert, "meta_attributes", input)[name];
        var parameters = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var element in (ReadOnlySpan<XElement?>)[alert, recipient])
        {
            if (element is null) continue;
            foreach (var pair in _sets.Evaluate(element, "instance_attributes", input).Values) parameters[pair.Name] = pair.Value;
        }

        return new AlertTarget
        {
            Id = id,
            Path = path,
            Recipient = recipient?.Value("value") ?? "",
            Timeout = Interval.TryParse(Meta("timeout") ?? "", out var limit) && limit > 0
                ? TimeSpan.FromMilliseconds(Math.Min(limit, int.MaxValue)) : DefaultTimeout,
            TimestampFormat = Meta("timestamp-format") ?? DefaultTimestampFormat,
            Parameters = parameters,
        };
    }
}
