using System.Net;
using System.Text.RegularExpressions;

namespace Mainstay.Databases.Checks;

/// <summary>The answer to a load balancer's check (docs/operations/load-balancers.md). The paths and codes are Patroni's.</summary>
internal static partial class RoleAnswer
{
    /// <summary>A keeper observes its server at least once a second, unless it hangs in a step.</summary>
    public const long AgeMaxMs = 5000;

    private const long LivenessMs = 30_000;

    [GeneratedRegex("^(?<number>[0-9]{1,12})(?:%20|[+])?(?<unit>|B|kB|MB|GB|TB)$")]
    private static partial Regex LagLimit { get; }

    /// <summary>The whole response to the first line of a request.</summary>
    public static string To(string requestLine, RoleFacts last, long now)
    {
        var facts = now - last.Time <= AgeMaxMs ? last : new RoleFacts(last.Time);
        var words = requestLine.Split(' ');
        var status = words switch
        {
            ["GET" or "HEAD" or "OPTIONS", ['/', ..] target, ..] => StatusOf(target, facts, now),
            [_, ['/', ..], _] => HttpStatusCode.NotImplemented,
            _ => HttpStatusCode.BadRequest,
        };
        var role = facts.IsPrimary ? "primary" : facts.IsReplica ? "replica" : "unknown";
        var body = $$"""{"state": "{{(facts.IsRunning ? "running" : "unknown")}}", "role": "{{role}}"}""" + '\n';
        var length = words[0] == "OPTIONS" ? 0 : body.Length;
        return $"HTTP/1.0 {(int)status} {PhraseOf(status)}\r\nContent-Type: application/json\r\nContent-Length: {length}\r\n"
            + $"Cache-Control: no-store\r\nConnection: close\r\n\r\n{(words[0] is "HEAD" or "OPTIONS" ? "" : body)}";
    }

    private static HttpStatusCode StatusOf(string target, RoleFacts facts, long now)
    {
        var parts = target.Split('?', 2);
        var query = parts is [_, var text] ? text.Split('&') : [];
        var limit = query.LastOrDefault(pair => pair.StartsWith("lag=", StringComparison.Ordinal))?["lag=".Length..];
        if (limit is not null && !LagLimit.IsMatch(limit)) return HttpStatusCode.BadRequest;

        // No node has tags, so none has the wanted one.
        var asksForTag = query.Any(pair => pair.StartsWith("tag_", StringComparison.Ordinal));
        var isReplica = facts.IsReplica && !asksForTag && (limit is null || IsWithin(LagLimit.Match(limit), facts));
        bool? isFit = parts[0].TrimEnd('/') switch
        {
            "" or "/primary" or "/master" or "/leader" or "/read-write" => facts.IsPrimary,
            "/standby-leader" or "/standby_leader" => false,
            "/replica" => isReplica,
            "/read-only" => facts.IsPrimary || isReplica,
            "/synchronous" or "/sync" or "/quorum" => isReplica && facts.IsSynchronous,
            "/read-only-sync" or "/read-only-quorum" => facts.IsPrimary || (isReplica && facts.IsSynchronous),
            "/asynchronous" or "/async" => isReplica && !facts.IsSynchronous,
            "/health" => facts.IsRunning,
            "/liveness" => now - facts.Time <= LivenessMs,
            "/readiness" => facts.IsPrimary || (isReplica && (limit is not null || facts.Lag is { HasCaughtUp: true })),
            "/patroni" => true,
            _ => null,
        };
        return isFit switch { true => HttpStatusCode.OK, false => HttpStatusCode.ServiceUnavailable, null => HttpStatusCode.NotFound };
    }

    private static bool IsWithin(Match limit, RoleFacts facts)
    {
        if (facts.Lag is not { } lag) return false;
        var number = long.Parse(limit.Groups["number"].Value);
        var unit = limit.Groups["unit"].Value;
        var bytes = (Int128)number << unit switch { "kB" => 10, "MB" => 20, "GB" => 30, "TB" => 40, _ => 0 };

        // The bytes are several seconds old, and not every server tells them. The lag in time is recent.
        return lag.HasCaughtUp && (facts.LagBytes is { } backlog ? backlog <= bytes : lag.Seconds == 0);
    }

    private static string PhraseOf(HttpStatusCode status) => status switch
    {
        HttpStatusCode.OK => "OK",
        HttpStatusCode.BadRequest => "Bad Request",
        HttpStatusCode.NotFound => "Not Found",
        HttpStatusCode.NotImplemented => "Not Implemented",
        _ => "Service Unavailable",
    };
}
