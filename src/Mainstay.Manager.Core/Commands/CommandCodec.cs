using System.Buffers.Binary;
using System.Text.Json;

namespace Mainstay.Manager.Core;

/// <summary>
/// Commands as bytes: <c>'M' 'S'</c>, the format, reserved 0, message number (8 bytes), fragment index and count (4 bytes each, all
/// little-endian), then a part of the command. Format 1 is JSON, and format 2 is <see cref="PackedCommands"/>. A command larger than a
/// fragment is put together by its receivers.
/// </summary>
internal sealed class CommandCodec
{
    public const int HeaderSize = 20;
    private const byte JsonFormat = 1;
    private const byte PackedFormat = 2;

    private readonly SortedDictionary<uint, Partial> _partial = [];
    private ulong _nextNumber = 1;

    /// <summary>Whether no partly received command is waiting for more fragments.</summary>
    public bool IsAtRest => _partial.Count == 0;

    /// <summary>Whether a message is a part of a packed command, which earlier releases cannot read.</summary>
    public static bool IsPacked(ReadOnlySpan<byte> message) => message is [_, _, PackedFormat, ..];

    /// <summary>The command's multicasts, in order.</summary>
    /// <param name="command">The command.</param>
    /// <param name="mayPack">Whether all receivers can read the packed form.</param>
    public List<ReadOnlyMemory<byte>> Encode(Command command, bool mayPack = false)
    {
        var isPacked = mayPack && PackedCommands.CanPack(command);
        var body = isPacked ? PackedCommands.Pack(command) : JsonSerializer.SerializeToUtf8Bytes(command, CommandJson.Default.Command);
        CoreInvariant.Check(body.Length <= CoreLimits.CommandSizeMax, "a command is larger than its receivers take");
        var count = Math.Max(1, (body.Length + CoreLimits.FragmentSizeMax - 1) / CoreLimits.FragmentSizeMax);
        var number = _nextNumber++;
        var fragments = new List<ReadOnlyMemory<byte>>(count);
        for (var index = 0; index < count; index++)
        {
            var part = body.AsSpan(index * CoreLimits.FragmentSizeMax);
            if (part.Length > CoreLimits.FragmentSizeMax) part = part[..CoreLimits.FragmentSizeMax];
            var bytes = new byte[HeaderSize + part.Length];
            bytes[0] = (byte)'M';
            bytes[1] = (byte)'S';
            bytes[2] = isPacked ? PackedFormat : JsonFormat;
            BinaryPrimitives.WriteUInt64LittleEndian(bytes.AsSpan(4), number);
            BinaryPrimitives.WriteInt32LittleEndian(bytes.AsSpan(12), index);
            BinaryPrimitives.WriteInt32LittleEndian(bytes.AsSpan(16), count);
            part.CopyTo(bytes.AsSpan(HeaderSize));
            fragments.Add(bytes);
        }

        return fragments;
    }

    /// <summary>
    /// Decodes a delivered message and returns whether it was valid. <paramref name="command"/> is the completed
    /// command, or null if more fragments will follow.
    /// </summary>
    public bool TryDecode(uint sender, ReadOnlySpan<byte> message, out Command? command)
    {
        command = null;
        if (message.Length < HeaderSize || message[0] != 'M' || message[1] != 'S') return false;
        var isPacked = IsPacked(message);
        if (!isPacked && message[2] != JsonFormat) return false;
        var number = BinaryPrimitives.ReadUInt64LittleEndian(message[4..]);
        var index = BinaryPrimitives.ReadInt32LittleEndian(message[12..]);
        var count = BinaryPrimitives.ReadInt32LittleEndian(message[16..]);
        if (count < 1 || index < 0 || index >= count || count > CoreLimits.CommandSizeMax / CoreLimits.FragmentSizeMax) return false;
        var body = message[HeaderSize..];
        if (count == 1) return TryParse(isPacked, body, out command);

        if (index == 0) _partial[sender] = new Partial(number, count);
        if (!_partial.TryGetValue(sender, out var partial) || partial.Number != number || partial.Next != index || partial.Count != count)
        {
            return false;
        }

        partial.Bytes.Write(body);
        partial.Next++;
        if (partial.Next < count) return true;
        _partial.Remove(sender);
        return TryParse(isPacked, partial.Bytes.GetBuffer().AsSpan(0, (int)partial.Bytes.Length), out command);
    }

    /// <summary>Discards the incomplete command of a sender that has left.</summary>
    public void Forget(uint sender) => _partial.Remove(sender);

    /// <summary>Saves or restores the numbering.</summary>
    public void Keep(Checkpoint checkpoint) => checkpoint.Keep(ref _nextNumber);

    private static bool TryParse(bool isPacked, ReadOnlySpan<byte> body, out Command? command)
    {
        try
        {
            command = isPacked ? PackedCommands.Unpack(body) : JsonSerializer.Deserialize(body, CommandJson.Default.Command);
            return command is not null;
        }
        catch (Exception exception) when (
            exception is JsonException or FormatException or NotSupportedException or InvalidOperationException or ArgumentException)
        {
            // Malformed data and commands of later versions can occur in normal operation. The caller counts them.
            command = null;
            return false;
        }
    }

    private sealed class Partial(ulong number, int count)
    {
        public ulong Number { get; } = number;

        public int Count { get; } = count;

        public int Next { get; set; }

        public MemoryStream Bytes { get; } = new();
    }
}
