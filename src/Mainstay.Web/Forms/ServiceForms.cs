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

    // The agent of nginx advises deeper monitors too, which fail unless the server is set up for them.
    public ChangeForm WebServer() => new ChangeForm(
        T("Web server with an address"),
        _ => [Name(), Address, Choice("server", T("Server"), "apache", "nginx"), new("configfile", T("Configuration file"))],
        values => Group(
            values,
            Ip(values),
            Create(values, "server", values["server"], [.. values.Pairs("configfile"), "op", "monitor", "interval=10s", "timeout=30s"])))
    {
        Introduction = T("An address that moves with the web server. The server must be installed on all nodes, and not start at boot."),
        FileName = "web.crm",
    }.With(("id", "www"), ("server", "apache"));

    public ChangeForm FileSystem() => new ChangeForm(
        T("File system"),
        _ => [Name(), .. Disk],
        values => ChangeForm.Step("resource create",
            [values.Word("id"), "ocf:heartbeat:Filesystem", .. values.Pairs("device", "directory", "fstype")]))
    {
        Introduction = T("A shared disk that is mounted on one node at a time. It must not be in /etc/fstab."),
        FileName = "filesystem.crm",
    }.With(("id", "data"), ("fstype", "ext4"));

    // The address comes last and goes first, so that no client hears from a server without its export.
    public ChangeForm Nfs() => new ChangeForm(
        T("NFS server"),
        _ => [Name(), .. Disk, Address, new("clientspec", T("Clients"), true, "192.0.2.0/24"), new("options", T("Export options")),
            new("fsid", "fsid", true)],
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
        FileName = "nfs.crm",
    }.With(("id", "nfs"), ("fstype", "ext4"), ("options", "rw,sync"), ("fsid", "1"));

    public ChangeForm Database() => new ChangeForm(
        T("Database with primary and standby"),
        _ =>
        [
            Name(), Address, new("programs", T("Folder of pg_ctl"), true) { Suggestions = PostgresPrograms.Folders() },
            new("pgdata", T("Data folder"), true),
            new("repuser", T("User for replication"), true),
            Choice("rep_mode", T("Replication"), "sync", "async")
                with { Help = T("With async a failover can lose the last transactions.") },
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
        FileName = "database.crm",
    }.With(("id", "db"), ("programs", PostgresPrograms.Folders().FirstOrDefault("/usr/bin")),
        ("pgdata", "/var/lib/pgsql/data"), ("repuser", "postgres"), ("rep_mode", "sync"));

    private static string Id(FormValues values, string part) => $"{values.Word("id")}-{part}";

    private static ChangeStep Create(FormValues values, string part, string agent, IEnumerable<string> parameters) =>
        ChangeStep.Of("resource create", [Id(values, part), "ocf:heartbeat:" + agent, .. parameters]);

    private static ChangeStep Ip(FormValues values) =>
        Create(values, "address", "IPaddr2", values.Word("address").Split('/', 2)
            .Zip(["ip=", "cidr_netmask="], (value, name) => name + value));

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
