using System.Xml.Linq;
using Mainstay.Hosts.Calls;
using Mainstay.Hosts.Setup;
using Mainstay.Operations.Hosts;
using ProtectedUnits = Mainstay.Cib.ProtectedUnits;

namespace Mainstay.Operations.Cluster;

/// <summary>
/// Ends the copies of protected services on a host that is about to join. Debian starts a unit at its installation, and the scheduler
/// cannot tell that copy from the one in use.
/// </summary>
internal sealed class SecondCopies(HostSession session, string host)
{
    private readonly List<string> _missingUnits = [];

    /// <summary>Whether a unit that the host lacks is worth a warning. It is not if the caller brings the units.</summary>
    public bool WarnsOfMissingUnits { get; init; } = true;

    /// <summary>Stops and disables the units. A refusal comes before the first change.</summary>
    /// <param name="members">The nodes to ask for the copy in use.</param>
    /// <param name="replaced">The node whose constraints the host is going to get, if any.</param>
    public void End(IReadOnlyList<string> members, string? replaced = null)
    {
        if (ReadCib() is not { } cib) return;
        var changes = new List<UnitChangeRequest>();
        foreach (var service in ProtectedUnits.On(cib, replaced ?? host))
        {
            var others = members.Where(node => node != host && ProtectedUnits.IsProbed(cib, service.Group, node));
            changes.AddRange(Plan(service, others));
        }

        WarnOfMissingUnits();
        foreach (var change in changes)
        {
            session.Emit(change.Change == UnitChange.Stop
                ? Report.Info("second-copy-stopping", $"Stopping {change.Unit:unit} on {host:node}, because another node runs the service")
                : Report.Info("second-copy-disabling", $"Disabling {change.Unit:unit} at boot on {host:node}"));
            session.Peers.Tell([host], OwnCalls.ChangeUnit.With(change).Call);
        }
    }

    private void WarnOfMissingUnits()
    {
        if (_missingUnits.Count == 0 || !WarnsOfMissingUnits) return;
        session.Emit(Report.Warning(
            "second-copy-possible",
            $"{host:node} cannot take over all services, because it lacks {Message.Join(ListStyle.And, _missingUnits):units}: "
            + $"install the software there, and then run 'systemctl disable --now {ShellScript.Words(_missingUnits):names}', "
            + $"because an installation can start a second copy"));
    }

    private XDocument? ReadCib()
    {
        try
        {
            return session.Cluster.ReadCib(out _);
        }
        catch (CommandFailure failure)
        {
            // Work on hosts must go on while the manager is joining, or while the access control lists hide the CIB.
            session.Emit(Report.Warning(
                "second-copies-unchecked", $"it is unknown whether {host:node} runs a service of the cluster: {failure.Reason:reason}"));
            return null;
        }
    }

    private IEnumerable<UnitChangeRequest> Plan(ProtectedUnits service, IEnumerable<string> others)
    {
        var answer = Peers.Try(host, node => Survey(node, service));
        if (answer.Value is not { } units)
        {
            session.Overridable(Report.Error(
                "second-copy-unknown",
                $"it is unknown whether {host:node} runs a second copy of {service.Group:group}: {answer.Failure!.Detail:reason}"));
            return [];
        }

        _missingUnits.AddRange(units.Where(unit => unit.LoadState == "not-found").Select(unit => unit.Name));
        var running = units.Where(unit => unit.IsActive).Reverse().ToList();
        var stopped = running.Count > 0 && IsSecond(service, running, others) ? running : [];
        return
        [
            .. stopped.Select(unit => new UnitChangeRequest(unit.Name, UnitChange.Stop)),
            .. units.Where(unit => unit.IsEnabled).Select(unit => new UnitChangeRequest(unit.Name, UnitChange.Disable)),
        ];
    }

    /// <summary>The hosts are asked, because the status is outdated during maintenance and on a stopped node.</summary>
    private bool IsSecond(ProtectedUnits service, List<UnitFacts> running, IEnumerable<string> others)
    {
        var runsElsewhere = Peers.Each(others, node => Survey(node, service).Any(unit => unit.IsActive)).Exists(answer => answer.Value);
        var isOfCluster = running.Exists(unit => unit.HasDropIn);
        if (runsElsewhere && !isOfCluster) return true;
        if (isOfCluster && !runsElsewhere) return false;
        var units = Message.Join(ListStyle.And, running.Select(unit => unit.Name));
        session.Overridable(Report.Error(
            "second-copy-may-serve",
            $"{host:node} runs {units:units}, and it is unknown whether that is the copy in use: if it is not, stop it there first"));
        return false;
    }

    private IReadOnlyList<UnitFacts> Survey(string node, ProtectedUnits service) =>
        session.Peers.AskThisRelease(node, OwnCalls.Service.With(new(service.Units, Address: null, Device: null, Directory: null))).Units;
}
