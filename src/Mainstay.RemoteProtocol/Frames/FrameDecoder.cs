using System.Xml.Linq;

namespace Mainstay.RemoteProtocol;

/// <summary>
/// Reassembles frames from a byte stream. The buffer grows only as bytes arrive, so a header alone cannot cause a large
/// allocation.
/// </summary>
public sealed class FrameDecoder
{
    private readonly Queue<XElement> _complete = new();
    private byte[] _frame = [];
    private int _length;
    private (int Total, int Offset)? _header;

    /// <summary>Takes the next bytes. After an exception the decoder is of no further use.</summary>
    /// <exception cref="InvalidDataException">A frame is malformed or holds no usable XML.</exception>
    public void Append(ReadOnlySpan<byte> bytes)
    {
        while (!bytes.IsEmpty)
        {
            var wanted = _header?.Total ?? FrameFormat.HeaderSize;
            var count = Math.Min(bytes.Length, wanted - _length);
            if (_length + count > _frame.Length) Array.Resize(ref _frame, Math.Min(wanted, 2 * (_length + count)));
            bytes[..count].CopyTo(_frame.AsSpan(_length));
            bytes = bytes[count..];
            _length += count;
            if (_length == wanted) EndPart();
        }
    }

    /// <summary>The next complete document, or null.</summary>
    public XElement? Take() => _complete.TryDequeue(out var document) ? document : null;

    private void EndPart()
    {
        if (_header is not { } header)
        {
            _header = FrameFormat.ReadHeader(_frame);
            return;
        }

        _complete.Enqueue(WireXml.Parse(_frame.AsSpan(header.Offset, header.Total - header.Offset)));
        _frame = [];
        _length = 0;
        _header = null;
    }
}
