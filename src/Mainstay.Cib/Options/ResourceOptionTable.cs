namespace Mainstay.Cib;

/// <summary>What can be set of every resource and of every fence device (spec/cib-model.md, spec/fencing.md section 2).</summary>
public static class ResourceOptionTable
{
    /// <summary>
    /// The maximum number of instances of a clone, unless the cluster has more nodes. A higher number is a mistake, and
    /// each instance costs memory and time.
    /// </summary>
    public const int InstancesMax = 2_000;

    private static readonly string[] s_fenceActions = ["reboot", "off", "on", "list", "monitor", "status"];

    private static readonly string[] s_otherMeta =
    [
        "description", "provides", "restart-type", "interval-origin", "remote-node", "remote-addr", "remote-port",
        "remote-connect-timeout", "remote-allow-migrate", "notify", "container", ProtectedUnits.HeldMeta,
        "mainstay-files", "mainstay-node-files", "mainstay-local-data", "mainstay-synced", "mainstay-unsafe-tables",
    ];

    private static readonly string[] s_otherCollectiveMeta =
        ["master-max", "master-node-max", "collocated", ProtectedUnits.ExcludedMeta];

    /// <summary>Meta-attributes of primitives.</summary>
    public static IEnumerable<ClusterOption> Meta { get; } =
    [
        new("priority", ClusterOptionType.Score, "0"),
        new("critical", ClusterOptionType.Boolean, "true"),
        new("target-role", ClusterOptionType.Choice, "Started", Choices: ["Stopped", "Started", "Unpromoted", "Promoted"]),
        new("is-managed", ClusterOptionType.Boolean, "true"),
        new("maintenance", ClusterOptionType.Boolean, "false"),
        new("resource-stickiness", ClusterOptionType.Score, null),
        new("requires", ClusterOptionType.Choice, null, Choices: ["nothing", "quorum", "fencing", "unfencing"]),
        new("migration-threshold", ClusterOptionType.Score, "INFINITY"),
        new("failure-timeout", ClusterOptionType.Duration, "0"),
        new("multiple-active", ClusterOptionType.Choice, "stop_start", Choices: ["block", "stop_only", "stop_start", "stop_unexpected"]),
        new("allow-migrate", ClusterOptionType.Boolean, null),
        new("allow-unhealthy-nodes", ClusterOptionType.Boolean, "false"),
        new("container-attribute-target", ClusterOptionType.Text, null),
    ];

    /// <summary>Meta-attributes of clones and groups.</summary>
    public static IEnumerable<ClusterOption> Collective { get; } =
    [
        new("clone-max", ClusterOptionType.Integer, null, Minimum: 0),
        new("clone-min", ClusterOptionType.Integer, "0", Minimum: 0),
        new("clone-node-max", ClusterOptionType.Integer, "1", Minimum: 0),
        new("promoted-max", ClusterOptionType.Integer, "1", Minimum: 0),
        new("promoted-node-max", ClusterOptionType.Integer, "1", Minimum: 0),
        new("globally-unique", ClusterOptionType.Boolean, null),
        new("interleave", ClusterOptionType.Boolean, "false"),
        new("notify", ClusterOptionType.Boolean, "false"),
        new("ordered", ClusterOptionType.Boolean, null),
        new("promotable", ClusterOptionType.Boolean, "false"),
    ];

    /// <summary>Settings of operations.</summary>
    public static IEnumerable<ClusterOption> Operation { get; } =
    [
        new("interval", ClusterOptionType.Duration, "0"),
        new("timeout", ClusterOptionType.Duration, "20s"),
        new("start-delay", ClusterOptionType.Duration, "0"),
        new("enabled", ClusterOptionType.Boolean, "true"),
        new("record-pending", ClusterOptionType.Boolean, "true"),
        new(
            "on-fail",
            ClusterOptionType.Choice,
            null,
            Choices: ["ignore", "block", "demote", "stop", "restart", "standby", "fence", "restart-container", "migrate", "nothing"]),
    ];

    /// <summary>The attributes that an <c>op</c> element may have.</summary>
    public static IReadOnlyList<string> OperationNames { get; } =
    [
        "description", "enabled", "id", "interval", "interval-origin", "name", "on-fail", "record-pending", "role",
        "start-delay", "timeout",
    ];

    /// <summary>
    /// All meta-attributes that mean something to the cluster, also those without a rule for their values.
    /// </summary>
    /// <param name="isCollective">Those of clones and groups too.</param>
    public static IEnumerable<string> MetaNames(bool isCollective)
    {
        var names = Meta.Select(option => option.Name).Concat(s_otherMeta);
        return isCollective
            ? names.Concat(Collective.Select(option => option.Name)).Concat(s_otherCollectiveMeta)
            : names;
    }

    /// <summary>Parameters that the cluster itself reads of a fence device.</summary>
    /// <param name="all">Those for unusual agents too.</param>
    public static IEnumerable<ClusterOption> Fencing(bool all)
    {
        ClusterOption[] usual =
        [
            new("pcmk_host_map", ClusterOptionType.Text, null),
            new("pcmk_host_list", ClusterOptionType.Text, null),
            new("pcmk_host_check", ClusterOptionType.Choice, null, Choices: ["dynamic-list", "static-list", "status", "none"]),
            new("pcmk_delay_max", ClusterOptionType.Duration, "0s"),
            new("pcmk_delay_base", ClusterOptionType.Text, "0s"),
            new("pcmk_action_limit", ClusterOptionType.Integer, "1"),
        ];
        return !all ? usual :
        [
            new("pcmk_host_argument", ClusterOptionType.Text, null),
            .. usual,
            .. s_fenceActions.SelectMany(action => new ClusterOption[]
            {
                new($"pcmk_{action}_action", ClusterOptionType.Text, action),
                new($"pcmk_{action}_timeout", ClusterOptionType.Duration, "60s"),
                new($"pcmk_{action}_retries", ClusterOptionType.Integer, "2"),
            }),
        ];
    }
}
