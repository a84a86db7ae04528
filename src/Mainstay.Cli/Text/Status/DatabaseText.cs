using System.Text.Json;
using Mainstay.Api;

namespace Mainstay.Cli.Text.Status;

/// <summary>The state of a replicated database for people.</summary>
internal static class DatabaseText
{
    public static string Word(Enum value) => JsonNamingPolicy.KebabCaseLower.ConvertName(value.ToString());

    public static IEnumerable<string> Lines(DatabaseView view)
    {
        yield return view.Verdict.Text;
        yield return $"  {view.Engine}, {view.Replication} replication";
        var width = view.Copies.Select(copy => copy.Node.Length).DefaultIfEmpty().Max();
        foreach (var copy in view.Copies)
        {
            var role = copy.Node == view.Primary ? "primary" : "standby";
            yield return $"  {copy.Node.PadRight(width)}  {(view.Primary is null ? "" : $"{role}  ")}{Describe(copy)}";
            var indent = $"  {"".PadRight(width)}  ";
            foreach (var concern in copy.Concerns) yield return $"{indent}Note: {concern}";
            if (copy.PendingRestart is { } reason) yield return $"{indent}Restart pending: {reason}";
            if (copy.Activity == CopyActivity.Held && view.Primary is not null)
            {
                yield return $"{indent}To replace its data: mainstay database rebuild {view.Name} {copy.Node}";
            }
        }

        if (DescribeLog(view) is [_, ..] log) yield return $"  Log: {string.Join(", ", log)}";
        if (view.Copies.Any(copy => copy.PendingRestart is not null)) yield return $"  To restart: mainstay database restart {view.Name}";
        if (view.Condition != DatabaseCondition.Waiting || !view.Copies.Any(copy => copy.CanBeForced)) yield break;
        yield return $"  Only if no complete copy will return: mainstay database promote {view.Name} NODE --accept-data-loss";
    }

    public static string Describe(DatabaseCopyView copy)
    {
        var detail = copy switch
        {
            { Problem: { } problem } => $": {problem}",
            { Percent: { } percent } => $" {Bar(percent)}",
            { LagSeconds: 0 } => ", lag below 3 s",
            { LagSeconds: { } lag } => $", lag {lag} s or more",
            _ => "",
        };
        return Word(copy.Activity).Replace('-', ' ') + detail;
    }

    private static List<string> DescribeLog(DatabaseView view)
    {
        var backlogs = view.Copies.Where(copy => copy.LagBytes is not null).Select(copy => $"{copy.Node} lags by {copy.LagBytes} bytes");
        return view.Timeline is { } timeline ? [$"timeline {timeline}", .. backlogs] : [.. backlogs];
    }

    public static string Bar(int percent)
    {
        const int Width = 20;
        return $"[{new string('#', Math.Clamp(percent, 0, 100) * Width / 100).PadRight(Width, '.')}] {percent}%";
    }
}
