using System.Collections.Concurrent;

namespace Mainstay.Web.Summaries;

/// <summary>How far a planned action has come.</summary>
public enum MoveOutcome
{
    Done,
    Open,
    Failed,
}

/// <summary>Ticks the actions of a plan off. An action is done only when an event has reported its last operation.</summary>
public sealed class PlanProgress
{
    private readonly ConcurrentDictionary<(string Resource, string Node, string Operation), bool> _results = new();
    private readonly ConcurrentDictionary<string, bool> _fenced = new(StringComparer.Ordinal);

    /// <summary>Takes an event. It is safe from any thread.</summary>
    public void Take(EventView happened)
    {
        if (happened is not { Detail: { } detail, Node: { } node }) return;
        if (detail.Code == "event-fencing-succeeded") _fenced[node] = true;
        if (detail.Code != "event-operation-result" || happened.Subject is not { } resource) return;
        _results[(resource.Split(':')[0], node, detail.ValueOf("operation") ?? "")] = happened.Severity == "info";
    }

    /// <summary>The worst outcome of a service's actions.</summary>
    public MoveOutcome Of(ServiceMoves plan) => plan.Moves.Max(Of);

    public MoveOutcome Of(PlannedMove move)
    {
        if (move.Action == "fence") return _fenced.ContainsKey(move.Subject) ? MoveOutcome.Done : MoveOutcome.Open;
        var leaves = move.Action is "stop" or "demote";
        var node = (leaves ? move.From ?? move.To : move.To ?? move.From) ?? "";

        // The fencing of a node stands for the stops on it.
        if (leaves && _fenced.ContainsKey(node)) return MoveOutcome.Done;
        foreach (var operation in LastOperations(move.Action))
        {
            if (_results.TryGetValue((move.Subject, node, operation), out var isOk)) return isOk ? MoveOutcome.Done : MoveOutcome.Failed;
        }

        var hasFailedStop = _results.TryGetValue((move.Subject, move.From ?? "", "stop"), out var hasStopped) && !hasStopped;
        return hasFailedStop ? MoveOutcome.Failed : MoveOutcome.Open;
    }

    private static string[] LastOperations(string action) => action switch
    {
        "stop" or "promote" or "demote" => [action],
        "migrate" => ["migrate_from"],
        "reload" => ["reload-agent", "reload"],
        _ => ["start"],
    };
}
