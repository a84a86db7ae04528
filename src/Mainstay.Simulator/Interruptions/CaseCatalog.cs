namespace Mainstay.Simulator.Interruptions;

/// <summary>Lists the cases of a scene: each interruption at each moment, and each pair of a window and a second interruption.</summary>
internal static class CaseCatalog
{
    /// <summary>The cases, given the moments of the undisturbed operation.</summary>
    public static IEnumerable<InterruptionCase> For(Scene scene, IReadOnlyList<SceneMoment> passed)
    {
        var interruptions = InterruptionsOf(scene);
        List<SceneMoment> moments =
        [
            new(SceneMoment.Before, MomentKind.Rest),
            new(SceneMoment.Asked, MomentKind.Message),
            .. scene.IsFencing || scene.Operation == SceneOperation.Leave ? UpToTheRecovery(passed) : passed,
            new(SceneMoment.After, MomentKind.Rest),
        ];
        if (scene.IgnoresWindows) moments.Insert(1, new SceneMoment(SceneMoment.Around, MomentKind.Rest));
        return moments
            .SelectMany(moment => CasesAt(scene, moment, interruptions).Where(listed => IsWorthPlaying(listed, moment)))
            .Prepend(InterruptionCase.Undisturbed(scene));
    }

    /// <summary>What follows a fencing or a departure is a start, which has scenes of its own.</summary>
    private static IEnumerable<SceneMoment> UpToTheRecovery(IReadOnlyList<SceneMoment> passed) =>
        passed.TakeWhile(moment => moment.Name != "done-start");

    private static bool IsSudden(Interruption interruption) => interruption.Kind is InterruptionKind.Restart or InterruptionKind.Loss;

    private static List<Interruption> InterruptionsOf(Scene scene)
    {
        string?[] scopes = [null, scene.Source, scene.Target];
        InterruptionKind[] ofHosts = [InterruptionKind.Stop, InterruptionKind.Restart, InterruptionKind.Loss];
        return
        [
            .. scopes.Select(host => new Interruption(InterruptionKind.Refresh, host)),
            new(InterruptionKind.Cleanup),
            new(InterruptionKind.CleanupFailure),
            new(InterruptionKind.Delete),
            .. scopes.Select(host => new Interruption(InterruptionKind.Maintenance, host)),
            new(InterruptionKind.Unmanage),
            .. ofHosts.SelectMany(kind => scene.HostNames.Select(host => new Interruption(kind, host))),
        ];
    }

    private static IEnumerable<InterruptionCase> CasesAt(Scene scene, SceneMoment moment, List<Interruption> interruptions)
    {
        // Only the order of the messages matters to a request, but a host can be hit between two of them.
        foreach (var first in interruptions.Where(first => moment.Kind != MomentKind.Work || IsSudden(first)))
        {
            var isAround = moment.Name == SceneMoment.Around;
            if (first.OpensWindow || !isAround) yield return new InterruptionCase(scene, moment.Name, first);
            if (!first.OpensWindow) continue;
            if (!isAround) yield return new InterruptionCase(scene, moment.Name, first, new Interruption(InterruptionKind.Undo));

            // The second one waits until the window has brought the operation to a halt, which it does after the step that is under way.
            if (moment.Kind is not (MomentKind.Rest or MomentKind.Order)) continue;
            foreach (var second in interruptions.Where(second => !second.OpensWindow))
            {
                yield return new InterruptionCase(scene, moment.Name, first, second);
            }
        }
    }

    /// <summary>The scene with a device and default discovery has all cases. Others have those in which their difference matters.</summary>
    private static bool IsWorthPlaying(InterruptionCase listed, SceneMoment moment) =>
        (listed.Scene.Fencing == SceneFencing.Device || MayFence(listed))
        && (listed.Scene.Discovery == SceneDiscovery.Always || DependsOnProbes(listed, moment));

    /// <summary>In any other case, a fencing by either means is a violation.</summary>
    private static bool MayFence(InterruptionCase listed) =>
        listed.Scene.IsFencing
        || listed.Scene.Operation is SceneOperation.Rejoin or SceneOperation.Leave
        || listed.Interruptions.Any(interruption => interruption.HitsHost);

    /// <summary>
    /// Discovery matters where a history is lost, and only orders and results change a history. An exclusive service is probed on all
    /// its hosts, so it gets no pairs. Watchdogs and discovery meet in pairs only at rest.
    /// </summary>
    private static bool DependsOnProbes(InterruptionCase listed, SceneMoment moment)
    {
        var last = listed.Second ?? listed.First!;
        var keepsHistory = last.OpensWindow || last.Kind is InterruptionKind.Undo or InterruptionKind.Cleanup;
        if (keepsHistory && !listed.Scene.LosesHistory) return false;
        if (listed.Second is null) return moment.Kind != MomentKind.Message;
        if (listed.Scene.Discovery == SceneDiscovery.Exclusive) return false;
        return listed.Scene.Fencing == SceneFencing.Device ? moment.Kind != MomentKind.Message : moment.Kind == MomentKind.Rest;
    }
}
