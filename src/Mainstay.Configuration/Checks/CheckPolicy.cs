using System.Collections.Immutable;

namespace Mainstay.Configuration.Checks;

/// <summary>A table that gives the code of each finding a <see cref="Treatment"/>. Each tool has one.</summary>
public sealed record CheckPolicy
{
    private static readonly string[] s_errors = ["template-not-found", "resource-not-found"];

    private static readonly string[] s_forceable =
    [
        "agent-not-installed", "agent-not-promotable",
        "parameter-missing", "parameter-unknown", "parameter-empty", "parameter-too-long", "parameter-not-unique",
        "parameter-group-not-unique", "inherited-value-not-unique", "fence-parameter-missing", "fence-action-set",
        "operation-unknown", "operation-option-unknown", "operation-option-misspelt",
        "property-unknown", "property-value-invalid", "property-overridden", "cluster-name-read-only",
        "setting-value-invalid", "role-needs-promotable", "constraint-inside-clone", "constraint-node-unknown",
        "level-node-unknown", "level-device-not-found", "level-device-not-fencing",
        "clone-option-unsupported", "utilization-not-integer", "utilization-out-of-range",
        "operation-duplicate", "operation-value-invalid", "date-invalid", "date-range-reversed", "date-spec-invalid",
        "node-not-found", "planning-pattern", "service-address-cloned", "address-claimed-twice", "address-of-node",
        "address-malformed", "address-off-network",
    ];

    private static readonly string[] s_warnings =
    [
        "value-partly-read", "value-without-effect", "value-carriage-return", "value-outer-space", "value-equals-sign",
        "parameter-inside-value", "promoted-max-too-large", "rule-attribute-misspelt", "date-spec-never",
        "fence-node-misspelt", "fence-map-invalid", "fence-action-misspelt", "level-pattern-invalid", "level-duplicate",
        "fence-map-swapped", "stop-timeout-tiny", "quorum-policy-unsafe",
        "order-loop", "colocation-with-itself", "constraint-needs-promotable", "constraint-duplicate",
        "acl-xpath-invalid", "shared-setting-changed", "claimed-twice", "address-cloned", "check-misses-address",
        "value-overridden", "value-dormant", "setting-inherited", "switch-without-effect",
        "unit-unchecked", "parameter-value-invalid", "password-empty", "alert-program-missing",
        "operation-cannot-recur", "monitor-not-recurring", "timeout-below-advice", "interval-origin-invalid",
        "on-fail-ignored-for-stop", "on-fail-demote-ignored",
        "meta-unknown", "setting-misspelt", "node-attribute-value-invalid", "property-read-only",
        "rule-node-unknown", "constraint-inside-group", "score-misspelt", "operation-repeated", "date-spec-too-wide",
    ];

    private static readonly string[] s_silent = ["fence-operation-unused"];

    private CheckPolicy(ImmutableDictionary<string, Treatment> table) => Table = table;

    /// <summary>The policy of Mainstay's own interfaces. It lists every code that the checks report.</summary>
    public static CheckPolicy Strict { get; } = new(ImmutableDictionary.CreateRange(
        StringComparer.Ordinal,
        [
            .. Rows(Treatment.Error, s_errors),
            .. Rows(Treatment.Forceable, s_forceable),
            .. Rows(Treatment.Warning, s_warnings),
            .. Rows(Treatment.Silent, s_silent),
        ]));

    /// <summary>
    /// Whether a changed object is reported with the findings that it had before the change. In a set of properties or
    /// defaults they are only warnings, because its settings have nothing to do with each other.
    /// </summary>
    public bool RepeatsOldFindings { get; init; }

    /// <summary>Whether a resource that joins an unchanged clone and does not fit it gets only a warning.</summary>
    public bool ToleratesCloneMembers { get; init; }

    /// <summary>The treatment of each code.</summary>
    public ImmutableDictionary<string, Treatment> Table { get; private init; }

    /// <summary>The same policy with another treatment of some codes.</summary>
    /// <exception cref="ArgumentException">No check reports one of the codes.</exception>
    public CheckPolicy With(Treatment treatment, params string[] codes)
    {
        if (Array.Find(codes, code => !Table.ContainsKey(code)) is { } unknown)
        {
            throw new ArgumentException($"no check reports '{unknown}'", nameof(codes));
        }

        return this with { Table = Table.SetItems(Rows(treatment, codes)) };
    }

    /// <summary>The same policy for a caller who forces the change.</summary>
    public CheckPolicy Forced() => With(Treatment.Warning, CodesOf(Treatment.Forceable));

    /// <summary>The same policy, but no finding refuses the change.</summary>
    public CheckPolicy WarningsOnly() => Forced().With(Treatment.Warning, CodesOf(Treatment.Error));

    /// <summary>Gives findings their severities, and drops the silent ones.</summary>
    public IEnumerable<Report> Judge(IEnumerable<Report> findings)
    {
        foreach (var finding in findings)
        {
            var error = finding with { Severity = ReportSeverity.Error };
            switch (Table.GetValueOrDefault(finding.Code, Treatment.Warning))
            {
                case Treatment.Error: yield return error; break;
                case Treatment.Forceable: yield return error.AsForceable(); break;
                case Treatment.Warning: yield return finding.AsWarning(); break;
            }
        }
    }

    private static IEnumerable<KeyValuePair<string, Treatment>> Rows(Treatment treatment, string[] codes) =>
        codes.Select(code => KeyValuePair.Create(code, treatment));

    private string[] CodesOf(Treatment treatment) =>
        [.. Table.Where(row => row.Value == treatment).Select(row => row.Key)];
}
