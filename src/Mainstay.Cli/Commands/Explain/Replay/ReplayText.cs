using System.Globalization;
using System.Text;
using Mainstay.Operations.Explain.Replay;

namespace Mainstay.Cli.Commands.Explain.Replay;

/// <summary>Prints the steps of a replay as text.</summary>
internal static class ReplayText
{
    private const string TimeFormat = "yyyy-MM-dd HH:mm:ss.fff";

    /// <summary>Returns the line of a step, and further lines for its reasons and its difference.</summary>
    /// <param name="line">The step.</param>
    /// <param name="nodeWidth">The width of the column with the node's name. With 0 there is no such column.</param>
    public static string Print(ReplayLine line, int nodeWidth)
    {
        var culture = CultureInfo.InvariantCulture;
        var text = new StringBuilder(line.Timestamp.ToString(TimeFormat, culture));
        if (nodeWidth > 0) text.Append(' ').Append(line.Node.PadRight(nodeWidth));
        text.Append("  ").Append(line.Input);
        if (line.Outputs.Count > 0) text.Append(" -> ").AppendJoin("; ", line.Outputs);
        text.Append('\n');
        foreach (var reason in line.Reasons) text.Append(' ', TimeFormat.Length + 2).Append(reason).Append('\n');
        if (line.Difference is { } difference)
        {
            text.Append(culture, $"\nThe outputs differ at input {difference.Number} of {difference.File}:\n");
            text.Append(culture, $"  recorded: {difference.Recorded}\n");
            text.Append(culture, $"  now:      {difference.Now}\n");
        }

        return text.ToString();
    }

    /// <summary>Returns the last line, with its line feed.</summary>
    public static string Summary(ReplayResult result, bool isFromReport)
    {
        if (isFromReport) return $"{result.Inputs} steps, as the nodes replayed them for the report\n";
        var verdict = result.Differences == 0 ? "all equal" : $"{result.Differences} steps differ";
        return $"{result.Inputs} inputs, {result.Outputs} outputs, {verdict}\n";
    }
}
