using System.Globalization;
using Mainstay.Manager.Core.Records;
using Mainstay.Ring.Client;

namespace Mainstay.Manager.Records;

/// <summary>
/// Carries <see cref="RecordReplica.IsLeftAlone"/> over a restart of the manager. The note names a period of the ring, so any later
/// change of the members or the quorum makes it void.
/// </summary>
internal sealed class SolitudeNote
{
    /// <summary>
    /// This is enough for systemd to replace a manager that hangs. During a longer stop, an administrator may have told the other
    /// node that this one is off.
    /// </summary>
    public const long AgeMaxMs = 30_000;

    private const long RenewalPauseMs = 1000;

    private readonly string _path;
    private readonly ulong? _inherited;
    private (ulong Period, long Time)? _written;
    private RingQuorumChange? _ring;

    /// <summary>The period in which the group has lost a node. With an arbiter, the next period begins only seconds later.</summary>
    private ulong? _lossPeriod;

    /// <param name="runDirectory">The folder of the note.</param>
    /// <param name="now">The milliseconds since the boot.</param>
    public SolitudeNote(string runDirectory, long now)
    {
        _path = Path.Combine(runDirectory, "records-alone");
        if (Read() is var (period, time) && now - time <= AgeMaxMs) _inherited = period;
    }

    public void Observe(RingEvent item)
    {
        switch (item)
        {
            case RingQuorumChange ring:
                _ring = ring;
                break;
            case RingGroupChange group when group.Left.Any(left => left.Reason == GroupChangeReason.NodeDown):
                _lossPeriod = _ring?.Period;
                break;
        }
    }

    /// <summary>Passes the note on to the replica, and the replica's state to the note.</summary>
    public void Exchange(RecordReplica replica, long now)
    {
        if (_ring is not { IsQuorate: true, Period: { } present }) return;
        var isAloneInRing = _ring.Members.Count == 1;
        if (isAloneInRing && present == _inherited) replica.ResumeAlone();
        if (!replica.IsLeftAlone || !(isAloneInRing || present == _lossPeriod)) return;
        var period = isAloneInRing ? present : present + 1;
        var isFresh = _written is { } written && written.Period == period && now - written.Time < RenewalPauseMs;
        if (!isFresh) Write(period, now);
    }

    private (ulong Period, long Time)? Read()
    {
        try
        {
            // The line end proves that the numbers are whole.
            var words = File.Exists(_path) ? File.ReadAllText(_path).Split(' ', '\n') : [];
            return words is [var first, var second, ""] && ulong.TryParse(first, out var period) && long.TryParse(second, out var time)
                ? (period, time)
                : null;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // Without the note, the records wait for another node.
            return null;
        }
    }

    private void Write(ulong period, long now)
    {
        _written = (period, now);
        try
        {
            File.WriteAllText(_path, string.Create(CultureInfo.InvariantCulture, $"{period} {now}\n"));
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // A full folder must not end the manager.
        }
    }
}
