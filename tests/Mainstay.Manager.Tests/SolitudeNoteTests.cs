using Mainstay.Manager.Core.Records;
using Mainstay.Manager.Records;
using Mainstay.Ring.Client;

namespace Mainstay.Manager.Tests;

public sealed class SolitudeNoteTests : IDisposable
{
    private const ulong Period = 7;

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory();

    public void Dispose() => _folder.Delete(recursive: true);

    [Theory]
    [InlineData(true, Period, 0, true)]
    [InlineData(true, Period, SolitudeNote.AgeMaxMs, true)]
    [InlineData(true, Period, SolitudeNote.AgeMaxMs + 1, false)]
    [InlineData(true, Period + 1, 0, false)]
    [InlineData(false, Period, 0, false)]
    public void A_manager_resumes_only_soon_and_in_the_same_period(bool wasLeftAlone, ulong period, long pause, bool resumes)
    {
        const long End = 60_000;
        var earlier = NewReplica();
        if (wasLeftAlone) earlier.ResumeAlone();
        var note = new SolitudeNote(_folder.FullName, now: 0);
        note.Exchange(earlier, Alone(Period), now: 0);
        note.Exchange(earlier, Alone(Period), End);

        var replica = NewReplica();
        new SolitudeNote(_folder.FullName, End + pause).Exchange(replica, Alone(period), End + pause);

        Assert.Equal(resumes, replica.IsLeftAlone);
    }

    private static RingQuorumChange Alone(ulong period) => new(new RingConfigurationId(1, 4), true, [1], 1, 2, 1) { Period = period };

    private static RecordReplica NewReplica()
    {
        var replica = new RecordReplica(1, "any", RecordFile.Empty);
        replica.ChangeMembers([1], ended: []);
        return replica;
    }
}
