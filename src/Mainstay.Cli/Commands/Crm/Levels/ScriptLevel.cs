using System.Text;
using System.Text.RegularExpressions;
using Mainstay.Cli.Commands.Crm.Configure;
using Mainstay.Operations.Definitions;

namespace Mainstay.Cli.Commands.Crm.Levels;

/// <summary><c>script</c>: configurations of common services, with places for a few values.</summary>
internal static partial class ScriptLevel
{
    private const string Address =
        "primitive {id}-vip IPaddr2 params ip={ip} cidr_netmask={cidr_netmask=} op monitor interval=10s timeout=20s\n";
    private const string Mount =
        "Filesystem params device={device} directory={directory} fstype={fstype} options={options=} op start timeout=60s "
        + "op stop timeout=60s op monitor interval=20s timeout=40s\n";

    // {name} is required, {name=VALUE} has a default, and a pair whose value is {name=} is left out unless that is given.
    private static readonly (string Name, string Summary, string Text)[] s_scripts =
    [
        ("apache", "Apache behind an address",
            Address + "primitive {id} apache params configfile={configfile=} op start timeout=40s op stop timeout=60s "
            + "op monitor interval=10s timeout=20s\ngroup g-{id} {id}-vip {id}"),
        ("database", "MySQL or MariaDB",
            "primitive {id} mysql params config={config=} datadir={datadir=} op start timeout=120s op stop timeout=120s "
            + "op monitor interval=20s timeout=30s"),
        ("drbd", "A DRBD device with one primary",
            "primitive {id} ocf:linbit:drbd params drbd_resource={drbd_resource} op monitor interval=29s role=Promoted "
            + "op monitor interval=31s role=Unpromoted\nclone cl-{id} {id} meta promotable=true promoted-max=1 clone-max=2 notify=true"),
        ("exportfs", "A directory exported by NFS",
            "primitive {id} exportfs params directory={directory} fsid={fsid} clientspec={clientspec} options={options=rw} "
            + "op monitor interval=30s timeout=20s"),
        ("filesystem", "A file system, mounted on one node", "primitive {id} " + Mount),
        ("haproxy", "HAProxy behind an address",
            Address + "primitive {id} systemd:haproxy op monitor interval=10s\ngroup g-{id} {id}-vip {id}"),
        ("libvirt", "A virtual machine", "primitive {id} VirtualDomain params config={config} op start timeout=90s op stop timeout=90s "
            + "op monitor interval=10s timeout=30s meta allow-migrate={allow-migrate=false}"),
        ("lvm", "A volume group, active on one node",
            "primitive {id} LVM-activate params vgname={vgname} vg_access_mode={vg_access_mode=system_id} "
            + "op start timeout=90s op stop timeout=90s op monitor interval=30s timeout=90s"),
        ("mailto", "A mail when it moves",
            "primitive {id} MailTo params email={email} subject={subject=} op monitor interval=10s timeout=10s"),

        // The agent nfsserver leaves nfsdcld running, whose open database would make the stop of the group fail.
        ("nfsserver", "An NFS server with its disk and address", "primitive {id}-fs " + Mount + Address
            + "primitive {id} nfsserver params nfs_shared_infodir={nfs_shared_infodir=} nfs_server_scope={nfs_server_scope=} "
            + "op stop timeout=60s op monitor interval=10s timeout=20s\n"
            + "primitive {id}-tracker systemd:nfsdcld op monitor interval=60s\n"
            + "group g-{id} {id}-fs {id} {id}-tracker {id}-vip"),
        ("nginx", "nginx behind an address",
            Address + "primitive {id} nginx params configfile={configfile=} op start timeout=40s op stop timeout=60s "
            + "op monitor interval=10s timeout=30s\ngroup g-{id} {id}-vip {id}"),
        ("raid1", "A software RAID, assembled on one node",
            "primitive {id} Raid1 params raidconf={raidconf=/etc/mdadm.conf} raiddev={raiddev} "
            + "op monitor interval=10s timeout=20s"),
        ("virtual-ip", "An address that follows its service", Address.Replace("{id}-vip", "{id}", StringComparison.Ordinal)),
        ("health", "Check hosts, network and what the loss of a node would stop", ""),
    ];

    private static IEnumerable<string> Names => s_scripts.Select(script => script.Name);

    private static string NameUsage => string.Join('|', Names);

    /// <summary>The commands of the level.</summary>
    public static CrmCommand[] All() =>
    [
        new("list", "[names]", "List the built-in scripts",
            CrmEffect.Reads, Example: "list", ListScripts, 0, 2),
        new("show", NameUsage, "Describe a script and its parameters",
            CrmEffect.Reads, Example: "show virtual-ip", Show, 1, 2) { Aliases = "info describe" },
        new("verify", NameUsage + " [NAME=VALUE...]", "Print and check the configuration that a script would create",
            CrmEffect.Reads, Example: "verify virtual-ip id=mail-ip ip=192.0.2.25",
            (shell, args) => Run(shell, args, commits: false), 1),
        new("run", NameUsage + " [NAME=VALUE...]",
            "Create the resources and constraints of a script"
            + "\nThe cluster starts the new resources at once. Use 'script verify' to see them first.",
            CrmEffect.EditsConfiguration, Example: "run virtual-ip id=mail-ip ip=192.0.2.25",
            (shell, args) => Run(shell, args, commits: true), 1),
    ];

    private static void ListScripts(CrmShell shell, string[] args)
    {
        var lines = s_scripts.OrderBy(script => script.Name, StringComparer.Ordinal)
            .Select(script => args.Contains("names") ? script.Name + "\n" : $"{script.Name,-17}{script.Summary}\n");
        shell.Screen.Page(string.Concat(lines));
    }

    private static string DefaultText(string? value) => value switch
    {
        null => "required",
        "" => "optional",
        _ => "default: " + value,
    };

    [GeneratedRegex(@"\{(?<name>[\w-]+)(?<usual>=[^}]*)?\}", RegexOptions.NonBacktracking)]
    private static partial Regex Place();

    private static (string Name, string Summary, string Text) Find(string name) =>
        Array.Find(s_scripts, script => script.Name == name) is { Name: not null } found
        ? found
        : throw CommandFailure.Of(
            "crm-script-unknown",
            $"there is no script {name:name}{Suggestion.For(name, Names):hint}; 'script "
            + $"list' shows them");

    private static List<(string Name, string? Default)> Parameters(string text) =>
        [.. Place().Matches(text).Select(match =>
            (match.Groups["name"].Value, match.Groups["usual"].Success ? match.Groups["usual"].Value[1..] : null)).Distinct()];

    private static void Show(CrmShell shell, string[] args)
    {
        var (name, summary, text) = Find(args[0]);
        shell.Screen.Page($"{name}: {summary}\n\n" + string.Concat(Parameters(text).Select(parameter =>
            $"  {parameter.Name} ({DefaultText(parameter.Default)})\n"))
                + (text.Length == 0 ? "" : $"\n{text.TrimEnd()}\n"));
    }

    private static void Run(CrmShell shell, string[] args, bool commits)
    {
        var text = Find(args[0]).Text;
        if (text.Length == 0)
        {
            Cluster.ClusterLevel.Health(shell, []);
            return;
        }

        var known = Parameters(text);
        var knownNames = known.ConvertAll(parameter => parameter.Name);
        var values = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var pair in args.Skip(1).Select(word => word.Split('=', 2)))
        {
            // Guides name the step too, as in virtual-ip:ip.
            var name = pair[0].Split(':')[^1];
            if (pair.Length < 2 || !knownNames.Contains(name))
            {
                throw new UsageMistake(
                    Message.Of(
                        "crm-script-parameter-unknown",
                        $"Unknown parameter {pair[0]:name}{Suggestion.For(name, knownNames):hint}"));
            }

            if (name != "id" || name == pair[0]) values[name] = name == "id" ? WordReader.Checked(pair[1]) : pair[1];
        }

        List<Report> missing = [.. known
            .Where(parameter => parameter.Default is null && !values.ContainsKey(parameter.Name))
            .Select(parameter =>
                Report.Error("crm-script-parameter-missing", $"Missing required parameter: {parameter.Name:name}"))];
        if (missing.Count > 0) throw new CommandFailure(missing);
        var lines = text.TrimEnd().Split('\n').Select(line => TextStyle.Join(line.Split(' ').Select(word =>
            Place().Match(word) is { Success: true } place && place.Groups["usual"].Value == "="
                && !values.ContainsKey(place.Groups["name"].Value) ? null
            : Place().Replace(word, match =>
                ScriptText.Value(values.GetValueOrDefault(match.Groups["name"].Value) ?? match.Groups["usual"].Value[1..])))));
        TextCommands.Take(
            shell, TextCommands.Read(shell, Encoding.UTF8.GetBytes(string.Join('\n', lines)), args[0], isXml: false), isAdding: true, []);
        shell.Context.Out.Write(Selection.Text(shell, Selection.Of(shell, ["changed"]), TextStyle.Plain));
        if (commits) Commit.Run(shell, []);
        else CrmShell.Require(DraftChecks.Verify(shell));
    }
}
