using System.Net.Sockets;
using Mainstay.Ring.Libraries;
using Mainstay.Testing;

namespace Mainstay.Ring.Tests.Libraries;

/// <summary>A client of the libraries harms only itself. The lab's tests use the real libraries.</summary>
public sealed class LibraryServerTests
{
    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(4)]
    public void A_client_that_truncates_a_file_is_disconnected_and_the_others_go_on(int file)
    {
        using var rig = new LibraryRig();
        using var good = new RawCpgClient(rig, 1);
        using var bad = new RawCpgClient(rig, 2);

        bad.AskForLocalNode();
        RandomAccess.SetLength(bad.Files[file], 0);
        good.Multicast("first");
        rig.RunUntil(() => rig.Server.Count == 1);

        good.Multicast("second");
        rig.RunUntil(() => good.Dispatch() == 2);
        Assert.Equal(1, rig.Server.Dropped);
        Assert.Single(Directory.GetDirectories(rig.Context.Options.SharedMemory));
    }

    [Fact]
    public void Rubbish_in_a_clients_files_costs_the_others_no_message()
    {
        using var rig = new LibraryRig();
        using var good = new RawCpgClient(rig, 1);
        var random = new SplitMix(34);
        const int Rounds = 300;

        for (var round = 1u; round <= Rounds; round++)
        {
            using var bad = new RawCpgClient(rig, 1 + round);
            bad.AskForLocalNode();
            int[] offsets = [0, 4, 8, 176, 180, 8204, 8208];
            for (var count = 1 + random.Below(4); count > 0; count--)
            {
                RandomAccess.Write(
                    bad.Files[random.Below(6)], random.Bytes(1 + random.Below(8)), offsets[random.Below(7)]);
            }

            if (random.Below(2) == 0) bad.Announce();
            good.Multicast($"good {round}");
            rig.RunUntil(() => good.Dispatch() >= round);
        }

        rig.RunUntil(() => rig.Server.Count == 1);
        Assert.Equal(Enumerable.Range(1, Rounds).Select(round => $"good {round}"), good.Messages);
        Assert.InRange(rig.Server.Dropped, Rounds / 4, Rounds);
    }

    [Theory]
    [InlineData(2_000_000, long.MaxValue)]
    [InlineData(int.MaxValue, 2_000_000)]
    public void A_client_that_does_not_read_is_disconnected_at_the_limit(int backlogMax, long totalMax)
    {
        using var rig = new LibraryRig(new LibraryOptions { BacklogMax = backlogMax, TotalBacklogMax = totalMax });
        using var reader = new RawCpgClient(rig, 1);
        using var sleeper = new RawCpgClient(rig, 2);

        // The sleeper's ring takes 1 MB, and the backlog 2 MB. The total also counts the reader's current message.
        for (var sent = 1; sent <= 40; sent++)
        {
            reader.Multicast(new string((char)('0' + sent), 100_001));
            rig.RunUntil(() => reader.Dispatch() == sent);
            if (sent == 28) Assert.Equal(2, rig.Server.Count);
        }

        Assert.Equal((1, 1L), (rig.Server.Count, rig.Server.Dropped));
        Assert.Equal(Enumerable.Range(1, 40).Select(sent => new string((char)('0' + sent), 100_001)), reader.Messages);
    }

    [Fact]
    public void Messages_that_a_client_has_left_in_its_ring_are_sent_after_it_has_ended()
    {
        using var rig = new LibraryRig();
        using var reader = new RawCpgClient(rig, 1);
        var texts = Enumerable.Range(0, 200).Select(number => $"{number}".PadRight(4000)).ToList();

        using (var sender = new RawCpgClient(rig, 2))
        {
            rig.Context.Node.ForceGather(rig.Now, rig.Context.Outbox);
            sender.Multicast(texts);
        }

        rig.RunUntil(() => reader.Dispatch() == texts.Count && rig.Server.Count == 1);
        Assert.Equal(texts, reader.Messages);
        Assert.Equal(0, rig.Server.Dropped);
    }

    [Fact]
    public void A_client_that_sends_faster_than_the_ring_carries_keeps_nobody_out()
    {
        using var rig =
            new LibraryRig(new LibraryOptions { BacklogMax = int.MaxValue, TotalBacklogMax = long.MaxValue });
        using var flooder = new RawCpgClient(rig, 1);
        using var other = new RawCpgClient(rig, 2);
        var burst = Enumerable.Repeat(new string('f', 10_000), 40).ToList();
        FloodUntil(() => !rig.Context.Node.AcceptsRequests);

        var large = new string('o', 500_000);
        other.Multicast(large);

        FloodUntil(() => other.Dispatch() > 0 && other.Messages.Contains(large));

        void FloodUntil(Func<bool> condition)
        {
            for (var turn = 0; !condition(); turn++)
            {
                Assert.True(turn < 3_000, "the condition has not come true");
                if (flooder.CountUntaken() < 500_000) flooder.Multicast(burst);
                flooder.Dispatch();
                flooder.Messages.Clear();
                rig.Turn();
            }
        }
    }

    [Fact]
    public void Clients_that_never_finish_their_handshake_keep_nobody_out()
    {
        using var rig = new LibraryRig();
        var silent = new List<Socket>();
        for (var count = 0; count < 100; count++)
        {
            silent.Add(new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified));
            RawCpgClient.Connect(silent[^1], rig);
            rig.Turn();
        }

        using var client = new RawCpgClient(rig, 1);

        var listeners = Enum.GetValues<LibraryService>().Length;
        rig.RunUntil(() => rig.Server.DescriptorCount == listeners + 1);
        Assert.Equal(1, rig.Server.Count);
        silent.ForEach(socket => socket.Dispose());
    }

    [Fact]
    [Suite(Suite.Long)]
    public void The_daemon_allocates_nothing_for_a_message()
    {
        using var rig = new LibraryRig();
        using var client = new RawCpgClient(rig, 1);

        // The first messages fill the buffers and pools.
        _ = AllocatedFor(20_000);

        Assert.InRange(AllocatedFor(5_000), 0, 5_000);

        long AllocatedFor(int messages)
        {
            var allocated = 0L;
            for (var end = client.Messages.Count + messages; client.Messages.Count < end;)
            {
                var expected = client.Messages.Count + 50;
                for (var count = 0; count < 50; count++) client.Multicast(new string('m', 1000));
                while (client.Dispatch() < expected)
                {
                    var before = GC.GetAllocatedBytesForCurrentThread();
                    rig.Turn();
                    allocated += GC.GetAllocatedBytesForCurrentThread() - before;
                }
            }

            return allocated;
        }
    }
}
