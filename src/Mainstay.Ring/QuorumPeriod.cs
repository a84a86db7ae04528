using System.Diagnostics;
using Mainstay.Ring.Client;
using Mainstay.Ring.Core;
using Mainstay.Totem;

namespace Mainstay.Ring;

/// <summary>
/// Makes <see cref="RingQuorumChange.Period"/>. The count begins at the clock's value, above that of any earlier daemon.
/// </summary>
internal sealed class QuorumPeriod
{
    private ulong _number = (ulong)Stopwatch.GetTimestamp();
    private (RingId Ring, bool IsQuorate)? _last;

    public ulong Of(QuorumView view)
    {
        if (_last != (view.Ring, view.IsQuorate)) _number++;
        _last = (view.Ring, view.IsQuorate);
        return _number;
    }
}
