using Mainstay.Simulator.Excusing;
using Mainstay.Simulator.Manager;

namespace Mainstay.Simulator.Interruptions;

/// <summary>What came of one case.</summary>
/// <param name="Case">The case.</param>
/// <param name="Violation">The first rule that was broken, and how; null if none was.</param>
/// <param name="Wait">Why the cluster rightly waited for the administrator; null if it did not.</param>
/// <param name="Excused">What the checkers have let pass.</param>
/// <param name="Moments">The moments of the operation up to the first interruption.</param>
internal sealed record CaseResult(
    InterruptionCase Case, string? Violation, RightWait? Wait, ExcuseCounts Excused, IReadOnlyList<SceneMoment> Moments);

/// <summary>
/// Plays one case: the cluster starts, the operation begins and is interrupted, and the cluster must recover by itself or have a
/// right reason to wait. Then all hosts come back, and everything must run.
/// </summary>
internal sealed class CaseRun
{
    private const int PollMs = 250;
    private const int RecoveryMaxMs = 300_000;

    /// <summary>Longer than the time for which the cluster collects results.</summary>
    private const int PauseMs = 1500;

    /// <summary>Longer than a monitor's interval and timeout together, and than the wait for a killed manager.</summary>
    private const int SettleMs = 22_000;

    /// <summary>A window is closed after this time, even if the cluster has not come to rest in it.</summary>
    private const int WindowMaxMs = 100_000;

    private readonly InterruptionCase _case;
    private readonly SceneCluster _stage;
    private readonly SimCluster _cluster;
    private readonly SceneAdministrator _administrator;
    private readonly SceneHostFaults _faults;
    private readonly SceneJudge _judge;
    private RightWait? _wait;

    private CaseRun(InterruptionCase played, EnumerationSettings settings)
    {
        _case = played;
        _stage = new SceneCluster(played.Scene, settings);
        _cluster = _stage.Cluster;
        _administrator = new SceneAdministrator(_stage);
        _faults = _cluster.Add(new SceneHostFaults());
        _judge = new SceneJudge(_stage, _administrator, _faults);
    }

    private bool HasFailed => _cluster.Violations.Count > 0;

    public static CaseResult Play(InterruptionCase played, EnumerationSettings settings)
    {
        var run = new CaseRun(played, settings);
        try
        {
            run.Play();
        }
        catch (Exception exception) when (exception is not (OutOfMemoryException or IOException))
        {
            run._cluster.Violate("CRASH", exception.ToString());
        }

        var cluster = run._cluster;
        return new CaseResult(played, cluster.Violations.FirstOrDefault(), run._wait, cluster.Excused, run._stage.Moments.Moments);
    }

    private void Play()
    {
        Prepare();
        if (HasFailed) return;
        if (_case.Moment == SceneMoment.Before)
        {
            Interrupt();
            Await(() => _judge.IsQuiet, SettleMs, WindowMaxMs);
            Operate();
        }
        else if (_case.Moment == SceneMoment.Around)
        {
            Interrupt();
        }
        else
        {
            _stage.Moments.IsRecording = true;
            Operate();
            AwaitMoment();
            _stage.Moments.IsRecording = false;
            Interrupt();
        }

        AwaitRecovery();
        if (!HasFailed) PlayWayOut();
        _cluster.CheckReplicas();
    }

    private void Prepare()
    {
        _cluster.StartAll();
        _judge.Home = _stage.Source;
        if (_stage.IsPromotable) DrawTo(_stage.Source);
        Expect(_judge.FindLastFlaw, PauseMs, "after the start");
        if (_case.Interruptions.Any(interruption => interruption.Kind == InterruptionKind.CleanupFailure))
        {
            _stage.Source.Agents.FailMonitor(SceneCluster.Service);
            Expect(_judge.FindLastFlaw, SettleMs, "after a failed monitor");
        }

        if (_case.Scene.Operation == SceneOperation.Start) Disable();
        else if (!_stage.IsPromotable) _administrator.Prefer(_stage.Source.Name, score: 10);
        Expect(_judge.FindLastFlaw, PauseMs, "before the operation");
        _judge.Home = null;
        _cluster.Notify(static checker => checker.Recovered());
        _cluster.Note($"READY");
    }

    private void Operate()
    {
        _cluster.Note($"OPERATION {_case.Scene.Operation}");
        switch (_case.Scene.Operation)
        {
            case SceneOperation.Start:
                _judge.IsDisabled = false;
                DrawTo(_stage.Source);
                _administrator.SetTargetRole("Started");
                break;
            case SceneOperation.Stop:
                Disable();
                break;
            case SceneOperation.FenceCut:
                _faults.Cut(_stage.Source);
                break;
            case SceneOperation.Reprobe:
                _administrator.CleanUp(host: null, isRefresh: true);
                break;
            case SceneOperation.Rejoin:
                _faults.Restart(_stage.Host(_case.Scene.SourceMember));
                break;
            case SceneOperation.Leave:
                _faults.Stop(_stage.Source);
                break;
            default:
                if (_case.Scene.Operation == SceneOperation.FenceStuck) _faults.Jam(_stage.Source);
                DrawTo(_stage.Target);
                _administrator.Prefer(_stage.Target.Name, score: 1000);
                break;
        }
    }

    private void Disable()
    {
        _judge.IsDisabled = true;
        _cluster.Notify(static checker => checker.InterruptionOrdered(SceneCluster.Service));
        _administrator.SetTargetRole("Stopped");
    }

    private void DrawTo(SimHost home)
    {
        _judge.Home = home;
        _stage.Plans.Homes[SceneCluster.Service] = home.Name;
    }

    /// <summary>An earlier failure can change the course of the operation. A moment that then never comes counts as its end.</summary>
    private void AwaitMoment()
    {
        if (_case.Moment == SceneMoment.Asked) return;
        var moments = _stage.Moments.Moments;
        var seen = 0;
        Await(() => _judge.FindFlaw() is null || _judge.FindWait() is not null, SettleMs, RecoveryMaxMs, HasCome);

        bool HasCome()
        {
            while (seen < moments.Count && moments[seen].Name != _case.Moment) seen++;
            return seen < moments.Count;
        }
    }

    private void Interrupt()
    {
        if (_case.First is not { } first || HasFailed) return;
        Apply(first);
        if (!first.OpensWindow) return;
        if (_case.Second?.Kind != InterruptionKind.Undo) Await(() => _judge.IsQuiet, PauseMs, SettleMs);
        if (_case.Moment == SceneMoment.Around)
        {
            Operate();
            Await(() => _judge.IsQuiet, SettleMs, WindowMaxMs);
        }

        if (_case.Second is { Kind: not InterruptionKind.Undo } second && !HasFailed)
        {
            Apply(second);
            Await(() => _judge.IsQuiet, SettleMs, WindowMaxMs);
        }

        _administrator.SetWindow(first, isOpen: false);
    }

    private void Apply(Interruption interruption)
    {
        _cluster.Note($"INTERRUPTION {interruption.Name}");
        switch (interruption.Kind)
        {
            case InterruptionKind.Refresh: _administrator.CleanUp(interruption.Host, isRefresh: true); break;
            case InterruptionKind.Cleanup or InterruptionKind.CleanupFailure: _administrator.CleanUp(host: null, isRefresh: false); break;
            case InterruptionKind.Delete: _administrator.Delete(); break;
            case InterruptionKind.Stop: _faults.Stop(_stage.Host(interruption.Host!)); break;
            case InterruptionKind.Restart: _faults.Restart(_stage.Host(interruption.Host!)); break;
            case InterruptionKind.Loss: _faults.Lose(_stage.Host(interruption.Host!)); break;
            default: _administrator.SetWindow(interruption, isOpen: true); break;
        }
    }

    /// <summary>A wait is watched for the whole time, because a false fencing would end it late.</summary>
    private void AwaitRecovery()
    {
        if (Await(() => _judge.FindFlaw() is null, SettleMs, RecoveryMaxMs) || HasFailed) return;
        _wait = _judge.FindWait();
        if (_wait is null) Report(_judge.FindFlaw(), "without a reason to wait");
        else _cluster.Note($"WAITS for a right reason: {_wait}");
    }

    private void PlayWayOut()
    {
        if (_judge.HasHandedBack) _cluster.LetPass(Excuses.DeletedInMaintenance, "the deleted service runs on");
        if (_judge.FindLastFlaw() is null) return;
        _cluster.Note($"WAY OUT");
        _faults.Revive();
        if (Await(IsRevived, PauseMs, SettleMs * 2) || HasFailed) return;
        if (HasFailuresOnRecord())
        {
            _cluster.LetPass(Excuses.RecoveryWithCleanup, "failures are cleaned up after the hosts have come back");
            _administrator.CleanUp(host: null, isRefresh: false);
        }

        Await(IsRevived, PauseMs, RecoveryMaxMs);
        if (!HasFailed && !IsRevived()) Report(_judge.FindLastFlaw(), "after all hosts have come back");
    }

    /// <summary>A stop or a fencing can still be under way when the hosts are revived, so this does it again.</summary>
    private bool IsRevived()
    {
        _faults.Revive();
        return _judge.FindLastFlaw() is null;
    }

    private bool HasFailuresOnRecord() => _cluster.Nodes.Exists(node =>
        node.IsRunning && node.Core.GetAttributes().Any(attribute => attribute.Name.StartsWith("fail-count-", StringComparison.Ordinal)));

    private void Expect(Func<SceneFlaw?> findFlaw, int calmMs, string when)
    {
        if (!Await(() => findFlaw() is null, calmMs, RecoveryMaxMs) && !HasFailed) Report(findFlaw(), when);
    }

    private void Report(SceneFlaw? flaw, string when) =>
        _cluster.Violate(flaw?.Rule ?? "LIVE-1", $"{flaw?.Text ?? "the cluster does not come to rest"} {when}");

    /// <summary>Runs until nothing has happened for a time and the goal is reached. False if the limit or a violation came first.</summary>
    private bool Await(Func<bool> isReached, int calmMs, int limitMs, Func<bool>? endsAtOnce = null)
    {
        var since = _cluster.Now;
        while (!HasFailed && _cluster.Now - since < limitMs)
        {
            if (endsAtOnce is null) _cluster.RunFor(PollMs);
            else if (_cluster.TryRunUntil(endsAtOnce, PollMs)) return true;
            var isCalm = _cluster.Now - Math.Max(since, _stage.Moments.LastActivityMs) >= calmMs;
            if (isCalm && isReached()) return true;
        }

        return false;
    }
}
