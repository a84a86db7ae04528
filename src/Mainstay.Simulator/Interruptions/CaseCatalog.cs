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
            .. passed,
            new(SceneMoment.After, MomentKind.Rest),
        ];
        return moments
            .SelectMany(moment => CasesAt(scene, moment, interruptions))
            .Where(IsDistinct)
            .Prepend(InterruptionCase.Undisturbed(scene));
    }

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
        var isSudden = (Interruption interruption) => interruption.Kind is InterruptionKind.Restart or InterruptionKind.Loss;
        foreach (var first in interruptions.Where(first => moment.Kind != MomentKind.Work || isSudden(first)))
        {
            yield return new InterruptionCase(scene, moment.Name, first);
            if (!first.OpensWindow) continue;
            yield return new InterruptionCase(scene, moment.Name, first, new Interruption(InterruptionKind.Undo));

            // The second one waits until the window has brought the operation to a halt, which it does after the step that is under way.
            if (moment.Kind is not (MomentKind.Rest or MomentKind.Order)) continue;
            foreach (var second in interruptions.Where(second => !second.OpensWindow))
            {
                yield return new InterruptionCase(scene, moment.Name, first, second);
            }
        }
    }

    /// <summary>Where no host is hit, any fencing is a violation. The case with a device then stands for the one with watchdogs.</summary>
    private static bool IsDistinct(InterruptionCase listed) =>
        listed.Scene.Fencing == SceneFencing.Device
        || listed.Scene.IsFencing
        || listed.Interruptions.Any(interruption => interruption.HitsHost);
}
