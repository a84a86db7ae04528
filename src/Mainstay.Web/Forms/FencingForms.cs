namespace Mainstay.Web.Forms;

/// <summary>Fence devices by their kind, and levels.</summary>
public sealed class FencingForms(Words words, ClusterView state) : FormKit(words, state)
{
    private const string Other = "other";

    private (string Agent, string Label, string[] Parameters)[] Kinds =>
    [
        ("fence_ipmilan", T("Management board (IPMI)"), ["ip", "username", "password", "lanplus"]),
        ("fence_redfish", T("Management board (Redfish)"), ["ip", "username", "password", "ssl_insecure"]),
        ("fence_apc_snmp", T("Power switch (APC)"), ["ip", "community"]),
        ("fence_virsh", T("Virtual machines of libvirt"), ["ip", "username", "identity_file"]),
        ("fence_vmware_rest", T("Virtual machines of VMware"), ["ip", "username", "password", "ssl_insecure"]),
        ("fence_aws", T("Instances at AWS"), ["region", "access_key", "secret_key"]),
        ("fence_sbd", T("Shared disk (sbd)"), ["devices"]),
        (Other, T("Another agent"), []),
    ];

    public ChangeForm Device()
    {
        string Agent(FormValues values) => values["kind"] == Other ? values.Word("device") : "stonith:" + values["kind"];
        var agent = new FormField("device", T("Agent"), IsRequired: true, Kind: FieldKind.Agent);
        var owner = Node() with { Help = T("A management board controls only its own machine: create one device for each node.") };
        var targets = new FormField(
            "targets", T("Nodes that it fences"), true, T("node1 node2, or with their plugs or names at the device: node1:3 node2:4"));
        return new ChangeForm(
            T("Fence device"),
            values =>
            [
                Name(),
                new("kind", T("Kind"))
                {
                    Choices = Kinds.Select(kind => kind.Agent),
                    Named = name => Kinds.First(kind => kind.Agent == name).Label,
                },
                .. values["kind"] == Other ? [agent] : Array.Empty<FormField>(),
                IsBoard(values) ? owner : targets,
                .. Kinds.First(kind => kind.Agent == values["kind"]).Parameters.Select(Parameter),
            ],
            values => ChangeForm.Steps(
                ChangeStep.Of(
                    "stonith create",
                    [values.Word("id"), Agent(values).Split(':')[^1], Coverage(Targets(values)), .. values.GivenParameters]),
                ChangeStep.Of("property set", "stonith-enabled=true")))
        {
            Introduction = T("The preview logs in to the device and asks for the power state of each node. It does not switch any node."),
            Agent = Agent,
            Test = values => ChangeStep.Of("stonith test", [values.Word("id"), .. Targets(values).Select(one => one.Split(':')[0])]),
            FileName = "fencing.crm",
        }.With(("kind", Kinds[0].Agent), ("targets", string.Join(' ', NodeNames)));
    }

    public ChangeForm Level() => new ChangeForm(
        T("Add a level"),
        _ =>
        [
            Node(), new("level", T("Level"), true, T("Level 1 is tried first.")),
            new("devices", T("Devices"), true, T("All devices of a level must succeed."))
            {
                Suggestions = State.Resources.Where(one => one.Kind == "fence-device").Select(one => one.Id),
            },
        ],
        values => ChangeForm.Step("stonith level add", [values.Word("level"), values["node"], .. values.Words("devices")]))
        .With(("level", "1"));

    // A board answers "on" whichever node is asked for, so no test shows that it was given another's: fencing that one would then switch
    // off the wrong machine, and succeed.
    private static bool IsBoard(FormValues values) => values["kind"] is "fence_ipmilan" or "fence_redfish";

    private static string[] Targets(FormValues values) => values.Words(IsBoard(values) ? "node" : "targets");

    private static FormField Parameter(string name) =>
        new(FormValues.Parameter + name, name, Kind: name is "password" or "secret_key" or "community" ? FieldKind.Secret : FieldKind.Text);

    private static string Coverage(string[] targets) => Array.Exists(targets, target => target.Contains(':', StringComparison.Ordinal))
        ? "pcmk_host_map=" + string.Join(
            ';', targets.Select(target => target.Contains(':', StringComparison.Ordinal) ? target : $"{target}:{target}"))
        : "pcmk_host_list=" + string.Join(' ', targets);
}
