using System.Text.RegularExpressions;

namespace Mainstay.Databases.Servers.MySql;

/// <summary>Judges those events of a binary log that have arisen on the server itself.</summary>
internal sealed partial class OwnEvents(ulong serverId)
{
    /// <summary>Whether no event can have changed a row.</summary>
    public bool AreHarmless { get; private set; } = true;

    public LogPosition Ids { get; private set; } = LogPosition.Empty;

    /// <summary>MariaDB's ANALYZE also runs an UPDATE, and a comment with an exclamation mark is code.</summary>
    [GeneratedRegex(
        @"^(use `([^`]|``)*`; )?(\s|/\*(?!M?!)(?>.*?\*/))*(FLUSH|(ANALYZE|OPTIMIZE)\s+TABLES?)\b",
        RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture | RegexOptions.Singleline | RegexOptions.CultureInvariant)]
    private static partial Regex Harmless { get; }

    [GeneratedRegex(@"GTID (?<maria>\d+-\d+-\d+)|GTID_NEXT= '(?<oracle>[^']+)'")]
    private static partial Regex Gtid { get; }

    public void Take(ulong origin, string kind, string text)
    {
        if (origin != serverId) return;
        if (kind == "Gtid")
        {
            var match = Gtid.Match(text);
            Ids = Ids.Union(GtidText.ParseMariaDb(match.Groups["maria"].Value)).Union(GtidText.ParseMySql(match.Groups["oracle"].Value));
            return;
        }

        AreHarmless &= kind is "Format_desc" or "Start_encryption" or "Gtid_list" or "Previous_gtids" or "Binlog_checkpoint" or "Rotate"
            || (kind.StartsWith("Query", StringComparison.Ordinal) && Harmless.IsMatch(text));
    }
}
