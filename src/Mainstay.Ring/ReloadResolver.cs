using System.Net;
using Mainstay.Ring.Core.Configuration;

namespace Mainstay.Ring;

/// <summary>
/// Resolves the names of one reload. A name that the ring already uses keeps its address if the name server is slow or has no
/// answer. Otherwise the other nodes would switch to a new key without this node, and would fence it.
/// </summary>
/// <param name="links">The links of all nodes in the running configuration.</param>
/// <param name="resolve">Asks the name server.</param>
/// <param name="limit">How long all look-ups of known names may take together.</param>
internal sealed class ReloadResolver(IEnumerable<NodeLink> links, Func<string, IReadOnlyList<IPAddress>> resolve, TimeSpan limit)
{
    /// <summary>The token waits a fifth of its timeout for the reload. The look-ups get a quarter of that.</summary>
    private const int TokenShare = 20;

    private readonly ILookup<string, IPAddress> _known = links.ToLookup(link => link.Text, link => link.Address, StringComparer.Ordinal);
    private readonly long _deadlineMs = Environment.TickCount64 + (long)limit.TotalMilliseconds;

    public static ReloadResolver For(RingConfiguration running) => new(
        running.Nodes.SelectMany(node => node.Links),
        NameResolution.Resolve,
        TimeSpan.FromMilliseconds((double)running.Totem.Token / TokenShare));

    public IReadOnlyList<IPAddress> Resolve(string name)
    {
        if (!_known.Contains(name)) return resolve(name);
        return TryLookUp(name) is { Count: > 0 } found ? found : [.. _known[name].Distinct()];
    }

    private IReadOnlyList<IPAddress>? TryLookUp(string name)
    {
        var leftMs = _deadlineMs - Environment.TickCount64;
        if (leftMs <= 0) return null;
        IReadOnlyList<IPAddress>? found = null;
        var lookup = new Thread(() => found = resolve(name)) { IsBackground = true, Name = "reload look-up" };
        try
        {
            lookup.Start();
        }
        catch (OutOfMemoryException)
        {
            // The runtime reports in this way that the host has no room for another thread.
            return null;
        }

        return lookup.Join(TimeSpan.FromMilliseconds(leftMs)) ? found : null;
    }
}
