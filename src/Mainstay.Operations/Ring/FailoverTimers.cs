using Mainstay.Manager.Core;
using Mainstay.Totem;

namespace Mainstay.Operations.Ring;

/// <summary>The settings that decide how long a failover takes. All times are milliseconds.</summary>
public sealed record FailoverTimers
{
    /// <summary>Corosync's default for <c>quorum.device.timeout</c>.</summary>
    public const long DefaultDeviceTimeoutMs = 10_000;

    /// <summary>Corosync's default for <c>quorum.device.sync_timeout</c>.</summary>
    public const long DefaultSyncTimeoutMs = 30_000;

    /// <summary>A device's heartbeat is four fifths of its timeout, and an arbiter accepts none below a second.</summary>
    private const long LeastDeviceTimeoutMs = 1250;

    /// <summary>The token timeout, and the keys of <c>totem</c> that follow from it unless the file sets them.</summary>
    internal static readonly string[] RingKeys =
        ["token", "token_coefficient", "token_retransmit", "token_retransmits_before_loss_const", "hold", "consensus"];

    /// <summary>The pause of a host that the ring tolerates.</summary>
    public required long PauseMs { get; init; }

    /// <summary>The longest time until the ring gives up a failed host.</summary>
    public required long DetectionMs { get; init; }

    /// <summary>The token timeout, with the share of each node.</summary>
    public required long TokenMs { get; init; }

    /// <summary>The consensus timeout.</summary>
    public required long ConsensusMs { get; init; }

    /// <summary><c>quorum.device.timeout</c>; 0 without a device.</summary>
    public required long DeviceTimeoutMs { get; init; }

    /// <summary><c>quorum.device.sync_timeout</c>; 0 without a device.</summary>
    public required long DeviceSyncTimeoutMs { get; init; }

    /// <summary>How long one of two nodes waits before it fences the other.</summary>
    public required long TwoNodeDelayMs { get; init; }

    /// <summary>The arbiter gives up a node that has been silent for one and a half heartbeats.</summary>
    internal long ArbiterWaitMs => DeviceTimeoutMs == 0 ? 0 : Math.Max(DeviceTimeoutMs, LeastDeviceTimeoutMs) * 6 / 5;

    /// <summary>The timers with which a ring of Mainstay nodes, and its quorum device, tolerate a pause.</summary>
    internal static FailoverTimers ForPause(long pauseMs, int nodes, bool hasDevice, long twoNodeDelayMs)
    {
        var settings = new TotemSettings { Token = (uint)pauseMs };
        var ring = TotemOptions.TryCreate(settings, nodes, isKnet: true, [])!.WithPatience(TimeSpan.FromMilliseconds(pauseMs));
        var deviceTimeoutMs = hasDevice ? Math.Max(LeastDeviceTimeoutMs, pauseMs * 5 / 4) : 0;
        return new FailoverTimers
        {
            PauseMs = pauseMs,
            DetectionMs = pauseMs + (long)ring.LateAfter.TotalMilliseconds,
            TokenMs = (long)ring.Token.TotalMilliseconds,
            ConsensusMs = (long)ring.Consensus.TotalMilliseconds,
            DeviceTimeoutMs = deviceTimeoutMs,
            DeviceSyncTimeoutMs = deviceTimeoutMs * DefaultSyncTimeoutMs / DefaultDeviceTimeoutMs,
            TwoNodeDelayMs = twoNodeDelayMs,
        };
    }

    /// <summary>Removes a goal, and all settings that a goal derives.</summary>
    internal static void Reset(CorosyncConf conf)
    {
        foreach (var key in RingKeys) conf.Require("totem").Set(key, null);
        conf.Device?.Set("timeout", null);
        conf.Device?.Set("sync_timeout", null);
        conf.Find("mainstay")?.Set("failover_goal", null);
        conf.Find("mainstay")?.Set("two_node_delay", null);
        conf.Sections.RemoveAll(section => section is { Name: "mainstay", Keys: [], Sections: [] });
    }

    /// <summary>Writes these timers, and the goal from which they were derived.</summary>
    internal void WriteTo(CorosyncConf conf, long goalMs)
    {
        Reset(conf);
        conf.Require("totem").Set("token", $"{PauseMs}");
        conf.Device?.Set("timeout", $"{DeviceTimeoutMs}");
        conf.Device?.Set("sync_timeout", $"{DeviceSyncTimeoutMs}");
        conf.Require("mainstay").Set("failover_goal", $"{goalMs}");
        if (TwoNodeDelayMs != TwoNodeDelay.DelayMs) conf.Require("mainstay").Set("two_node_delay", $"{TwoNodeDelayMs}");
    }

    internal RingTimings ToRingTimings() => new(TokenMs, ConsensusMs, DeviceTimeoutMs, DeviceSyncTimeoutMs);
}
