using System.Buffers.Binary;
using System.Runtime.InteropServices;
using System.Security.Cryptography;
using System.Text.Json;

namespace Mainstay.Manager.Core;

/// <summary>Outputs as recordings keep them.</summary>
internal static class OutputDigest
{
    private const int TextLengthMax = 300;

    public static FlightOutput Of(CoreOutput output)
    {
        switch (output)
        {
            case Multicast multicast:
                return new FlightOutput(Hash(multicast.Payload.Span), "");
            case Trace { IsRoutine: true } routine:
                // Every member has one of these for each resource on each node, so their JSON and SHA-256 would cost too much.
                return new FlightOutput(FlightFormat.Checksum(MemoryMarshal.AsBytes(routine.Text.AsSpan())), Describe(routine));
            case Trace trace:
                // A defect is reported with its stack trace, which depends on how the program was built.
                var first = trace with { Detail = trace.Detail with { Text = FirstLine(trace.Text) } };
                return new FlightOutput(Hash(JsonSerializer.SerializeToUtf8Bytes(first, FlightJson.Plain.CoreOutput)), Describe(first));
            default:
                return new FlightOutput(Hash(JsonSerializer.SerializeToUtf8Bytes(output, FlightJson.Plain.CoreOutput)), Describe(output));
        }
    }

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

    private static string Describe(CoreOutput output)
    {
        var text = OutputText.Describe(output);
        return text.Length <= TextLengthMax ? text : text[..TextLengthMax];
    }
}
