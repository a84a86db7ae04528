using System.Globalization;
using System.Text;
using Mainstay.Api;

namespace Mainstay.Cli.Api;

/// <summary>A revision for a terminal.</summary>
internal static class RevisionText
{
    private const string Unknown = "unknown";

    /// <summary>A line with the author, and a line for each object.</summary>
    public static string Of(RevisionView revision)
    {
        var time = revision.Time is { } known ? Time(known) : "time unknown";
        var author = $"{revision.User ?? Unknown} on {revision.Node ?? Unknown} with {revision.Client ?? Unknown}";
        if (revision.Fork is not null) author = $"fork: the cluster dropped changes that {revision.Node} had";
        var text = new StringBuilder($"{revision.Revision}  {time}  {author}\n");
        if (Remark(revision) is { } remark) text.Append($"    ({remark})\n");
        foreach (var changed in revision.Objects)
        {
            var settings = changed.Settings.Count > 0 ? ": " + string.Join(", ", changed.Settings) : "";
            text.Append($"    {changed.Action} {changed.Kind} {changed.Id}{settings}\n");
        }

        return text.ToString();
    }

    /// <summary>A time in the zone of this host.</summary>
    public static string Time(long milliseconds) =>
        LocalTime.Of(milliseconds / 1000).ToString("yyyy-MM-dd HH:mm:ss zzz", CultureInfo.InvariantCulture);

    private static string? Remark(RevisionView revision) => revision switch
    {
        { Fork: { IsSettled: true } fork } => $"its revisions after {fork.Common}, up to {revision.Previous}; brought back or dismissed",
        { Fork: { } fork } => $"its revisions after {fork.Common}, up to {revision.Previous}; "
            + $"'mainstay undo {revision.Revision}' on {revision.Node} brings them back",
        { Previous: null } => "the oldest revision on this node",
        { IsSingleChange: false } =>
            $"all changes since {revision.Previous}: this node knows the author and the time of the last one only",
        { Objects.Count: 0 } => "no visible object differs",
        _ => null,
    };
}
