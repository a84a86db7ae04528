using Mainstay.Operations.ServiceFiles;

namespace Mainstay.Operations.Sync;

/// <summary>
/// Watches a service after its restart. systemd calls many servers active before they have read their files, and starts one again
/// that ends a moment later.
/// </summary>
/// <param name="before">The units as they ran with the earlier files.</param>
/// <param name="look">Asks for the units that run now.</param>
/// <param name="pause">Waits for a second.</param>
internal sealed class StartProof(IReadOnlyList<RunningUnit> before, Func<IReadOnlyList<RunningUnit>> look, Action pause)
{
    private const int SecondsWithPort = 2;
    private const int SecondsWithoutPort = 6;

    // The new files may have taken the port away on purpose.
    private const int SecondsMax = 60;

    /// <summary>Whether each unit has stayed in one run, until it had a port again if it had one before.</summary>
    public bool Holds()
    {
        var first = look();
        var needed = before.Any(unit => unit.Listens) ? SecondsWithPort : SecondsWithoutPort;
        var calm = 0;
        for (var second = 0; second < SecondsMax && calm < needed; second++)
        {
            pause();
            var now = look();
            if (!before.All(unit => RunOf(unit, now) is { } run && run == RunOf(unit, first))) return false;
            var hasPorts = before.All(unit => !unit.Listens || now.Any(same => same.Name == unit.Name && same.Listens));
            calm = hasPorts ? calm + 1 : 0;
        }

        return true;
    }

    private static string? RunOf(RunningUnit unit, IReadOnlyList<RunningUnit> running) =>
        running.FirstOrDefault(same => same.Name == unit.Name)?.Invocation;
}
