using System.Globalization;
using Mainstay.Totem;

namespace Mainstay.Ring;

/// <summary>
/// Limits the number of clients and the warnings about rejected clients. A local user must not be able to fill the log,
/// keep the loop busy or exhaust the descriptors. The runtime ends a process that has no descriptors left.
/// </summary>
internal sealed class ClientAdmission
{
    /// <summary>The maximum number of clients, if the limit of open files allows it.</summary>
    public const int PlacesMax = 256;

    /// <summary>The number of clients allowed under any limit, so that tools and the manager can connect.</summary>
    public const int PlacesMin = 8;

    /// <summary>Descriptors that are not for clients: the ring's sockets, files, and those of the runtime (about seventy).</summary>
    public const int Reserved = 160;

    /// <summary>
    /// The handshake timeout. A client that exceeds it is disconnected, even if no other client waits.
    /// </summary>
    public static readonly TimeSpan Patience = TimeSpan.FromSeconds(10);

    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan Silence = TimeSpan.FromMinutes(1);

    private readonly Action<string> _warn;
    private Instant _closedUntil;
    private Instant _silentUntil;
    private long _untold;

    /// <param name="descriptorsMax">The process's limit of open files.</param>
    /// <param name="warn">Takes lines for the log.</param>
    public ClientAdmission(ulong descriptorsMax, Action<string> warn)
    {
        _warn = warn;
        Places = descriptorsMax >= PlacesMax + Reserved ? PlacesMax : Math.Max(PlacesMin, (int)descriptorsMax - Reserved);
        if (Places == PlacesMax) return;
        warn(string.Create(
            CultureInfo.InvariantCulture,
            $"only {Places} clients may connect instead of {PlacesMax}: the limit of open files is {descriptorsMax} (LimitNOFILE, "
            + $"ulimit -n)"));
    }

    /// <summary>Clients that may be connected at once.</summary>
    public int Places { get; }

    /// <summary>Whether new clients are accepted now.</summary>
    public bool IsOpen(Instant now) => now >= _closedUntil;

    /// <summary>
    /// Pauses accepting after the system has run out of resources. Retrying at once would make the loop spin.
    /// </summary>
    public void Close(Instant now, string reason)
    {
        _closedUntil = now + Pause;
        TurnAway(now, $"a client waits: {reason}");
    }

    /// <summary>Logs the first rejection, and later rejections at most once a minute.</summary>
    public void TurnAway(Instant now, string text)
    {
        if (now < _silentUntil)
        {
            _untold++;
            return;
        }

        _warn(_untold == 0 ? text : string.Create(CultureInfo.InvariantCulture,
            $"{text} (and {_untold} more times since the last such message)"));
        _silentUntil = now + Silence;
        _untold = 0;
    }
}
