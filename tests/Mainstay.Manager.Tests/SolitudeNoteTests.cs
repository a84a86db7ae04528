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
        note.Observe(Ring(Period, 1));
        note.Exchange(earlier, now: 0);
        note.Exchange(earlier, End);

        Assert.Equal(resumes, Resumes(Ring(period, 1), End + pause));
    }

    [Theory]
    [InlineData(GroupChangeReason.NodeDown, Period + 1, true)]
    [InlineData(GroupChangeReason.NodeDown, Period + 2, false)]
    [InlineData(GroupChangeReason.ProcessDown, Period + 1, false)]
    public void A_manager_may_end_before_the_arbiter_has_voted(GroupChangeReason reason, ulong period, bool resumes)
    {
        var earlier = NewReplica();
        earlier.ResumeAlone();
        var note = new SolitudeNote(_folder.FullName, now: 0);
        note.Observe(Ring(Period, 1, 2));
        note.Observe(new RingGroupChange([new GroupMember(1, 10)], [new GroupMemberChange(new GroupMember(2, 20), reason)], Joined: []));
        note.Exchange(earlier, now: 0);

        Assert.False(Resumes(Ring(Period + 1, 1, 2), now: 0));
        Assert.Equal(resumes, Resumes(Ring(period, 1), now: 0));
    }

    private static RingQuorumChange Ring(ulong period, params uint[] members) =>
        new(new RingConfigurationId(1, 4), IsQuorate: true, members, Votes: 2, ExpectedVotes: 3, Quorum: 2) { Period = period };

    private static RecordReplica NewReplica()
    {
        var replica = new RecordReplica(1, "any", RecordFile.Empty);
        replica.ChangeMembers([1], ended: []);
        return replica;
    }

    private bool Resumes(RingQuorumChange ring, long now)
    {
        var replica = NewReplica();
        var note = new SolitudeNote(_folder.FullName, now);
        note.Observe(ring);
        note.Exchange(replica, now);
        return replica.IsLeftAlone;
    }
}
