using Mainstay.Client;

namespace Mainstay.Hosts;

/// <summary>Stops the manager of this host. It returns only when a manager has confirmed the stop of the services.</summary>
internal sealed class ManagerStop(LocalHost host)
{
    private const int AttemptsMax = 3;

    /// <exception cref="HostException">Services may still run. The caller must keep the ring.</exception>
    public void Run()
    {
        // While it stops the manager's unit, systemd restarts neither daemon.
        host.Ring.AwaitRestart();
        if (host.Ring.IsAnswering) host.Manager.AwaitRestart();

        // systemd cannot take a stop back. One that cannot end would run into shutdown-escalation, and the watchdog would fire.
        if (host.Status()?.StopObstacle is { } obstacle) throw new HostException(obstacle);
        for (var attempt = 1; ; attempt++)
        {
            StartIfServicesAreLeft();
            host.Manager.Stop();
            if (host.LeftServices is not { Cause: not LeftServicesCause.Unmanaged } left) return;
            if (left.Cause != LeftServicesCause.Unfinished || attempt == AttemptsMax) throw Failure(Reason(left));
        }
    }

    private void StartIfServicesAreLeft()
    {
        // A fenced node must not join with its services, which the cluster has started elsewhere.
        if (host.LeftServices is null or { Cause: LeftServicesCause.Unmanaged or LeftServicesCause.Fenced }) return;
        if (host.Manager.IsAnswering) return;
        try
        {
            host.Start();
        }
        catch (HostException error)
        {
            throw Failure(Message.Of("stop-reason-no-start", $"the daemons cannot be started to stop them: {error.Detail:error}"));
        }
    }

    private static Message Reason(LeftServices left) => left.Cause switch
    {
        LeftServicesCause.Killed => Message.Of("stop-reason-killed", "'cluster kill' has interrupted the stop"),
        LeftServicesCause.Fenced => Message.Of("stop-reason-fenced", "the node was fenced without a reset, and needs a reboot"),
        LeftServicesCause.Blocked => Message.Of(
            "stop-reason-blocked", $"a failed stop has left {Message.Join(ListStyle.Commas, left.Resources):resources} active"),
        _ => Message.Of("stop-reason-unfinished", "the manager keeps ending before it has stopped them, and its log says why"),
    };

    private HostException Failure(Message reason) => new(Message.Of(
        "stop-leaves-services",
        $"services may still run on this host: {reason:reason}. Remove the cause and repeat the command. "
        + $"Or stop the services by hand, delete {LeftServices.FileIn(host.Paths.RunDir):file}, and repeat it then"));
}
