using System.Text;

namespace Mainstay.Manager.Core;

/// <summary>
/// Reads what <see cref="PackedWriter"/> has written. Equal texts become one string. Every method throws
/// <see cref="FormatException"/> if the bytes hold no such value.
/// </summary>
internal ref struct PackedReader(ReadOnlySpan<byte> bytes)
{
    /// <summary>A key has three numbers and the coordinator's id. The limit keeps a few bytes from becoming a huge text.</summary>
    private const int TransitionKeyLengthMax = 1024;

    private readonly List<string> _texts = [];
    private ReadOnlySpan<byte> _rest = bytes;

    public readonly bool IsAtEnd => _rest.IsEmpty;

    public long Number()
    {
        ulong value = 0;
        for (var shift = 0; shift < 64 && !_rest.IsEmpty; shift += 7)
        {
            var next = _rest[0];
            _rest = _rest[1..];
            value |= (ulong)(next & 0x7f) << shift;
            if (next < 0x80) return (long)(value >> 1) ^ -(long)(value & 1);
        }

        throw new FormatException("a number has no end");
    }

    public int Int32() => (int)Within(int.MinValue, int.MaxValue);

    public uint NodeId() => (uint)Within(0, uint.MaxValue);

    /// <summary>Reads a number of items that follow. Each takes at least a byte, which limits what a damaged count can allocate.</summary>
    public int Count()
    {
        var count = Number();
        return count >= 0 && count <= _rest.Length ? (int)count : throw new FormatException("a count is larger than the message");
    }

    public bool Flag() => Within(0, 1) == 1;

    public bool? OptionalFlag() => Flag() ? Flag() : null;

    public long? OptionalNumber() => Flag() ? Number() : null;

    public string Text() => OptionalText() ?? throw new FormatException("a text is missing");

    public string? OptionalText()
    {
        var mark = (int)Within(0, PackedWriter.FirstKnownText + _texts.Count - 1);
        if (mark == PackedWriter.NoText) return null;
        if (mark != PackedWriter.NewText) return _texts[mark - PackedWriter.FirstKnownText];

        var length = Count();
        var text = Encoding.UTF8.GetString(_rest[..length]);
        _rest = _rest[length..];
        _texts.Add(text);
        return text;
    }

    public string TransitionKey()
    {
        var action = Text();
        var ending = Text();
        return action.Length + ending.Length <= TransitionKeyLengthMax ? action + ending : throw new FormatException("a key is too long");
    }

    private long Within(long least, long most)
    {
        var value = Number();
        return value >= least && value <= most ? value : throw new FormatException("a number is out of range");
    }
}
