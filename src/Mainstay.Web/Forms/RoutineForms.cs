namespace Mainstay.Web.Forms;

/// <summary>Rolling work, drills and undoing a change.</summary>
public sealed class RoutineForms(Words words, ClusterView state) : FormKit(words, state)
{
    private FormField Nodes(string ofNone) =>
        new("node", T("Nodes")) { Choices = NodeNames.Prepend(""), Named = node => node.Length == 0 ? ofNone : node };

    private FormField Failback => YesOrNo("failback", T("Move the services back afterwards")) with { Choices = ["false", "true"] };

    public ChangeForm Rolling() => new ChangeForm(
        T("Rolling restart"),
        _ =>
        [
            new("verb", T("On each node"))
            {
                Choices = ["restart", "reboot"],
                Named = verb => verb == "restart" ? T("restart the cluster's daemons") : T("reboot the host"),
            },
            Nodes(T("all, one after the other")),
            Failback,
        ],
        values => ChangeForm.Steps(WithFailback(ChangeStep.Of("cluster rolling " + values["verb"], values.Words("node")), values)))
    {
        Introduction = T("Each node hands its services over, restarts and returns. The work stops at the first surprise."),
        Warning = T("Each service moves at least once, which interrupts it briefly."),
    }.With(("verb", "restart"), ("failback", "false"));

    public ChangeForm FencingDrill() => new ChangeForm(
        T("Fencing drill"),
        _ => [Nodes(T("the node with the oldest proof")), Failback],
        values => ChangeForm.Steps(WithFailback(ChangeStep.Of("drill", values.Words("node")).With("yes"), values)))
    {
        Introduction = T("The drill moves the services off a node, and then really fences it. That proves its fence device."),
        Warning = T("The node will really be reset."),
    }.With(("failback", "false"));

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
        }.With(("failback", "false"));
    }

    public ChangeForm Undo(string revision) => new($"{T("Undo")}: {revision}", _ => [], _ => new ChangeRequest { Undo = revision });

    private static ChangeStep WithFailback(ChangeStep step, FormValues values) =>
        values.Flag("failback") == true ? step.With("return") : step;
}
