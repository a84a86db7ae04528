namespace Mainstay.Web.Forms;

/// <summary>Fence devices by their kind, levels, and sbd.</summary>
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

    private FormField Disks =>
        FormField.List("disks", T("Disks"), _ => [new("name", T("Disk"), IsRequired: true) { Placeholder = "/dev/disk/by-id/…" }]);

    public ChangeForm Device()
    {
        string Agent(FormValues values) => values["kind"] == Other ? values.Word("device") : "stonith:" + values["kind"];

        // Another agent is chosen from those that are installed, and it can be one that is built in.
        static IEnumerable<HostNeed> Needs(FormValues values) => values["kind"] == Other ? [] : [new(HostNeedKind.Program, values["kind"])];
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
                .. In(1, Kinds.First(kind => kind.Agent == values["kind"]).Parameters.Select(Parameter)),
            ],
            values => ChangeForm.Steps(
                ChangeStep.Of(
                    "stonith create",
                    [values.Word("id"), Agent(values).Split(':')[^1], Coverage(Targets(values)), .. values.GivenParameters]),
                ChangeStep.Of("property set", "stonith-enabled=true")))
        {
            Introduction = T("The preview logs in to the device and asks for the power state of each node. It does not switch any node."),
            Sections = [new(T("Device")) { Needs = Needs }, new(T("Login"))],
            IsWizard = true,
            Act = T("Add a device"),
            Agent = Agent,
            AgentSection = 1,
            Test = values => ChangeStep.Of("stonith test", [values.Word("id"), .. Targets(values).Select(one => one.Split(':')[0])]),
            FileName = "fencing.crm",
        }.With(("kind", Kinds[0].Agent), ("targets", string.Join(' ', NodeNames)));
    }

    /// <summary>A fencing level. It has no id if it is new.</summary>
    public ChangeForm Level(FenceLevelDefinition level)
    {
        var target = level switch { { NodePattern: not null } => "pattern", { Attribute: not null } => "attribute", _ => "" };
        static string NameOf(FormValues values) =>
            ProposeName("level", values[values.Optional("target") ?? "node"], values["index"]);
        FormField[] Fields(FormValues values) => [.. LevelFields(values), .. OptionalName(level.Id, NameOf(values))];
        return new ChangeForm(TitleOf(level.Id, T("Add a level")), Fields, values =>
        {
            string? IfChosen(string choice, string field) => values["target"] == choice ? values.Word(field) : null;
            var edited = new FenceLevelDefinition(
                int.TryParse(values["index"], out var index) ? index : 0,
                values.Names("devices"),
                IfChosen("", "node"),
                IfChosen("pattern", "pattern"),
                IfChosen("attribute", "attribute"),
                IfChosen("attribute", "value"));
            return ChangeForm.Edits(Named(Put(DefinitionKind.FenceLevel, level.Id, values, edited), NameOf(values)));
        })
        {
            Initial = new FormValues().WithNames("devices", level.Devices).With(
                ("target", target),
                ("index", $"{level.Index}"),
                ("node", level.Node),
                ("pattern", level.NodePattern),
                ("attribute", level.Attribute),
                ("value", level.Value)),
            CanCollect = true,
        };
    }

    public ChangeForm EnableSbd()
    {
        var disks = Disks with { Help = T("Give up to three disks that all nodes share. Without a disk, only the watchdogs fence.") };
        return new ChangeForm(
            T("Switch sbd on"),
            _ =>
            [
                disks,
                new("watchdog", T("Watchdog device")) { Placeholder = "/dev/watchdog" },
                new("SBD_WATCHDOG_TIMEOUT", T("Timeout of the watchdog in seconds"), Kind: FieldKind.Number),
            ],
            values => ChangeForm.Step("stonith sbd enable", [.. DiskPairs(values), .. values.Pairs("watchdog", "SBD_WATCHDOG_TIMEOUT")]))
        {
            Sections = [new("") { Needs = DiskNeeds }],
        };
    }

    public ChangeForm InitializeSbd() => new(
        T("Initialize sbd disks"),
        _ => [Disks],
        values => ChangeForm.Steps(ChangeStep.Of("stonith sbd device setup", DiskPairs(values)).With("yes")))
    {
        Initial = new FormValues().WithNames("disks", [""]),
        Sections = [new("") { Needs = DiskNeeds }],
        Warning = T("This overwrites the beginning of each disk. Any data on these disks is lost."),
        IsDangerous = true,
    };

    public ChangeForm TestWatchdog() => new(
        T("Test a watchdog"),
        _ => [Node() with { Choices = Members.Select(node => node.Name).Where(name => name != State.Node) }],
        values => ChangeForm.Steps(ChangeStep.Of("stonith watchdog test", values["node"]).With("yes")))
    {
        Introduction = T("To test the watchdog of {0}, open this page on another node.", State.Node),
        Warning = T("The host resets without a shutdown, so its other programs lose unwritten data."),
        Outline = values => new(T("The watchdog will reset {0}.", values["node"]), ServicesLeaving(values["node"])),
        Act = T("Reset the host"),
        IsDangerous = true,
    };

    public ChangeForm TrustWatchdog() => new(
        T("Trust a watchdog"), _ => [Node()], values => ChangeForm.Step("stonith watchdog trust", values["node"]))
    {
        Warning = T("If the watchdog does not reset its host, services run twice, and data can be corrupted."),
        Outline = values => new(T("The cluster will rely on the watchdog of {0} without a test.", values["node"])),
        IsDangerous = true,
    };

    private static IEnumerable<string> DiskPairs(FormValues values) => values.Names("disks").Select(disk => "device=" + disk);

    private static IEnumerable<HostNeed> DiskNeeds(FormValues values) =>
        values.Names("disks").Select(disk => new HostNeed(HostNeedKind.Path, disk));

    private IEnumerable<FormField> LevelFields(FormValues values)
    {
        var target = new FormField("target", T("Applies to"))
        {
            Choices = ["", "pattern", "attribute"],
            Named = choice => choice switch
            {
                "pattern" => T("names that match a pattern"),
                "attribute" => T("nodes with an attribute"),
                _ => T("one node"),
            },
        };
        FormField[] targetFields = values["target"] switch
        {
            "pattern" => [new("pattern", T("Regular expression"), IsRequired: true)],
            "attribute" => [new("attribute", T("Attribute"), IsRequired: true), new("value", T("Value"), IsRequired: true)],
            _ => [Node()],
        };
        var device = new FormField("name", T("Device"), IsRequired: true)
        {
            Choices = State.Resources.Where(resource => resource.Kind == "fence-device").Select(resource => resource.Id),
        };
        return
        [
            target,
            .. targetFields,
            new("index", T("Level"), IsRequired: true, T("Level 1 is tried first."), FieldKind.Number),
            FormField.List("devices", T("Devices"), _ => [device])
                with { IsOrdered = true, Help = T("All devices of a level must succeed.") },
        ];
    }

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
