using System.Text;

namespace Mainstay.Simulator.Interruptions;

/// <summary>Selects cases and plays them.</summary>
internal static class InterruptionSearch
{
    /// <summary>The selected cases. Each selected scene is played once, because only that shows its moments.</summary>
    public static List<InterruptionCase> List(EnumerationSettings settings, CancellationToken cancellation)
    {
        var scenes = Scene.All.Where(scene => CaseWords.Match(settings.Pattern, scene.Words)).ToList();
        var undisturbed = Play(scenes.ConvertAll(InterruptionCase.Undisturbed), settings with { Trace = null }, cancellation);
        return
        [
            .. undisturbed
                .SelectMany(result => CaseCatalog.For(result.Case.Scene, result.Moments))
                .Where(listed => CaseWords.Match(settings.Pattern, listed.Words) && IsInSample(listed, settings)),
        ];
    }

    /// <summary>The results in the order of the cases. A cancellation leaves the last ones out.</summary>
    public static List<CaseResult> Play(List<InterruptionCase> cases, EnumerationSettings settings, CancellationToken cancellation)
    {
        var results = new CaseResult?[cases.Count];
        SeedWorkers.Run(firstSeed: 0, (ulong)cases.Count, settings.Jobs, PlayOne, cancellation);
        return [.. results.OfType<CaseResult>()];

        void PlayOne(ulong index)
        {
            settings.Trace?.WriteLine($"CASE {cases[(int)index].Name}");
            results[index] = CaseRun.Play(cases[(int)index], settings);
        }
    }

    /// <summary>The name decides, so a new case does not shift the sample. Consecutive seeds take disjoint samples.</summary>
    private static bool IsInSample(InterruptionCase listed, EnumerationSettings settings) =>
        settings.Sample == 1 || Digest.Of(Encoding.UTF8.GetBytes(listed.Name)) % settings.Sample == settings.Seed % settings.Sample;
}
