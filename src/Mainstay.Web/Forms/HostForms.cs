namespace Mainstay.Web.Forms;

/// <summary>A first cluster, its members, and its quorum device.</summary>
public sealed class HostForms(Words words, ClusterView state) : FormKit(words, state)
{
    private FormField Password => new(
        "password", T("Password of hacluster there"),
        Help: T("Leave it empty if the hosts are already authorized with each other."), Kind: FieldKind.Secret);

    public ChangeForm Setup() => new ChangeForm(
        T("Set up a cluster"),
        _ =>
        [
            Name(),
            new("nodes", T("Nodes"), true, T("Enter one node per line: its name, optionally followed by one address for each link."),
                FieldKind.Lines),
            Password,
        ],
        values =>
        {
            var nodes = values.Lines("nodes").Select(line => line.Split(' ', StringSplitOptions.RemoveEmptyEntries)).ToList();
            var setup = ChangeStep.Of("cluster setup", [values.Word("id"), .. nodes.SelectMany(Addressed)]);
            return ChangeForm.Steps([.. Trust(values, nodes), setup.With("start").With("wait").With("enable")]);
        })
    {
        Introduction = T("Every host needs the package and a running node agent. Add a fence device next: nothing starts without one."),
        FileName = "cluster.crm",
    }.With(("nodes", State.Node));

    public ChangeForm AddNode() => new(
        T("Add a node"),
        _ => [Name(), new("addresses", T("Addresses, one for each link")), Password],
        values =>
        {
            string[] node = [values.Word("id"), .. values.Words("addresses")];
            return ChangeForm.Steps(
                [.. Trust(values, [node]), ChangeStep.Of("cluster node add", Addressed(node)).With("start").With("wait").With("enable")]);
        });

    public ChangeForm QuorumDevice() => new ChangeForm(
        T("Add a quorum device"),
        _ => [new("host", T("Arbiter"), true), Choice("algorithm", T("Algorithm"), "ffsplit", "lms"), Password],
        values => ChangeForm.Steps(
            [
                .. Trust(values, [[values.Word("host")]]),
                ChangeStep.Of("quorum device add", ["model", "net", .. values.Pairs("host", "algorithm")]),
            ]))
        .With(("algorithm", "ffsplit"));

    public ChangeForm Attributes(MemberView node) => new(
        $"{T("Attributes")}: {node.Name}",
        _ => [PairLines("attributes", T("Attributes")), PairLines("capacity", T("Capacity"))],
        values => ChangeForm.Steps(new[]
        {
            ChangeStep.Of("node attribute", [node.Name, .. values.Lines("attributes")]),
            ChangeStep.Of("node utilization", [node.Name, .. values.Lines("capacity")]),
        }.Where(step => step.Arguments!.Count > 1)));

    public ChangeForm Confirm(string node) =>
        ChangeForm.Of($"{T("Confirm that it is off")}: {node}", ChangeStep.Of("stonith confirm", node).With("yes")) with
        {
            Warning = T("If the node still runs, its resources will run twice, and data can be corrupted."),
        };

    private static IEnumerable<string> Addressed(string[] node) => node.Skip(1).Select(address => "addr=" + address).Prepend(node[0]);

    private static ChangeStep[] Trust(FormValues values, IEnumerable<string[]> nodes) => values["password"].Length == 0 ? []
        : [ChangeStep.Of("host auth", nodes.SelectMany(node => Addressed([.. node.Take(2)]))).With("u", "hacluster")
            .With("p", values["password"])];
}
