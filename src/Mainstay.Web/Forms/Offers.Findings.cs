namespace Mainstay.Web.Forms;

/// <summary>Why a finding has no button.</summary>
public enum MissingButton
{
    /// <summary>The cause lies on a host, outside the cluster's configuration.</summary>
    NeedsHost,

    /// <summary>The command needs a value or a decision that only its reader can supply.</summary>
    NeedsDecision,
}

/// <summary>The buttons for the findings and for the ways out of an emergency.</summary>
public sealed partial class Offers
{
    private static readonly string[] s_needHost =
    [
        "address-conflict", "agent-differs", "agent-missing", "alert-unusable", "certificate-problem", "clock-differs", "daemon-outdated",
        "disk-hangs", "disk-low", "disk-read-only", "dlm-cannot-fence", "inodes-low", "not-enabled", "planning-slow", "readiness-unknown",
        "revisions-damaged", "sbd-disk-unreadable", "sbd-needs-disks", "sbd-not-watching", "sbd-timeout-too-short", "secret-differs",
        "secret-missing", "secret-not-copied", "service-not-ready", "service-outside-cluster", "service-starts-at-boot", "socket-missing",
        "standby-differs", "storage-fails", "ticket-expired", "would-not-rejoin",
        "service-certificate-expires", "next-kernel-lacks-drbd", "volume-copy-at-risk",
    ];

    private static readonly string[] s_needDecision =
    [
        "changes-dropped", "failover-too-slow", "fence-race", "fencing-timeout-too-short", "heuristic-fences-alone", "pause-nearly-used",
        "protection-unfinished", "service-unordered", "two-node-delay-short",
    ];

    /// <summary>These end by themselves or with one act, so an acceptance would only hide them.</summary>
    private static readonly string[] s_passing =
    [
        "all-resources-stopped", "database-crashed", "database-electing", "database-waits", "maintenance-mode", "move-constraint",
        "node-held-out", "node-maintenance", "node-pending", "not-inspected", "not-joined", "operation-failed", "possible-copy",
        "restart-unfinished", "routine-stopped", "service-down", "service-unpromoted", "volume-electing", "volume-waits",
    ];

    /// <summary>The stated reason why a finding has no button; null if it should have one.</summary>
    public static MissingButton? WhyNoButton(string code)
    {
        if (s_needHost.Contains(code, StringComparer.Ordinal)) return MissingButton.NeedsHost;
        return s_needDecision.Contains(code, StringComparer.Ordinal) ? MissingButton.NeedsDecision : null;
    }

    /// <summary>The button for a way out; null if only its command can do it.</summary>
    public Offer? For(WayOut way) => way switch
    {
        { Step.Command: "database promote", Node: { } node } => FindDatabase(way.Resource) is { } database ? Promote(database, node) : null,
        { Step.Command: "volume promote", Node: { } node } => FindVolume(way.Resource) is { } volume ? Promote(volume, node) : null,
        { Step: { Command: "resource refresh" } step, Node: { } node } => ConfirmStopped(step, node),
        { Step: { } step } => For(step, way.Node ?? way.Resource),
        { Kind: WayOutKind.StartNode, Node: { } node } => Command(T("Start"), "cluster start", node),
        { Kind: WayOutKind.StartNode } => StartAll(),
        { Kind: WayOutKind.TestDevice, Resource: { } device } => TestDevice(device),
        { Kind: WayOutKind.EditDevice, Resource: { } device } =>
            Editor(T("Edit the device"), device, editors => editors.EditAsync(DefinitionKind.FenceDevice, device)),
        { Kind: WayOutKind.AddDevice } => AddDevice(),
        { Kind: WayOutKind.ConfirmOff, Node: { } node } => ConfirmOff(node),
        { Kind: WayOutKind.ContinueWithoutQuorum } => ContinueWithoutQuorum(),
        { Kind: WayOutKind.CleanUp, Resource: { } resource } => CleanUp(resource, way.IsDangerous),
        { Kind: WayOutKind.Explain, Resource: { } resource } => Explain("resources", resource),
        { Kind: WayOutKind.Explain, Node: { } node } => Explain("nodes", node),
        _ => State.Health?.Findings.Where(finding => finding.Command == way.Command).Select(For).FirstOrDefault(),
    };

    /// <summary>The button that fixes a finding, or that looks for its cause; null if only its command can.</summary>
    public Offer? For(HealthFinding finding)
    {
        var offer = finding.Step is { } step
            ? For(step, finding.Resource)
            : ForService(finding) ?? ForDatabase(finding) ?? ForVolume(finding)
                ?? ForNode(finding) ?? ForFencing(finding) ?? ForCluster(finding);

        // The dialog still warns. A red button beside a mere notice would only alarm.
        return offer is not null && finding.Severity == HealthSeverity.Notice ? offer with { IsDangerous = false } : offer;
    }

    /// <summary>Accepts a finding, or ends its acceptance; null for a finding that nobody has to live with.</summary>
    public Offer? Acceptance(HealthFinding finding)
    {
        var subject = visitor.Words.Of(finding.Summary);
        if (finding.Accepted is not null)
        {
            var form = ChangeForm.Of(T("End the acceptance"), ChangeStep.Of("health unaccept", finding.Key));
            return Form(form.Title, subject, ApiScopes.Configure, form);
        }

        if (finding.Severity is not (HealthSeverity.Warning or HealthSeverity.Unknown)) return null;
        if (s_passing.Contains(finding.Code, StringComparer.Ordinal)) return null;
        return Form(T("Accept"), subject, ApiScopes.Configure, new SettingForms(visitor.Words, State).Accept(finding));
    }

    /// <summary>The button for a command that the cluster has spelled out.</summary>
    private Offer For(ChangeStep step, string? subject)
    {
        var (text, scope) = step switch
        {
            { Command: "database status" or "volume status" } => (T("Show the copies"), ApiScopes.Read),
            { Command: "cluster verify" } => (T("Check the configuration"), ApiScopes.Configure),
            { Command: "cluster start" } => (T("Start"), ApiScopes.Operate),
            { Command: "node unstandby" } => (T("End standby"), ApiScopes.Operate),
            { Command: "node unmaintenance" } => (T("End maintenance"), ApiScopes.Operate),
            { Command: "resource manage" } => (T("Manage"), ApiScopes.Operate),
            { Command: "stonith enable" } => (T("Start the fence device"), ApiScopes.Configure),
            { Command: "resource enable" } => (T("Start"), ApiScopes.Operate),
            { Command: "resource clear" } => (T("Clear moves"), ApiScopes.Operate),
            { Arguments: [.., "maintenance-mode=false" or "maintenance="] } => (T("End maintenance"), ApiScopes.Configure),
            { Arguments: ["stop-all-resources=false"] } => (T("Start the services"), ApiScopes.Configure),
            { Arguments: ["migration-threshold=3", ..] } => (T("Set a failure threshold"), ApiScopes.Configure),
            _ => (T("Correct the setting"), ApiScopes.Configure),
        };
        if (step.Command is "database status" or "volume status" or "cluster verify") return Query(text, subject, scope, step);
        if (step.Command == "cluster start") subject = step.Arguments?[0];
        return Form(text, subject, scope, ChangeForm.Of(subject is null ? text : $"{text}: {subject}", step));
    }

    private Offer? ForService(HealthFinding finding) => finding switch
    {
        { Resource: null } => null,
        { Code: "operation-failed" or "resource-blocked" } or { Code: "service-down", Evidence.Count: > 0 } => CleanUp(finding.Resource),
        { Code: "service-down" or "service-unpromoted" or "ticket-elsewhere" or "runs-twice" or "possible-copy" } =>
            Explain("resources", finding.Resource),
        { Code: "move-constraint" } => Command(T("Clear moves"), "resource clear", finding.Resource),
        { Code: "files-differ" or "files-unproven" or "files-refused" } => SyncFiles(finding.Resource),
        { Code: "files-unknown", Node: null } =>
            Form(T("Name its files"), finding.Resource, ApiScopes.Hosts, Files.Sync(finding.Resource, asksForPaths: true)),
        { Code: "files-unknown" } => SyncFiles(finding.Resource),
        { Code: "local-data" } =>
            Form(T("Allow local data"), finding.Resource, ApiScopes.Configure, Files.AllowLocalData(finding.Resource)),
        { Code: "service-unwatched" } when finding.Command?.Split(' ') is ["mainstay", "protect", var unit] => Form(
            T("Protect the service"),
            finding.Resource,
            ApiScopes.Hosts,
            new GuidedForms(visitor.Words, State).Protect().With(("units", unit.Trim('\'')))),
        { Code: "service-unmonitored" or "service-unwatched" or "timeout-too-short" or "claimed-twice" }
            or { Code: "database-parameter" or "volume-parameter" } =>
            Editor(T("Edit"), finding.Resource, editors => editors.EditAsync(DefinitionKind.Resource, finding.Resource)),
        _ => null,
    };

    private Offer? ForNode(HealthFinding finding) => finding switch
    {
        { Node: null } => null,
        { Code: "node-offline" or "node-pending" } when Find(finding.Node) is { IsRemote: false } =>
            Command(T("Start"), "cluster start", finding.Node),
        { Code: "cluster-down" } => Command(T("Start"), "cluster start", finding.Node),
        { Code: "node-offline" or "node-pending" or "node-unclean" } => Explain("nodes", finding.Node),
        { Code: "node-standby" } => Command(T("End standby"), "node unstandby", finding.Node),
        { Code: "node-maintenance" } => Command(T("End maintenance"), "node unmaintenance", finding.Node),
        { Code: "node-quarantined" } =>
            Command(T("End the quarantine"), "stonith history cleanup", finding.Node, ApiScopes.Fence, isDangerous: true),
        { Code: "not-enabled", Severity: HealthSeverity.Warning } =>
            Command(T("Start at boot"), "cluster enable", finding.Node, ApiScopes.Hosts),
        { Area: HealthArea.Resilience } => WhatIfLost(finding.Node),
        _ => null,
    };

    private Offer? ForFencing(HealthFinding finding) => finding switch
    {
        { Code: "fencing-fails", Node: { } node } => ConfirmOff(node) ?? Visit(T("Show the fencing"), "fencing"),
        { Code: "no-fence-device" or "fencing-off" or "node-unfenceable" } => AddDevice(),
        { Code: "fence-password-exposed", Resource: { } device } =>
            Editor(T("Edit the device"), device, editors => editors.EditAsync(DefinitionKind.FenceDevice, device)),
        { Code: "fence-device-fails", Resource: { } device } => TestDevice(device),
        { Code: "fencing-unknown" } => Query(T("Check the devices"), null, ApiScopes.Fence, ChangeStep.Of("health check-devices")),
        { Code: "fencing-unproven" } when HasUnprovenMember() => Drill(node: null),
        { Code: "fencing-proof-old" or "drill-failed" or "last-fencing-failed" } => Drill(finding.Node),
        { Code: "fencing-unproven" or "node-fails-often" } => Visit(T("Show the fencing"), "fencing"),
        _ => null,
    };

    private Offer? ForCluster(HealthFinding finding) => finding.Code switch
    {
        "no-quorum" => StartAll(),
        "no-stickiness" => Command(T("Set a default stickiness"), "resource defaults update", "resource-stickiness=1", ApiScopes.Configure),
        "not-enabled" when finding.Node is null => OnAllNodes(T("Start at boot"), "cluster enable", ApiScopes.Hosts),
        "planning-fails" => For(ChangeStep.Of("cluster verify").With("full"), subject: null),
        "host-unchecked" or "ring-files-differ" or "check-failed" =>
            Query(T("Check the hosts"), null, ApiScopes.Hosts, ChangeStep.Of("doctor")),
        "not-inspected" or "loss-unknown" => Query(T("Check now"), null, ApiScopes.Read, ChangeStep.Of("health")),
        "link-down" or "node-outside-ring" or "node-held-out" or "not-joined" or "ring-unknown" or "device-vote-missing" =>
            Visit(T("Show the network"), "network"),
        "routine-stopped" or "routine-driver-dead" or "version-differs" => Visit(T("Show rolling work"), "routines"),
        "tells-nobody" => Form(T("Add a notification"), null, ApiScopes.Hosts, NotificationForms.Add(visitor.Words)),
        "notification-fails" =>
            Form(T("Send a test"), finding.Subject, ApiScopes.Operate, NotificationForms.Test(visitor.Words, finding.Subject)),
        "alert-fails" or "rollback-overdue" or "mirror-degraded" => ShowLogs(),
        _ => null,
    };

    private Offer ConfirmStopped(ChangeStep step, string node)
    {
        var form = ChangeForm.Dangerous(T("Confirm that it has stopped"), step) with
        {
            Warning = T("If the service still runs on {0}, it will run twice.", node),
            NamesToType = _ => [node],
        };
        return Form(form.Title, node, ApiScopes.Operate, form);
    }

    private Offer StartAll() => OnAllNodes(T("Start all nodes"), "cluster start", ApiScopes.Operate);

    private Offer ShowLogs() => Visit(T("Show the logs"), "logs");

    private Offer Visit(string text, string page) => new(text, null, ApiScopes.Read, () => visitor.VisitAsync(page));
}
