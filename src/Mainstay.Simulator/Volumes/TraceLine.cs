using System.Globalization;
using System.Runtime.CompilerServices;

namespace Mainstay.Simulator.Volumes;

/// <summary>A text that is put together only if somebody reads it. Most of a run's time would go into texts otherwise.</summary>
[InterpolatedStringHandler]
internal ref struct TraceLine
{
    private DefaultInterpolatedStringHandler _text;

    /// <summary>A line of the trace.</summary>
    public TraceLine(int literalLength, int formattedCount, VolumeWorld world, out bool isWanted)
        : this(literalLength, formattedCount, holds: !world.IsTracing, out isWanted)
    {
    }

    /// <summary>The text of a violation.</summary>
    public TraceLine(int literalLength, int formattedCount, bool holds, out bool isWanted)
    {
        isWanted = !holds;
        _text = isWanted ? new(literalLength, formattedCount, CultureInfo.InvariantCulture) : default;
    }

    public void AppendLiteral(string text) => _text.AppendLiteral(text);

    public void AppendFormatted<T>(T value) => _text.AppendFormatted(value);

    public string ToText() => _text.ToStringAndClear();
}
