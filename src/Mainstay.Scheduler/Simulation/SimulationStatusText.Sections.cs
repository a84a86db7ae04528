namespace Mainstay.Scheduler;

/// <content>The sections that are shown on demand (spec/scheduler-output.md section 5.3).</content>
internal sealed partial class SimulationStatusText
{
    /// <summary>The attributes of the nodes that are online.</summary>
    public void WriteAttributes()
    {
        output.Blank();
        output.Heading("Node Attributes");
        foreach (var node in state.NodeList.Where(n => n.Online))
        {
            var shown = NodeWords.Attributes(node).ToList();
            if (shown.Count == 0) continue;
            output.Heading("Node: " + node.Name);
            foreach (var (name, value) in shown) output.Item($"{name,-32}\t: {value,-10}");
            output.End();
        }

        output.End();
    }

    /// <summary>The fail counts, and the operations that failed.</summary>
    public void WriteFailCounts()
    {
        output.Blank();
        output.Heading("Migration Summary");
        foreach (var node in state.NodeList.Where(n => n.Online))
        {
            var lines = state.Primitives().Select(r => FailCountLine(r, node)).OfType<string>()
                .Distinct(StringComparer.Ordinal).ToList();
            if (lines.Count == 0) continue;
            output.Heading("Node: " + node.Name);
            foreach (string line in lines) output.Item(line);
            output.End();
        }

        output.End();
        WriteFailures();
    }

    private string? FailCountLine(ClusterResource resource, ClusterNode node)
    {
        (int count, long lastFailure) = FailCounts.Read(state, resource, node);
        if (count == 0) return null;
        string name = ResourceStatus.Name(resource);
        string date = lastFailure > 0 ? $" last-failure='{DateText(lastFailure)}'" : "";
        return $"{name}: migration-threshold={resource.Settings.MigrationThreshold} fail-count={count}{date}";
    }

    private void WriteFailures()
    {
        var failures = state.FailedList.Where(f => !f.IsMaskableProbe).ToList();
        if (failures.Count == 0) return;
        output.Blank();
        output.Heading("Failed Resource Actions");
        foreach (var failure in failures) output.Item(FailureStatus.Detailed(failure, DateText));
        output.End();
    }

    private static string DateText(long epoch) => StatusTime.Text(DateTimeOffset.UnixEpoch.AddSeconds(Math.Clamp(epoch, 0, 253402300799)));
}
