using Mainstay.Qnetd.Arbitration;
using Mainstay.Qnetd.Wire;
using Mainstay.Testing;

namespace Mainstay.Qdevice.Tests;

/// <summary>What real devices have sent, played to our arbiter.</summary>
public sealed class CaptureTests
{
    [Theory]
    [InlineData("knet2qdev")]
    [InlineData("knet3lms")]
    [Suite(Suite.Recorded)]
    public void The_handshake_is_the_same_to_the_byte_and_each_ring_gets_the_same_vote(string name)
    {
        var arbiter = new Arbiter(new() { Tls = QnetTls.Unsupported });
        var real = new List<ArbiterOutput.Send>();
        foreach (var segment in Capture.ReadTcp(Repository.SharedPath("cases", "ring", name, name + ".pcap")))
        {
            var (now, isRequest) = ((long)(segment.Time * 1000), segment.TargetPort == 5403);
            if (isRequest && segment.Payload is []) arbiter.HandleClosed(now, segment.SourcePort, null);
            if (segment.Payload is [0, (byte)QnetType.Preinit, ..]) arbiter.HandleConnected(now, segment.SourcePort, "");
            for (var rest = segment.Payload; rest.Length > 0; rest = rest[(int)QnetMessage.SizeIn(rest)..])
            {
                var message = rest[..(int)QnetMessage.SizeIn(rest)];
                if (isRequest) arbiter.HandleMessage(now, segment.SourcePort, message);
                else real.Add(new(segment.TargetPort, message));
            }
        }

        Assert.Contains("Ack", Essence(real).Values);
        Assert.Equal(Essence(real), Essence(arbiter.Outbox.OfType<ArbiterOutput.Send>()));
    }

    private static SortedDictionary<string, string> Essence(IEnumerable<ArbiterOutput.Send> replies)
    {
        var essence = new SortedDictionary<string, string>(StringComparer.Ordinal);
        foreach (var (connection, bytes, _) in replies)
        {
            var message = QnetMessage.Read(bytes)!;
            if (message.Vote is QnetVote.Ack or QnetVote.Nack) essence[$"{connection} {message.Ring}"] = $"{message.Vote}";
            if (message.Vote is QnetVote.None) essence[$"{connection} {message.Type} {message.Sequence}"] = Convert.ToHexString(bytes);
        }

        return essence;
    }
}
