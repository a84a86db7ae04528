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
        _held.NoteDeletion(_held.Address, isOfResource: true, Now);
        _held.NoteDeletion(At("192.0.2.1") with { IsPrimary = true }, isOfResource: false, Now);

        Assert.True(_held.WasSweptAwayAfter(Now));
        Assert.False(_held.WasSweptAwayAfter(Now * 2));
    }

    [Fact]
    public void Addresses_that_were_deleted_by_hand_are_not_restored()
    {
        _held.NoteLink(new HostLink(2, "eth0", Flags: 0, EthernetAddress: null), Now / 2);
        _held.NoteDeletion(_held.Address, isOfResource: true, Now);
        _held.NoteDeletion(At("192.0.2.11"), isOfResource: true, Now);

        Assert.False(_held.WasSweptAwayAfter(TimeSpan.Zero));
    }

    private static HostAddress At(string ip) => new(IPAddress.Parse(ip), PrefixLength: 24, LinkIndex: 2);

    private BuiltInCall Monitor(string ip) =>
        new(_shop.Runtime, "r1", "monitor", new Dictionary<string, string>(StringComparer.Ordinal) { ["ip"] = ip });
}
