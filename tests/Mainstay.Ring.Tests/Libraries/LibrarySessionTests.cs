using System.Text;
using Mainstay.Platform.Libqb;
using Mainstay.Ring.Core;
using Mainstay.Ring.Libraries;
using Mainstay.Ring.Libraries.Sessions;
using Mainstay.Testing;
using Mainstay.Totem;

namespace Mainstay.Ring.Tests.Libraries;

/// <summary>The decoders of the libraries' requests, and what the sessions share.</summary>
public sealed class LibrarySessionTests
{
    [Theory]
    [InlineData((int)LibraryService.Cpg)]
    [InlineData((int)LibraryService.Quorum)]
    [InlineData((int)LibraryService.Votequorum)]
    [InlineData((int)LibraryService.Cmap)]
    [InlineData((int)LibraryService.Cfg)]
    [Suite(Suite.Long)]
    public void Every_random_request_is_answered_once_or_held_or_refused(int number)
    {
        using var rig = new LibraryRig();
        var service = (LibraryService)number;
        var random = new SplitMix((ulong)number);
        var client = new RecordingChannel(LibraryServer.FirstNumber);
        var session = LibrarySession.For(service, rig.Context, client);
        var answered = 0;

        for (var round = 0; round < 50_000; round++)
        {
            var request = RandomRequest(random);
            var before = client.Responses;
            var isServed = session.TryServe(rig.Now, request);
            var isMessage = service == LibraryService.Cpg && request.Length >= 4 && BitConverter.ToInt32(request) == 2;
            var hasResponse = isServed && !isMessage && !client.IsDisconnected && !session.IsAwaitingAnswer;
            Assert.Equal(hasResponse ? 1 : 0, client.Responses - before);
            answered += client.Responses - before;
            if (round % 16 == 0) rig.Turn();
            if (isServed && !client.IsDisconnected && !session.IsAwaitingAnswer) continue;

            session.Close();
            rig.Context.Node.Disconnect(rig.Now, client.Number, rig.Context.Outbox);
            client = new RecordingChannel(client.Number + 1);
            session = LibrarySession.For(service, rig.Context, client);
        }

        Assert.InRange(answered, 25_000, 50_000);
    }

    [Fact]
    public void A_zero_copy_file_must_have_the_usual_name_and_be_the_clients_own()
    {
        var buffers = new ZeroCopyBuffers(work => work());
        var own = new Peer(1, Native.EffectiveUser(), 0);
        var name = $"/dev/shm/corosync_zerocopy-{Guid.NewGuid().ToString("N")[..6]}";
        var victim = Path.GetTempFileName();
        try
        {
            Assert.Equal(LibraryError.InvalidParameter, buffers.Open(1, own, victim));
            File.CreateSymbolicLink(name, victim);
            Assert.Equal(LibraryError.NotExist, buffers.Open(1, own, name));
            Assert.Empty(File.ReadAllBytes(victim));

            File.Delete(name);
            File.WriteAllBytes(name, [.. new byte[48], 2, 0, 0, 0, 0, 0, 0, 0, .. "hi"u8]);
            Assert.Equal(LibraryError.Access, buffers.Open(1, own with { UserId = own.UserId + 1 }, name));
            Assert.Equal(LibraryError.Ok, buffers.Open(1, own, name));

            Assert.Equal(LibraryError.BadHandle, buffers.Read(client: 2, token: 1, out _));
            Assert.Equal(LibraryError.Ok, buffers.Read(client: 1, token: 1, out var message));
            Assert.Equal("hi", Encoding.ASCII.GetString(message));
        }
        finally
        {
            buffers.FreeAll(1);
            File.Delete(name);
            File.Delete(victim);
        }
    }

    [Fact]
    public void A_node_that_was_away_during_an_unfinished_change_has_both_left_and_joined()
    {
        var told = new ToldMembership();
        Synchronise(4, members: [1, 2, 3], lost: []);
        Finish();

        Synchronise(8, members: [1, 2], lost: [3]);
        Synchronise(12, members: [1, 2, 3, 4], lost: []);
        var news = Finish();

        Assert.Equal(MembershipStep.RingInService, news?.Step);
        Assert.Equal([3u], told.Left);
        Assert.Equal([3u, 4u], told.Joined);
        Assert.Equal(told.Groups.Ring, told.InService.Ring);
        Assert.Null(Finish());

        void Synchronise(ulong sequence, uint[] members, uint[] lost) => told.Apply(new RingOutput
        {
            Kind = RingOutputKind.GroupsSynchronised,
            Ring = new RingMembers(new RingId(new NodeId(1), sequence), members, lost),
        });

        MembershipNews? Finish() =>
            told.Apply(new RingOutput { Kind = RingOutputKind.QuorumChanged, Quorum = new QuorumView(default, true, [], 0, 0, 0) });
    }

    // Most fields are small numbers or letters, because random bytes would fail the first check.
    private static byte[] RandomRequest(SplitMix random)
    {
        var request = new byte[random.Below(8) == 0 ? random.Below(300) : 600];
        for (var offset = 0; offset + 8 <= request.Length; offset += 8)
        {
            ulong[] choices =
                [0, 1, 2, (ulong)random.Below(12), (ulong)random.Below(300), 0x61626361, uint.MaxValue, random.Next()];
            BitConverter.TryWriteBytes(
                request.AsSpan(offset), offset == 0 ? (ulong)random.Below(14) : choices[random.Below(8)]);
        }

        return request;
    }

    private sealed class RecordingChannel(int number) : IClientChannel
    {
        public int Number => number;

        public Peer Peer => new(1, 1, 1);

        public int Responses { get; private set; }

        public bool IsDisconnected { get; private set; }

        public void Respond(ReadOnlySpan<byte> response)
        {
            Notify(response);
            Responses++;
        }

        public void Notify(ReadOnlySpan<byte> head, ReadOnlySpan<byte> tail = default) =>
            Assert.Equal(head.Length + tail.Length, BitConverter.ToInt32(head[8..]));

        public void Disconnect(string reason) => IsDisconnected = true;
    }
}
