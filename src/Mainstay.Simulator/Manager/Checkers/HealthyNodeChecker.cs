namespace Mainstay.Simulator.Manager.Checkers;

/// <summary>
/// HEALTHY-1: a node that is healthy and in the quorate partition is never reset or fenced. A node is healthy while its host, ring
/// daemon and manager work, its resources can be stopped, and the managers that hang in its partition are too few to cost it the
/// majority. One that has been stopped in order is not reset either. <see cref="MemberTroubles"/> knows which nodes are unwell.
/// </summary>
internal sealed class HealthyNodeChecker : ManagerChecker
{
    private MemberTroubles _members = null!;

    /// <summary>False where NEED-1 judges the same events, and counts their excuses.</summary>
    public bool CountsExcuses { get; init; } = true;

    public override void Resetting(SimHost node)
    {
        if (node is SimNode member) Check(_members.GroundsToReset(member), member, "reset");
    }

    public override void Switching(SimHost target)
    {
        if (target is SimNode member) Check(_members.GroundsToFence(member), member, "fenced");
    }

    protected override void Joined() => _members = Cluster.Share<MemberTroubles>();

    private void Check(Grounds grounds, SimNode node, string fate)
    {
        var state = node is { IsRunning: false, ExitCode: 0 } ? "stopped in order" : "healthy and has quorum";
        if (CountsExcuses || !grounds.Exist) Judge(grounds, "HEALTHY-1", $"{node.Name} is {fate} although it is {state}");
    }
}
