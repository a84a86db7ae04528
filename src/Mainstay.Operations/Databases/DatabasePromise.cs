using Mainstay.Databases.Core;
using Mainstay.Databases.Core.Hosting;

namespace Mainstay.Operations.Databases;

/// <summary>What the surveys say about "loses no commit", which rests on the primary and on each standby that may acknowledge.</summary>
internal sealed class DatabasePromise(DatabaseFacts facts)
{
    /// <summary>The nodes that count. A switchover needs only two of them.</summary>
    public List<string> Pillars { get; init; } = facts.Record is { } record ? [record.Primary, .. record.Members] : [];

    /// <summary>The sentences about what can lose commits.</summary>
    public List<Message> Breaches => Sentences(ConcernKind.LosesCommits, ConcernKind.UnsafeTables);

    /// <summary>The sentences about servers whose survey has failed.</summary>
    public List<Message> FailedSurveys => Sentences(ConcernKind.Unwatched);

    /// <summary>The sentences against an orderly move. MariaDB replicates and copies all tables, and loses rows only in a crash.</summary>
    public List<Message> AgainstSwitchover =>
        facts.Database.AcceptsUnsafeTables || facts.Database.Server.Engine == DatabaseEngine.MariaDB
            ? Sentences(ConcernKind.LosesCommits, ConcernKind.Unwatched)
            : [.. Breaches, .. FailedSurveys];

    /// <summary>The nodes without a recent survey.</summary>
    public List<string> Unsurveyed => [.. Pillars.Where(node => facts.ReportOf(node)?.Survey is null)];

    /// <summary>Whether no commit would be lost; null if that is not known.</summary>
    public bool? Holds => facts.Record switch
    {
        null => null,
        _ when facts.Record.IsAsynchronous || Breaches.Count > 0 => false,
        _ => Unsurveyed.Count == 0 && FailedSurveys.Count == 0 ? true : null,
    };

    /// <summary>The sentences about what a failover would change or leave behind, apart from commits.</summary>
    public List<Message> Reservations => Sentences(ConcernKind.ServesDifferently, ConcernKind.Slot);

    public List<Message> AboutSlots => Sentences(ConcernKind.Slot);

    public static Message Describe(string node, ServerConcern concern) => concern.Kind == ConcernKind.Unwatched
        ? Message.Of("database-survey-failed", $"The server on {node:node} could not be checked: {concern.Text:reason}.")
        : Message.Of("database-concern", $"On {node:node}, {concern.Text:reason}.");

    /// <summary>The verdict of a database that could fail over.</summary>
    public Message Verdict(string primary, Message candidates)
    {
        var name = facts.Database.Name;
        var start = Message.Of("database-runs-on", $"{name:resource} runs on {primary:node}.");
        var unwatched = Unsurveyed.Select(node => Message.Of("database-unsurveyed", $"The keeper on {node:node} has no recent check."));
        List<Message> sentences = Holds switch
        {
            false when Breaches is [var first, ..] =>
            [
                start,
                Message.Of("database-may-lose", $"A failover to {candidates:nodes} is possible, but can lose commits."),
                first,
            ],
            null =>
            [
                start,
                Message.Of("database-loss-unknown", $"A failover to {candidates:nodes} is possible, but what it would lose is unknown."),
                FailedSurveys.Concat(unwatched).First(),
            ],
            _ =>
            [
                Message.Of(
                    "database-protected",
                    $"{name:resource} runs on {primary:node}. A failover to {candidates:nodes} is possible, and {Loss():loss}."),
            ],
        };
        sentences.AddRange(Reservations.Take(1));
        return sentences is [var only] ? only : Message.Join(ListStyle.Sentences, sentences);
    }

    private Message Loss() => facts.Record!.IsAsynchronous
        ? Message.Of("database-loses-lag", $"can lose the commits of about the last {facts.Database.Policy.MaxLagSeconds:seconds} s")
        : Message.Of("database-loses-nothing", "loses no commit");

    private List<Message> Sentences(params ConcernKind[] kinds) =>
    [
        .. from node in Pillars
           from concern in facts.ReportOf(node)?.Survey?.Concerns ?? []
           where kinds.Contains(concern.Kind)
           select Describe(node, concern),
    ];
}
