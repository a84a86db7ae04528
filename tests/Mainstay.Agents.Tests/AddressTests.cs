using System.Net;
using Mainstay.Agents.Addresses;
using Mainstay.Agents.BuiltIn;

namespace Mainstay.Agents.Tests;

/// <summary>The decisions of the address agent. These tests change no address; the lab's scripts do that.</summary>
public sealed class AddressTests : IAsyncDisposable
{
    private static readonly TimeSpan Now = TimeSpan.FromSeconds(100);

    private readonly AgentWorkshop _shop = new();
    private readonly HeldAddress _held = new(At("192.0.2.10"), "eth0");

    public ValueTask DisposeAsync() => _shop.DisposeAsync();

    [Theory]
    [InlineData(false, false, OcfExitCode.Success)]
    [InlineData(true, true, OcfExitCode.Success)]
    [InlineData(true, false, OcfExitCode.NotRunning)]
    public async Task The_ring_fails_no_running_address_and_keeps_its_own(bool isOwn, bool wasAdded, int exitCode)
    {
        var call = Monitor("127.0.0.1");
        _shop.Runtime.RingAddresses = new NodeAddresses(isOwn ? [IPAddress.Loopback] : [], [IPAddress.Loopback]);
        if (wasAdded) new AddressNote(call).Write(new HostAddress(IPAddress.Loopback, PrefixLength: 8, LinkIndex: 1));

        Assert.Equal(exitCode, (await new AddressAgent().RunAsync(call, CancellationToken.None)).ExitCode);
    }

    [Theory]
    [InlineData(0.3, 5)]
    [InlineData(10, 12)]
    public void The_tolerated_loss_is_longer_than_the_pause_of_the_ring(double pause, double loss)
    {
        _shop.Runtime.RingPause = TimeSpan.FromSeconds(pause);

        Assert.Equal(TimeSpan.FromSeconds(loss), AddressSettings.Read(Monitor("192.0.2.10")).ToleratedLoss);
    }

    [Theory]
    [InlineData("2001:db8::10", 0u)]
    [InlineData("192.0.2.10", null)]
    public void An_IPv6_address_is_not_preferred_by_default(string ip, uint? seconds) =>
        Assert.Equal(seconds, AddressSettings.Read(Monitor(ip)).PreferredSeconds);

    [Fact]
    public void An_address_that_went_with_its_primary_may_be_restored_but_not_much_later()
    {
        _held.NoteDeletion(_held.Address, isOfResource: true, isManaged: false, Now);
        _held.NoteDeletion(At("192.0.2.1") with { IsPrimary = true }, isOfResource: false, isManaged: false, Now);

        Assert.True(_held.MayBeRestored(Now, isManaged: false, Now));
        Assert.False(_held.MayBeRestored(Now * 2, isManaged: false, Now * 2));
    }

    [Theory]
    [InlineData(true, true, true)]
    [InlineData(true, false, false)]
    [InlineData(false, true, false)]
    [InlineData(false, false, false)]
    public void An_address_that_was_deleted_alone_is_restored_only_under_the_clusters_control(bool was, bool isManaged, bool isRestored)
    {
        _held.NoteLink(new HostLink(2, "eth0", Flags: 0, EthernetAddress: null), Now / 2);
        _held.NoteDeletion(_held.Address, isOfResource: true, isManaged: was, Now);
        _held.NoteDeletion(At("192.0.2.11"), isOfResource: true, isManaged: was, Now);

        Assert.Equal(isRestored, _held.MayBeRestored(TimeSpan.Zero, isManaged, Now));
    }

    [Fact]
    public void An_address_is_not_restored_unless_its_deletion_was_seen() =>
        Assert.False(_held.MayBeRestored(TimeSpan.Zero, isManaged: true, Now));

    [Fact]
    public void An_address_that_another_host_has_taken_is_not_restored()
    {
        _held.NoteDeletion(_held.Address, isOfResource: true, isManaged: true, Now);
        _held.Yield();

        Assert.False(_held.MayBeRestored(TimeSpan.Zero, isManaged: true, Now));
    }

    [Theory]
    [InlineData(1, 5)]
    [InlineData(13, 8)]
    public void An_address_is_restored_five_times_in_a_minute(int secondsBetween, int restorations)
    {
        var restored = 0;
        foreach (var now in Enumerable.Range(0, 8).Select(turn => Now + TimeSpan.FromSeconds(turn * secondsBetween)))
        {
            _held.NoteDeletion(_held.Address, isOfResource: true, isManaged: true, now);
            if (!_held.MayBeRestored(now, isManaged: true, now)) continue;
            _held.NoteRestoration(now);
            restored++;
        }

        Assert.Equal(restorations, restored);
    }

    private static HostAddress At(string ip) => new(IPAddress.Parse(ip), PrefixLength: 24, LinkIndex: 2);

    private BuiltInCall Monitor(string ip) =>
        new(_shop.Runtime, "r1", "monitor", new Dictionary<string, string>(StringComparer.Ordinal) { ["ip"] = ip });
}
