namespace Mainstay.Operations.Takeover;

/// <summary>The systemd units of a stack.</summary>
internal sealed record StackUnits(string Ring, string Manager, string Device, string Agent)
{
    public static StackUnits OfPacemaker { get; } = new("corosync", "pacemaker", "corosync-qdevice", "pcsd");

    public static StackUnits OfMainstay { get; } =
        new("mainstay-ring", "mainstay-manager", "mainstay-qdevice", "mainstay-node");

    /// <summary>All units, in an order in which they can be stopped.</summary>
    public string[] All => [Agent, Manager, Device, Ring];

    public static StackUnits Of(ClusterStack stack) => stack == ClusterStack.Mainstay ? OfMainstay : OfPacemaker;

    /// <summary>The units that a change to a stack replaces.</summary>
    public static StackUnits ReplacedBy(ClusterStack stack) =>
        stack == ClusterStack.Mainstay ? OfPacemaker : OfMainstay;
}
