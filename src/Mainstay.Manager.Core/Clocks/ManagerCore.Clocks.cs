namespace Mainstay.Manager.Core;

/// <content>Keeps wall clocks out of decisions. They differ between the members, and may step in either direction.</content>
public sealed partial class ManagerCore
{
    private readonly FailureAges _failureAges = new();
    private readonly EventAges _eventAges = new();

    /// <summary>Starts to measure the age of the failures and events that a command has added to the state.</summary>
    private void NoteTimes(Command command, ReplicatedState state)
    {
        switch (command)
        {
            case ResultCommand result:
                NoteResultTime(result, state);
                break;
            case ConnectionResultCommand { Result: var result }:
                NoteResultTime(result, state);
                if (state.FindRemote(result.ResourceId) is { Remote.Leave: { } leave } left && leave.Position == state.Data.Position)
                {
                    _eventAges.Note(AgedEvent.Left, left.Name, leave.Seconds, _now);
                }

                break;
            case QuorumCommand:
                foreach (var node in state.RemoteNodes.Where(node => node.Remote!.OwnerLostAt == command.Seconds))
                {
                    _eventAges.Note(AgedEvent.OwnerLost, node.Name, command.Seconds, _now);
                }

                break;
            case AttributeCommand { Change: { Name: HandOverNotice.Attribute } change }:
                HandOverNotice.Note(state.FindNode(change.Node), _eventAges, _now);
                break;
            default:
                break;
        }
    }

    private void NoteResultTime(ResultCommand result, ReplicatedState state)
    {
        _failureAges.Note(result, _now.MonotonicMs);
        if (result.NodeId != _identity.NodeId) return;
        var shared = state.Data.Nodes.GetValueOrDefault(result.NodeId)?.History.GetValueOrDefault(result.ResourceId);
        ResultOrder.CopyTimes(shared, _executor.History.GetValueOrDefault(result.ResourceId));
    }

    /// <summary>
    /// Returns an unlimited tolerance if the last fencing is recent enough, and 0 if it is too old. This member
    /// decides, because the state would compare the dates of two different clocks.
    /// </summary>
    private int ToleranceOf(FenceNode request)
    {
        if (request.ToleranceMs <= 0) return 0;
        var last = _state?.Data.FencingHistory.FindLast(entry =>
            entry.State == "success"
            && entry.Action == request.Action
            && entry.Target.Equals(request.Target, StringComparison.OrdinalIgnoreCase));
        if (last is null) return request.ToleranceMs;
        var age = _eventAges.SecondsSince(AgedEvent.Fenced, last.Target, last.Completed, _now);
        return age >= 0 && age <= request.ToleranceMs / 1000 ? int.MaxValue : 0;
    }

    /// <summary>
    /// The time of a new connection, on the clock that has dated the loss of the last owner. The state compares the difference
    /// with the daemon's uptime to see whether the node's attributes still hold.
    /// </summary>
    private long ConnectionTimeMs(string name)
    {
        if (_state?.FindRemote(name) is not { Remote.OwnerLostAt: { } lostAt } node) return _now.WallMs;
        return (lostAt + _eventAges.SecondsSince(AgedEvent.OwnerLost, node.Name, lostAt, _now)) * 1000;
    }
}
