using System.Buffers;
using System.Buffers.Binary;
using System.IO.Compression;
using System.Text.Json;

namespace Mainstay.Manager.Core;

/// <summary>A place between two blocks of a segment, with the time of the step before it.</summary>
public sealed record FlightPosition(long Offset, CoreTime Time);

/// <summary>Reads one segment of a recording; treats the file as hostile input.</summary>
public sealed class FlightReader
{
    private const int FirstBufferSize = 4 * FlightFormat.BlockSize;
    private const int UncheckedOutputCount = 10_000;

    private readonly Stream _stream;
    private CoreTime _last;

    private FlightReader(Stream stream) => _stream = stream;

    /// <summary>Where the segment begins.</summary>
    public FlightStart Start { get; private set; } = null!; // set before anybody gets the reader

    /// <summary>See <see cref="FlightStep.IsTextOnly"/>.</summary>
    public bool IsTextOnly { get; private set; }

    /// <summary>Where and why reading ended before the end of the file; null while nothing is wrong.</summary>
    public FlightDamage? Damage { get; private set; }

    /// <summary>The place after the step that was read last, if that step ends a block.</summary>
    public FlightPosition? BlockEnd { get; private set; }

    /// <summary>Opens a segment. Returns null and reports the damage if its header is invalid.</summary>
    public static FlightReader? TryOpen(Stream stream, out FlightDamage? damage)
    {
        var reader = new FlightReader(stream);
        Span<byte> magic = stackalloc byte[FlightFormat.Magic.Length];
        var length = stream.ReadAtLeast(magic, magic.Length, throwOnEndOfStream: false);
        reader.IsTextOnly = magic[^1] == FlightFormat.TextVersion && magic.StartsWith(FlightFormat.Magic[..^1]);
        if (!reader.IsTextOnly && !magic[..length].SequenceEqual(FlightFormat.Magic[..length]))
        {
            damage = new FlightDamage(0, Unknown(magic[..length]), IsCut: false);
            return null;
        }

        damage = reader.TryReadBlock(out var block);
        if (damage is null && block is null)
        {
            var reason = Message.Of("replay-damage-no-header", "it ends before its header");
            damage = new FlightDamage(stream.Position, reason, IsCut: true);
        }

        if (damage is not null) return null;
        try
        {
            reader.Start = JsonSerializer.Deserialize(block, FlightJson.Plain.FlightStart)
                ?? throw new JsonException("it has no header");
            return reader;
        }
        catch (Exception exception) when (exception is JsonException or NotSupportedException)
        {
            var reason = Message.Of(
                "replay-damage-header-invalid", $"its header cannot be read: {exception.Message:error}");
            damage = new FlightDamage(FlightFormat.Magic.Length, reason, IsCut: false);
            return null;
        }
    }

    /// <summary>Continues at a <see cref="BlockEnd"/> of the same segment.</summary>
    public void Seek(FlightPosition position)
    {
        _stream.Position = position.Offset;
        _last = position.Time;
        Damage = null;
    }

    /// <summary>The steps, in order; ends at the first damage.</summary>
    public IEnumerable<FlightStep> ReadSteps()
    {
        while (Damage is null)
        {
            var offset = _stream.Position;
            Damage = TryReadBlock(out var block);
            if (Damage is not null || block is null) yield break;
            using var source = new MemoryStream(block);
            using var reader = new BinaryReader(source);
            while (source.Position < source.Length)
            {
                if (TryReadStep(reader, offset) is not { } step) yield break;
                BlockEnd = source.Position < source.Length ? null : new FlightPosition(_stream.Position, _last);
                yield return step;
            }
        }
    }

    private static Message CutBlock => Message.Of("replay-damage-cut", "it ends in the middle of a block");

    private static Message Unknown(ReadOnlySpan<byte> magic) =>
        magic.Length == FlightFormat.Magic.Length && magic[..^1].SequenceEqual(FlightFormat.Magic[..^1])
            ? Message.Of(
                "replay-damage-later-format",
                $"it has format {magic[^1]:format}, which only a later version of Mainstay reads")
            : Message.Of("replay-damage-no-recording", "it is not a recording");

    private FlightDamage? TryReadBlock(out byte[]? block)
    {
        block = null;
        var offset = _stream.Position;
        Span<byte> header = stackalloc byte[FlightFormat.HeaderSize];
        var length = _stream.ReadAtLeast(header, header.Length, throwOnEndOfStream: false);
        if (length == 0) return null;
        if (length < header.Length) return new FlightDamage(offset, CutBlock, IsCut: true);
        var packedSize = BinaryPrimitives.ReadInt32LittleEndian(header);
        var size = BinaryPrimitives.ReadInt32LittleEndian(header[4..]);
        if (packedSize < 1 || size is < 1 or > FlightFormat.BlockSizeMax)
        {
            var reason = Message.Of("replay-damage-block-length", "a block has an impossible length");
            return new FlightDamage(offset, reason, IsCut: false);
        }

        if (packedSize > _stream.Length - _stream.Position)
        {
            return new FlightDamage(offset, CutBlock, IsCut: true);
        }

        var packed = new byte[packedSize];
        _stream.ReadExactly(packed);
        if (FlightFormat.Checksum(packed) != BinaryPrimitives.ReadUInt32LittleEndian(header[8..]))
        {
            var reason = Message.Of("replay-damage-checksum", "the checksum of a block does not match");
            return new FlightDamage(offset, reason, IsCut: false);
        }

        if (TryUnpack(packed, size) is not { } content)
        {
            var reason = Message.Of("replay-damage-block-packing", "a block cannot be unpacked");
            return new FlightDamage(offset, reason, IsCut: false);
        }

        block = content;
        return null;
    }

    // The buffer grows with the data, because the checksum does not cover the size that the header claims.
    private static byte[]? TryUnpack(ReadOnlySpan<byte> packed, int size)
    {
        using var decoder = default(BrotliDecoder);
        var content = new byte[Math.Min(size, FirstBufferSize)];
        var filled = 0;
        while (true)
        {
            var status = decoder.Decompress(packed, content.AsSpan(filled), out var consumed, out var written);
            packed = packed[consumed..];
            filled += written;
            if (status == OperationStatus.Done) return filled == size ? content : null;
            if (status == OperationStatus.InvalidData || filled < content.Length || filled == size) return null;
            Array.Resize(ref content, Math.Min(size, 2 * filled));
        }
    }

    // An output takes far more memory than it has bytes, so many outputs are kept only if their step is complete.
    private void CheckRestOfStep(BinaryReader reader, int outputCount)
    {
        var start = reader.BaseStream.Position;
        for (var left = outputCount; left > 0; left--) ReadAnyOutput(reader);
        reader.ReadString();
        reader.BaseStream.Position = start;
    }

    private FlightOutput ReadAnyOutput(BinaryReader reader) => IsTextOnly ? ReadTextOutput(reader) : ReadOutput(reader);

    private FlightStep? TryReadStep(BinaryReader reader, long offset)
    {
        try
        {
            var now = ReadTime(reader);
            var input = ReadInput(reader);
            var count = reader.Read7BitEncodedInt();
            if (count > UncheckedOutputCount) CheckRestOfStep(reader, count);
            var outputs = new List<FlightOutput>();
            for (var left = count; left > 0; left--) outputs.Add(ReadAnyOutput(reader));
            var failure = reader.ReadString();
            return new FlightStep(now, input, outputs, failure.Length == 0 ? null : failure) { IsTextOnly = IsTextOnly };
        }
        catch (Exception exception) when (
            exception is IOException or FormatException or JsonException or NotSupportedException or ArgumentException)
        {
            var reason = Message.Of(
                "replay-damage-step-invalid",
                $"a step in this block cannot be read: {exception.Message:error}");
            Damage = new FlightDamage(offset, reason, IsCut: false);
            return null;
        }
    }

    private CoreTime ReadTime(BinaryReader reader)
    {
        var monotonic = _last.MonotonicMs + reader.Read7BitEncodedInt64();
        var wall = monotonic + (_last.WallMs - _last.MonotonicMs) + ReadSigned(reader);
        return _last = new CoreTime(monotonic, wall, _last.OffsetSeconds + (int)ReadSigned(reader));
    }

    private static long ReadSigned(BinaryReader reader)
    {
        var value = (ulong)reader.Read7BitEncodedInt64();
        return (long)(value >> 1) ^ -(long)(value & 1);
    }

    private static CoreInput ReadInput(BinaryReader reader)
    {
        switch ((FlightInputKind)reader.ReadByte())
        {
            case FlightInputKind.Timeout: return new TimeoutInput();
            case FlightInputKind.Settle: return new SettleInput();
            case FlightInputKind.Message: return new MessageInput((uint)reader.Read7BitEncodedInt64(), ReadBytes(reader));
            case FlightInputKind.Json: return ParseInput(ReadBytes(reader));
            default: throw new FormatException("an input of unknown kind");
        }
    }

    internal static CoreInput ParseInput(byte[] json)
    {
        try
        {
            return JsonSerializer.Deserialize(json, FlightJson.Plain.CoreInput) ?? throw new FormatException("no input");
        }
        catch (Exception exception) when (exception is JsonException or NotSupportedException)
        {
            // The checksum was right, so another release has written this input.
            return new UnreadableInput(exception.Message);
        }
    }

    private static FlightOutput ReadOutput(BinaryReader reader)
    {
        var kind = (FlightOutputKind)reader.ReadByte();
        if (kind is not (FlightOutputKind.Event or FlightOutputKind.EmptyProbe))
        {
            return new FlightOutput(reader.ReadUInt64(), reader.ReadString()) { IsNotable = kind == FlightOutputKind.Notable };
        }

        var trace = kind == FlightOutputKind.Event
            ? FlightEvents.Read(reader)
            : OperationResultText.EmptyProbe(node: reader.ReadString(), resource: reader.ReadString());
        return new FlightOutput(Digest: 0, trace.Text) { Event = trace, IsNotable = true };
    }

    // Reads an output of the text-only format, whose kind must be inferred from its text. An event is a sentence that
    // begins with a capital letter.
    private static FlightOutput ReadTextOutput(BinaryReader reader)
    {
        var digest = reader.ReadUInt64();
        var text = reader.ReadString();
        var isEvent = text.Contains(' ', StringComparison.Ordinal) && char.IsUpper(text[0]);
        var isDrastic = text.StartsWith("fences ", StringComparison.Ordinal) || text.StartsWith("ends with ", StringComparison.Ordinal);
        return new FlightOutput(digest, text) { IsNotable = isEvent || isDrastic };
    }

    private static byte[] ReadBytes(BinaryReader reader)
    {
        var length = reader.Read7BitEncodedInt();
        if (length < 0 || length > reader.BaseStream.Length - reader.BaseStream.Position) throw new FormatException("an impossible length");
        return reader.ReadBytes(length);
    }
}
