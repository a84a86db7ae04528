using System.Text;

namespace Mainstay.Scheduler;

/// <summary>Options for the status line of a primitive.</summary>
public sealed record PrimitiveStatusOptions
{
    /// <summary>Whether pending actions are shown.</summary>
    public bool WithPending { get; init; }

    /// <summary>Whether nodes are named.</summary>
    public bool WithNode { get; init; } = true;

    /// <summary>Whether the description is shown.</summary>
    public bool WithDescription { get; init; }
}

/// <summary>The line of a primitive in the status (spec/scheduler-output.md section 5.2).</summary>
public static class PrimitiveStatus
{
    /// <summary>The line.</summary>
    /// <param name="state">The cluster.</param>
    /// <param name="primitive">The primitive.</param>
    /// <param name="name">The name to show.</param>
    /// <param name="location">The node it counts as being on.</param>
    /// <param name="options">The details to show.</param>
    public static string Line(
        ClusterState state, ClusterResource primitive, string name, ClusterNode? location, PrimitiveStatusOptions options)
    {
        var node = ResourceStatus.ShownNode(primitive, location);
        var text = new StringBuilder();
        text.Append(name).Append("\t(").Append(ResourceStatus.Agent(primitive)).Append("):\t");
        if (primitive.IsRemoved) text.Append(" ORPHANED");
        text.Append(' ').Append(ResourceStatus.State(primitive, options.WithPending));
        bool isMultiple = options.WithNode && primitive.Active.Count > 1;
        if (options.WithNode && node is not null && !isMultiple) text.Append(' ').Append(node.Name);
        if (primitive.CurrentRole == Role.Stopped && ResourceStatus.FailedProbe(state, primitive, node) is { } probe)
        {
            text.Append(" (").Append(probe).Append(") ");
        }

        text.Append(ResourceStatus.Brackets(ResourceStatus.Flags(primitive, isMultiple ? null : node, options.WithPending)));
        if ((isMultiple || options.WithDescription) && primitive.Description is { } description)
        {
            text.Append(" (").Append(description).Append(')');
        }

        if (isMultiple) text.Append(" [ ").AppendJoin(' ', primitive.Active.Select(n => n.Name)).Append(" ]");
        return text.ToString();
    }
}
