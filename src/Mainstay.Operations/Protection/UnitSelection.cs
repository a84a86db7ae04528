using Mainstay.Hosts.Setup;

namespace Mainstay.Operations.Protection;

/// <summary>A found unit that cannot be a member yet.</summary>
/// <param name="Name">The unit.</param>
/// <param name="LackingNodes">The nodes that cannot load it. If there are none, its adoption would restart it.</param>
internal sealed record UnwatchedUnit(string Name, IReadOnlyList<string> LackingNodes);

/// <summary>The units of a service.</summary>
/// <param name="Members">Those that become members of the group, in the order of their start.</param>
/// <param name="Held">For each member, the units that it starts. Some of these are members too.</param>
/// <param name="Shared">The servers that a wrapper needs, and that stay outside the cluster.</param>
internal sealed record ServiceUnits(IReadOnlyList<string> Members, ILookup<string, string> Held, IReadOnlyList<string> Shared)
{
    public static ServiceUnits None { get; } = new([], Array.Empty<string>().ToLookup(unit => unit, StringComparer.Ordinal), []);

    /// <summary>The new members that the administrator has not named. They are a reason for a warning, and not for a refusal.</summary>
    public IReadOnlyList<string> Unnamed { get; init; } = [];

    public IReadOnlyList<UnwatchedUnit> Unwatched { get; init; } = [];

    /// <summary>The units that have no monitor. The stop of their holder ends them.</summary>
    public List<string> Jobs => [.. Members.SelectMany(member => Held[member]).Except(Members, StringComparer.Ordinal)];
}

/// <summary>Works out which units make up a service, from those that the administrator has named.</summary>
/// <param name="nodes">The nodes. The one that should serve as the model comes first.</param>
/// <param name="describe">Asks these nodes about one unit.</param>
/// <param name="leftOut">The units that the administrator has excluded, and those of other resources.</param>
/// <param name="present">The units that are members already.</param>
internal sealed class UnitSelection(
    IReadOnlyList<string> nodes,
    Func<string, IReadOnlyList<UnitFacts>> describe,
    IReadOnlyCollection<string> leftOut,
    IReadOnlyCollection<string> present)
{
    private readonly Dictionary<string, IReadOnlyList<UnitFacts>> _facts = new(StringComparer.Ordinal);
    private readonly HashSet<string> _seen = new(StringComparer.Ordinal);
    private readonly List<string> _members = [];
    private readonly List<(string Holder, string Unit)> _held = [];
    private readonly List<string> _shared = [];
    private List<string> _named = [];

    /// <summary>Selects the units. An instance serves one call.</summary>
    public ServiceUnits Of(IEnumerable<string> units)
    {
        _named = [.. units.Select(unit => Model(unit).Name).Distinct(StringComparer.Ordinal)];
        _named.ForEach(Place);

        // A job may be named beside a timer that is not active.
        _members.RemoveAll(unit => Model(unit) is { IsOneShot: true, RemainsAfterExit: false } && _held.Exists(pair => pair.Unit == unit));

        // The start of a member restarts all later ones, so a found unit that has failed goes behind those that run.
        var isRunning = _members.Exists(unit => Model(unit).IsActive);
        var members = _members.OrderBy(unit => isRunning && !_named.Contains(unit) && !Model(unit).IsActive).ToList();
        var unwatched = TakeUnwatched(members);
        return new ServiceUnits(
            members,
            _held.Distinct().ToLookup(pair => pair.Holder, pair => pair.Unit, StringComparer.Ordinal),
            [.. _shared.Except(members.Concat(_held.Select(pair => pair.Unit)), StringComparer.Ordinal)])
        {
            Unnamed = [.. members.Except(_named, StringComparer.Ordinal)],
            Unwatched = unwatched,
        };
    }

    /// <summary>Takes those found units out of a list that would block a failover as members, or that the adoption would restart.</summary>
    private List<UnwatchedUnit> TakeUnwatched(List<string> members)
    {
        // A named unit does not work without its socket or timer.
        var needed = _named.Concat(_named.SelectMany(TriggersOf)).ToList();
        var all = Enumerable.Range(0, nodes.Count).ToList();
        var homes = all.FindAll(node => _named.Exists(unit => Copies(unit)[node].IsActive)) is [var first, ..] ? [first] : all;
        var unwatched = new List<UnwatchedUnit>();
        foreach (var unit in members.Except(needed, StringComparer.Ordinal).ToList())
        {
            List<string> lacking = [.. nodes.Where((_, node) => Copies(unit)[node].LoadState != "loaded")];
            if (lacking.Count == 0 && !homes.Exists(node => WouldRestart(unit, node))) continue;
            members.Remove(unit);
            unwatched.Add(new UnwatchedUnit(unit, lacking));
        }

        return unwatched;

        // A unit joins a group that exists without a restart.
        bool WouldRestart(string unit, int node) => present.Count == 0 && Copies(unit)[node].IsActive
            && members.TakeWhile(earlier => earlier != unit).Any(earlier => !Copies(earlier)[node].IsActive);
    }

    private IReadOnlyList<UnitFacts> Copies(string unit) => _facts.TryGetValue(unit, out var known) ? known : _facts[unit] = describe(unit);

    private UnitFacts Model(string unit) => Copies(unit).FirstOrDefault(copy => copy.IsActive) ?? Copies(unit)[0];

    private List<string> TriggersOf(string unit) =>
    [
        .. Copies(unit).SelectMany(copy => copy.Triggers).Except(leftOut, StringComparer.Ordinal).Where(name => !UnitFamily.IsVital(name)),
    ];

    private void Place(string unit)
    {
        if (!_seen.Add(unit)) return;
        var triggers = TriggersOf(unit);
        triggers.ForEach(PlaceFound);
        if (IsJob(unit, triggers)) return;
        var holds = (Model(unit).Holds ?? []).Where(held => !leftOut.Contains(held.Name, StringComparer.Ordinal))
            .ToLookup(held => IsShared(unit, held));
        _shared.AddRange(holds[true].Select(held => held.Name));
        _held.AddRange(holds[false].Select(held => (unit, held.Name)));

        // A socket cannot start while its service runs.
        var workers = holds[false].Where(held => held.Role == UnitRole.Worker).OrderBy(held => Path.GetExtension(held.Name) != ".socket");
        foreach (var worker in workers.Where(worker => worker.StartsFirst)) PlaceFound(worker.Name);
        _members.Add(unit);
        foreach (var worker in workers) PlaceFound(worker.Name);
        foreach (var trigger in holds[false].SelectMany(held => TriggersOf(held.Name))) PlaceFound(trigger);
    }

    private void PlaceFound(string unit)
    {
        if (!_named.Contains(unit)) Place(unit);
    }

    // A unit that runs on a node without its holder has another use there.
    private bool IsShared(string holder, HeldUnit held) => held.Role == UnitRole.Shared || (!held.IsDeclared
        && !present.Contains(held.Name, StringComparer.Ordinal)
        && Copies(held.Name).Zip(Copies(holder)).Any(node => node.First.IsActive && !node.Second.IsActive));

    /// <summary>Whether a unit is left to its timer or path. A daemon can have those too, but it runs and starts at boot.</summary>
    private bool IsJob(string unit, List<string> triggers)
    {
        var model = Model(unit);
        if (model is { IsOneShot: true, RemainsAfterExit: false }) return triggers.Count > 0;
        var hasFoundTrigger = triggers.Exists(trigger => Path.GetExtension(trigger) != ".socket" && !_named.Contains(trigger));
        var isOnlyHeld = present.Count > 0 && triggers.Exists(trigger => Path.GetExtension(trigger) != ".socket");
        return (hasFoundTrigger || isOnlyHeld) && !present.Contains(unit, StringComparer.Ordinal)
            && model is not { IsActive: true, IsEnabled: true };
    }
}
