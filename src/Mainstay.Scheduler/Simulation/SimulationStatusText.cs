namespace Mainstay.Scheduler;

/// <summary>The status of nodes and resources as text (spec/scheduler-output.md section 5).</summary>
internal sealed partial class SimulationStatusText(ClusterState state, TextList output, bool showPending)
{
    public void Write()
    {
        if (state.NodeList.Count > 0)
        {
            output.Heading("Node List");
            WriteNodes();
            output.End();
            output.Blank();
        }

        output.Heading("Full List of Resources");
        var text = new ResourceText(state, new() { ShowInactive = true, ShowPending = showPending }, new ResourceFilter());
        var shown = state.ResourceList.Where(r => !r.IsImplicit && (!r.IsRemoved || ResourceStatus.IsActive(r)));
        foreach (string line in shown.SelectMany(text.LinesOf).DefaultIfEmpty("No resources")) output.Nested(line);
        output.End();
    }

    private void WriteNodes()
    {
        foreach (var node in state.NodeList.Where(NodeWords.IsUnusual))
        {
            output.Item($"{NodeWords.Kind(node)} {node.Name}: {NodeWords.Text(node)}");
        }

        foreach (var (title, nodes) in NodeWords.Lists(state.NodeList.Where(node => !NodeWords.IsUnusual(node))))
        {
            output.Item($"[ {string.Join(' ', nodes)} ]", title);
        }
    }
}
