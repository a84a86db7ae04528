using System.Xml.Linq;
using Mainstay.Agents;
using Mainstay.Hosts.Setup;
using Mainstay.Operations.Health.Readiness.Probes;
using EffectiveResource = Mainstay.Cib.EffectiveResource;
using ProtectedUnits = Mainstay.Cib.ProtectedUnits;

namespace Mainstay.Operations.Protection;

/// <summary>Makes the plan from what the nodes have reported, or refuses the wish. It asks nobody.</summary>
/// <param name="receiver">Takes the warnings.</param>
/// <param name="wish">What the administrator wants.</param>
/// <param name="hosts">The nodes that may run the service.</param>
/// <param name="ownNode">The node on which the command runs.</param>
internal sealed class ProtectionPlanner(IReportReceiver receiver, ProtectionWish wish, List<ServiceHost> hosts, string? ownNode)
{
    private readonly Findings _findings = new(receiver);

    /// <summary>The units that the surveys describe.</summary>
    public ServiceUnits Found { get; init; } = ServiceUnits.None;

    /// <summary>The service if it is protected already.</summary>
    public PresentService? Present { get; init; }

    /// <summary>The node on which the cluster runs units of that service.</summary>
    public string? Place { get; init; }

    private IReadOnlyList<UnitFacts> Units => hosts[0].Survey.Units;

    /// <summary>The units whose servers a resource may run.</summary>
    public static string[] UnitsManagedBy(EffectiveResource resource) => resource.Type switch
    {
        "apache" => ["apache2.service", "httpd.service"],
        "mysql" or "galera" => ["mariadb.service", "mysql.service", "mysqld.service"],
        var type when resource.Parameter("unit") is { } unit => [UnitDefinition.NameOf(type ?? ""), unit],
        var type => [UnitDefinition.NameOf(type ?? "")],
    };

    /// <exception cref="CommandFailure">Something speaks against the wish.</exception>
    public ProtectionPlan Plan(XDocument cib)
    {
        CheckUnits();
        WarnOfUnwatched();
        _findings.StopIfAny();
        var name = wish.Name ?? ServiceGroup.IdOf(Path.GetFileNameWithoutExtension(Units[0].Name));
        var complete = wish.Disk is { Type: null } disk ? wish with { Disk = disk with { Type = hosts[0].Survey.Disk?.Type } } : wish;
        var members = ServiceGroup.MembersFor(name, complete, [.. Units.Select(WithLongestLimits)], Found);
        if (Present is { } present) return PlanChange(cib, present, complete, members);
        var plan = new ProtectionPlan(name, complete, hosts, members, CountPresent(cib, name, members), Home: null) { Units = Found };
        if (!plan.AddsUnits) return plan with { Home = FindCopyOfCluster() };
        RefuseRivals(cib, plan.NewMembers);
        var home = ChooseHome(ServiceGroup.PinnedNode(cib, name) ?? ownNode);
        CheckStarters();
        if (home is { RunsUnit: true }) CheckAdoption(home);
        if (wish.Ip is { } ip) CheckAddress(ip, home);
        if (complete.Disk is { } wanted) CheckDisk(wanted, home);
        _findings.StopIfAny();
        return plan with { Home = home };
    }

    private static Message Names(IEnumerable<ServiceHost> some) => Message.Join(ListStyle.And, some.Select(host => host.Name));

    private ProtectionPlan PlanChange(XDocument cib, PresentService present, ProtectionWish complete, List<NewPrimitive> wanted)
    {
        var members = wanted.ConvertAll(member => member with { Id = present.Counterpart(member)?.Id ?? member.Id });
        var difference = new ServiceDifference(present, complete, members);
        var home = hosts.Find(host => host.Name == Place);
        var plan = new ProtectionPlan(present.Name, complete, hosts, members, present.Members.Count, home ?? FindCopyOfCluster())
        {
            Units = Found,
            Difference = difference,
        };
        if (!difference.ChangesParts) return plan;
        plan = plan with { Home = home };
        var isNewAddress = complete.Ip is not null && complete.Ip != present.Ip;
        RefuseRivals(cib, plan.NewMembers.Union(members.Where(member => isNewAddress && member.Agent == ServiceGroup.AddressAgent)));
        if (isNewAddress) CheckAddress(complete.Ip!, home);
        if (present.Disk is null && complete.Disk is { } disk) CheckDisk(disk, home);
        _findings.StopIfAny();
        return plan;
    }

    private int CountPresent(XDocument cib, string name, List<NewPrimitive> members)
    {
        if (CibTree.FindResource(cib, name) is not { } group) return 0;
        var present = group.Elements("primitive").Select(CibTree.Effective).ToList();
        var hasUnits = present.Exists(member => member.Class == "systemd");
        var isBeginning = group.Name == "group" && CibTree.Parent(group) is null && present.Count <= members.Count
            && present.Zip(members).All(pair => IsSame(pair.First, pair.Second))
            && ProtectedUnits.NodesOf(cib, name).SetEquals(wish.Nodes)
            && !(hasUnits && members.Skip(present.Count).Any(member => member.Agent.Standard == AgentStandard.Systemd));
        return isBeginning ? present.Count : throw CommandFailure.Of(
            "protect-exists",
            $"{name:id} exists with other units or settings: name one of its units too, or choose another name with --name",
            ReportCategory.AlreadyExists);

        static bool IsSame(EffectiveResource present, NewPrimitive wanted) => present.Id == wanted.Id
            && present.Type == wanted.Agent.Type
            && wanted.Parameters.All(pair => present.Parameter(pair.Key) == pair.Value);
    }

    private static void RefuseRivals(XDocument cib, IEnumerable<NewPrimitive> members)
    {
        foreach (var other in EffectiveResource.Primitives(CibTree.FindSection(cib, "resources")))
        {
            var part = members.Select(member => SharedPart(other, member)).OfType<string>().FirstOrDefault();
            if (part is null) continue;
            throw CommandFailure.Of(
                "protect-other-resource",
                $"the resource {other.Id:resource} manages {part:part} already: see 'mainstay resource config {other.Id:_}'",
                ReportCategory.AlreadyExists);
        }
    }

    private static string? SharedPart(EffectiveResource other, NewPrimitive member)
    {
        if (member.Agent.Standard != AgentStandard.Systemd)
        {
            var unique = member.Parameters.Where(pair => pair.Key is "ip" or "directory" || (pair.Key == "device" && pair.Value != "none"));
            return unique.FirstOrDefault(pair => other.Parameter(pair.Key)?.TrimEnd('/') == pair.Value).Value;
        }

        var unit = UnitDefinition.NameOf(member.Agent.Type);
        return UnitsManagedBy(other).Contains(unit, StringComparer.Ordinal) ? unit : null;
    }

    private UnitFacts WithLongestLimits(UnitFacts unit, int index)
    {
        var copies = hosts.ConvertAll(host => host.Survey.Units[index]);
        var jobs = hosts.SelectMany(host => host.Jobs).Where(job => Found.Held[unit.Name].Contains(job.Name, StringComparer.Ordinal));

        // The start of a wrapper waits for the units behind it, and its stop for its jobs.
        var awaited = Path.GetExtension(unit.Name) is ".service" or ".target"
            ? hosts.SelectMany(host => host.Survey.Units).Where(other => Found.Held[unit.Name].Contains(other.Name, StringComparer.Ordinal))
            : [];
        return unit with
        {
            StartSeconds = Longest([.. copies, .. awaited], copy => copy.StartSeconds),
            StopSeconds = Longest([.. copies, .. jobs], copy => copy.StopSeconds),
        };

        static int? Longest(List<UnitFacts> all, Func<UnitFacts, int?> limit) =>
            all.Exists(one => limit(one) is null) ? null : all.Max(limit);
    }

    private void CheckUnits()
    {
        foreach (var (index, unit) in Units.Index())
        {
            var byState = hosts.GroupBy(host => host.Survey.Units[index].LoadState, StringComparer.Ordinal);
            foreach (var alike in byState.Where(alike => alike.Key != "loaded"))
            {
                var missing = Report.Error(
                    "protect-unit-missing",
                    $"systemd cannot load {unit.Name:unit} on {Names(alike):nodes} ({alike.Key:state}): install or unmask it there, "
                    + $"or name the other nodes in --nodes");
                if (alike.All(host => IsMemberOn(host, unit))) receiver.Emit(missing.AsWarning());
                else _findings.Add(missing);
            }

            if (UnitFamily.IsVital(unit.Name))
            {
                _findings.Add(Report.Error("protect-unit-vital", $"every node needs {unit.Name:unit}, so it cannot run on only one"));
            }

            if (unit is { IsOneShot: true, RemainsAfterExit: false } && IsNamed(unit))
            {
                _findings.Add(Report.Error(
                    "protect-unit-ends", $"{unit.Name:unit} is a job that ends, so the cluster would repeat it: name only its timer"));
            }

            if (unit.Name is "cron.service" or "crond.service" or "cronie.service" or "atd.service")
            {
                receiver.Emit(Report.Warning(
                    "protect-unit-scheduler",
                    $"{unit.Name:unit} also runs the system's own jobs, which would stop on the other nodes: "
                    + $"give your job a systemd timer, and protect only that"));
            }

            if (Path.GetExtension(unit.Name) == ".target" && Units.Count == 1 && unit.LoadState == "loaded" && !Found.Held[unit.Name].Any())
            {
                _findings.Add(Report.Error(
                    "protect-unit-target", $"{unit.Name:unit} starts no unit that only it uses: name its services instead"));
            }
        }

        CheckReleases();
    }

    private bool IsNamed(UnitFacts unit) => !Found.Unnamed.Contains(unit.Name, StringComparer.Ordinal);

    // What the service lacks with and without a change is no reason to refuse the change.
    private bool IsMemberOn(ServiceHost host, UnitFacts unit) =>
        Present is { } present && present.Units.Contains(unit.Name) && (present.Nodes.Count == 0 || present.Nodes.Contains(host.Name));

    private void WarnOfUnwatched()
    {
        foreach (var (unit, lacking) in Found.Unwatched)
        {
            receiver.Emit(lacking.Count > 0
                ? Report.Warning(
                    "protect-found-missing",
                    $"systemd cannot load {unit:unit} on {Message.Join(ListStyle.And, lacking):nodes}, so it gets no monitor, and the "
                    + $"service would run there without it: install or unmask it there and repeat the command, or repeat it with --sync")
                : Report.Warning(
                    "protect-found-early",
                    $"{unit:unit} runs without an earlier unit of the service, so it gets no monitor yet: "
                    + $"repeat the command when the cluster runs the service"));
        }
    }

    private void CheckReleases()
    {
        var isNewCheck = wish.Url is { } check && UrlCheck.Parse(check) is not { Scheme: "http" or "https" } && check != Present?.Check;
        var old = hosts.FindAll(host => host.Survey.Units[0].Holds is null);
        if (old.Count == 0 || !(isNewCheck || Units.Any(unit => Path.GetExtension(unit.Name) == ".target"))) return;
        _findings.Add(Report.Error(
            "protect-needs-upgrade", $"the release on {Names(old):nodes} knows no targets, and only checks by HTTP: upgrade it first"));
    }

    private void CheckStarters()
    {
        var copies = hosts.SelectMany(host => host.Survey.Units).ToList();
        var triggers = copies.SelectMany(unit => unit.Triggers);
        foreach (var trigger in triggers.Except([.. Units.Select(unit => unit.Name), .. wish.ExcludedUnits], StringComparer.Ordinal))
        {
            var problem = Report.Error(
                "protect-unit-triggered", $"{trigger:unit} could start the service on a second node: name that unit too, or disable it");
            if (copies.Exists(unit => IsNamed(unit) && unit.Triggers.Contains(trigger, StringComparer.Ordinal))) _findings.Add(problem);
            else receiver.Emit(problem.AsWarning());
        }

        foreach (var (index, unit) in Units.Index().Where(entry => entry.Item.IsOneShot && wish.Url is null))
        {
            if (Found.Held[unit.Name].Intersect(Found.Members, StringComparer.Ordinal).Any()
                || hosts.Exists(host => host.Survey.Units[index].HasProcess)) continue;
            receiver.Emit(Report.Warning(
                "protect-unit-one-shot",
                $"{unit.Name:unit} has Type=oneshot and no process now, so its monitor may not notice a crash: add --check"));
        }
    }

    // A copy that a package or a boot has started lacks the cluster's drop-in.
    private ServiceHost? FindCopyOfCluster()
    {
        var running = hosts.FindAll(host => host.RunsUnit);
        if (running.Count > 1) running.RemoveAll(host => !host.Survey.Units.Any(unit => unit is { IsActive: true, HasDropIn: true }));
        return running is [var only] ? only : null;
    }

    private ServiceHost? ChooseHome(string? preferred)
    {
        var running = hosts.FindAll(host => host.RunsUnit);

        // The data of a stopped service still lies on one node.
        if (wish.From is { } named && (running.Count > 0 || wish.Data is null))
        {
            return running.Find(host => host.Name == named) ?? throw CommandFailure.Of(
                "protect-not-running-there", $"the service does not run on {named:node}: correct --from, or leave it out");
        }

        // A worker that runs alone is not the copy in use.
        if (running.FindAll(host => host.Survey.Units.Any(unit => unit.IsActive && IsNamed(unit))) is [_, ..] whole) running = whole;
        if (running.Count <= 1) return running.FirstOrDefault() ?? hosts.Find(host => host.HoldsAddressOrDisk);
        return running.Find(host => host.HoldsAddressOrDisk) ?? running.Find(host => host.Name == preferred) ?? throw CommandFailure.Of(
            "protect-runs-twice", $"the service runs on {Names(running):nodes}: name the node that keeps it in --from");
    }

    // The start of a member restarts all later members of its group.
    private void CheckAdoption(ServiceHost home)
    {
        var rest = home.Survey.Units.SkipWhile(unit => unit.IsActive).ToList();
        if (rest.Find(unit => unit.IsActive) is not { } later) return;
        _findings.Add(Report.Error(
            "protect-partly-running",
            $"{later.Name:unit} runs on {home.Name:node} without {rest[0].Name:earlier}, so the cluster would restart it: "
            + $"start that unit there first"));
    }

    private void CheckAddress(string ip, ServiceHost? home)
    {
        if (hosts.Exists(host => host.Survey.Address == AddressUse.Reserved))
        {
            _findings.Add(Report.Error(
                "protect-address-reserved", $"{ip:address} names its network or is its broadcast address: choose a free address"));
        }

        var holders = hosts.FindAll(host => host.Survey.Address is AddressUse.Own or AddressUse.Additional);
        foreach (var host in holders.Where(host => host != home || host.Survey.Address == AddressUse.Own))
        {
            _findings.Add(Report.Error("protect-address-taken", $"{ip:address} is an address of {host.Name:node}: choose a free address"));
        }

        if (holders.Count == 0 && hosts.Exists(host => host.Survey.Address == AddressUse.Elsewhere))
        {
            var answers = Report.Error("protect-address-answers", $"another machine answers at {ip:address}: choose a free address");
            _findings.Add(answers, isOverridable: true);
        }
    }

    private void CheckDisk(ServiceDisk disk, ServiceHost? home)
    {
        var users = hosts.Where(host => host.Survey.Mount != MountUse.None);
        foreach (var host in users.Where(host => host != home || host.Survey.Mount == MountUse.Other))
        {
            _findings.Add(Report.Error(
                "protect-disk-mounted", $"{host.Name:node} uses {disk.Device:device} or {disk.Directory:path} already: unmount it there"));
        }

        if (home is { RunsUnit: true, Survey.Mount: MountUse.None })
        {
            _findings.Add(Report.Error(
                "protect-disk-hides-data",
                $"the service runs on {home.Name:node} without the file system, which would hide its files in {disk.Directory:path}: "
                + $"stop the service on all nodes, and copy the files to the disk"));
        }

        var isBlockDevice = disk.Device.StartsWith("/dev/", StringComparison.Ordinal);
        if (disk.Type is null && !isBlockDevice)
        {
            _findings.Add(Report.Error("protect-type-missing", $"{disk.Device:device} is no path below /dev: give --fstype"));
        }
        else if (isBlockDevice && hosts.FindAll(host => host.Survey.Disk is null) is [_, ..] blind)
        {
            _findings.Add(Report.Error(
                "protect-disk-unreadable",
                $"{Names(blind):nodes} cannot read a file system on {disk.Device:device}: name a formatted disk that all nodes share"));
        }
        else if (hosts.DistinctBy(host => host.Survey.Disk).Count() > 1)
        {
            _findings.Add(Report.Error(
                "protect-disk-differs", $"{disk.Device:device} is not the same file system on all nodes: name a disk that they share"));
        }
    }
}
