using System.Globalization;
using System.Net;
using System.Text;
using System.Xml.Linq;
using Mainstay.Cib;
using static Mainstay.Operations.ShellScript;

namespace Mainstay.Operations.Takeover;

/// <summary>Works on real hosts, with systemd and the command-line tools that both stacks have.</summary>
public sealed class ShellTakeoverHosts : ITakeoverHosts
{
    private const string Managers = "pacemaker mainstay-manager";
    private const string LeftServices = "/run/mainstay/left-services";
    private const string BlockFile = "/etc/systemd/system/$unit.service.d/mainstay-takeover.conf";

    private readonly OperationContext _context;
    private readonly CorosyncConf _conf;
    private readonly NodeShell _shell;
    private readonly Lazy<IStackPackages> _packages;
    private readonly Dictionary<(string Node, ClusterStack Target), PackagePlan> _plans = [];
    private readonly int _idleSeconds;

    /// <summary>Finds the nodes of this host's cluster.</summary>
    public ShellTakeoverHosts(OperationContext context, TakeoverRequest request)
    {
        var paths = HostPaths.Of(context.Environment);
        var conf = paths.AreUsual ? paths.ReadConf() : null;
        _context = context;
        _conf = conf is { IsExample: false } ? conf : throw NoCluster();
        _shell = new NodeShell(request, context.Cancellation);
        var package = PackageFile.Read(request.Package);
        _packages = new Lazy<IStackPackages>(() => ChoosePackages(package));

        // The tool gives up first, because it can say which actions are left.
        _idleSeconds = (int)Math.Ceiling(request.Timeout.TotalSeconds * 0.9);
        Nodes = FindNodes();
        if (Nodes.Count == 0 || Nodes.Any(name => name is "" or ['-', ..])) throw NoCluster();
    }

    /// <inheritdoc/>
    public IReadOnlyList<string> Nodes { get; private set; }

    /// <inheritdoc/>
    public void LeaveOut(string node) => Nodes = [.. Nodes.Where(other => other != node)];

    /// <inheritdoc/>
    public void CancelWaitForAll(string node) =>
        _shell.Change(node, "corosync-cmapctl -s quorum.cancel_wait_for_all u8 1");

    /// <inheritdoc/>
    public void ConfirmOff(string node) => _shell.Change(Nodes[0], $"stonith_admin --confirm={Quote(node)}");

    /// <inheritdoc/>
    public void Pause() => _context.Waiter.Pause(TimeSpan.FromSeconds(1));

    /// <inheritdoc/>
    public IDisposable Claim()
    {
        var claims = new NodeClaims(_shell, _context.Clock);
        try
        {
            // All commands take the locks in one order, so one of two gets them all.
            foreach (var node in Nodes.Order(StringComparer.Ordinal)) claims.Add(node);
            return claims;
        }
        catch
        {
            claims.Dispose();
            throw;
        }
    }

    /// <inheritdoc/>
    public bool IsClaimed(string node) =>
        _shell.Holds(node, $"[ -e {TakeoverFiles.CommandLock} ] && ! flock -sn {TakeoverFiles.CommandLock} true");

    /// <inheritdoc/>
    public TakeoverRecord? ReadRecord(string node)
    {
        var json = _shell.Ask(
            node, $"if [ -e {TakeoverFiles.Record} ]; then cat {TakeoverFiles.Record}; else echo none; fi");
        return json == "none" ? null : TakeoverRecord.Parse(json, node);
    }

    /// <inheritdoc/>
    public void WriteRecord(string node, TakeoverRecord record) => _shell.Change(node, $"""
        umask 077
        head -n 1 >{TakeoverFiles.Record}.new
        cat >{TakeoverFiles.SavedCib}.new
        for file in {TakeoverFiles.SavedCib} {TakeoverFiles.Record}; do
            sync $file.new
            mv $file.new $file
        done
        sync {TakeoverFiles.Folder}
        """, $"{record.ToJson()}\n{record.LaterCib ?? record.Snapshot}");

    /// <inheritdoc/>
    public IReadOnlyList<TakeoverFinding> Inspect(string node, ClusterStack target, TakeoverCib? cib, RingPlan ring) =>
        new TakeoverHostRules(_shell, _packages.Value, node, target).Check(_conf, cib, ring, () => PlanPackages(node, target));

    /// <inheritdoc/>
    public RunningRing ReadRunningRing(string node, ClusterStack target)
    {
        var files = new NodeRingFiles(_shell, node);
        if (target == ClusterStack.Mainstay) return files.Read();
        return files.Read() with { Corosync = PlanPackages(node, target).Corosync, KeptConf = files.ReadKept() };
    }

    /// <inheritdoc/>
    public void PrepareConversion(string node, string conf, byte[]? key) => new NodeRingFiles(_shell, node).PrepareConversion(conf, key);

    /// <inheritdoc/>
    public void PrepareReturn(string node) => new NodeRingFiles(_shell, node).PrepareReturn();

    /// <inheritdoc/>
    public void ExchangeRingFiles(string node, ClusterStack target) => new NodeRingFiles(_shell, node).Exchange(target);

    /// <inheritdoc/>
    public bool DependsOnRing(string node) => _shell.Holds(node, "pgrep -x 'sbd|dlm_controld'");

    /// <inheritdoc/>
    public void StopRing(string node, ClusterStack target) => _shell.Change(node, $"""
        {Retire(StackUnits.ReplacedBy(target))}
        {IfPresent(StackUnits.Of(target).Device, "stop")}
        {IfPresent(StackUnits.Of(target).Ring, "stop")}
        """);

    /// <inheritdoc/>
    public void IntroduceNodes() => new NodeIntroduction(_shell, Nodes).Run();

    /// <inheritdoc/>
    public bool LogsAsPacemaker(string node) => _shell.Holds(node, ManagerControlGroup.IsInherited);

    /// <inheritdoc/>
    public NodeStartup ReadStartup(string node, ClusterStack target)
    {
        var units = StackUnits.ReplacedBy(target);
        var enabled = StackUnits.OfPacemaker.All.Zip(units.All)
            .Where(names => _shell.Holds(node, $"systemctl is-enabled {names.Second}"))
            .Select(names => names.First);
        return new NodeStartup(node, [.. enabled], _shell.Holds(node, $"systemctl is-active {units.Agent}"));
    }

    /// <inheritdoc/>
    public void RestoreStartup(NodeStartup node, ClusterStack target)
    {
        var units = StackUnits.Of(target);
        var lines = new List<string>();
        foreach (var (name, unit) in StackUnits.OfPacemaker.All.Zip(units.All))
        {
            var isEnabled = node.Enabled.Contains(name, StringComparer.Ordinal);
            lines.Add(isEnabled ? Enable(unit) : Disable(unit));
        }

        // Many clusters enable only Pacemaker, whose unit starts Corosync. 'health' expects both units to be enabled.
        var startsManager = node.Enabled.Contains(StackUnits.OfPacemaker.Manager, StringComparer.Ordinal);
        if (startsManager && target == ClusterStack.Mainstay) lines.Add(Enable(units.Ring));

        lines.Add(IfPresent(units.Agent, node.RunsAgent ? "start" : "stop"));
        _shell.Change(node.Name, string.Join('\n', lines));
    }

    /// <inheritdoc/>
    public void Fetch(string node, ClusterStack target) => _packages.Value.Fetch(node, target);

    /// <inheritdoc/>
    public bool IsInstalled(string node, ClusterStack stack) => _packages.Value.IsInstalled(node, stack);

    /// <inheritdoc/>
    public void Install(string node, ClusterStack target)
    {
        _shell.Change(node, Retire(StackUnits.ReplacedBy(target)));

        // After a crash of Mainstay's manager, the removal of its package would insist on stopping the services.
        _shell.Change(node, $"if grep -qsx Unfinished {LeftServices}; then rm {LeftServices}; fi");
        _packages.Value.Install(node, target);
    }

    /// <inheritdoc/>
    public void MarkBoot(string node) => _shell.Change(node, $"touch {TakeoverFiles.BootMark}");

    /// <inheritdoc/>
    public bool HasRebooted(string node) => !_shell.Holds(node, $"[ -e {TakeoverFiles.BootMark} ]");

    /// <inheritdoc/>
    /// <remarks>
    /// The block is a condition and not a mask. A masked unit loses its KillMode, which protects the services when it
    /// stops, and package scripts set and remove masks themselves. Corosync must run without Pacemaker meanwhile, which
    /// StopWhenUnneeded in its unit would prevent.
    /// </remarks>
    public void BlockManagers(string node) => _shell.Change(node, $$"""
        for unit in corosync {{Managers}}; do
            file={{BlockFile}}
            setting="ConditionPathExists=!$file"
            [ $unit != corosync ] || setting=StopWhenUnneeded=no
            mkdir -p "${file%/*}"
            printf '# See "mainstay takeover status".\n[Unit]\n%s\n' "$setting" >"$file.new"
            sync "$file.new"
            mv "$file.new" "$file"
            sync "${file%/*}" /etc/systemd/system
        done
        systemctl daemon-reload
        """);

    /// <inheritdoc/>
    /// <remarks>Pacemaker's daemons can outlive pacemakerd. The kernel cuts their names to 15 characters.</remarks>
    public bool RunsManager(string node) => _shell.Holds(node, $"""
        systemctl show --property=MainPID --value {Managers} | grep '[1-9]' ||
            pgrep --ns 1 --nslist pid -x 'pacemakerd|pacemaker-contr|pacemaker-fence|mainstay-manage'
        """);

    /// <inheritdoc/>
    public void StopManager(string node) =>
        _shell.Change(node, $"for unit in {Managers}; do {IfPresent("$unit", "stop")}; done");

    /// <inheritdoc/>
    public void SetStateAside(string node, ClusterStack target)
    {
        var paths = target == ClusterStack.Mainstay
            ? "/var/lib/mainstay/{cib,promises.json} /run/mainstay/{runs,services,parameters.json,unstored-promises.json}"
            : "/var/lib/pacemaker/cib/cib*";
        _shell.Change(node, $$"""
            aside=
            for path in {{paths}}; do
                [ -e "$path" ] || continue
                [ -n "$aside" ] || aside=$(mktemp -d {{TakeoverFiles.Folder}}/earlier-{{target}}.XXXXXX)
                mv "$path" "$aside"
                sync "$aside" "${path%/*}"
            done
            """);
    }

    /// <inheritdoc/>
    /// <remarks>Only a manager that was blocked is sure to have no configuration, so only that one may be restarted.</remarks>
    public void StartManager(string node, ClusterStack target) => _shell.Change(node, $$"""
        unblock() {
            for unit in "$@"; do
                file={{BlockFile}}
                [ ! -e "$file" ] || was_blocked=true
                rm -f "$file"
                rmdir "${file%/*}" 2>/dev/null || true
            done
            systemctl daemon-reload
        }
        was_blocked=false
        manager={{StackUnits.Of(target).Manager}}
        {{ExplainFailure("$manager")}}
        unblock {{Managers}}
        if [ $was_blocked = true ] && [ $manager = mainstay-manager ] && {{ManagerControlGroup.IsInherited}}; then
            {{ManagerControlGroup.StartInOwnGroup}}
        fi
        systemctl start $manager
        unblock corosync
        """);

    /// <inheritdoc/>
    /// <remarks>The removal of a package may mask its units, and Mainstay uses their names as aliases.</remarks>
    public void StartRing(string node, ClusterStack target)
    {
        var units = StackUnits.Of(target);
        _shell.Change(node, $"""
            systemctl unmask {Words(StackUnits.OfPacemaker.All)}
            {ExplainFailure(units.Ring)}
            systemctl start {units.Ring} {(_conf.Device is null ? "" : units.Device)}
            """);
    }

    /// <inheritdoc/>
    public RingSight? ReadRing(string node)
    {
        var rows = _shell.Ask(node, "corosync-quorumtool -s || true").Split('\n')
            .Select(line => line.Split(':', 2, StringSplitOptions.TrimEntries))
            .ToLookup(row => row[0], row => row[^1], StringComparer.Ordinal);
        if (!int.TryParse(rows["Nodes"].FirstOrDefault(), CultureInfo.InvariantCulture, out var members)) return null;
        var isQuorate = rows["Quorate"].FirstOrDefault() == "Yes";
        var hasAllVotes = isQuorate && rows["Total votes"].FirstOrDefault() == rows["Expected votes"].FirstOrDefault();
        return new RingSight(members, hasAllVotes, isQuorate);
    }

    /// <inheritdoc/>
    public TakeoverCib ReadCib(string node) => TakeoverCib.Parse(_shell.Ask(node, "cibadmin --query"), _context.Now);

    /// <inheritdoc/>
    public void SetMaintenanceMode(string? value)
    {
        var change = value is null ? "--delete" : $"--update {Quote(value)}";
        _shell.Change(Nodes[0], $"crm_attribute --type crm_config --name maintenance-mode {change}");
    }

    /// <inheritdoc/>
    public void WaitUntilIdle() => _shell.Ask(Nodes[0], $"crm_resource --wait --timeout={_idleSeconds}s >&2");

    /// <inheritdoc/>
    public void SetAttributes(string node, IReadOnlyDictionary<string, string> attributes) => _shell.Change(node, """
        while IFS= read -r -d '' name && IFS= read -r -d '' value; do
            attrd_updater --name="$name" --update="$value" </dev/null
        done
        """, string.Concat(attributes.Select(pair => $"{pair.Key}\0{pair.Value}\0")));

    /// <inheritdoc/>
    public void Load(TakeoverCib cib)
    {
        var lines = new List<string>();
        foreach (var ticket in cib.Tickets)
        {
            var tool = $"crm_ticket --force --ticket={Quote(ticket.Id() ?? "")}";
            lines.AddRange(ticket.Attributes().Where(attribute => attribute.Name != "id").Select(attribute =>
                $"{tool} --set-attr={Quote(attribute.Name.LocalName)} --attr-value={Quote(attribute.Value)}"));
        }

        // The configuration keeps its schema, because the newest one refuses some of Pacemaker 2's syntax.
        if (cib.Document.SchemaName is { } schema)
        {
            var root = new XElement("cib", new XAttribute("validate-with", schema));
            lines.Add($"cibadmin --modify --xml-text {Quote(root.ToString())}");
        }

        lines.Add("cibadmin --replace --scope configuration --xml-pipe");
        _shell.Change(Nodes[0], string.Join('\n', lines), cib.Document.Configuration!.ToString());
    }

    /// <inheritdoc/>
    public IReadOnlyList<string> Simulate(TakeoverCib cib)
    {
        var graph = _shell.Ask(Nodes[0], """
            scratch=$(mktemp -d)
            trap 'rm -rf "$scratch"' EXIT
            cat >"$scratch/cib.xml"
            crm_simulate --xml-file "$scratch/cib.xml" --run --save-graph "$scratch/graph.xml" >&2
            cat "$scratch/graph.xml"
            """, Encoding.UTF8.GetBytes(cib.Document.ToXml()));
        return
        [
            .. from action in XElement.Parse(graph).Descendants("action_set").Elements()
               where TakeoverCib.Disturbs(action.Value("operation"), action.Element("primitive")?.Value("class"))
               select $"{action.Value("operation_key")} ({action.Value("on_node")})",
        ];
    }

    // The file of Corosync 2 need not name the nodes. The CIB does, and the record does while no manager runs.
    private IReadOnlyList<string> FindNodes()
    {
        var isNamed = _conf.Nodes.All(node => node["name"] is not null || !IPAddress.TryParse(node.NodeName, out _));
        if (_conf.Nodes.Count > 0 && isNamed) return _conf.NodeNames;
        var record = ReadRecord(Environment.MachineName);
        if (record is null or { Step: TakeoverStep.Done } && RunsManager(Environment.MachineName))
        {
            return [.. ReadCib(Environment.MachineName).MemberNames().Values];
        }

        return record is null ? _conf.NodeNames : [.. record.Nodes.Select(node => node.Name)];
    }

    // The plan for the way back downloads packages, so the check makes it only once.
    private PackagePlan PlanPackages(string node, ClusterStack target)
    {
        if (!_plans.ContainsKey((node, target))) _plans[(node, target)] = _packages.Value.Plan(node, target);
        return _plans[(node, target)];
    }

    // All nodes get the same package file, so this host's package manager stands for all of them.
    private IStackPackages ChoosePackages(byte[] package)
    {
        var hasQuorumDevice = _conf.Device is not null;
        return _shell.Holds(Environment.MachineName, RpmPackages.IsUsed)
            ? new RpmPackages(_shell, package, hasQuorumDevice)
            : new DebianPackages(_shell, package, hasQuorumDevice);
    }

    private static CommandFailure NoCluster() => CommandFailure.Of(
        "takeover-no-cluster",
        "/etc/corosync/corosync.conf has no usable list of nodes: run the command on a node of the cluster");

    private static string Retire(StackUnits units)
    {
        var lines = units.All.SelectMany(unit => new[] { IfPresent(unit, "stop"), Disable(unit) });
        return string.Join('\n', lines.Prepend("systemctl daemon-reload"));
    }

    // systemctl only says that a start has failed.
    private static string ExplainFailure(string unit) =>
        $"trap '[ $? = 0 ] || journalctl --quiet --lines=5 -o cat --unit {unit} || true' EXIT";

    private static string Enable(string unit) => $"systemctl -q is-enabled {unit} || {IfPresent(unit, "enable")}";

    private static string Disable(string unit) => $"! systemctl -q is-enabled {unit} || {IfPresent(unit, "disable")}";

    // The name may be missing, or be an alias of the other stack's unit.
    private static string IfPresent(string unit, string verb) =>
        $"if systemctl show -p FragmentPath {unit} | grep -q \"/system/{unit}.service\"; "
        + $"then systemctl {verb} {unit}; fi";
}
