namespace Mainstay.Simulator.Manager.Checkers;

/// <summary>DEL-1: a deleted resource does not run on a member once the cluster has recovered.</summary>
internal sealed class DeletionChecker : ManagerChecker
{
    private bool _mayRunOn;

    public override void MaintenanceOrdered() => _mayRunOn = true;

    public override void Recovered()
    {
        foreach (var host in Cluster.Hosts.Where(host => host.Agents.IsActive(Settings.ExtraId)))
        {
            if (host is SimNode && !_mayRunOn) Report("DEL-1", $"{Settings.ExtraId} is deleted, but runs on {host.Name}");

            // The administrator ends a service that the cluster has left alone.
            host.Agents.Crash(Settings.ExtraId);
        }

        _mayRunOn = false;
    }
}
