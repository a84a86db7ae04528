namespace Mainstay.Web.Forms;

/// <summary>A first cluster, its members, its links and its quorum device.</summary>
public sealed class HostForms(Words words, ClusterView state) : FormKit(words, state)
{
    private FormField Password => new(
        "password", T("Password of hacluster there"),
        Help: T("Leave it empty if the hosts are already authorized with each other."), Kind: FieldKind.Secret);

    private FormField Addresses => new("addresses", T("Addresses, one for each link"));

    private FormField RemoteName => Name() with { Help = T("The host needs the package and a running node agent.") };

    private FormField RemoteAddress => new(
        "addresses", T("Address"), Help: T("Leave it empty if the nodes can resolve the name."));

    public ChangeForm Setup()
    {
        static List<string[]> Nodes(FormValues values) => values.Rows("nodes").ConvertAll(row => NodeOf(row, "name"));
        var hosts = new FormSection(T("Hosts"))
        {
            Check = values => ChangeForm.Steps(
                [.. Trust(values, Nodes(values)), ChangeStep.Of("doctor", Nodes(values).SelectMany(Addressed))]),
        };
        var nodes = FormField.List("nodes", T("Nodes"), _ => [Name("name"), Addresses]) with
        {
            Help = T("The next step authorizes these hosts with each other, and checks them. It does not set up anything."),
        };
        var name = Name() with { Help = T("If all hosts have a reliable watchdog, the set-up switches fencing by watchdog on.") };
        return new ChangeForm(T("Set up a cluster"), _ => [nodes, Password, .. In(1, name)], values =>
        {
            var setup = ChangeStep.Of("cluster setup", [values.Word("id"), .. Nodes(values).SelectMany(Addressed)]);
            return ChangeForm.Steps([.. Trust(values, Nodes(values)), setup.With("start").With("wait").With("enable")]);
        })
        {
            Initial = new FormValues().WithNames("nodes", [State.Node]),
            Sections = [hosts, new(T("Cluster"))],
            IsWizard = true,
            Introduction = T("Every host needs the package and a running node agent. Add a fence device next: nothing starts without one."),
            FileName = "cluster.crm",
        };
    }

    public ChangeForm AddNode() => new(T("Add a node"), _ => [Name(), Addresses, Password], values =>
    {
        var node = NodeOf(values, "id");
        var addition = ChangeStep.Of("cluster node add", Addressed(node)).With("start").With("wait").With("enable");
        return ChangeForm.Steps([.. Trust(values, [node]), addition]);
    });

    public ChangeForm AddRemoteNode() => new(T("Add a remote node"), _ => [RemoteName, RemoteAddress, Password], values =>
    {
        var node = NodeOf(values, "id");
        var addition = ChangeStep.Of("cluster node add-remote", node).With("wait");
        return ChangeForm.Steps([.. Trust(values, [node]), addition]);
    })
    {
        Introduction = T("A remote node runs resources, but it has no vote. Give it a fence device afterwards."),
    };

    public ChangeForm AddGuestNode()
    {
        var machine = Resource("machine", T("Resource of the virtual machine"));
        return new ChangeForm(T("Add a guest node"), _ => [RemoteName, machine, RemoteAddress, Password], values =>
        {
            var node = NodeOf(values, "id");
            var address = node.Skip(1).Select(given => "remote-addr=" + given);
            var addition = ChangeStep.Of("cluster node add-guest", [node[0], values.Word("machine"), .. address]);
            return ChangeForm.Steps([.. Trust(values, [node]), addition.With("wait")]);
        })
        {
            Introduction = T("A guest node runs resources inside a virtual machine. The machine must be running."),
        };
    }

    /// <summary>Makes this host the arbiter of other clusters.</summary>
    public ChangeForm Arbiter() =>
        ChangeForm.Of(T("Run an arbiter here"), ChangeStep.Of("qdevice setup model net").With("enable").With("start")) with
        {
            Introduction = T("An arbiter casts the deciding vote for clusters on other hosts. Add it there as their quorum device."),
        };

    public ChangeForm QuorumDevice() => new ChangeForm(
        T("Add a quorum device"),
        _ =>
        [
            new("host", T("Arbiter"), IsRequired: true, T("Start the arbiter first, with the wizard on that host.")),
            Choice("algorithm", T("Algorithm"), "ffsplit", "lms"),
            Password,
        ],
        values => ChangeForm.Steps(
            [
                .. Trust(values, [[values.Word("host")]]),
                ChangeStep.Of("quorum device add", ["model", "net", .. values.Pairs("host", "algorithm")]),
            ]))
        .With(("algorithm", "ffsplit"));

    public ChangeForm ChangeQuorumDevice() => new(
        T("Edit the quorum device"),
        _ =>
        [
            Choice("algorithm", T("Algorithm"), "", "ffsplit", "lms"),
            new("timeout", T("Timeout in milliseconds"), Kind: FieldKind.Number),
        ],
        values =>
        {
            var model = values.Pairs("algorithm").SelectMany(pair => new[] { "model", pair });
            return ChangeForm.Step("quorum device update", [.. values.Pairs("timeout"), .. model]);
        })
    {
        Introduction = T("An empty field keeps its present value."),
    };

    /// <summary>Adds a link, or changes the link of a number.</summary>
    public ChangeForm Link(int? number)
    {
        var addresses = NodeNames.Select(node => new FormField("address:" + node, T("Address of {0}", node), IsRequired: number is null));
        var priority = new FormField(
            "link_priority", T("Priority"), Help: T("The ring uses the working link with the highest priority."), Kind: FieldKind.Number);
        return new ChangeForm(number is null ? T("Add a link") : T("Edit link {0}", number), _ => [.. addresses, priority], values =>
        {
            var given = NodeNames.Where(node => values.Optional("address:" + node) is not null)
                .Select(node => $"{node}={values.Word("address:" + node)}")
                .Concat(values.Pairs("link_priority").SelectMany(pair => new[] { "options", pair }));
            if (number is null) return ChangeForm.Step("cluster link add", given);
            return ChangeForm.Step("cluster link update", [$"{number}", .. given]);
        })
        {
            Introduction = number is null ? null : T("An empty field keeps its present value."),
        };
    }

    /// <summary>The permanent attributes and the capacity of a node. Only what is changed is sent.</summary>
    public ChangeForm Attributes(ConfiguredObject node) => new(
        $"{T("Attributes")}: {node.Id}",
        _ => [PairList("attributes", T("Attributes")), PairList("capacity", T("Capacity"))],
        values =>
        {
            ChangeStep[] steps =
            [
                ChangeStep.Of("node attribute", [node.Id, .. Differences(node.Parameters, values.Map("attributes"))]),
                ChangeStep.Of("node utilization", [node.Id, .. Differences(node.Utilization, values.Map("capacity"))]),
            ];
            return ChangeForm.Steps(steps.Where(step => step.Arguments!.Count > 1));
        })
    {
        Initial = new FormValues().WithMap("attributes", node.Parameters).WithMap("capacity", node.Utilization),
        CanCollect = true,
    };

    public ChangeForm Confirm(string node) =>
        ChangeForm.Of($"{T("Confirm that it is off")}: {node}", ChangeStep.Of("stonith confirm", node).With("yes")) with
        {
            Warning = T("If the node still runs, its resources will run twice, and data can be corrupted."),
        };

    // An empty value removes a name.
    private static IEnumerable<string> Differences(IReadOnlyDictionary<string, string> before, Dictionary<string, string> after) =>
    [
        .. before.Keys.Except(after.Keys, StringComparer.Ordinal).Select(name => name + "="),
        .. after.Where(pair => before.GetValueOrDefault(pair.Key) != pair.Value).Select(pair => $"{pair.Key}={pair.Value}"),
    ];

    private static string[] NodeOf(FormValues values, string nameField) => [values.Word(nameField), .. values.Words("addresses")];

    private static IEnumerable<string> Addressed(string[] node) => node.Skip(1).Select(address => "addr=" + address).Prepend(node[0]);

    private static ChangeStep[] Trust(FormValues values, IEnumerable<string[]> nodes)
    {
        if (values["password"].Length == 0) return [];
        var hosts = nodes.SelectMany(node => Addressed([.. node.Take(2)]));
        return [ChangeStep.Of("host auth", hosts).With("u", "hacluster").With("p", values["password"])];
    }
}
