using System.Collections.Concurrent;
using System.Diagnostics;
using System.Runtime.ExceptionServices;
using Mainstay.Cib;
using Mainstay.Manager.Core;
using Mainstay.Scheduler;

namespace Mainstay.Manager;

/// <summary>Runs the scheduler on a thread with a large stack. The thread exists beforehand, so no plan waits for one.</summary>
internal sealed class SchedulerPlanner : ITransitionPlanner
{
    // The scheduler follows colocations recursively, so a chain of thousands needs more than the default stack. Only
    // the pages that are used take memory.
    private const int StackBytes = 256 << 20;

    private const int RecentPlans = 10;

    private static readonly BlockingCollection<Action> s_plans = StartThread();

    // Reading the static field here starts the thread with the manager, and not with its first plan.
    private readonly BlockingCollection<Action> _plans = s_plans;
    private readonly DirectPlanner _planner = new();
    private readonly ConcurrentQueue<(long Began, long DurationMs)> _recent = new();

    /// <summary>The longest of the last plans, unless they are older than an hour.</summary>
    public long? SlowestPlanMs => _recent
        .Where(plan => Stopwatch.GetElapsedTime(plan.Began) < TimeSpan.FromHours(1))
        .Max(plan => (long?)plan.DurationMs);

    public TransitionGraph Plan(CibDocument cib, CibDateTime now)
    {
        var began = Stopwatch.GetTimestamp();
        TransitionGraph? graph = null;
        ExceptionDispatchInfo? failure = null;

        // Waiting for a task would make the pool start another thread in the place of this one.
        using var done = new SemaphoreSlim(0);
        _plans.Add(() =>
        {
            try
            {
                graph = _planner.Plan(cib, now);
            }
            catch (Exception e)
            {
                failure = ExceptionDispatchInfo.Capture(e);
            }

            done.Release();
        });
        done.Wait();
        _recent.Enqueue((began, (long)Stopwatch.GetElapsedTime(began).TotalMilliseconds));
        if (_recent.Count > RecentPlans) _recent.TryDequeue(out _);
        failure?.Throw();
        return graph!;
    }

    private static BlockingCollection<Action> StartThread()
    {
        var plans = new BlockingCollection<Action>();
        new Thread(Work, StackBytes) { IsBackground = true, Name = "scheduler" }.Start();
        return plans;

        void Work()
        {
            while (true) plans.Take().Invoke();
        }
    }
}
