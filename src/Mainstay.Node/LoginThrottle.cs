using System.Net;

namespace Mainstay.Node;

/// <summary>
/// Slows down password guessing per source address, so that one address cannot lock out another. An attempt counts as
/// failed from its start, so parallel attempts gain nothing.
/// </summary>
internal sealed class LoginThrottle(TimeProvider clock)
{
    private const int FreeTries = 3;
    private const int SourcesMax = 10_000;
    private static readonly TimeSpan s_waitMax = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan s_memory = TimeSpan.FromMinutes(15);
    private readonly Dictionary<IPAddress, (int Failures, TimeSpan Turn)> _sources = [];
    private readonly Lock _gate = new();
    private readonly long _start = clock.GetTimestamp();

    /// <summary>Returns how long an attempt has to wait, or null if the wait would exceed the limit.</summary>
    public TimeSpan? Admit(IPAddress source)
    {
        lock (_gate)
        {
            var now = clock.GetElapsedTime(_start);
            if (_sources.Count >= SourcesMax) _sources.Remove(_sources.MinBy(entry => entry.Value.Turn).Key);
            var (failures, last) = _sources.TryGetValue(source, out var known) && now - known.Turn < s_memory ? known : (0, now);
            var gap = TimeSpan.FromSeconds(failures < FreeTries ? 0 : Math.Min(s_waitMax.TotalSeconds, Math.Pow(2, failures - FreeTries)));
            var wait = last + gap > now ? last + gap - now : TimeSpan.Zero;
            if (wait > s_waitMax) return null;
            _sources[source] = (failures + 1, now + wait);
            return wait;
        }
    }

    /// <summary>
    /// Removes only this attempt from the count, so that a valid login does not erase guesses at other users'
    /// passwords.
    /// </summary>
    public void Succeeded(IPAddress source)
    {
        lock (_gate)
        {
            if (_sources.TryGetValue(source, out var known)) _sources[source] = (Math.Max(0, known.Failures - 1), known.Turn);
        }
    }
}
