namespace Mainstay.Cli.Commands.Crm.Configure;

/// <summary>What crm does about the findings of the checks (spec/crmsh.md section 6).</summary>
internal static class CrmPolicy
{
    // What crmsh accepts is a warning here. Its errors can all be forced, by the rules of 'commit'.
    private static readonly CheckPolicy s_commit = (CheckPolicy.Strict with { RepeatsOldFindings = true })
        .WarningsOnly()
        .With(Treatment.Warning, "fence-operation-unused")
        .With(Treatment.Error, "agent-not-installed", "unit-unchecked", "template-not-found")
        .With(Treatment.Error, "address-malformed", "address-off-network")
        .With(Treatment.Error, "planning-pattern", "address-of-node", "address-claimed-twice")
        .With(Treatment.Error, "parameter-missing", "parameter-unknown", "parameter-not-unique", "parameter-too-long")
        .With(Treatment.Error, "property-value-invalid", "setting-value-invalid", "role-needs-promotable")
        .With(Treatment.Error, "operation-option-misspelt");

    // Scripts for crmsh have operations and dates without effect, so only --strict refuses them.
    private static readonly string[] s_withoutEffect =
    [
        "operation-duplicate", "operation-value-invalid", "operation-cannot-recur", "interval-origin-invalid",
        "on-fail-ignored-for-stop", "on-fail-demote-ignored", "date-invalid", "date-range-reversed",
        "date-spec-invalid", "date-spec-too-wide",
    ];

    /// <summary>For the commands that crmsh does not check, such as <c>resource param</c>.</summary>
    public static CheckPolicy Unchecked { get; } = CheckPolicy.Strict.WarningsOnly().With(
        Treatment.Silent, "timeout-below-advice");

    /// <summary>For <c>commit</c> and <c>verify</c>.</summary>
    public static CheckPolicy OfCommit(CrmShell shell)
    {
        var policy = shell.IsStrict ? s_commit.With(Treatment.Error, s_withoutEffect) : s_commit;
        return shell.Settings.IsOn("ignore_missing_metadata")
            ? policy.With(Treatment.Silent, "agent-not-installed", "unit-unchecked")
            : policy;
    }
}
