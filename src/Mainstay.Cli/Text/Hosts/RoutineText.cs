using System.Text.Json.Nodes;
using Mainstay.Operations.Records;

namespace Mainstay.Cli.Text.Hosts;

/// <summary>Prints the progress of a routine.</summary>
/// <param name="record">The routine.</param>
/// <param name="isDriven">Whether its process lives; null if that is unknown.</param>
internal sealed class RoutineText(RoutineRecord record, bool? isDriven)
{
    private string State => RoutinePlan.Condition(record, isDriven);

    /// <summary>The progress for a person.</summary>
    public IEnumerable<string> Lines()
    {
        yield return $"{RoutinePlan.Command(record.Kind)}: {State} (began {LocalTime.Text(record.Began)})";
        foreach (var (index, node) in record.Nodes.Index()) yield return $"  {node}: {ProgressOf(index)}";
        foreach (var result in record.Results) yield return $"Result: {result.Describe(record.Service)}";
        if (record.Problem is not null) yield return $"Reason: {record.Problem}";
        if (record.Driver is { } driver)
        {
            yield return isDriven switch
            {
                true => $"Process {driver.Process} on {driver.Node} does the work.",
                false => $"The command on {driver.Node} has ended, or that node has left the cluster.",
                null => $"The node agent of {driver.Node} cannot be asked whether process {driver.Process} still runs.",
            };
        }

        if (record.IsDoubtful)
        {
            yield return "This record was edited, or its key cannot be read here. It cannot be resumed from here.";
        }
        else if (State is "stopped" or "interrupted")
        {
            yield return "Run 'mainstay cluster rolling resume' or 'mainstay cluster rolling abort'.";
        }
    }

    /// <summary>The progress for a program.</summary>
    public string ToJson()
    {
        var node = record.Nodes.ElementAtOrDefault(record.Done);
        return Json.Print(Json.Object(
            ("state", State),
            ("command", RoutinePlan.Command(record.Kind)),
            ("began", record.Began),
            ("nodes", Json.Array([.. record.Nodes])),
            ("done", record.Done),
            ("node", node),
            ("step", node is null ? null : record.Step.ToString().ToLowerInvariant()),
            ("driver", record.Driver?.Node),
            ("service", record.Service),
            ("results", Json.Array(record.Results.Select(JsonOf))),
            ("doubtful", record.IsDoubtful),
            ("problem", record.Problem)));
    }

    private static JsonObject JsonOf(DrillResult result) => Json.Object(
        ("node", result.Node),
        ("device", result.Device),
        ("fence_ms", result.FenceMs),
        ("successor", result.Successor),
        ("recovery_ms", result.RecoveryMs),
        ("gap_ms", result.GapMs));

    private string ProgressOf(int index)
    {
        if (index < record.Done) return "done";
        if (index > record.Done) return "not begun";
        if (record.State == RoutineState.Aborted) return record.OwnsStandby ? "not done, left in standby" : "not done";
        return RoutinePlan.Describe(record.Step).Text + (record.OwnsStandby ? " (in standby)" : "");
    }
}
