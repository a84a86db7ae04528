using Mainstay.Platform.Libqb;
using Microsoft.Extensions.Logging;

namespace Mainstay.Manager.Libraries;

/// <summary>The sockets of Pacemaker that DLM and sbd connect to.</summary>
internal static class PacemakerServices
{
    /// <summary>Serves all of them until the manager stops.</summary>
    public static Task RunAsync(ManagerDaemon daemon, ILogger logger, CancellationToken stopping)
    {
        var loop = daemon.Loop;
        var fencing = new LockRecoveryFencing(
            target => loop.QueryAsync(views => views.GetFencingByNode().GetValueOrDefault(target)),
            (order, cancellationToken) => loop.RequestAsync(id => order with { Id = id }, cancellationToken),
            TimeProvider.System);
        IPacemakerService[] services =
        [
            new FencerService(fencing, () => daemon.NodeNames, logger),
            new SbdPingService(loop, TimeProvider.System),
            new SbdCibService(loop, daemon.Identity, TimeProvider.System),
        ];
        SharedFolder.Sweep(PacemakerListener.SharedMemory);
        return Task.WhenAll(services.Select(service => new PacemakerListener(service, logger).RunAsync(stopping)));
    }
}
