namespace Mainstay.Web.Forms;

/// <summary>Drills, and undoing a change.</summary>
public sealed class RoutineForms(Words words, ClusterView state) : FormKit(words, state)
{
    private FormField Failback => YesOrNo("failback", T("Move the services back afterwards")) with { Choices = ["false", "true"] };

    public ChangeForm FencingDrill() => new ChangeForm(
        T("Fencing drill"),
        _ => [Node() with { Choices = Members.Select(node => node.Name) }, Failback],
        values => ChangeForm.Steps(WithFailback(ChangeStep.Of("drill", values.Words("node")).With("yes"), values)))
    {
        Introduction = T("The drill moves the services off a node, and then really fences it. That proves its fence device."),
        Warning = T("The node will really be reset."),
        Act = T("Fence the node"),
        IsDangerous = true,
        Outline = values => new(
            T("The cluster will empty {0}, fence it, and wait for its return.", values["node"]),
            ServicesLeaving(values["node"])),
    }.With(("failback", "false"), ("node", NodeWithOldestProof()));

    public ChangeForm FailoverDrill()
    {
        var services = State.Resources.Where(resource => resource is { Parent: null, Kind: "primitive" or "group" or "promotable" });
        return new ChangeForm(
            T("Failover drill"),
            _ =>
            [
                new("service", T("Service"), IsRequired: true) { Choices = services.Select(service => service.Id) },
                new("probe", T("Address and port of the service"), Help: T("The drill measures how long a client cannot connect there.")),
                Failback,
            ],
            values =>
            {
                var drill = ChangeStep.Of("drill failover", [values["service"], .. values.Pairs("probe")]).With("yes");
                return ChangeForm.Steps(WithFailback(drill, values));
            })
        {
            Introduction = T("The drill forces one service off its node, and measures the gap."),
            Warning = T("The service will really be interrupted."),
            Act = T("Interrupt the service"),
            IsDangerous = true,
            Outline = values => new(T("{1} will leave {0}.", PlaceOf(values["service"]), values["service"])),
        }.With(("failback", "false"));
    }

    public ChangeForm Undo(string revision) => new($"{T("Undo")}: {revision}", _ => [], _ => new ChangeRequest { Undo = revision });

    // Somebody may be working on a node in standby.
    private string? NodeWithOldestProof() => Members.Where(node => node is { State: "online", IsStandby: false })
        .MinBy(node => State.Health?.Fencing.FirstOrDefault(fencing => fencing.Node == node.Name)?.ProvenAt ?? 0)
        ?.Name;

    private string PlaceOf(string id) => Words.Names(State.Resources.Where(service => service.Id == id)
        .SelectMany(service => service.Promoted.Count > 0 ? service.Promoted : service.Nodes)
        .DefaultIfEmpty(T("its node")));

    private static ChangeStep WithFailback(ChangeStep step, FormValues values) =>
        values.Flag("failback") == true ? step.With("return") : step;
}
