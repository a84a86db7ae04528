namespace Mainstay.Web.Forms;

/// <summary>The members of a cluster, its links and its quorum device.</summary>
public sealed class HostForms(Words words, ClusterView state) : FormKit(words, state)
{
    private FormField Password => new(
        "password", T("Password of hacluster there"),
        Help: T("Leave it empty if the hosts are already authorized with each other."), Kind: FieldKind.Secret);

    private FormField RemoteName => Name() with { Help = T("The host needs the package and a running node agent.") };

    private FormField RemoteAddress => new(
        "addresses", T("Address"), Help: T("Leave it empty if the nodes can resolve the name."));

    public ChangeForm RemoveNode(MemberView node)
    {
        var step = ChangeStep.Of(node.IsRemote ? $"cluster node delete-{node.Kind}" : "cluster node delete", node.Name);
        var others = Members.Select(member => member.Name).Where(name => name != node.Name).ToList();
        var rest = others is [var last]
            ? T("Only {0} will remain, so no member can take over from it.", last)
            : T("These members will remain: {0}.", Words.Names(others, shownMax: 8));
        return ChangeForm.Dangerous($"{T("Remove from the cluster")}: {node.Name}", step) with
        {
            Outline = _ => new(T("{0} will leave the cluster for good.", node.Name), ServicesLeaving(node.Name), rest),
        };
    }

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
        var present = Members.ToDictionary(
            node => node.Name,
            node => node.Addresses.FirstOrDefault(address => address.Link == number)?.Address,
            StringComparer.Ordinal);
        var addresses = present.Keys.Select(node =>
            new FormField("address:" + node, T("Address of {0}", node), IsRequired: number is null));
        var priority = new FormField(
            "link_priority", T("Priority"), Help: T("The ring uses the working link with the highest priority."), Kind: FieldKind.Number);
        return new ChangeForm(number is null ? T("Add a link") : T("Edit link {0}", number), _ => [.. addresses, priority], values =>
        {
            var given = present.Keys
                .Where(node => values.Optional("address:" + node) is { } address && address != present[node])
                .Select(node => $"{node}={values.Word("address:" + node)}")
                .Concat(values.Pairs("link_priority").SelectMany(pair => new[] { "options", pair }));
            if (number is null) return ChangeForm.Step("cluster link add", given);
            return ChangeForm.Step("cluster link update", [$"{number}", .. given]);
        })
        {
            Introduction = number is null ? null : T("An empty field keeps its present value."),
            Act = number is null ? null : T("Save link {0}", number),
            Outline = values => new(
                T("The link will connect these addresses."),
                [.. present.Select(node => $"{node.Key}: {values.Optional("address:" + node.Key) ?? node.Value}")]),
        }.With(present.Select(node => ("address:" + node.Key, node.Value)));
    }

    public ChangeForm DeleteLink(int number, IReadOnlyList<LinkView> links)
    {
        var others = links.Where(link => link.Link != number).ToList();
        var numbers = others.Select(link => $"{link.Link}").Distinct(StringComparer.Ordinal).ToList();
        var result = numbers is [var last]
            ? T("No spare link will remain. A failure of link {0} will split the cluster.", last)
            : T("These links will remain: {0}.", Words.Names(numbers));
        var broken = others.Where(link => !link.IsConnected)
            .Select(link => T("Link {0} to {1} is down now.", link.Link, link.Peer));
        var step = ChangeStep.Of("cluster link delete", $"{number}");
        var form = ChangeForm.Dangerous(T("Delete link {0}", number), step);
        return form with { Outline = _ => new(result, [.. broken]) };
    }

    public ChangeForm RemoveQuorumDevice() =>
        ChangeForm.Dangerous(T("Remove the quorum device"), ChangeStep.Of("quorum device delete")) with
        {
            Outline = _ => new(T("No arbiter will decide a split of the network any more.")),
        };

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
        Act = T("Save {0}", node.Id),
        CanCollect = true,
    };

    public ChangeForm Confirm(string node) =>
        ChangeForm.Of($"{T("Confirm that it is off")}: {node}", ChangeStep.Of("stonith confirm", node).With("yes")) with
        {
            Warning = T("If the node still runs, its resources will run twice, and data can be corrupted."),
            Act = T("Declare {0} off", node),
            IsDangerous = true,
            NamesToType = _ => [node],
        };

    /// <summary>Gives quorum to the nodes that are on the ring with this one.</summary>
    /// <exception cref="ApiException">They have quorum again, or no member is missing.</exception>
    public ChangeForm ContinueWithoutQuorum(NetworkView ring)
    {
        if (ring.HasQuorum) throw new ApiException(ApiCodes.InvalidRequest, T("The cluster has quorum again."));
        var present = ring.Voters.Where(voter => !voter.IsDevice).Select(voter => voter.Name).ToList();
        var missing = Members.Select(node => node.Name).Except(present, StringComparer.Ordinal).ToList();
        if (missing.Count == 0)
        {
            var reason = T("All members are present, so other votes are missing. Check the quorum device and the expected votes.");
            throw new ApiException(ApiCodes.InvalidRequest, reason);
        }

        var confirms = ring.IsWaitingForAll || ring.Voters.Any(voter => voter.IsDevice);
        var step = confirms
            ? ChangeStep.Of("quorum unblock").With("yes")
            : ChangeStep.Of("quorum expected-votes", $"{ring.Votes}").With("switch-off");
        var absent = Words.Names(missing, shownMax: int.MaxValue);
        var fences = !confirms && State.Nodes.Any(node => node.State == "unclean");
        return ChangeForm.Dangerous(T("Continue with {0} alone", Words.Names(present)), [step]) with
        {
            Warning = T("If a missing node still runs, services can run twice, and data can be corrupted."),
            NamesToType = _ => missing,
            Outline = _ => new(
                T("{0} will get quorum without {1}.", Words.Names(present), absent),
                T("Check the power of {0} first. A node that does not answer may still run.", absent),
                fences
                    ? T("The cluster then tries to switch the lost nodes off, and starts the services if that succeeds.")
                    : T("Nobody will switch the missing nodes off. The cluster may start the services at once."),
                T("Keep the missing nodes off until they can reach {0} again.", State.Node)),
        };
    }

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
