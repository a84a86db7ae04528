using System.Buffers;
using System.Buffers.Binary;
using System.IO.Compression;
using System.Text.Json;

namespace Mainstay.Manager.Core;

/// <summary>
/// Writes one segment of a recording in the <see cref="FlightFormat"/>. Steps are buffered until <see cref="Flush"/>
/// writes them as one block. The class is not thread-safe. Stream exceptions propagate, and the segment stays valid up
/// to its last whole block.
/// </summary>
public sealed class FlightWriter : IDisposable
{
    private readonly Stream _stream;
    private readonly MemoryStream _raw = new();
    private readonly BinaryWriter _block;
    private CoreTime _last;

    /// <summary>Begins a segment on an empty stream, and takes ownership of the stream.</summary>
    public FlightWriter(Stream stream, FlightStart start)
    {
        _stream = stream;
        _block = new BinaryWriter(_raw);
        _stream.Write(FlightFormat.Magic);
        _block.Write(JsonSerializer.SerializeToUtf8Bytes(start, FlightJson.Plain.FlightStart));
        Size = FlightFormat.Magic.Length;
        Flush();
    }

    /// <summary>Bytes written so far.</summary>
    public long Size { get; private set; }

    /// <summary>Adds a step to the buffer, and flushes the buffer if it is full.</summary>
    /// <param name="now">The time of the input.</param>
    /// <param name="input">The input.</param>
    /// <param name="outputs">The outputs that this input caused.</param>
    /// <param name="failure">The exception that the core threw, or null.</param>
    public void Add(CoreTime now, CoreInput input, ReadOnlySpan<CoreOutput> outputs, string? failure = null)
    {
        WriteTime(now);
        WriteInput(input);
        _block.Write7BitEncodedInt(outputs.Length);
        foreach (var output in outputs) WriteOutput(output);
        _block.Write(failure is null ? "" : OutputDigest.FirstLine(failure));
        if (_raw.Length >= FlightFormat.BlockSize) Flush();
    }

    /// <summary>Writes the buffered steps as one block.</summary>
    public void Flush()
    {
        if (_raw.Length == 0) return;
        var raw = _raw.GetBuffer().AsSpan(0, (int)_raw.Length);
        var buffer = ArrayPool<byte>.Shared.Rent(FlightFormat.HeaderSize + BrotliEncoder.GetMaxCompressedLength(raw.Length));
        try
        {
            var isPacked = BrotliEncoder.TryCompress(
                raw, buffer.AsSpan(FlightFormat.HeaderSize), out var size, FlightFormat.Quality, FlightFormat.Window);
            CoreInvariant.Check(isPacked, "the greatest packed length is enough");
            BinaryPrimitives.WriteInt32LittleEndian(buffer, size);
            BinaryPrimitives.WriteInt32LittleEndian(buffer.AsSpan(4), raw.Length);
            BinaryPrimitives.WriteUInt32LittleEndian(
                buffer.AsSpan(8), FlightFormat.Checksum(buffer.AsSpan(FlightFormat.HeaderSize, size)));
            _stream.Write(buffer, 0, FlightFormat.HeaderSize + size);
            Size += FlightFormat.HeaderSize + size;
        }
        finally
        {
            ArrayPool<byte>.Shared.Return(buffer);
            _raw.SetLength(0);

            // Release a buffer that has grown to hold a cluster's whole state. Ordinary steps do not need that much.
            if (_raw.Capacity > 4 * FlightFormat.BlockSize) _raw.Capacity = 0;
        }
    }

    /// <summary>Writes what is left and closes the stream.</summary>
    public void Dispose()
    {
        try
        {
            Flush();
        }
        finally
        {
            _block.Dispose();
            _stream.Dispose();
        }
    }

    private void WriteTime(CoreTime now)
    {
        _block.Write7BitEncodedInt64(now.MonotonicMs - _last.MonotonicMs);

        // The two clocks advance together unless the wall clock jumps, so this value is usually 0.
        WriteSigned(now.WallMs - now.MonotonicMs - (_last.WallMs - _last.MonotonicMs));
        WriteSigned(now.OffsetSeconds - _last.OffsetSeconds);
        _last = now;
    }

    private void WriteSigned(long value) => _block.Write7BitEncodedInt64((value << 1) ^ (value >> 63));

    private void WriteOutput(CoreOutput output)
    {
        if (output is Trace { Node: { } node, Subject: { } resource } probe && OperationResultText.IsEmptyProbe(probe))
        {
            _block.Write((byte)FlightOutputKind.EmptyProbe);
            _block.Write(node);
            _block.Write(resource);
            return;
        }

        if (output is Trace trace)
        {
            _block.Write((byte)FlightOutputKind.Event);
            FlightEvents.Write(_block, trace);
            return;
        }

        _block.Write((byte)(OutputText.IsNotable(output) ? FlightOutputKind.Notable : FlightOutputKind.Plain));
        _block.Write(OutputDigest.Of(output));
        _block.Write(OutputDigest.Describe(output));
    }

    private void WriteInput(CoreInput input)
    {
        switch (input)
        {
            case MessageInput message:
                _block.Write((byte)FlightInputKind.Message);
                _block.Write7BitEncodedInt64(message.Sender);
                _block.Write7BitEncodedInt(message.Payload.Length);
                _block.Write(message.Payload.Span);
                break;
            case TimeoutInput:
                _block.Write((byte)FlightInputKind.Timeout);
                break;
            case SettleInput:
                _block.Write((byte)FlightInputKind.Settle);
                break;
            default:
                var json = JsonSerializer.SerializeToUtf8Bytes(input, FlightJson.Plain.CoreInput);
                _block.Write((byte)FlightInputKind.Json);
                _block.Write7BitEncodedInt(json.Length);
                _block.Write(json);
                break;
        }
    }
}
