using System.Xml.Linq;
using Mainstay.Api;
using Mainstay.Operations.Health.Inspection;
using Mainstay.Operations.Records;

namespace Mainstay.Operations.Health;

/// <summary>A finding that an administrator has accepted until a time, in milliseconds since 1970.</summary>
public sealed record AcceptedFinding(string Key, string Reason, long Until)
{
    /// <summary>The code of the finding's own reason. Another defect of the same file has the same key, and is not accepted.</summary>
    public string? Cause { get; init; }
}

/// <summary>The accepted findings. Each is a cluster property, so all nodes know it, and the history names its author.</summary>
/// <param name="properties">The section <c>crm_config</c>.</param>
/// <param name="now">The time, in milliseconds since 1970.</param>
public sealed class AcceptedFindings(XElement? properties, long now)
{
    private const int ReasonLengthMax = 1000;

    private readonly ILookup<string, AcceptedFinding> _inForce = Read(properties)
        .Where(accepted => accepted.Until > now)
        .ToLookup(accepted => accepted.Key, StringComparer.Ordinal);

    /// <summary>The keys of the findings whose acceptance has not ended.</summary>
    public IEnumerable<string> Keys => _inForce.Select(group => group.Key);

    /// <summary>Finds the one key that equals a text, or that begins with its parts.</summary>
    /// <exception cref="CommandFailure">No key fits, or several do.</exception>
    public static string ChooseKey(string text, IReadOnlyList<string> keys)
    {
        if (keys.Contains(text, StringComparer.Ordinal)) return text;
        var fitting = keys.Where(key => key.StartsWith(text.TrimEnd('/') + "/", StringComparison.Ordinal)).ToList();
        if (fitting is [var only]) return only;
        if (keys.Count == 0)
        {
            throw CommandFailure.Of("finding-none", $"there is no such finding as '{text:id}'", ReportCategory.NotFound);
        }

        var choices = Message.Join(ListStyle.Or, (fitting.Count > 0 ? fitting : keys).Select(ShellScript.Quote));
        throw CommandFailure.Of("finding-unclear", $"'{text:id}' does not name exactly one finding: give {choices:keys}");
    }

    /// <summary>Records an acceptance in a CIB, and removes those that have ended.</summary>
    /// <exception cref="CommandFailure">The finding is critical, or the reason or the end is not valid.</exception>
    public static void Accept(XDocument cib, HealthFinding finding, string reason, DateTimeOffset until, DateTimeOffset now)
    {
        if (finding.Severity == HealthSeverity.Critical)
        {
            throw CommandFailure.Of(
                "finding-critical", $"a critical finding cannot be accepted: run '{finding.Command:command}'");
        }

        if (reason.Trim().Length is 0 or > ReasonLengthMax)
        {
            throw CommandFailure.Of("finding-needs-reason", $"give a reason of 1 to {ReasonLengthMax:count} characters");
        }

        if (until <= now) throw CommandFailure.Of("finding-end-passed", "the end lies in the past: give a later date");
        var ended = Read(CibTree.FindSection(cib, "crm_config")).FindAll(old => old.Until <= now.ToUnixTimeMilliseconds());
        foreach (var old in ended) Withdraw(cib, old.Key);
        var record = new AcceptedFinding(finding.Key, reason.Trim(), until.ToUnixTimeMilliseconds()) { Cause = CauseOf(finding) };
        RoutineEdits.SetProperty(cib, PropertyOf(finding.Key), HealthJson.Write(record));
    }

    /// <summary>Removes an acceptance from a CIB.</summary>
    public static void Withdraw(XDocument cib, string key) => RoutineEdits.SetProperty(cib, PropertyOf(key), "");

    /// <summary>The acceptance of a finding, or null. It does not cover a finding that has become critical.</summary>
    public FindingAcceptance? Find(HealthFinding finding) =>
        finding.Severity != HealthSeverity.Critical
        && _inForce[finding.Key].FirstOrDefault(record => record.Cause == CauseOf(finding)) is { } accepted
            ? new FindingAcceptance(accepted.Reason, accepted.Until)
            : null;

    /// <summary>Whether the finding with a key is accepted.</summary>
    public bool Covers(string key) => _inForce.Contains(key);

    /// <summary>Turns an accepted finding into a notice.</summary>
    public HealthFinding Apply(HealthFinding finding) =>
        Find(finding) is { } accepted ? finding with { Severity = HealthSeverity.Notice, Accepted = accepted } : finding;

    private static string? CauseOf(HealthFinding finding) =>
        finding.Summary.Arguments.Where(argument => argument.Name == "reason").Select(argument => argument.Message?.Code).FirstOrDefault();

    private static string PropertyOf(string key) => ReservedRecords.AcceptedPrefix + HostInspector.DigestOf(key)[..12];

    private static List<AcceptedFinding> Read(XElement? section) =>
    [
        .. (section?.Descendants("nvpair") ?? [])
            .Where(pair => pair.Text("name")?.StartsWith(ReservedRecords.AcceptedPrefix, StringComparison.Ordinal) == true)
            .Select(pair => HealthJson.TryRead<AcceptedFinding>(pair.Text("value")))
            .OfType<AcceptedFinding>()
            .Where(accepted => accepted.Until < DateTimeOffset.MaxValue.AddDays(-1).ToUnixTimeMilliseconds()),
    ];
}
