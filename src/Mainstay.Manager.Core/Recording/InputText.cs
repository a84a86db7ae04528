using static Mainstay.Manager.Core.OutputText;

namespace Mainstay.Manager.Core;

/// <summary>A readable description of an input.</summary>
/// <param name="Text">The description.</param>
/// <param name="IsNews">Whether the input reports a cluster event, regardless of whether this node acts on it.</param>
public readonly record struct InputWords(string Text, bool IsNews);

/// <summary>
/// Describes the inputs of one core. Inputs must be passed in order, because fragmented messages are reassembled as in
/// the core.
/// </summary>
public sealed class InputText
{
    private readonly SortedDictionary<uint, string> _names = [];
    private readonly CommandCodec _codec = new();

    /// <summary>Creates an instance with the node list of the recorded core.</summary>
    public InputText(IEnumerable<ListedNode> nodes)
    {
        foreach (var node in nodes) _names[node.NodeId] = node.Name;
    }

    /// <summary>Describes the next input.</summary>
    public InputWords Describe(CoreInput input) => input switch
    {
        MessageInput message => Describe(message),
        MembershipInput change => new($"managers present: {List(change.Members)}{Change(change)}", IsNews: true),
        QuorumInput { Quorum: var quorum } => new(
            $"the ring has {(quorum.IsQuorate ? "quorum" : "no quorum")}: {List(quorum.Members)}, {Number(quorum.Votes)} of "
            + $"{Number(quorum.ExpectedVotes)} votes",
            IsNews: true),
        NodeListInput list => new($"the configured nodes are {string.Join(", ", list.Nodes.Select(node => node.Name))}", IsNews: true),
        DisconnectedInput gone => new($"the connection to the ring is lost: {gone.Reason}", IsNews: true),
        StoredInput { Error: null } => new("the configuration is on disk", IsNews: false),
        StoredInput { Error: var error } => new($"the configuration cannot be stored: {error}", IsNews: true),
        ActionResultInput { Outcome: var outcome } =>
            new($"an agent ended with {Number(outcome.ExitCode)}{Reason(outcome.ExitReason)}", IsNews: false),
        AdoptedInput adopted => new($"{Count(adopted.Actions.Count, "agent")} of the last manager taken over", adopted.Actions.Count > 0),
        FenceOffersInput found => new($"{Count(found.Offers.Count, "fence device")} here for {found.FenceId}", IsNews: false),
        InheritedInput inherited => new($"{Number(inherited.Attributes.Count)} attributes of the previous manager", IsNews: true),
        WatchdogInput { Facts: var facts } => new($"watchdog: {facts.State}, {Number(facts.TimeoutMs)} ms", IsNews: true),
        RingTimingsInput { Timings: var ring } =>
            new($"the ring's timeouts: token {Number(ring.TokenMs)} ms, consensus {Number(ring.ConsensusMs)} ms", IsNews: true),
        PromisesLoadedInput loaded => new($"{Count(loaded.Promises.Nodes.Count, "watchdog promise")} on disk", IsNews: false),
        PromisesStoredInput { Error: null } => new("the watchdog promises are on disk", IsNews: false),
        PromisesStoredInput { Error: var error } => new($"the watchdog promises cannot be stored: {error}", IsNews: true),
        LeaseReportInput { Report: { } report } => new($"{Count(report.Answers.Count, "voter")} heard", IsNews: false),
        LeaseReportInput => new("the ring daemon reports no leases", IsNews: false),
        FenceResultInput { Outcome: var outcome } =>
            new(outcome.IsSuccess ? "the fence device succeeded" : $"the fence device failed{Reason(outcome.Reason)}", IsNews: true),
        RequestInput { Request: var request } => new($"request {Number(request.Id)}: {Describe(request)}", request is not WaitIdle),
        RemoteOpenedInput opened => new($"{opened.Session.Node} has accepted the connection: {opened.Daemon.Description}", IsNews: true),
        RemoteClosedInput closed => new($"no connection to {closed.Session.Node}: {closed.Reason}", IsNews: true),
        RemoteSignalInput { Signal: RemoteSignal.Alive } alive => new($"{alive.Session.Node} answers", IsNews: false),
        RemoteSignalInput { Signal: RemoteSignal.NewClient } other => new($"{other.Session.Node} has another client", IsNews: true),
        RemoteSignalInput request => new($"{request.Session.Node} asks to shut down", IsNews: true),
        RemoteResultInput { Outcome: var outcome } result =>
            new($"an agent on {result.Session.Node} ended with {Number(outcome.ExitCode)}{Reason(outcome.ExitReason)}", IsNews: false),
        UnreadableInput unreadable => new($"an input that this release cannot read: {unreadable.Reason}", IsNews: true),
        SkippedStepsInput skipped => new($"{Number(skipped.Count)} idle steps are left out", IsNews: false),
        TimeoutInput => new("a timer expired", IsNews: false),
        SettleInput => new("no more inputs are waiting", IsNews: false),
        _ => new(input.GetType().Name, IsNews: false),
    };

    private static string Describe(Request request) => request switch
    {
        ChangeCib change => $"{(change.IsDryRun ? "try to " : "")}{change.Change.Operation} {change.Change.Scope ?? "the configuration"}",
        SetAttribute { Change: var change } => change.Value is null
            ? $"delete attribute {change.Name}{On(change.Node)}"
            : $"set attribute {change.Name}={change.Value}{On(change.Node)}",
        CleanUp clean => $"{(clean.IsRefresh ? "refresh" : "clean up")} {clean.Resource ?? "all resources"}{On(clean.Node)}",
        FenceNode fence => $"fence {fence.Target} ({fence.Action})",
        ForgetFencing forget => $"forget the fencing history of {forget.Target ?? "all nodes"}",
        ConfirmFenced confirm => $"confirm that {confirm.Target} is down",
        WaitIdle => "wait until idle",
        ShutDown => "shut down",
        _ => request.GetType().Name,
    };

    private static string On(string? node) => node is null ? "" : $" on {node}";

    private static string Reason(string? reason) => string.IsNullOrEmpty(reason) ? "" : $" ({reason})";

    private static string Describe(List<CibChange> changes) =>
        string.Join(", ", changes
            .Select(change => $"{change.Operation} {change.Scope ?? change.XPath ?? "all"}")
            .Distinct(StringComparer.Ordinal));

    private InputWords Describe(MessageInput message)
    {
        var sender = Name(message.Sender);
        if (!_codec.TryDecode(message.Sender, message.Payload.Span, out var command)) return new($"{sender}: not understood", IsNews: true);
        if (command is null) return new($"{sender}: a part of a large message", IsNews: false);
        var words = Describe(command);
        return words with { Text = $"{sender}: {words.Text}" };
    }

    private InputWords Describe(Command command) => command switch
    {
        SyncStartCommand => new("requests a state exchange", IsNews: false),
        HelloCommand { IsLive: true } hello => new($"holds the state at position {Number(hello.Position)}", IsNews: false),
        HelloCommand hello => new($"starts with the stored configuration {hello.AdminEpoch}.{hello.Epoch}", IsNews: false),
        SnapshotCommand snapshot => new($"the cluster's state at position {Number(snapshot.State.Position)}", IsNews: false),
        QuorumCommand quorum => new($"{(quorum.IsQuorate ? "quorum" : "no quorum")} with {List(quorum.RingMembers)}", IsNews: true),
        ConfigureCommand configure => new($"change the configuration: {Describe(configure.Changes)}", IsNews: true),
        SeenCommand => new("has seen the next change", IsNews: false),
        StoredCommand { Error: null } stored => new($"has stored revision {Number(stored.Goal)}", IsNews: false),
        StoredCommand stored => new($"cannot store revision {Number(stored.Goal)}: {stored.Error}", IsNews: true),
        TransitionCommand { IsRunning: true } transition => new(
            $"transition {Number(transition.Id)} with {Count(transition.ActionCount, "action")}", IsNews: true),
        TransitionCommand transition => new($"transition {Number(transition.Id)} is over", IsNews: true),
        DispatchCommand dispatch => new($"run {string.Join(", ", dispatch.Actions.Select(Describe))}", IsNews: true),
        ResultsCommand batch => new(string.Join(", ", batch.Results.Select(Describe)), IsNews: true),
        ResultCommand result => new(Describe(result), IsNews: true),
        ConnectionResultCommand connection => new(Describe(connection.Result), IsNews: true),
        ConnectionLostCommand lost => new($"has lost its connection to {lost.Node}", IsNews: true),
        LongerPromiseCommand longer => new($"a longer reset time is announced for {string.Join(", ", longer.Nodes)}", IsNews: true),
        RemoteBackCommand back => new($"the daemon of {back.Node} listens again", IsNews: true),
        GuestFencedCommand fenced => new($"the guest {fenced.Node} is down", IsNews: true),
        RemoteMaintenanceCommand => new("remote nodes enter or leave maintenance", IsNews: true),
        AttributeCommand { Change: var change } => new(
            $"attribute {change.Name}{(change.Value is null ? " deleted" : $"={change.Value}")} on {change.Node ?? "all nodes"}",
            IsNews: true),
        CleanupCommand clean => new($"forget {clean.Resource ?? "all resources"} on {clean.Node ?? "all nodes"}", IsNews: true),
        ClearFailureCommand clear => new($"forget failures of {clear.Resource} on {Name(clear.NodeId)}", IsNews: true),
        PermitShutdownCommand permit => new($"{Name(permit.NodeId)} may shut down", IsNews: true),
        FenceStartCommand start => new($"fence {start.Target} ({start.Action})", IsNews: true),
        FenceOffersCommand offers => new($"has {Count(offers.Offers.Count, "fence device")} for {offers.Id}", IsNews: false),
        FenceQueryOverCommand => new("stops waiting for fence devices", IsNews: true),
        FenceRunCommand { Attempt: var attempt } => new(
            $"{Name(attempt.NodeId)} fences with {attempt.Device}, attempt {Number(attempt.Number)}", IsNews: true),
        FenceDoneCommand done => new(
            done.IsSuccess ? "the fence device succeeded" : $"the fence device failed{Reason(done.Reason)}", IsNews: true),
        FenceEndCommand end => new(end.IsSuccess ? "fencing succeeded" : $"fencing failed{Reason(end.Reason)}", IsNews: true),
        PulseCommand pulse => new($"sends pulse {Number(pulse.Number)}", IsNews: false),
        ForgetFencingCommand forget => new($"forget the fencing history of {forget.Target ?? "all nodes"}", IsNews: true),
        FenceConfirmCommand confirm => new($"an administrator confirms that {confirm.Target} is down", IsNews: true),
        WaitsCommand { Waits: var waits } => new($"has {Count(waits.Count, "waiting action")}", IsNews: false),
        DigestCommand => new("requests a state comparison", IsNews: false),
        DigestReportCommand => new("sends the digest of its state", IsNews: false),
        _ => new(command.GetType().Name, IsNews: true),
    };

    private string Describe(InFlightAction action)
    {
        // Remember the name, because results identify a remote node only by its number.
        if (action.RouterId is not null) _names[action.NodeId] = action.RemoteName;
        return $"{Action(action.Task, action.ResourceId, action.IntervalMs)} on {Name(action.NodeId)}";
    }

    private string Describe(ResultCommand result)
    {
        var action = Action(result.Record.Operation, result.ResourceId, result.Record.IntervalMs);
        if (result.IsCancelled) return $"{action} is cancelled";
        return result.IsLost
            ? $"{action} on {Name(result.NodeId)} gave no result in time"
            : $"{action} ended with {result.Record.ExitCode}{Reason(result.Record.ExitReason)}";
    }

    private string Change(MembershipInput change)
    {
        var text = change.Joined.Count > 0 ? $"; {List(change.Joined)} came" : "";
        foreach (var departure in change.Left)
        {
            var how = departure.Reason switch
            {
                DepartureReason.Leave => "left",
                DepartureReason.NodeDown => "left the ring",
                _ => "ended while its node stays",
            };
            text += $"; {Name(departure.NodeId)} {how}";
        }

        return text;
    }

    private string Name(uint id) => _names.TryGetValue(id, out var name) ? name : $"node {Number(id)}";

    private string List(IEnumerable<uint> nodes) => string.Join(", ", nodes.Select(Name));
}
