using Mainstay.Cib;
using static Mainstay.Operations.ShellScript;
using static Mainstay.Operations.Takeover.TakeoverFinding;

namespace Mainstay.Operations.Takeover;

/// <summary>Finds on one host what would not survive a takeover.</summary>
internal sealed class TakeoverHostRules(NodeShell shell, IStackPackages packages, string node, ClusterStack target)
{
    private const string Defaults = "/etc/{default,sysconfig}/{pacemaker,mainstay}";

    private const string LibraryUsers = """
        libraries='/lib(cpg|cmap|quorum|votequorum|cfg|sam|cib|stonithd|lrmd)\.so'
        for maps in $(grep -lsE "$libraries" /proc/[0-9]*/maps); do
            readlink "${maps%maps}exe" || true
        done | sed 's/ (deleted)$//; s,.*/,,' | sort -u
        """;

    // The tools are replaced by Mainstay's, and agents call them at any moment.
    private static readonly string[] s_replacedPrograms =
    [
        "pacemaker", "crm", "cibadmin", "attrd_updater", "stonith_admin", "corosync-qdevice",
        "corosync-quorumtool", "corosync-cfgtool", "corosync-cmapctl", "corosync-cpgtool",
    ];

    private readonly StackUnits _units = StackUnits.ReplacedBy(target);

    public List<TakeoverFinding> Check(CorosyncConf conf, TakeoverCib? cib, RingPlan ring, Func<PackagePlan> planPackages)
    {
        if (packages.IsInstalled(node, target))
        {
            return [Problem(Message.Of(
                "takeover-installed", $"{target:stack} is installed already: see 'mainstay takeover status'"))];
        }

        List<TakeoverFinding> findings = [.. Basics(conf, ring), .. Daemons(), .. Units(), .. RemoteKey(cib)];
        findings.AddRange(new InheritedUnits(shell, node, target).Check());
        findings.AddRange(WayBack.Check(target, () => packages.FindUnavailable(node, target)));
        try
        {
            var plan = planPackages();
            findings.AddRange(Packages(plan));
            if (cib is not null) findings.AddRange(Agents(cib, plan));
            if (target == ClusterStack.Mainstay) findings.AddRange(RingSettings(ring));
        }
        catch (CommandFailure failure)
        {
            findings.Add(Unknown(Message.Of(
                "takeover-packages-unknown",
                $"packages, agents and corosync.conf were not fully checked, because {failure.Reason:reason}")));
        }

        return findings;
    }

    private static IEnumerable<TakeoverFinding> Packages(PackagePlan plan)
    {
        if (plan.Refusal is not null)
        {
            yield return Problem(Message.Of(
                "takeover-install-refused",
                $"the packages cannot be installed ({plan.Refusal:reason}): check the package sources and holds"));
        }

        foreach (var package in plan.Removed)
        {
            yield return Problem(Message.Of(
                "takeover-package-removed",
                $"the installation would remove the package {package:package}: remove it first if nothing needs it"));
        }

        foreach (var package in plan.Upgraded)
        {
            yield return Problem(Message.Of(
                "takeover-package-upgraded",
                $"the installation would upgrade {package:package}, which can restart services: upgrade it first"));
        }
    }

    /// <summary>A script that prints the files which an agent needs, or nothing if the agent is missing.</summary>
    private static string? Locator(EffectiveResource resource)
    {
        var type = Quote(resource.Type!);
        var unit = $"systemctl show --property=FragmentPath --value -- {type} | grep .";

        // Either manager runs a connection itself, without the agent's file.
        if (RemoteNodeList.IsConnectionAgent(resource.Class, resource.Provider, resource.Type)) return null;
        return (resource.Class, resource.Provider) switch
        {
            ("ocf", { } provider and not "mainstay") => $"ls /usr/lib/ocf/resource.d/{Quote(provider)}/{type}",
            ("stonith", _) => $"type -P {type} || ls /usr/lib{{,64,/*}}/stonith/plugins/{{{type},stonith2/{type}.so}}",
            ("lsb", _) => $"ls /etc/init.d/{type} || ls -- {type}",
            ("systemd", _) => unit,
            ("service", _) => $"ls /etc/init.d/{type} || {unit}",
            _ => null,
        };
    }

    private static string RingTrial(RingPlan ring)
    {
        if (ring.ConvertedConf is null) return "./mainstay-ring --check";
        var conf = CorosyncConf.Parse(ring.ConvertedConf);
        if (ring.NeedsNewKey) conf.Require("totem").Set("keyfile", "trial-key");

        // The ring does not judge the heuristics, whose commands may hold passwords, or the key that only DLM reads.
        conf.Device?.Sections.RemoveAll(section => section.Name == "heuristics");
        conf.Require("totem").Set("rrp_mode", value: null);
        return $"""
            head -c 256 /dev/urandom >trial-key
            ln -s /etc/corosync/uidgid.d .
            printf %s {Quote(conf.Print())} >converted.conf
            ./mainstay-ring --check --config converted.conf
            """;
    }

    private IEnumerable<TakeoverFinding> Basics(CorosyncConf conf, RingPlan ring)
    {
        if (!shell.Holds(node, $"systemctl is-active {_units.Manager} && [ \"$(crm_node --name)\" = {Quote(node)} ]"))
        {
            yield return Problem(Message.Of(
                "takeover-wrong-host",
                $"the unit {_units.Manager:unit} does not run, or the remote shell leads to another node"));
        }

        var staysInUse = ring.Change != RingSwitch.Converted;
        if (staysInUse && CorosyncConf.Parse(shell.Ask(node, $"cat {TakeoverFiles.RingConf}") + "\n").Print() != conf.Print())
        {
            yield return Problem(Message.Of(
                "takeover-conf-differs", "corosync.conf differs from the one on this host: make the files equal"));
        }

        if (target == ClusterStack.Mainstay && conf.Find("nozzle") is not null)
        {
            yield return Problem(Message.Of(
                "takeover-nozzle", "corosync.conf has a nozzle device, which Mainstay does not create: remove it"));
        }

        if (!shell.Holds(node, "df --output=avail -m /usr /var/lib | awk 'NR > 1 && $1 < 500 { exit 1 }'"))
        {
            yield return Problem(Message.Of("takeover-disk", "/usr and /var/lib each need 500 MB of free space"));
        }
    }

    private IEnumerable<TakeoverFinding> Daemons()
    {
        if (shell.Holds(node, "pgrep -x sbd || systemctl is-enabled sbd"))
        {
            yield return Problem(Message.Of(
                "takeover-sbd", "sbd runs or is enabled, and would reset the node when the ring stops: disable it"));
        }

        if (shell.Holds(node, "pgrep -x dlm_controld"))
        {
            yield return Problem(Message.Of("takeover-dlm", "DLM runs, and would get the node fenced when the ring stops: stop it"));
        }

        if (shell.Holds(node, "pgrep -x boothd"))
        {
            yield return Problem(Message.Of(
                "takeover-booth-daemon", "booth runs, and could not enforce its tickets during the change: stop it"));
        }

        if (target == ClusterStack.Pacemaker)
        {
            if (!shell.Holds(node, "systemctl is-active mainstay-qnetd")) yield break;
            yield return Problem(Message.Of(
                "takeover-arbiter", "the node runs Mainstay's arbiter, which would be removed: move the arbiter"));
            yield break;
        }

        foreach (var program in Lines(LibraryUsers).Where(program => program != "corosync"))
        {
            if (s_replacedPrograms.Any(prefix => program.StartsWith(prefix, StringComparison.Ordinal))) continue;
            yield return Problem(Message.Of(
                "takeover-library-user",
                $"{program:program} uses libraries of Corosync or Pacemaker, "
                + $"and would lose its connection during the change: stop it"));
        }
    }

    private IEnumerable<TakeoverFinding> Units()
    {
        var own = _units.All.Select(unit => unit + ".service").ToList();
        var tied = Lines($"""
            for unit in $(systemctl show -p RequiredBy,BoundBy,ConsistsOf --value {_units.Ring} {_units.Manager}); do
                if systemctl --quiet is-active "$unit"; then echo "$unit"; fi
            done
            """);
        foreach (var unit in tied.Except(own, StringComparer.Ordinal))
        {
            yield return Problem(Message.Of(
                "takeover-tied-unit", $"systemd would stop {unit:unit} with the cluster: remove that dependency"));
        }

        if (shell.Ask(node, $"systemctl show -p KillMode --value {_units.Manager}") is not ("process" or "none"))
        {
            yield return Problem(Message.Of(
                "takeover-kill-mode",
                $"systemd would kill the services together with {_units.Manager:unit}: give it KillMode=process"));
        }

        if (shell.Holds(node, $"grep -qE '^ *PCMK_node_start_state=.?standby' {Defaults}"))
        {
            yield return Problem(Message.Of(
                "takeover-start-state",
                "the new manager would join in standby: remove PCMK_node_start_state from /etc/default or /etc/sysconfig"));
        }
    }

    private IEnumerable<TakeoverFinding> RemoteKey(TakeoverCib? cib)
    {
        if (target != ClusterStack.Mainstay || RemoteNodeList.Read(cib?.Document.Section("resources")).Nodes.Count == 0) yield break;
        if (shell.Holds(node, $"[ -e /etc/pacemaker/authkey ] || grep -qE '^ *PCMK_(authkey_location|key_file)=' {Defaults}")) yield break;
        yield return Problem(Message.Of(
            "takeover-remote-key",
            "/etc/pacemaker/authkey is missing, and Mainstay does not try the ring's key for remote nodes as Pacemaker 2 does: "
            + "copy the key of the remote nodes to that file"));
    }

    private IEnumerable<TakeoverFinding> Agents(TakeoverCib cib, PackagePlan plan)
    {
        var alerts = cib.Document.Section("alerts")?.Elements("alert").Select(alert => alert.Value("path") ?? "") ?? [];
        var agents = cib.AgentUsers.Select(resource => (Name: resource.Type!, Locator: Locator(resource)))
            .Concat(alerts.Select(path => (Name: path, Locator: (string?)$"ls -- {Quote(path)}")));
        foreach (var (name, locator) in agents.Where(agent => agent.Locator is not null).Distinct())
        {
            if (Lines($"{locator} || true") is not [var file, ..])
            {
                yield return Note(Message.Of(
                    "takeover-agent-missing", $"the agent {name:agent} is not installed, so neither stack can use it"));
                continue;
            }

            if (plan.Brought.Contains(file, StringComparer.Ordinal)) continue;
            var package = packages.OwnerOf(node, file);
            if (plan.Replaced.Concat(plan.Removed).Contains(package, StringComparer.Ordinal))
            {
                yield return Problem(Message.Of(
                    "takeover-agent-removed",
                    $"the agent {file:agent} would be removed with the package {package:package}: use another agent"));
            }
            else if (plan.Orphaned.Contains(package, StringComparer.Ordinal))
            {
                yield return Note(Message.Of(
                    "takeover-agent-orphaned",
                    $"a later clean-up of packages would remove the agent {name:agent}: "
                    + $"run '{DebianPackages.CommandToKeep(package!):command}'"));
            }
        }
    }

    // The ring daemon itself judges the file, with this node's addresses, key and compression libraries.
    private IEnumerable<TakeoverFinding> RingSettings(RingPlan ring)
    {
        // Another finding says why the file could not be converted.
        if (ring is { Change: RingSwitch.Converted, ConvertedConf: null }) return [];
        var lines = packages.AskUnpacked(node, $"{RingTrial(ring)} 2>&1 && echo accepted || echo refused").Split('\n');
        var remarks = lines[..^1];
        if (lines[^1] == "accepted") return remarks.Select(Message.Verbatim).Select(Note);
        return [Problem(Message.Of(
            "takeover-ring-refuses", $"mainstay-ring would not start: {string.Join("; ", remarks):reason}"))];
    }

    private string[] Lines(string script) => shell.Ask(node, script).Split('\n', StringSplitOptions.RemoveEmptyEntries);
}
