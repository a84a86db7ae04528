using System.Buffers;
using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;

namespace Mainstay.Manager.Core;

/// <summary>
/// Computes digests of outputs other than events. They exclude readable text, which a release may reword.
/// </summary>
internal static class OutputDigest
{
    private const int TextLengthMax = 300;

    private static readonly string[] s_sentences = ["text", "message", "reason", "exitReason", "summary", "detail", "description"];

    public static ulong Of(CoreOutput output) =>
        output is Multicast multicast ? OfMessage(multicast.Payload.Span) : HashValues(ToJson(output));

    public static ulong OfMessage(ReadOnlySpan<byte> payload)
    {
        // The header has a serial number. With it, one additional message would make all later ones differ.
        var body = payload[Math.Min(payload.Length, CommandCodec.HeaderSize)..];
        if (body is not [(byte)'{', .., (byte)'}']) return Hash(body);
        try
        {
            return HashValues(body);
        }
        catch (JsonException)
        {
            // This is one fragment of a large command.
            return Hash(body);
        }
    }

    /// <summary>Whether an output is the recorded one.</summary>
    public static bool Matches(FlightOutput recorded, CoreOutput output) => output is Trace trace
        ? recorded.Event is { } before && FlightEvents.AreEquivalent(before, trace)
        : recorded.Event is null && recorded.Digest == Of(output);

    /// <summary>
    /// Whether an output matches a recording in <see cref="FlightFormat.TextVersion"/>, whose digests cover every byte.
    /// </summary>
    public static bool MatchesExactly(FlightOutput recorded, CoreOutput output) => output switch
    {
        Trace => recorded.Text == FirstLine(Describe(output)),
        Multicast multicast => recorded.Digest == Hash(multicast.Payload.Span),
        _ => recorded.Digest == Hash(ToJson(output)),
    };

    /// <summary>The first 8 bytes of SHA-256.</summary>
    public static ulong Hash(ReadOnlySpan<byte> bytes)
    {
        Span<byte> hash = stackalloc byte[SHA256.HashSizeInBytes];
        SHA256.HashData(bytes, hash);
        return BinaryPrimitives.ReadUInt64LittleEndian(hash);
    }

    public static string FirstLine(string text)
    {
        var end = text.AsSpan().IndexOfAny('\r', '\n');
        return end < 0 ? text : text[..end];
    }

    /// <summary>The description that a recording stores with a digest.</summary>
    public static string Describe(CoreOutput output)
    {
        var text = output is Multicast ? "" : OutputText.Describe(output);
        return text.Length <= TextLengthMax ? text : text[..TextLengthMax];
    }

    private static byte[] ToJson(CoreOutput output) => JsonSerializer.SerializeToUtf8Bytes(output, FlightJson.Plain.CoreOutput);

    private static ulong HashValues(ReadOnlySpan<byte> json)
    {
        var values = new ArrayBufferWriter<byte>(json.Length);
        var reader = new Utf8JsonReader(json);
        scoped ReadOnlySpan<byte> name = [];
        while (reader.Read())
        {
            if (reader.TokenType == JsonTokenType.PropertyName) name = reader.ValueSpan;
            if (reader.TokenType == JsonTokenType.String && IsSentence(name, reader)) continue;
            values.Write([(byte)reader.TokenType]);
            values.Write(reader.ValueSpan);
        }

        return Hash(values.WrittenSpan);
    }

    private static bool IsSentence(ReadOnlySpan<byte> name, Utf8JsonReader ahead)
    {
        foreach (var sentence in s_sentences)
        {
            if (Ascii.EqualsIgnoreCase(name, sentence)) return true;
        }

        // The value of a MessageArgument is a sentence if its typed form follows.
        if (!Ascii.EqualsIgnoreCase(name, "value") || !ahead.Read()) return false;
        if (!Ascii.EqualsIgnoreCase(ahead.ValueSpan, "message") || !ahead.Read()) return false;
        return ahead.TokenType == JsonTokenType.StartObject;
    }
}
