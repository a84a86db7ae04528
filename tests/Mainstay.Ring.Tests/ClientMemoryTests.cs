using System.Diagnostics;
using Mainstay.Platform;
using Mainstay.Ring.Client;
using Mainstay.Testing;

namespace Mainstay.Ring.Tests;

public sealed class ClientMemoryTests
{
    private const int Mebibyte = 1024 * 1024;

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    /// <summary>Clients send large messages and read nothing. One message fills their input, and several leave a backlog.</summary>
    [Theory]
    [InlineData(40, 5)]
    [InlineData(150, 1)]
    [Suite(Suite.Long)]
    public async Task The_host_gets_its_memory_back_after_a_flood(int count, int messages)
    {
        using var cluster = new DaemonCluster(1);
        var daemon = cluster.Start(1);
        await using var ring = await cluster.ConnectAsync(1);
        await ring.JoinAsync("first", Token);
        var before = ResidentMebibytes(daemon);
        var clients = new List<RawClient>();
        var payload = new byte[RingProtocol.MessageSizeMax];
        for (var number = 0; number < count; number++)
        {
            var client = RawClient.Connect(cluster.SocketPath(1));
            clients.Add(client);
            Assert.True(await client.IsWelcomeAsync());
            await client.JoinAsync($"g{number}");
            for (var sent = 0; sent < messages; sent++) Assert.True(await client.TrySendAsync(FrameKind.Multicast, payload));
        }

        AwaitGrowth(growth => growth > 100);
        clients.ForEach(client => client.Dispose());
        AwaitGrowth(growth => growth < 60);

        void AwaitGrowth(Predicate<long> isExpected) => Assert.True(
            Waiter.Uninterrupted.Until(2 * DaemonCluster.Patience, () => isExpected(ResidentMebibytes(daemon) - before)),
            $"The daemon had {before} MiB, and has {ResidentMebibytes(daemon)} MiB.");
    }

    private static long ResidentMebibytes(Process process)
    {
        process.Refresh();
        return process.WorkingSet64 / Mebibyte;
    }
}
