using System.Text;

namespace Mainstay.Manager.Core;

/// <summary>
/// Writes the values of a packed command. A number takes seven bits in each byte. A text is written out once, and by its
/// number from then on. <see cref="PackedReader"/> reads the same values in the same order.
/// </summary>
internal sealed class PackedWriter
{
    /// <summary>The mark of a text that is absent.</summary>
    public const int NoText = 0;

    /// <summary>The mark of a text that follows, as its length and its bytes in UTF-8.</summary>
    public const int NewText = 1;

    /// <summary>The mark of the first text that was written. The marks of later texts count up from it.</summary>
    public const int FirstKnownText = 2;

    private readonly List<byte> _bytes = [];
    private readonly Dictionary<string, int> _marks = new(StringComparer.Ordinal);

    public void Number(long value)
    {
        // The sign goes into the lowest bit, so that a small negative number is short too.
        var rest = (ulong)((value << 1) ^ (value >> 63));
        while (rest >= 0x80)
        {
            _bytes.Add((byte)(rest | 0x80));
            rest >>= 7;
        }

        _bytes.Add((byte)rest);
    }

    public void Flag(bool value) => Number(value ? 1 : 0);

    public void OptionalFlag(bool? value)
    {
        Flag(value is not null);
        if (value is { } present) Flag(present);
    }

    public void OptionalNumber(long? value)
    {
        Flag(value is not null);
        if (value is { } present) Number(present);
    }

    public void Text(string? text)
    {
        if (text is null)
        {
            Number(NoText);
            return;
        }

        if (_marks.TryGetValue(text, out var mark))
        {
            Number(mark);
            return;
        }

        _marks[text] = FirstKnownText + _marks.Count;
        var bytes = Encoding.UTF8.GetBytes(text);
        Number(NewText);
        Number(bytes.Length);
        _bytes.AddRange(bytes);
    }

    /// <summary>Writes a transition key in two parts, because all keys of a plan have nearly the same ending.</summary>
    public void TransitionKey(string key)
    {
        var split = Math.Max(0, key.IndexOf(':', StringComparison.Ordinal));
        Text(key[..split]);
        Text(key[split..]);
    }

    public byte[] ToArray() => [.. _bytes];
}
