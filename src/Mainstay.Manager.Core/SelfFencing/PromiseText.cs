namespace Mainstay.Manager.Core;

/// <summary>What users read about promises that have ended or cannot be kept. Each text says how its wait ends.</summary>
internal static class PromiseText
{
    /// <summary>Why a wait for a reset proves nothing in a partition whose managers may have missed a withdrawal.</summary>
    public static Message TooFewManagers { get; } = Message.Of(
        "watchdog-too-few-managers",
        "too few managers run to know whether the node has closed its watchdog. Start the cluster on the other nodes");

    /// <summary>What the status says of a node that cannot yet rely on its longer promise.</summary>
    public static Message EarlierTimesApply { get; } = Message.Of(
        "watchdog-earlier-times", "its earlier times still apply until the absent nodes are back or removed");

    /// <summary>Why a node promises nothing.</summary>
    public static Message Obstacle(WatchdogPromise promise) =>
        SelfFencing.ReasonOf(promise) ?? Message.Of("event-watchdog-absent", "it has none");

    public static Message Closed(string node) => Message.Of(
        "watchdog-closed-with-services",
        $"the cluster was stopped on {node:node} while services ran there. {WayOut(node):remedy}");

    public static Message Unheard(string node, string holder) => Message.Of(
        "watchdog-unheard-since-stop",
        $"{node:node} had unmanaged services when {holder:holder} stopped, and may have closed its watchdog since. {WayOut(node):remedy}");

    public static Message NoReset(Message reason) =>
        Message.Of("fence-reason-watchdog-withdrawn", $"No watchdog resets the node: {reason:reason}");

    public static Message StopWaits(IEnumerable<string> holders) => Message.Of(
        "watchdog-holds-stop",
        $"This node cannot stop while it leaves services running, because absent nodes count on its watchdog: "
        + $"{Message.Join(ListStyle.Commas, holders):nodes}. Start the cluster there, or let the cluster stop the services, "
        + $"for example by ending the maintenance");

    public static Message StartRefused(IEnumerable<string> holders) => Message.Of(
        "watchdog-refuses-start",
        $"The watchdog is missing or slower than absent nodes expect: {Message.Join(ListStyle.Commas, holders):nodes}. "
        + $"Restore it, or start or remove those nodes");

    private static Message WayOut(string node) => Message.Of(
        "watchdog-withdrawn-remedy",
        $"Run 'mainstay cluster start {node:node}', or switch that host off and run 'mainstay stonith confirm {node:_}'");
}
