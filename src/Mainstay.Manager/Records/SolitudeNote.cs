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
    private readonly string _path;
    private ulong? _noted;

    public SolitudeNote(string runDirectory)
    {
        _path = Path.Combine(runDirectory, "records-alone");
        try
        {
            // The line end proves that the number is whole.
            if (File.Exists(_path) && File.ReadAllText(_path).Split('\n') is [var line, ""] && ulong.TryParse(line, out var period))
            {
                _noted = period;
            }
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // Without the note, the records wait for another node.
        }
    }

    /// <summary>Passes the note on to the replica, or the replica's state to the note.</summary>
    public void Exchange(RecordReplica replica, RingQuorumChange? ring)
    {
        if (ring is not { IsQuorate: true, Members.Count: 1, Period: { } period }) return;
        if (period == _noted) replica.ResumeAlone();
        else if (replica.IsLeftAlone) Write(period);
    }

    private void Write(ulong period)
    {
        _noted = period;
        try
        {
            File.WriteAllText(_path, string.Create(CultureInfo.InvariantCulture, $"{period}\n"));
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // A full folder must not end the manager.
        }
    }
}
