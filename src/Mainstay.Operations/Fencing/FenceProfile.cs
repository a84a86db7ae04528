namespace Mainstay.Operations.Fencing;

/// <summary>A parameter that a new device gets, unless it has that parameter or one of its alternatives.</summary>
internal sealed record FenceDefault(string Name, string Value, params string[] Alternatives);

/// <summary>The time that a cloud needs for a stop and a start.</summary>
/// <param name="Advised">What the published guides for that cloud set.</param>
/// <param name="Least">Twice the default of the agent's <c>power_timeout</c>.</param>
internal sealed record CloudTimeout(TimeSpan Advised, TimeSpan Least);

/// <summary>What the real devices of a fence agent need, and its meta-data does not say.</summary>
internal sealed record FenceProfile
{
    // Today's boards refuse the older protocol, which is the agent's default and can send the password in clear text.
    private static readonly FenceDefault s_lanPlus = new("lanplus", "1");

    private static readonly FenceProfile s_other = new()
    {
        Asked = ["username", "community", "region", "access_key", "secret_key", "auth_url"],
        Defaults = [s_lanPlus],
    };

    private static readonly Dictionary<string, FenceProfile> s_byAgent = new(StringComparer.Ordinal)
    {
        ["fence_ipmilan"] = new() { Defaults = [s_lanPlus] },
        ["fence_redfish"] = new(),
        ["fence_virsh"] = new(),
        ["fence_vbox"] = new(),
        ["fence_pve"] = new() { Defaults = [new("pve_node_auto", "1", "pve_node", "nodename")], Place = ["pve_node", "vmtype"] },
        ["fence_vmware_rest"] = new() { UsesHttpByDefault = true },
        ["fence_vmware_soap"] = new() { UsesHttpByDefault = true },
        ["fence_vmware_vcloud"] = new() { UsesHttpByDefault = true },
        ["fence_rhevm"] = new() { UsesHttpByDefault = true },
        ["fence_cisco_ucs"] = new() { UsesHttpByDefault = true },
        ["fence_skalar"] = new() { UsesHttpByDefault = true },
        ["fence_xenapi"] = new() { Url = "session_url", Place = ["session_url"] },
        ["fence_openstack"] = new()
        {
            Asked = ["username", "auth_url", "project_name"],
            Url = "auth_url",
            Place = ["auth_url", "project_name", "cloud", "openrc"],
            Timeout = Seconds(advised: 480, least: 120),
        },
        ["fence_aws"] = new()
        {
            Asked = ["region", "access_key", "secret_key"],
            Place = ["region"],
            Timeout = Seconds(advised: 480, least: 120),
        },
        ["fence_azure_arm"] = new()
        {
            Asked = ["username", "resourceGroup", "tenantId", "subscriptionId"],
            Place = ["resourceGroup", "subscriptionId"],
            Timeout = Seconds(advised: 900, least: 300),
        },
        ["fence_gce"] = new()
        {
            Asked = ["zone", "project"],
            Place = ["zone", "project"],
            Timeout = Seconds(advised: 300, least: 120),
        },
        ["fence_aliyun"] = new()
        {
            Asked = ["region", "access_key", "secret_key"],
            Place = ["region"],
            Timeout = Seconds(advised: 480, least: 120),
        },
    };

    /// <summary>The parameters that the agent declares as optional, although few devices work without them.</summary>
    public IReadOnlyList<string> Asked { get; private init; } = ["username"];

    /// <summary>The settings of a new device.</summary>
    public IReadOnlyList<FenceDefault> Defaults { get; private init; } = [];

    /// <summary>The parameters that say, beside <c>ip</c>, where the machines are. Machines in another place need another device.</summary>
    public IReadOnlyList<string> Place { get; private init; } = [];

    /// <summary>Whether the agent logs in through plain HTTP unless a parameter switches TLS on.</summary>
    public bool UsesHttpByDefault { get; private init; }

    /// <summary>The parameter that has the URL of the login, whose scheme decides about TLS; or null.</summary>
    public string? Url { get; private init; }

    /// <summary>The time for a fencing; null unless the device is a cloud.</summary>
    public CloudTimeout? Timeout { get; private init; }

    /// <summary>The profile of an agent. An agent that the table lacks gets a general one.</summary>
    public static FenceProfile Of(string agent) => s_byAgent.GetValueOrDefault(agent, s_other);

    /// <summary>Whether the table has an agent.</summary>
    public static bool Knows(string agent) => s_byAgent.ContainsKey(agent);

    private static CloudTimeout Seconds(int advised, int least) => new(TimeSpan.FromSeconds(advised), TimeSpan.FromSeconds(least));
}
