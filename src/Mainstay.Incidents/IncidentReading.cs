namespace Mainstay.Incidents;

/// <summary>One pass through an <see cref="IncidentFile"/>. It checks all lines, and decodes the selected ones.</summary>
public sealed class IncidentReading(IncidentSelection selection)
{
    private const int BufferBytes = 64 << 10;

    private byte[] _coverage = [];
    private bool _isCoveragePending;

    /// <summary>The entries.</summary>
    public IncidentBook Book { get; } = new();

    /// <summary>Whether a line was unreadable.</summary>
    public bool IsDamaged { get; private set; }

    /// <summary>How many lines were decoded.</summary>
    public int DecodedLines { get; private set; }

    /// <summary>Reads a file. A last line without its end is being written, or was cut by a crash.</summary>
    public void Read(Stream file)
    {
        var buffer = new byte[BufferBytes];
        var kept = 0;
        while (file.Read(buffer.AsSpan(kept)) is > 0 and var count)
        {
            var rest = buffer.AsSpan(0, kept + count);
            while (rest.IndexOf((byte)'\n') is >= 0 and var length)
            {
                Take(rest[..length]);
                rest = rest[(length + 1)..];
            }

            rest.CopyTo(buffer);
            kept = rest.Length;
            if (kept == buffer.Length) Array.Resize(ref buffer, 2 * kept);
        }

        if (_isCoveragePending) Decode(_coverage);
    }

    private void Take(ReadOnlySpan<byte> line)
    {
        var json = IncidentFile.CheckedJson(line);
        if (json.IsEmpty) IsDamaged = true;
        else if (IncidentSelection.IsCoverage(json)) TakeCoverage(json);
        else if (selection.Includes(json)) Decode(json);
    }

    // Only the first and the last coverage of an unbroken observation have an effect on the book.
    private void TakeCoverage(ReadOnlySpan<byte> json)
    {
        var isRenewal = IncidentSelection.Renews(json, _coverage);
        if (!isRenewal)
        {
            if (_isCoveragePending) Decode(_coverage);
            Decode(json);
        }

        Array.Resize(ref _coverage, json.Length);
        json.CopyTo(_coverage);
        _isCoveragePending = isRenewal;
    }

    private void Decode(ReadOnlySpan<byte> json)
    {
        DecodedLines++;
        if (IncidentFile.TryDecode(json) is { } entry) Book.Put(entry);
        else IsDamaged = true;
    }
}
