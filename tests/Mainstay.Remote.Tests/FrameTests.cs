using System.Buffers.Binary;
using System.Text;
using System.Text.Json;
using System.Xml.Linq;
using Mainstay.Agents;
using Mainstay.RemoteProtocol;
using Mainstay.Testing;

namespace Mainstay.Remote.Tests;

public sealed class FrameTests
{
    private static readonly AgentId s_agent = new(AgentStandard.Ocf, "heartbeat", "Dummy");

    [Theory]
    [InlineData("start-stop-2.1.5")]
    [InlineData("start-3.0.0")]
    [InlineData("promote-2.1.5")]
    [InlineData("shutdown-3.0.0-under-2.1.5")]
    [Suite(Suite.Recorded)]
    public void Recorded_frames_are_read_and_their_headers_are_written_alike(string conversation)
    {
        var frames = 0;
        foreach (var line in File.ReadLines(Repository.SharedPath("cases", "remote", conversation + ".jsonl")))
        {
            var entry = JsonElement.Parse(line);
            var header = Convert.FromHexString(entry.GetProperty("header").GetString()!);
            var xml = entry.GetProperty("xml").GetString()!;
            var payload = Encoding.UTF8.GetBytes(xml + '\0');
            var decoder = new FrameDecoder();

            decoder.Append([.. header, .. payload]);

            Assert.True(XNode.DeepEquals(XElement.Parse(xml), decoder.Take()), xml);
            Assert.Equal(header, FrameFormat.Header(BinaryPrimitives.ReadUInt64LittleEndian(header.AsSpan(8)), payload.Length));
            frames++;
        }

        Assert.True(frames > 10);
    }

    [Fact]
    public void Frames_may_be_divided_anywhere()
    {
        byte[] bytes = [.. Frame("<a/>"), .. Frame("<b c='é'/>")];
        for (var size = 1; size <= bytes.Length; size++)
        {
            var decoder = new FrameDecoder();
            foreach (var part in bytes.Chunk(size)) decoder.Append(part);

            Assert.Equal("a", decoder.Take()?.Name);
            Assert.Equal("é", decoder.Take()?.Text("c"));
            Assert.Null(decoder.Take());
        }
    }

    [Fact]
    public void A_header_of_the_other_byte_order_is_understood()
    {
        var frame = Frame("<a/>");
        foreach (var offset in (int[])[0, 4, 24, 28, 32, 36]) frame.AsSpan(offset, 4).Reverse();

        Assert.Equal("a", Decode(frame)?.Name);
    }

    [Theory]
    [InlineData(0, 0x12345678u, "does not speak")]
    [InlineData(24, 0xFFFFFFFFu, "the limit is 20971520")]
    [InlineData(24, 20u, "do not agree")]
    [InlineData(28, 8u, "do not agree")]
    [InlineData(32, 5u, "compressed")]
    [InlineData(36, 0u, "do not agree")]
    public void A_bad_header_is_refused_before_any_payload(int offset, uint value, string reason)
    {
        var header = Frame("<a/>")[..FrameFormat.HeaderSize];
        BinaryPrimitives.WriteUInt32LittleEndian(header.AsSpan(offset), value);

        Assert.Contains(reason, Assert.Throws<InvalidDataException>(() => Decode(header)).Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_header_alone_reserves_no_memory()
    {
        var header = FrameFormat.Header(1, FrameFormat.SizeMax - FrameFormat.HeaderSize);
        var decoder = new FrameDecoder();
        var before = GC.GetAllocatedBytesForCurrentThread();

        decoder.Append([.. header, 1]);

        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, 0, 10_000);
    }

    [Fact]
    public void Entities_and_deep_nesting_are_refused()
    {
        var deep = string.Concat(Enumerable.Repeat("<a>", 100_000)) + string.Concat(Enumerable.Repeat("</a>", 100_000));

        Assert.Throws<InvalidDataException>(() => Decode(Frame(deep)));
        Assert.Throws<InvalidDataException>(() => Decode(Frame("<!DOCTYPE a [<!ENTITY b 'c'>]><a>&b;</a>")));
    }

    [Fact]
    [Suite(Suite.Long)]
    public void Damaged_frames_give_a_document_that_can_be_read_and_written_or_a_refusal()
    {
        byte[][] samples = [Frame(ExecutorMessages.Execute(Action()).ToString()), Frame(ExecutorMessages.Result(Result("x")).ToString())];
        byte[][] splinters = ["&#1;"u8.ToArray(), "&#xD800;"u8.ToArray(), "xmlns:a='"u8.ToArray(), "<![CDATA["u8.ToArray(), [0xFF], [0]];
        var random = new Random(37);
        var (read, refused) = (0, 0);
        for (var round = 0; round < 20_000; round++)
        {
            var frame = samples[round % samples.Length].ToArray();
            for (var count = random.Next(1, 4); count > 0; count--)
            {
                byte[] damage = random.Next(2) == 0 ? [(byte)random.Next(256)] : splinters[random.Next(splinters.Length)];
                damage.CopyTo(frame, random.Next(frame.Length - damage.Length));
            }

            try
            {
                if (Decode(frame) is not { } document) continue;
                _ = WireXml.Parse(WireXml.Print(document));
                _ = ExecutorMessages.ReadResult(document, s_agent);
                _ = ExecutorMessages.ReadAction(ExecutorMessages.DataOf(document), s_agent, callId: 1);
                _ = ProxyMessage.Read(document);
                read++;
            }
            catch (InvalidDataException)
            {
                refused++;
            }
        }

        Assert.True(read > 1000 && refused > 1000, $"{read} frames were read, and {refused} were refused");
    }

    [Fact]
    public void An_action_arrives_with_every_parameter()
    {
        var sent = WireXml.Parse(WireXml.Print(ExecutorMessages.Execute(Action())));

        var action = ExecutorMessages.ReadAction(ExecutorMessages.DataOf(sent), s_agent, callId: 4);

        Assert.Equal(Action().Parameters.OrderBy(pair => pair.Key), action.Parameters.OrderBy(pair => pair.Key));
        Assert.Equal(Action() with { Parameters = action.Parameters }, action);
    }

    [Fact]
    public void Whatever_an_agent_prints_can_be_sent()
    {
        var sent = WireXml.Parse(WireXml.Print(ExecutorMessages.Result(Result("a\u001b[1m\ud800\nb"))));

        Assert.Equal("a\ufffd[1m\ufffd b", ExecutorMessages.ReadResult(sent, s_agent).ExitReason);
    }

    [Fact]
    public void A_result_without_an_exit_code_is_a_failure()
    {
        var result = ExecutorMessages.ReadResult(new XElement("lrmd_notify"), s_agent);

        Assert.Equal((OcfExitCode.Generic, ExecutionStatus.Error), (result.ExitCode, result.Status));
    }

    private static ResourceAction Action() => new()
    {
        CallId = 4,
        ResourceId = "db",
        Agent = s_agent,
        Name = "monitor",
        IntervalMs = 2000,
        TimeoutMs = 20_000,
        Tag = "1:2:0:x",
        Parameters = new Dictionary<string, string> { ["plain"] = "a\n<b>", ["2nd"] = "c", ["with space"] = "", ["xmlns"] = "d" },
    };

    private static ActionResult Result(string text) => new()
    {
        Action = Action(),
        ExitCode = 1,
        Status = ExecutionStatus.Done,
        ExitReason = text,
        StandardError = text,
        Parameters = Action().Parameters,
    };

    private static byte[] Frame(string xml)
    {
        var payload = Encoding.UTF8.GetBytes(xml + '\0');
        return [.. FrameFormat.Header(1, payload.Length), .. payload];
    }

    private static XElement? Decode(byte[] bytes)
    {
        var decoder = new FrameDecoder();
        decoder.Append(bytes);
        return decoder.Take();
    }
}
