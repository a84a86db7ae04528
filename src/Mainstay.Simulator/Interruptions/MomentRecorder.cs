using Mainstay.Manager.Core;
using Mainstay.Simulator.Manager;
using Mainstay.Simulator.Manager.Checkers;

namespace Mainstay.Simulator.Interruptions;

/// <summary>What has just happened at a moment.</summary>
internal enum MomentKind
{
    /// <summary>The cluster is at rest, before or after the operation.</summary>
    Rest,

    /// <summary>The ring has ordered a message that sets an agent or a fence device to work.</summary>
    Order,

    /// <summary>The ring has ordered a message that changes the configuration, a history or the membership.</summary>
    Result,

    /// <summary>The ring has ordered any other message, or the operation has just been asked for.</summary>
    Message,

    /// <summary>An agent or a fence device has begun or ended, and no message has told of it yet.</summary>
    Work,
}

/// <summary>A point in an operation at which an interruption can come.</summary>
internal sealed record SceneMoment(string Name, MomentKind Kind)
{
    public const string Before = "before";

    /// <summary>A window opens at rest, and the operation begins inside it.</summary>
    public const string Around = "around";
    public const string Asked = "asked";
    public const string After = "after";
}

/// <summary>
/// Names the moments of an operation as they pass. A name says what has happened instead of counting all messages, so it keeps its
/// meaning under another seed, and when a release adds a message.
/// </summary>
internal sealed class MomentRecorder : ManagerChecker
{
    private readonly Dictionary<string, int> _counts = new(StringComparer.Ordinal);

    public bool IsRecording { get; set; }

    public List<SceneMoment> Moments { get; } = [];

    /// <summary>When an agent, a device or a message last showed that the cluster is at work.</summary>
    public long LastActivityMs { get; private set; }

    public void Ordered(SimMessage message)
    {
        // Pulses are frequent, and are no part of any operation.
        if (message.Payload.AsSpan().IndexOf("\"t\":\"pulse\""u8) >= 0) return;
        var command = message.ToInput().Decoded;
        if (command is DigestCommand or DigestReportCommand) return;
        LastActivityMs = Cluster.Now;
        if (IsRecording) Add(NameOf(command), KindOf(command));
    }

    public override void Begun(AgentRun run) => NoteWork(run, "during");

    public override void Ended(AgentRun run) => NoteWork(run, "done");

    public override void Fenced(SimNode by, SimHost target, string action, DeviceMood mood, bool saysSuccess)
    {
        LastActivityMs = Cluster.Now;
        if (IsRecording) Add("done-fence", MomentKind.Work);
    }

    private static MomentKind KindOf(Command? command) => command switch
    {
        DispatchCommand dispatch when FindStep(dispatch) is not null => MomentKind.Order,
        FenceRunCommand => MomentKind.Order,
        ConfigureCommand or ResultCommand or ResultsCommand or ConnectionResultCommand => MomentKind.Result,
        ConnectionLostCommand or FenceEndCommand or GuestFencedCommand => MomentKind.Result,
        CleanupCommand or PermitShutdownCommand or SyncStartCommand or SnapshotCommand => MomentKind.Result,
        _ => MomentKind.Message,
    };

    private static InFlightAction? FindStep(DispatchCommand dispatch) =>
        dispatch.Actions.Find(action => action is { ResourceId: SceneCluster.Service, Task: not ("monitor" or "cancel") });

    private static string NameOf(Command? command) => command switch
    {
        ConfigureCommand => "change",
        SeenCommand => "seen",
        StoredCommand => "stored",
        TransitionCommand transition => transition.IsRunning ? "plan" : "plan-over",
        DispatchCommand { Actions: [var first, ..] } dispatch => $"order-{(FindStep(dispatch) ?? first).Task}",
        ResultCommand result => $"result-{result.Record.Operation}",
        ResultsCommand { Results: [var first, ..] } => $"result-{first.Record.Operation}",
        AttributeCommand => "attribute",
        FenceStartCommand => "fence",
        FenceOffersCommand => "fence-offers",
        FenceRunCommand => "fence-run",
        FenceDoneCommand => "fence-done",
        FenceEndCommand => "fence-end",
        ConnectionResultCommand => "connection",
        ConnectionLostCommand => "connection-lost",
        GuestFencedCommand => "guest-fenced",
        QuorumCommand => "quorum",
        CleanupCommand => "cleanup",
        PermitShutdownCommand => "permit",
        SyncStartCommand => "sync",
        HelloCommand => "hello",
        SnapshotCommand => "snapshot",
        _ => "message",
    };

    private void NoteWork(AgentRun run, string phase)
    {
        LastActivityMs = Cluster.Now;
        if (IsRecording && run.Action.ResourceId == SceneCluster.Service) Add($"{phase}-{run.Action.Name}", MomentKind.Work);
    }

    private void Add(string word, MomentKind kind)
    {
        var count = _counts[word] = _counts.GetValueOrDefault(word) + 1;
        var moment = new SceneMoment(count == 1 ? word : $"{word}.{count}", kind);
        Moments.Add(moment);
        Cluster.Note($"MOMENT {moment.Name}");
    }
}
