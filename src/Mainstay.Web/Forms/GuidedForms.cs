namespace Mainstay.Web.Forms;

/// <summary>
/// The wizards that run a guided command. A form has only the command's arguments. The command itself checks the hosts, asks for
/// the rest and shows its plan, as it does on a terminal.
/// </summary>
public sealed class GuidedForms(Words words, ClusterView state) : FormKit(words, state)
{
    /// <summary><c>cluster create</c>.</summary>
    public ChangeForm CreateCluster()
    {
        FormField[] Fields(FormValues values) =>
        [
            Name() with { Label = T("Name of the cluster") },
            FormField.List("nodes", T("Nodes"), _ => [Name("name"), new("addresses", T("Addresses, one for each link"))]),
            new("arbiter", T("Arbiter"), Help: T("With an even number of nodes, this further host decides which half goes on.")),
            .. Advanced(Flag("watchdogs", T("Fence by watchdogs if all hosts have a reliable one"))),
        ];
        static ChangeStep Step(FormValues values)
        {
            var nodes = values.Rows("nodes")
                .SelectMany(node => node.Words("addresses").Select(address => "addr=" + address).Prepend(node.Word("name")));
            var step = WithOptions(ChangeStep.Of("cluster create", [values.Word("id"), .. nodes]), values, "arbiter").With("ask-password");
            return values.Flag("watchdogs") == false ? step.With("without-watchdog") : step;
        }

        return Wizard(T("Set up a cluster"), Fields, Step) with
        {
            Initial = new FormValues().WithNames("nodes", [State.Node]).With(("watchdogs", "true")),
            Introduction = T("Every host needs the package and a running node agent. The cluster gets safe defaults, and starts at boot."),
            RiskOfForce = new(
                T("This stops any cluster that these hosts belong to, with its services, and replaces its configuration."),
                values => values.Rows("nodes").Select(node => node.Word("name"))),
            Next = (_, now) => NextOnFirstDay(now),
        };
    }

    /// <summary><c>cluster add</c>.</summary>
    public ChangeForm AddNode() => NewNode(T("Add a node"), "cluster add") with
    {
        Introduction = T("The host needs the package and a running node agent. It gets fencing and the files of the services."),
    };

    /// <summary><c>cluster replace</c>.</summary>
    public ChangeForm ReplaceNode(string old) => NewNode($"{T("Replace with another host")}: {old}", "cluster replace", old) with
    {
        Introduction = T("{0} will leave the cluster for good. The new host needs the package and a running node agent.", old),
        IsDangerous = true,
    };

    /// <summary><c>fencing setup</c>.</summary>
    public ChangeForm SetUpFencing()
    {
        var value = new FormField("value", T("Value"), IsRequired: true);
        FormField[] PairOf(FormValues row) =>
            [Name("name"), row.Word("name") == "password" ? value with { Kind = FieldKind.Secret } : value];
        var fields = Advanced(
            new("method", T("Method or fence agent"), Help: T("Leave it empty to see what the hosts can use.")),
            new("nodes", T("Nodes"), Help: T("Leave it empty for all nodes.")),
            FormField.List("parameters", T("Parameters of the agent"), PairOf) with { Help = T("The wizard asks for the usual ones.") },
            FormField.List("map", T("Plugs or addresses of boards"), _ => [Node("name"), value]));
        static ChangeStep Step(FormValues values)
        {
            IEnumerable<string> Pairs(string list) => values.Map(list).Select(pair => $"{pair.Key}={pair.Value}");
            var step = ChangeStep.Of("fencing setup", [.. values.Words("method"), .. Pairs("parameters")]);
            return WithList(WithList(step, "nodes", values.Words("nodes")), "map", Pairs("map"));
        }

        return Wizard(T("Set up fencing"), _ => fields, Step) with
        {
            Introduction = T("Finds a way to cut off a failed node, and tests it without switching anything. A password stays a secret."),
            Fallback = new FencingForms(Words, State).DeviceByHand(),
            Next = (_, now) => NextOnFirstDay(now),
        };
    }

    /// <summary><c>protect</c>.</summary>
    public ChangeForm Protect()
    {
        FormField[] Fields(FormValues values) =>
        [
            new("units", T("Units of systemd"), IsRequired: true, T("Such as nginx, or a timer. A protected unit changes its service.")),
            new("address", T("Address of the service"), Help: T("A free IP address that moves with the service, such as 192.0.2.10.")),
            new("check", T("Check of the service"))
            {
                Help = T("A URL, tcp://HOST:PORT, tls://HOST:PORT, or command:COMMAND, which runs as root."),
            },
            Flag("mirror", T("Mirror its data on two nodes")) with
            {
                Help = T("The data moves to a replicated volume, and the service stops once. The originals are never deleted."),
            },
            .. DataFolders(values),
            .. VolumeFields(values),
            Flag("sync", T("Copy its files to the other nodes first")),
            Flag("local-data", T("Let each node keep its own data")) with
            {
                Help = T("A failover then leaves the data behind. The plan names the folders."),
            },
            .. Advanced(new FileForms(Words, State).PathFields),
            .. Advanced(
                new("filesystem", T("Shared disk or NFS export")) { Placeholder = "/dev/disk/by-id/…" },
                new("directory", T("Mount point")),
                new("fstype", T("File system type"), Help: T("Leave it empty for a disk. A new volume takes ext4 or xfs.")),
                new("name", T("Name"), Help: T("The default is the name of the first unit.")),
                new("from", T("Node that keeps the service (--from)")) { Choices = Members.Select(node => node.Name) },
                new("remove", T("Parts to remove"), Help: T("The words address and check, or the names of units.")),
                new("nodes", T("Nodes"), Help: T("Leave it empty for all nodes, or for no change. The word all ends a limit."))),
        ];
        ChangeStep Step(FormValues values)
        {
            var step = ChangeStep.Of("protect", values.Words("units"));
            if (Mirrors(values)) step = FileForms.WithPaths(step, values, "data");
            step = StorageFields.AddTo(step, values, VolumeFields(values));
            step = WithOptions(step, values, "address", "check", "filesystem", "directory", "fstype", "name", "from");
            step = FileForms.WithPaths(step, values, "file", "node-file");
            step = WithFlags(step, values, "sync", "local-data");
            step = WithList(step, "remove", values.Words("remove"));
            return WithList(step, "nodes", values.Words("nodes"));
        }

        return Wizard(T("Protect a service"), Fields, Step) with
        {
            Introduction = T("Keeps a service of systemd, such as a web server, running on one node. Install it on all nodes first."),
            Initial = new FormValues().With(("mirror", "false"), ("sync", "false"), ("local-data", "false")),
            Act = T("Protect the service"),
            Next = (_, now) => NotifyBefore(now, later => new RoutineForms(Words, later).FailoverDrill()),
        };
    }

    /// <summary><c>cluster rolling run</c>.</summary>
    public ChangeForm UpdateHosts()
    {
        FormField[] fields =
        [
            new("command", T("Shell command"), IsRequired: true)
            {
                Help = T("It runs as root while the node's daemons are stopped, and has no input."),
                Placeholder = "apt-get update && apt-get -y upgrade",
            },
            Flag("reboot", T("Reboot each host afterwards")),
            .. RollingFields,
        ];
        static ChangeStep Step(FormValues values) => WithFlags(
            ChangeStep.Of("cluster rolling run", [values.Word("command"), .. values.Words("node")]), values, "reboot", "return");
        var form = Wizard(T("Update the hosts"), _ => fields, Step) with
        {
            Introduction = T("Runs a command on one node after the other, after its services have left. A failure stops the work."),
            Outline = ServicesInTurn,
            IsDangerous = true,
        };
        return form.With(("reboot", "false"), ("return", "false"));
    }

    /// <summary><c>cluster rolling restart</c> and <c>reboot</c>.</summary>
    public ChangeForm RestartNodes()
    {
        var verb = new FormField("verb", T("On each node"))
        {
            Choices = ["restart", "reboot"],
            Named = choice => choice == "restart" ? T("restart the cluster's daemons") : T("reboot the host"),
        };
        static ChangeStep Step(FormValues values) =>
            WithFlags(ChangeStep.Of("cluster rolling " + values["verb"], values.Words("node")), values, "return");
        var form = Wizard(T("Rolling restart"), _ => [verb, .. RollingFields], Step) with
        {
            Introduction = T("Each node hands its services over, restarts and returns. The work stops at the first surprise."),
            Act = T("Restart the nodes"),
            Outline = ServicesInTurn,
        };
        return form.With(("verb", "restart"), ("return", "false"));
    }

    private FormField[] RollingFields =>
    [
        new("node", T("Nodes"))
        {
            Choices = Members.Select(node => node.Name).Prepend(""),
            Named = node => node.Length == 0 ? T("all, one after the other") : node,
        },
        Flag("return", T("Move the services back afterwards")),
    ];

    private static ChangeForm Wizard(string title, Func<FormValues, IEnumerable<FormField>> fields, Func<FormValues, ChangeStep> step) =>
        new(title, fields, values => ChangeForm.Steps(step(values))) { IsGuided = true, Scope = ApiScopes.Hosts };

    private static bool Mirrors(FormValues values) => values.Flag("mirror") == true;

    private FormField[] DataFolders(FormValues values) => Mirrors(values)
        ? [new("data", T("Folders with its data"), IsRequired: true, T("One absolute path on each line."), FieldKind.Lines)]
        : [];

    private IEnumerable<FormField> VolumeFields(FormValues values)
    {
        if (!Mirrors(values)) return [];
        var present = (State.Health?.Volumes ?? []).Select(volume => volume.Name).ToList();
        var name = new FormField("volume", T("Volume"), Help: T("Leave it empty for the volume of the service, or else a new one."))
        {
            Suggestions = present,
            IsAdvanced = present.Count == 0,
        };
        var exists = present.Contains(values.Word("volume"), StringComparer.Ordinal);
        return exists ? [name] : [name, .. new StorageFields(Words, State).OfVolume(values, needsSize: false)];
    }

    private ChangeForm NewNode(string title, string command, params string[] leading)
    {
        FormField[] fields =
        [
            Name(),
            new("addresses", T("Addresses, one for each link")),
            .. Advanced(
                new("plug", T("Plug or address of the board"), Help: T("The wizard asks if it cannot find it.")),
                Flag("fencing", T("Extend the fencing to the host"))),
        ];
        ChangeStep Step(FormValues values)
        {
            var name = values.Word("id");
            var addresses = values.Words("addresses").Select(address => "addr=" + address);
            var step = ChangeStep.Of(command, [.. leading, name, .. addresses]).With("ask-password");
            if (values.Flag("fencing") == false) return step.With("without-fencing");
            return values.Optional("plug") is { } plug ? step.With("map", $"{name}={plug}") : step;
        }

        return Wizard(title, _ => fields, Step) with
        {
            Initial = new FormValues().With(("fencing", "true")),
            RiskOfForce = new(
                T("If the host belongs to another cluster, this stops its services there, and replaces its configuration."),
                values => [values.Word("id")]),
            Next = (values, now) => now.Health?.Fencing.Any(node => node.Node == values.Word("id") && node.Means.Count == 0) == true
                ? new GuidedForms(Words, now).SetUpFencing()
                : null,
        };
    }

    private static ChangeStep WithList(ChangeStep step, string option, IEnumerable<string> items) =>
        string.Join(',', items) is { Length: > 0 } list ? step.With(option, list) : step;

    private static ChangeStep WithFlags(ChangeStep step, FormValues values, params string[] names) =>
        names.Where(name => values.Flag(name) == true).Aggregate(step, (sofar, name) => sofar.With(name));

    private FormField Flag(string name, string label) => YesOrNo(name, label) with { Choices = ["false", "true"] };

    private ChangeOutline ServicesInTurn(FormValues values)
    {
        // The node that drives the work comes last.
        var nodes = values.Optional("node") is { } chosen
            ? [chosen]
            : Members.Select(node => node.Name).OrderBy(name => name == State.Node).ToList();
        return new ChangeOutline(T("The services move in this order."), nodes.ConvertAll(ServicesLeaving));
    }

    private ChangeForm? NextOnFirstDay(ClusterView now)
    {
        if (now.Condition != "running") return null;
        var forms = new GuidedForms(Words, now);
        var canFence = now.Health?.Fencing is { Count: > 0 } nodes && nodes.All(node => node.Means.Count > 0);
        if (!canFence) return forms.SetUpFencing();
        return now.Resources.All(resource => resource.Kind == "fence-device") ? forms.Protect() : NotifyBefore(now, _ => null);
    }

    /// <summary>A notification and its test if the cluster tells nobody, and then another step.</summary>
    private ChangeForm? NotifyBefore(ClusterView now, Func<ClusterView, ChangeForm?> then)
    {
        var tellsNobody = now.Health?.Findings.Any(finding => finding is { Code: "tells-nobody", Accepted: null }) == true;
        return tellsNobody ? NotificationForms.Add(Words, then) : then(now);
    }
}
