using System.Security.Cryptography;
using System.Text.Json;
using Mainstay.Cib;

namespace Mainstay.Manager.Core;

/// <summary>
/// The replicated state machine. Every member applies the same commands in the agreed order and reaches a
/// byte-identical state (<see cref="ComputeDigest"/>). The class does not know which node it runs on, and returns the
/// work for members as effects. It must use no time other than that in the commands.
/// </summary>
internal sealed partial class ReplicatedState
{
    private CibDocument? _optionsOf;
    private CibDocument? _watchdogHostsOf;
    private ClusterOptionValues? _options;
    private CibDocument _configuration;
    private (PreparedChange? Change, CibDocument? Document) _lastPrepared;

    public ReplicatedState(CibDocument configuration, StoredConfiguration stored, SortedDictionary<uint, ListedNode> directory)
    {
        Directory = directory;
        _configuration = configuration;
        Data = new StateSnapshot
        {
            Configuration = configuration.ToXml(CibPrintStyle.Compact),
            NumUpdates = configuration.Version.NumUpdates,
            Durability = { Term = Math.Max(stored.Term, stored.Promised), ConfigurationTerm = stored.Term, Ancestry = stored.Ancestry },
        };
    }

    private ReplicatedState(StateSnapshot data, CibDocument configuration, SortedDictionary<uint, ListedNode> directory)
    {
        Directory = directory;
        Data = data;
        _configuration = configuration;
        RestoreCopies();
    }

    public StateSnapshot Data { get; }

    /// <summary>The ring's node list: names and votes.</summary>
    public SortedDictionary<uint, ListedNode> Directory { get; }

    /// <summary>The committed configuration, without status. Not to be changed by its readers.</summary>
    public CibDocument Configuration => _configuration;

    /// <summary>
    /// The cluster options, with time rules evaluated at a fixed date. Applying a command may depend only on these.
    /// </summary>
    public ClusterOptionValues TimelessOptions
    {
        get
        {
            if (_options is not null && ReferenceEquals(_optionsOf, _configuration)) return _options;
            _optionsOf = _configuration;
            return _options = ClusterOptions.Read(_configuration, new CibDateTime(0));
        }
    }

    /// <inheritdoc cref="SelfFencing.HostList"/>
    public string? WatchdogHosts
    {
        get
        {
            if (!ReferenceEquals(_watchdogHostsOf, _configuration)) field = SelfFencing.HostList(_configuration);
            _watchdogHostsOf = _configuration;
            return field;
        }
    }

    public CibVersion Version => _configuration.Version with { NumUpdates = Data.NumUpdates };

    /// <summary>
    /// The member with the longest uninterrupted membership, with ties broken by node id; 0 without members.
    /// </summary>
    public uint Coordinator => Data.MemberOrder.Count > 0 ? Data.MemberOrder[0] : 0;

    /// <summary>Nothing runs and nothing is due, as far as the replicated facts say.</summary>
    public bool IsIdle =>
        Data.Quorum.IsCurrent
        && !Data.Transition.IsRunning
        && Data.Transition.Base >= Data.LastTrigger
        && Data.InFlight.Count == 0
        && !HasFencingUnderWay
        && !HasUnnotedRequests
        && Data.Durability is { Uncommitted: null, Queue.Count: 0 };

    /// <summary>Restores a state from another member's snapshot; null if it cannot be read.</summary>
    public static ReplicatedState? TryRestore(StateSnapshot data, SortedDictionary<uint, ListedNode> directory)
    {
        var parsed = CibDocument.Parse(data.Configuration);
        return parsed.Document is { } document ? new ReplicatedState(data, document, directory) : null;
    }

    /// <summary>SHA-256 of the state's bytes, in hexadecimal.</summary>
    public string ComputeDigest()
    {
        // The bytes of a large state would take more memory than the state itself, so they are hashed as they are written.
        using var hash = SHA256.Create();
        using (var stream = new CryptoStream(Stream.Null, hash, CryptoStreamMode.Write))
        {
            JsonSerializer.Serialize(stream, Data, CommandJson.Default.StateSnapshot);
        }

        return Convert.ToHexStringLower(hash.Hash!);
    }

    /// <summary>A copy that later commands do not change.</summary>
    public StateSnapshot TakeSnapshot()
    {
        var bytes = JsonSerializer.SerializeToUtf8Bytes(Data, CommandJson.Default.StateSnapshot);
        var copy = JsonSerializer.Deserialize(bytes, CommandJson.Default.StateSnapshot);
        CoreInvariant.Check(copy is not null, "a state can be read back");
        return copy;
    }

    public NodeRecord? FindNode(string? name)
    {
        if (FindRemote(name) is { } remote) return remote;
        foreach (var node in Data.Nodes.Values)
        {
            if (string.Equals(node.Name, name, StringComparison.OrdinalIgnoreCase)) return node;
        }

        return null;
    }

    public string NodeName(uint id) =>
        Data.Nodes.TryGetValue(id, out var record) ? record.Name
        : Directory.TryGetValue(id, out var node) ? node.Name
        : $"node {id}";

    public bool IsMember(uint id) => Data.Nodes.TryGetValue(id, out var node) && node.IsMember;

    /// <summary>Whether an absent ring node is neither in the ring's list nor in the configuration any more.</summary>
    public bool IsRemoved(NodeRecord node) =>
        !node.IsMember
        && !Directory.ContainsKey(node.Id)
        && _configuration.Section("nodes")?.Elements("node").Any(entry => entry.Value("uname") == node.Name) != true;

    /// <summary>Applies the next command of the agreed order.</summary>
    public void Apply(uint sender, Command command, List<Effect> effects)
    {
        // A member of 0.4.0 cannot read this command, and so does not count it.
        if (command is SeenCommand && !Data.AllSpeakRelease5) return;
        Data.Position++;
        if (command.Lineage is { } lineage && !string.Equals(lineage, Data.Lineage, StringComparison.Ordinal)) return;
        if (command.Lineage is not null && sender != Coordinator) return;
        switch (command)
        {
            case QuorumCommand quorum: ApplyQuorum(quorum, effects); break;
            case ConfigureCommand configure: ApplyConfigure(configure, effects); break;
            case SeenCommand seen: ApplySeen(sender, seen, effects); break;
            case StoredCommand stored: ApplyStored(stored, effects); break;
            case TransitionCommand transition: ApplyTransition(transition, effects); break;
            case PlanFailedCommand failed: ApplyPlanFailed(failed, sender, effects); break;
            case DispatchCommand dispatch: ApplyDispatch(dispatch, effects); break;
            case ResultCommand result: ApplyResult(result, effects); break;
            case AttributeCommand attribute: ApplyAttribute(attribute, effects); break;
            case WriteAttributesCommand write: ApplyWrite(write, effects); break;
            case CleanupCommand cleanup: ApplyCleanup(cleanup, effects); break;
            case ClearFailureCommand clear: ApplyClearFailure(clear, effects); break;
            case PermitShutdownCommand permit: ApplyPermit(permit, effects); break;
            case FenceStartCommand start: ApplyFenceStart(start, effects); break;
            case FenceOffersCommand offers: ApplyFenceOffers(offers); break;
            case FenceQueryOverCommand over: ApplyFenceQueryOver(over); break;
            case FenceRunCommand run: ApplyFenceRun(run, effects); break;
            case FenceDoneCommand done: ApplyFenceDone(sender, done, effects); break;
            case FenceEndCommand end: ApplyFenceEnd(end, effects); break;
            case FenceConfirmCommand confirm: ApplyFenceConfirm(confirm, effects); break;
            case PulseCommand pulse when Data.Nodes.TryGetValue(sender, out var node): node.SelfResetMs = pulse.DownWithinMs; break;
            case ForgetFencingCommand forget: ApplyForgetFencing(forget, effects); break;
            case ConnectionResultCommand result: ApplyConnectionResult(result, effects); break;
            case ConnectionLostCommand lost: ApplyConnectionLost(lost, effects); break;
            case LongerPromiseCommand longer: ApplyLongerPromise(sender, longer, effects); break;
            case RemoteBackCommand back: ApplyRemoteBack(back); break;
            case GuestFencedCommand fenced: ApplyGuestFenced(fenced, effects); break;
            case RemoteMaintenanceCommand maintenance: ApplyRemoteMaintenance(maintenance); break;
            default: break; // Exchange and digest commands are the members' own business, not the state's.
        }

        PursueMigrations(command.Seconds, effects);
        effects.AddRange(_written);
        _written.Clear();
    }

    /// <summary>Requests a new plan.</summary>
    private void Trigger() => Data.LastTrigger = Data.Position;

    private void StatusChanged() => Data.NumUpdates++;

    private void ApplyTransition(TransitionCommand command, List<Effect> effects)
    {
        var isNew = command.Id != Data.Transition.Id;
        Data.PlanFailure = null;
        Data.Transition.Id = command.Id;
        Data.Transition.Base = command.Base;
        var wasRunning = Data.Transition.IsRunning;
        Data.Transition.IsRunning = command.IsRunning;
        if (command.IsRunning && isNew)
        {
            effects.Add(
                new Noted(TraceTopic.Transition, TransitionText.Begun(command), Subject: command.Id.ToString()));
        }
        else if (wasRunning && !command.IsRunning)
        {
            var text = Message.Of("event-transition-complete", $"Transition {command.Id:id} is complete");
            effects.Add(new Noted(TraceTopic.Transition, text, Subject: command.Id.ToString()));
        }
    }

    /// <summary>
    /// Passes coordination to the next member, because the fault may lie in the sender's memory or version.
    /// </summary>
    private void ApplyPlanFailed(PlanFailedCommand command, uint sender, List<Effect> effects)
    {
        var since = Data.PlanFailure?.Since ?? command.Seconds;
        var count = (Data.PlanFailure?.Count ?? 0) + 1;
        Data.PlanFailure = new PlanFailure(NodeName(sender), command.Reason, since, count, command.Base);
        Data.MemberOrder.Remove(sender);
        Data.MemberOrder.Add(sender);
        var text = Message.Of(
            "event-scheduler-failed",
            $"The scheduler failed on {NodeName(sender):node}, nothing is recovered meanwhile: {command.Reason:error}");
        effects.Add(new Noted(TraceTopic.Transition, text, NodeName(sender)) { Level = TraceLevel.Error });
    }

    private void ApplyPermit(PermitShutdownCommand command, List<Effect> effects)
    {
        if (!Data.Nodes.TryGetValue(command.NodeId, out var node) || !node.IsMember) return;
        node.IsExpectedDown = true;
        StatusChanged();
        effects.Add(new ShutdownPermitted(command.NodeId));
        var text = Message.Of("event-shutdown-permitted", $"Node {node.Name:node} may shut down");
        effects.Add(new Noted(TraceTopic.Node, text, node.Name));
    }
}
