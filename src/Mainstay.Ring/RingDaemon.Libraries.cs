using Mainstay.Ring.Core;
using Mainstay.Ring.Core.Configuration;
using Mainstay.Ring.Libraries;
using Mainstay.Totem;

namespace Mainstay.Ring;

/// <content>What the clients of Corosync's libraries ask of the daemon itself.</content>
internal sealed partial class RingDaemon : ILibraryHost
{
    // Cleanups have their own thread. The reload thread can block on a name server, and a reload must not wait for
    // cleanups.
    private readonly Errands _cleanups;

    /// <inheritdoc/>
    public RingConfiguration Configuration => _configuration;

    /// <inheritdoc/>
    public IEnumerable<LinkStatus> LinkStates() => LinkReport.Links(_node.Quorum.Members);

    /// <inheritdoc/>
    public RingStatisticsMap RecentStatistics(Instant now) => _statistics.IsRecent(now) ? _statistics : Statistics();

    /// <inheritdoc/>
    public void AddClient(ClientStatistics client)
    {
        foreach (var (key, value) in client.Entries()) _statistics.Keys.Publish(key, value);
    }

    /// <inheritdoc/>
    public void RemoveClient(int number, ClientStatistics client)
    {
        _statistics.Keys.Forget(number);
        foreach (var (key, _) in client.Entries()) _statistics.Keys.Withdraw(key);
    }

    /// <inheritdoc/>
    public void RunElsewhere(Action work) => _cleanups.Add(work);

    // A host has one set of the libraries' sockets. It belongs to the host's own ring, and not to a demo or a test.
    private LibraryServer OpenLibraries()
    {
        var services = Enum.GetValues<LibraryService>()
            .Where(service => service != LibraryService.Votequorum || _configuration.Quorum.IsEnabled);
        return new LibraryServer(
            _arguments.IsRingOfHost ? [.. services] : [], new LibraryContext(_node, _outbox, this, _log));
    }
}
