namespace Mainstay.Web;

/// <summary>A component that shows the hosts of nodes: their figures, their capacity and their fencing.</summary>
public abstract class HostsPart : ConfigurationPart
{
    private IReadOnlyList<HostView> _hosts = [];

    protected override object Key => (base.Key, State.Nodes.Count(node => node.IsUp));

    protected override TimeSpan? Period => TimeSpan.FromSeconds(15);

    // A dead host delays its answer, so the configuration is shown first.
    protected override async Task LoadAsync()
    {
        if (State.Condition == "running" && Configuration?.Version != State.Version) await base.LoadAsync();
        StateHasChanged();
        _hosts = await Api.GetAsync<IReadOnlyList<HostView>>("/hosts");
    }

    protected HostView? HostOf(MemberView node) =>
        Problem is null ? _hosts.FirstOrDefault(host => host.Node == node.Name) : null;

    protected NodeFencingView? FencingOf(MemberView node) =>
        State.Health?.Fencing.FirstOrDefault(fencing => fencing.Node == node.Name);

    protected string LoadOf(HostVitals vitals) =>
        vitals.Load is { } load ? T("load {0:0.0} on {1} CPUs", load, vitals.Processors) : "";

    protected string MeansOf(MemberView node) => FencingOf(node) switch
    {
        null => "–",
        { CanBeFenced: false } => T("cannot be fenced"),
        var fencing => Words.Names(fencing.Means.Select(means => means == "watchdog" ? T("its own watchdog") : means)),
    };

    /// <summary>For each kind of the node's capacity, how much of it the running primitives use.</summary>
    protected IEnumerable<string> CapacityOf(MemberView node)
    {
        if (Objects("node").Find(entry => entry.Id == node.Name) is not { Utilization.Count: > 0 } own) yield break;
        var running = State.Resources.Where(resource => resource.Nodes.Contains(node.Name, StringComparer.Ordinal));
        var needs = Objects("primitive")
            .IntersectBy(running.Select(resource => resource.Id), primitive => primitive.Id, StringComparer.Ordinal)
            .SelectMany(primitive => primitive.Utilization)
            .ToLookup(need => need.Key, need => SizeOf(need.Value), StringComparer.Ordinal);
        foreach (var (kind, total) in own.Utilization) yield return $"{kind} {needs[kind].Sum()} / {total}";

        static long SizeOf(string text) => int.TryParse(text, out var size) ? size : 0;
    }
}
