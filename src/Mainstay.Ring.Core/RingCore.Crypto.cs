using Mainstay.Ring.Core.Messages;
using Mainstay.Totem;

namespace Mainstay.Ring.Core;

/// <content>Change of crypto at run time (spec/knet-wire.md section 2.1, spec/ring-wire.md section 4.4).</content>
public sealed partial class RingCore
{
    /// <summary>The nodes that have announced new settings, and have not finished their change.</summary>
    private readonly SortedSet<uint> _cryptoAnnouncers = [];

    private Instant _cryptoDeadline = Instant.Never;

    /// <summary>
    /// Announces that this node has loaded new crypto settings. <see cref="RingOutputKind.CryptoPhase"/> signals when it
    /// should send with them.
    /// </summary>
    public void AnnounceCrypto(Instant now, RingOutbox outbox)
    {
        // The announcements of a change that this one replaces say nothing about the new settings.
        if (!_cryptoDeadline.IsNever) EndCryptoWait();
        SendCryptoPhase(CfgFunction.CryptoActivate);
        Drain(now, outbox);
    }

    private void SendCryptoPhase(uint phase)
    {
        var buffer = new byte[CfgFunction.CryptoReconfigureSize];
        CfgFunction.WriteCryptoReconfigure(buffer, phase);
        _requests.Enqueue(buffer);
    }

    private bool HandleCryptoPhase(Instant now, uint sender, ReadOnlySpan<byte> bytes, WireOrder order, RingOutbox outbox)
    {
        if (!CfgFunction.TryReadCryptoReconfigure(bytes, order, out var phase)) return false;
        if (phase == CfgFunction.CryptoActivate)
        {
            NoteCryptoAnnouncement(now, sender, outbox);
            return true;
        }

        _cryptoAnnouncers.Remove(sender);
        if (sender == Self.Value) outbox.Add(new RingOutput { Kind = RingOutputKind.CryptoPhase, Number = phase });
        return true;
    }

    /// <summary>
    /// A member that has missed the request to reload could not read its repetition under a new key, and would be lost. So a node
    /// waits for the announcements of all members. It cannot wait beside Corosync, which drops the old key at once.
    /// </summary>
    private void NoteCryptoAnnouncement(Instant now, uint sender, RingOutbox outbox)
    {
        _cryptoAnnouncers.Add(sender);
        if (!_cryptoAnnouncers.Contains(Self.Value)) return;

        // A member whose file is unchanged or refused announces nothing.
        if (sender == Self.Value) _cryptoDeadline = now + _options.Totem.Token;
        if (!IsUniform || _totem.Membership.All(member => _cryptoAnnouncers.Contains(member.Value))) ActivateCrypto(outbox);
    }

    private void ActivateCrypto(RingOutbox outbox)
    {
        EndCryptoWait();
        outbox.Add(new RingOutput { Kind = RingOutputKind.CryptoPhase, Number = CfgFunction.CryptoActivate });
        SendCryptoPhase(CfgFunction.CryptoCleanUp);
    }

    private void EndCryptoWait()
    {
        _cryptoAnnouncers.Clear();
        _cryptoDeadline = Instant.Never;
    }
}
