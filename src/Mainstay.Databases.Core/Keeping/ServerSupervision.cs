using static Mainstay.Databases.Core.Keeping.KeeperDecision;

namespace Mainstay.Databases.Core.Keeping;

/// <summary>Starts the server, and deals with its crashes and hangs. A primary gets one restart in place before it fails over.</summary>
internal sealed class ServerSupervision
{
    private const long CrashMemoryMs = 600_000;
    private const long StartPauseMaxMs = 60_000;
    private const long TolerableSilenceMs = 5000;

    private readonly ConditionTimer _silence = new();
    private readonly ConditionTimer _recovery = new();
    private readonly ConditionTimer _trouble = new();
    private bool _shouldRun;
    private bool _awaitsAnswer;
    private int _failedStarts;
    private string _lastWords = "";
    private long _lastCrash;

    public int Crashes { get; private set; }

    public void NoteStep(KeeperStep step)
    {
        if (step is KeeperStep.Start or KeeperStep.Demote or KeeperStep.Rebuild) _shouldRun = step is KeeperStep.Start;
        if (step is KeeperStep.Rebuild) _failedStarts = 0;
        _awaitsAnswer = _shouldRun && (_awaitsAnswer || step is KeeperStep.Start);
    }

    /// <summary>Returns null if the server runs and answers.</summary>
    public KeeperDecision? Decide(KeeperView view, KeeperReport last)
    {
        var server = view.Server;
        var limit = view.Policy.HangSeconds * 1000L;
        var hangs = _silence.HasLasted(server.State == ServerState.Silent && !view.IsUnmanaged, view.Now, limit);
        var isSlow = _recovery.HasLasted(server.State == ServerState.Starting && !view.IsUnmanaged, view.Now, limit);
        var isTroubled = _trouble.HasLasted(server.State is ServerState.Silent or ServerState.Refusing, view.Now, TolerableSilenceMs);
        CountCrashes(view);
        if (server.IsForeign) return Replace(view);
        switch (server.State)
        {
            case ServerState.Stopped:
                return Start(view);
            case ServerState.Starting when isSlow && view.IsPromoted && view.Peers.Any(peer => peer.Report?.Score is not null):
                return Of(KeeperPhase.Stopped, new KeeperStep.Fail(KeeperProblems.SlowRecovery(view.Policy.HangSeconds)));
            case ServerState.Starting:
                return (isSlow ? Of(KeeperPhase.Starting) : Starting(step: null)) with { IsUrgent = !isSlow };
            case ServerState.Silent when hangs:
                var reason = KeeperProblems.Hangs(view.Policy.HangSeconds);
                return Stuck(KeeperPhase.Failing, reason, view.IsPromoted ? new KeeperStep.Fail(reason) : new KeeperStep.Stop());
            case ServerState.Silent or ServerState.Refusing:
                return isTroubled ? Stuck(KeeperPhase.Failing, KeeperProblems.NoAnswer(server.Error)) : new KeeperDecision(last);
            case ServerState.ReadOnly when server.AwaitsRestart && !view.IsUnmanaged:
                // This end is no crash.
                _shouldRun = false;
                return Of(KeeperPhase.Starting, new KeeperStep.Stop());
            default:
                return null;
        }
    }

    /// <summary>Stops a server that somebody else has started. It lacks the settings on which the rules depend.</summary>
    private static KeeperDecision Replace(KeeperView view)
    {
        KeeperStep? step = view.IsUnmanaged || view.Record is null ? null : new KeeperStep.Stop();
        if (view.Record is { Members.Count: > 0 } record && record.Primary == view.Node && view.Server.State == ServerState.Writable)
        {
            step = new KeeperStep.WriteRecord(record with { Members = [] });
        }

        return Stuck(KeeperPhase.Failing, KeeperProblems.Foreign, step);
    }

    private void CountCrashes(KeeperView view)
    {
        if (view.Now - _lastCrash > CrashMemoryMs) Crashes = 0;
        var runs = view.Server.State != ServerState.Stopped;
        if (_shouldRun && !runs && !view.IsUnmanaged && !view.Server.WasShutDown)
        {
            Crashes++;
            _lastCrash = view.Now;
            if (_awaitsAnswer) _failedStarts++;
        }

        if (view.Server.State is ServerState.ReadOnly or ServerState.Writable)
        {
            _awaitsAnswer = false;
            _failedStarts = 0;
        }

        if (view.Server is { State: ServerState.Writable } or { IsReceiving: true }) _lastWords = "";
        if (!runs && view.Server.Error.Length > 0) _lastWords = view.Server.Error;
        _shouldRun = runs;
    }

    private KeeperDecision Start(KeeperView view)
    {
        if (view.IsUnmanaged) return Stuck(KeeperPhase.Stopped, KeeperProblems.Unmanaged);
        var ended = KeeperProblems.Ended(_lastWords);
        if (view.IsPromoted && Crashes > 1) return Of(KeeperPhase.Stopped, new KeeperStep.Fail(ended));
        var pause = Crashes > 1 ? Math.Min(250L << Math.Min(Crashes, 10), StartPauseMaxMs) : 0;
        if (view.Now - _lastCrash < pause) return Stuck(KeeperPhase.Failing, ended);
        if (view.Record is not { } record) return Stuck(KeeperPhase.Starting, KeeperProblems.RecordUnknown);

        // The dropped commits can include acknowledged ones, which only a running primary can give back.
        var drops = view.Policy.RebuildsAutomatically
            && record.SuspectOf(view.Node) is { WasPrimary: true, Surplus: SurplusKind.Unacknowledged };
        if (drops && view.ServingPrimary is null) return Stuck(KeeperPhase.Stopped, KeeperProblems.NoPrimary);
        return Starting(new KeeperStep.Start(drops));
    }

    /// <summary>A server whose starts keep failing is reported as such also during the next attempt.</summary>
    private KeeperDecision Starting(KeeperStep? step) =>
        _failedStarts > 1 ? Stuck(KeeperPhase.Failing, KeeperProblems.Ended(_lastWords), step) : Of(KeeperPhase.Starting, step);
}
