namespace Mainstay.Web.Forms;

/// <summary>Fence devices, levels, and sbd.</summary>
public sealed class FencingForms(Words words, ClusterView state) : FormKit(words, state)
{
    private FormField Disks =>
        FormField.List("disks", T("Disks"), _ => [new("name", T("Disk"), IsRequired: true) { Placeholder = "/dev/disk/by-id/…" }]);

    /// <summary>The best way to add a device now. <c>fencing setup</c> needs all members online, and covers no other nodes.</summary>
    public ChangeForm Device()
    {
        var lacksOnlyRemote = State.Health?.Fencing.Where(node => node.Means.Count == 0).ToList() is [_, ..] uncovered
            && !uncovered.Exists(node => Members.Exists(member => member.Name == node.Node));
        var absent = Members.Where(node => node.State != "online").Select(node => node.Name).ToList();
        if (absent.Count == 0) return lacksOnlyRemote ? DeviceByHand() : new GuidedForms(Words, State).SetUpFencing();
        var form = DeviceByHand();
        var reason = T("The wizard for fencing needs all members online. The new device may fence {0} at once.", Words.Names(absent));
        return form with { Introduction = $"{reason} {form.Introduction}" };
    }

    /// <summary><c>stonith create</c>, for what <c>fencing setup</c> does not cover.</summary>
    public ChangeForm DeviceByHand()
    {
        var agent = new FormField("device", T("Agent"), IsRequired: true, Kind: FieldKind.Agent);
        var owner = Node() with { Help = T("A management board controls only its own machine: create one device for each node.") };
        var targets = new FormField(
            "targets", T("Nodes that it fences"), true, T("node1 node2, or with their plugs or names at the device: node1:3 node2:4"));
        return new ChangeForm(
            T("Add a device by hand"),
            values => [Name(), agent, IsBoard(values) ? owner : targets],
            values => ChangeForm.Steps(
                ChangeStep.Of("stonith create", [values.Word("id"), TypeOf(values), Coverage(Targets(values)), .. values.GivenParameters]),
                ChangeStep.Of("property set", "stonith-enabled=true")))
        {
            Introduction = T("The preview asks the device for the power of each node. This form puts a password into the configuration."),
            Scope = ApiScopes.Configure,
            Act = T("Add a device"),
            Agent = values => values.Word("device"),
            Test = values => ChangeStep.Of("stonith test", [values.Word("id"), .. Targets(values).Select(one => one.Split(':')[0])]),
            Next = (values, now) =>
                PasswordsOf(values) is [_, ..] names ? new ResourceForms(Words, now).KeepSecret(values.Word("id"), names) : null,
            FileName = "fencing.crm",
        }.With(("targets", string.Join(' ', NodeNames)));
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
        NamesToType = values => values.Names("disks"),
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
        NamesToType = values => [values["node"]],
    };

    public ChangeForm TrustWatchdog() => new(
        T("Trust a watchdog"), _ => [Node()], values => ChangeForm.Step("stonith watchdog trust", values["node"]))
    {
        Warning = T("If the watchdog does not reset its host, services run twice, and data can be corrupted."),
        Outline = values => new(T("The cluster will rely on the watchdog of {0} without a test.", values["node"])),
        IsDangerous = true,
        NamesToType = values => [values["node"]],
    };

    private static List<string> PasswordsOf(FormValues values) =>
    [
        .. (values.Agent?.Parameters ?? [])
            .Where(setting => setting.IsSecret && values[FormValues.Parameter + setting.Name].Length > 0)
            .Select(setting => setting.Name),
    ];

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
    private static bool IsBoard(FormValues values) => TypeOf(values) is "fence_ipmilan" or "fence_redfish";

    private static string TypeOf(FormValues values) => values.Word("device").Split(':')[^1];

    private static string[] Targets(FormValues values) => values.Words(IsBoard(values) ? "node" : "targets");

    private static string Coverage(string[] targets) => Array.Exists(targets, target => target.Contains(':', StringComparison.Ordinal))
        ? "pcmk_host_map=" + string.Join(
            ';', targets.Select(target => target.Contains(':', StringComparison.Ordinal) ? target : $"{target}:{target}"))
        : "pcmk_host_list=" + string.Join(' ', targets);
}
