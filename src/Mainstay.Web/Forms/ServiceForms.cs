namespace Mainstay.Web.Forms;

/// <summary>
/// Wizards for usual services. The software and its data have to be on the nodes; the cluster only starts and watches them.
/// </summary>
public sealed class ServiceForms(Words words, ClusterView state) : FormKit(words, state)
{
    private FormField Address => new("address", T("Address of the service"), true, "192.0.2.10/24");

    private FormField[] Disk =>
    [
        new("device", T("Device"), true, "/dev/disk/by-id/…"), new("directory", T("Mount point"), true),
        new("fstype", T("File system type"), true) { Suggestions = ["ext4", "xfs", "btrfs"] },
    ];

    private FormField DrbdResource =>
        new("drbd_resource", T("DRBD resource"), IsRequired: true, T("The name of the mirror in /etc/drbd.d."));

    private FormSection AddressStep => new(T("Address"))
    {
        Needs = values => [new(HostNeedKind.FreeAddress, values.Word("address").Split('/')[0])],
    };

    private FormSection DiskStep => new(T("Disk"))
    {
        Needs = values => [new(HostNeedKind.Path, values.Word("device")), new(HostNeedKind.NotInFstab, values.Word("directory"))],
        Objections = DiskObjections,
    };

    // DRBD mirrors between two nodes. In a larger cluster, the user has to name them.
    private FormField[] MirrorNodes => State.Nodes.Count <= 2
        ? []
        : [Node("first") with { Label = T("First node of the mirror") }, Node("second") with { Label = T("Second node of the mirror") }];

    public ChangeForm FileSystem() => new ChangeForm(
        T("File system"),
        _ => [Name(), .. Disk],
        values => ChangeForm.Step("resource create",
            [values.Word("id"), "ocf:heartbeat:Filesystem", .. values.Pairs("device", "directory", "fstype")]))
    {
        Introduction = T("A shared disk that is mounted on one node at a time. It must not be in /etc/fstab."),
        Sections = [DiskStep],
        IsWizard = true,
        FileName = "filesystem.crm",
    }.With(("id", "data"), ("fstype", "ext4"));

    // The address comes last and goes first, so that no client hears from a server without its export.
    public ChangeForm Nfs() => new ChangeForm(
        T("NFS server"),
        _ =>
        [
            Name(),
            .. Disk,
            .. In(1, new("clientspec", T("Clients"), true, "192.0.2.0/24"), new("options", T("Export options")), new("fsid", "fsid", true)),
            .. In(2, Address),
        ],
        values => Group(
            values,
            Create(values, "disk", "Filesystem", values.Pairs("device", "directory", "fstype")),
            NfsServer(values),
            NfsClientTracker(values),
            Create(values, "export", "exportfs",
                [$"directory={values.Word("directory").TrimEnd('/')}/export", .. values.Pairs("clientspec", "options", "fsid")]),
            Ip(values)))
    {
        Introduction = T("Exports the folder export of a shared disk, under an address that moves with it. Make that folder first."),
        Sections = [DiskStep, new(T("Export")) { Needs = _ => Software("exportfs", "nfs-server") }, AddressStep],
        IsWizard = true,
        FileName = "nfs.crm",
    }.With(("id", "nfs"), ("fstype", "ext4"), ("options", "rw,sync"), ("fsid", "1"));

    public ChangeForm Database() => new ChangeForm(
        T("Database with primary and standby"),
        _ =>
        [
            Name(), new("programs", T("Folder of pg_ctl"), true) { Suggestions = PostgresPrograms.Folders() },
            new("pgdata", T("Data folder"), true),
            new("repuser", T("User for replication"), true),
            Choice("rep_mode", T("Replication"), "sync", "async")
                with { Help = T("With async a failover can lose the last transactions.") },
            .. In(1, Address),
        ],
        values =>
        {
            var (server, clone, address) = (Id(values, "server"), values.Word("id"), Id(values, "address"));
            var programs = values.Word("programs").TrimEnd('/');
            string[] operations = ["start", "stop", "promote", "demote", "notify"];
            return ChangeForm.Steps(
                Create(values, "server", "pgsql",
                [
                    $"pgctl={programs}/pg_ctl", $"psql={programs}/psql", .. values.Pairs("pgdata", "repuser", "rep_mode"),
                    $"node_list={string.Join(' ', NodeNames)}", $"master_ip={values.Word("address").Split('/')[0]}",
                    "restart_on_promote=true",
                    "primary_conninfo_opt=keepalives_idle=5 keepalives_interval=2 keepalives_count=3",
                    .. operations.SelectMany(name => new[] { "op", name, "timeout=60s" }), "op", "monitor", "interval=4s", "timeout=30s",
                    "op", "monitor", "interval=3s", "timeout=30s", "role=Promoted",
                ]),
                ChangeStep.Of("resource promotable", server, clone, "meta", "notify=true"),
                Ip(values),
                ChangeStep.Of("constraint colocation add", address, "with", "Promoted", clone, "score=INFINITY"),
                ChangeStep.Of("constraint order", "promote", clone, "then", "start", address, "symmetrical=false", "kind=Mandatory"),
                ChangeStep.Of("constraint order", "demote", clone, "then", "stop", address, "symmetrical=false", "kind=Optional"));
        })
    {
        Introduction = T("PostgreSQL, with an address on the primary. Every node needs a copy of the data, made with pg_basebackup."),
        Sections = [new(T("Database")) { Needs = PostgresNeeds }, AddressStep],
        IsWizard = true,
        FileName = "database.crm",
    }.With(("id", "db"), ("programs", PostgresPrograms.Folders().FirstOrDefault("/usr/bin")),
        ("pgdata", "/var/lib/pgsql/data"), ("repuser", "postgres"), ("rep_mode", "sync"));

    public ChangeForm Drbd() => new ChangeForm(
        T("Mirrored disk with DRBD"),
        _ => [Name(), DrbdResource, .. MirrorNodes, .. In(1, Disk)],
        values => OnMirror(values, Group(values, Files(values))))
    {
        Introduction = T(
            "A file system on a DRBD mirror that you have made by hand. For a new one, use Protect a service or Replicated volume."),
        Sections = [new("DRBD") { Needs = DrbdNeeds }, DiskStep with { Needs = MountPointNeeds }],
        IsWizard = true,
        FileName = "drbd.crm",
    }.With(("id", "data"), ("fstype", "ext4"));

    public ChangeForm MariaDb() => new ChangeForm(
        "MariaDB",
        values =>
        [
            Name(),
            new("binary", T("Server program"), IsRequired: true) { Suggestions = ["/usr/sbin/mariadbd", "/usr/libexec/mariadbd"] },
            new("config", T("Configuration file"), IsRequired: true) { Suggestions = ["/etc/mysql/my.cnf", "/etc/my.cnf"] },
            .. In(1, DrbdResource with { IsRequired = false, Help = T("Leave it empty if the nodes share the disk.") }),
            .. In(1, values.Optional("drbd_resource") is null ? [] : MirrorNodes),
            .. In(1, [.. Disk, new("datadir", T("Data folder"), IsRequired: true, T("This folder must lie below the mount point."))]),
            .. In(2, Address),
        ],
        values =>
        {
            string[] parameters = [.. values.Pairs("binary", "config", "datadir"), $"log={values.Word("datadir").TrimEnd('/')}/error.log"];
            var group = Group(values, Files(values), Ip(values), Create(values, "server", "mysql", parameters));
            return values.Optional("drbd_resource") is null ? group : OnMirror(values, group);
        })
    {
        Introduction = T("MariaDB with an address, on a shared disk or on DRBD. Copy the data folder to that disk first."),
        Sections = [new(T("Server")) { Needs = MariaDbNeeds }, DiskStep with { Needs = StorageNeeds }, AddressStep],
        IsWizard = true,
        FileName = "mariadb.crm",
    }.With(("id", "mariadb"), ("binary", "/usr/sbin/mariadbd"), ("config", "/etc/mysql/my.cnf"), ("fstype", "ext4"));

    private static IEnumerable<HostNeed> Software(string programs, params string[] units) =>
        units.Select(unit => new HostNeed(HostNeedKind.NotAtBoot, unit)).Prepend(new HostNeed(HostNeedKind.Program, programs));

    private static IEnumerable<HostNeed> Paths(params string?[] paths) =>
        paths.OfType<string>().Select(path => new HostNeed(HostNeedKind.Path, path));

    private static IEnumerable<HostNeed> PostgresNeeds(FormValues values) =>
        Paths(values.Word("programs").TrimEnd('/') + "/pg_ctl", values.Word("pgdata")).Append(new(HostNeedKind.NotAtBoot, "postgresql"));

    private static IEnumerable<HostNeed> MariaDbNeeds(FormValues values) =>
        Paths(values.Word("binary"), values.Word("config")).Append(new(HostNeedKind.NotAtBoot, "mariadb"));

    private static IEnumerable<HostNeed> DrbdNeeds(FormValues values) =>
        Software("drbdadm", "drbd").Concat(Paths($"/etc/drbd.d/{values.Word("drbd_resource")}.res"));

    private static IEnumerable<HostNeed> MountPointNeeds(FormValues values) => [new(HostNeedKind.NotInFstab, values.Word("directory"))];

    private IEnumerable<string> DiskObjections(FormValues values, IReadOnlyList<ResourceDefinition> resources)
    {
        var device = values.Word("device");
        var mounts = resources.Where(resource => resource.Agent == "ocf:heartbeat:Filesystem");
        foreach (var mount in mounts.Where(mount => mount.Parameters?.GetValueOrDefault("device") == device))
        {
            yield return T("{0} mounts {1} already. Two resources could mount it on two nodes, and destroy its data.", mount.Id, device);
        }

        var mountPoint = values.Word("directory").TrimEnd('/') + "/";
        if (values.Optional("datadir") is { } folder && !(folder + "/").StartsWith(mountPoint, StringComparison.Ordinal))
        {
            yield return T("The data folder is not below the mount point, so each node would use other data.");
        }
    }

    // The device of a mirror exists only while DRBD runs.
    private static IEnumerable<HostNeed> StorageNeeds(FormValues values) =>
        MountPointNeeds(values).Concat(values.Optional("drbd_resource") is null ? Paths(values.Word("device")) : DrbdNeeds(values));

    private static ChangeStep Files(FormValues values) =>
        Create(values, "files", "Filesystem", values.Pairs("device", "directory", "fstype"));

    // The group runs only on DRBD's primary, and starts after the promotion.
    private ChangeRequest OnMirror(FormValues values, ChangeRequest group)
    {
        var disk = Id(values, "disk");
        var mirror = Id(values, "mirror");
        var strangers = MirrorNodes.Length == 0 ? [] : NodeNames.Except([values["first"], values["second"]], StringComparer.Ordinal);
        return ChangeForm.Steps(
        [
            ChangeStep.Of("resource create", [disk, "ocf:linbit:drbd", .. values.Pairs("drbd_resource")]),
            ChangeStep.Of("resource promotable", disk, mirror, "meta", "promoted-max=1", "clone-max=2", "notify=true"),
            .. strangers.Select(node => ChangeStep.Of("constraint location", mirror, "avoids", node)),
            .. group.Steps!,
            ChangeStep.Of("constraint colocation add", values.Word("id"), "with", "Promoted", mirror, "score=INFINITY"),
            ChangeStep.Of("constraint order", "promote", mirror, "then", "start", values.Word("id")),
        ]);
    }

    private static string Id(FormValues values, string part) => $"{values.Word("id")}-{part}";

    private static ChangeStep Create(FormValues values, string part, string agent, IEnumerable<string> parameters) =>
        ChangeStep.Of("resource create", [Id(values, part), "ocf:heartbeat:" + agent, .. parameters]);

    // Only a full node lifts the ban for a lost carrier by itself. On a remote node, the timeout does that.
    private static ChangeStep Ip(FormValues values)
    {
        var parameters = values.Word("address").Split('/', 2).Zip(["ip=", "cidr_netmask="], (value, name) => name + value);
        return ChangeStep.Of(
            "resource create", [Id(values, "address"), "ocf:mainstay:Address", .. parameters, "meta", "failure-timeout=60s"]);
    }

    // An NFS 4.1 client reclaims its locks only from a server with the same scope, which is the node's name by default.
    // The agent sets the scope as a host name, so it cannot contain the colons of an IPv6 address.
    private static ChangeStep NfsServer(FormValues values)
    {
        var stateFolder = values.Word("directory").TrimEnd('/') + "/nfsinfo";
        var scope = values.Word("address").Split('/')[0].Replace(':', '-');
        string[] parameters = [$"nfs_shared_infodir={stateFolder}", $"nfs_server_scope={scope}"];

        // The agent waits for several daemons and reloads systemd. On a busy node, that can exceed the 20 s that it advises.
        return Create(values, "server", "nfsserver", [.. parameters, "op", "stop", "timeout=60s"]);
    }

    // On Debian, the agent nfsserver starts nfsdcld but does not stop it. The daemon keeps its database on the shared disk open,
    // so the agent's stop fails and the node is fenced. As the next member of the group, the daemon stops before the server.
    private static ChangeStep NfsClientTracker(FormValues values) =>
        ChangeStep.Of("resource create", Id(values, "tracker"), "systemd:nfsdcld");

    private static ChangeRequest Group(FormValues values, params ChangeStep[] members) =>
        ChangeForm.Steps(
            [.. members, ChangeStep.Of("resource group add", [values.Word("id"), .. members.Select(member => member.Arguments![0])])]);
}
