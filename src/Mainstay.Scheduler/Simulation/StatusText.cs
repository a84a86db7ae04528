namespace Mainstay.Scheduler;

/// <summary>The status of nodes and resources as text (spec/scheduler-output.md section 5).</summary>
internal sealed partial class StatusText(ClusterState state, TextList output, bool showPending)
{
    public void Write()
    {
        output.Heading("Node List");
        WriteNodes();
        output.End();
        output.Blank();
        output.Heading("Full List of Resources");
        bool any = false;
        foreach (var resource in state.ResourceList) any |= WriteResource(resource);
        if (!any) output.Item("No resources");
        output.End();
    }

    private void WriteNodes()
    {
        foreach (var node in state.NodeList.Where(NodeStatus.IsUnusual))
        {
            output.Item($"{NodeStatus.Kind(node)} {node.Name}: {NodeStatus.Text(node)}");
        }

        foreach (var (title, nodes) in NodeStatus.Lists(state.NodeList.Where(node => !NodeStatus.IsUnusual(node))))
        {
            output.Item($"[ {string.Join(' ', nodes)} ]", title);
        }
    }

    private bool WriteResource(ClusterResource resource)
    {
        if (resource.IsImplicit || (resource.IsRemoved && !ResourceStatus.IsActive(resource))) return false;
        switch (resource.Variant)
        {
            case ResourceVariant.Primitive:
                output.Item(PrimitiveLine(resource));
                break;
            case ResourceVariant.Group:
                WriteGroup(resource);
                break;
            case ResourceVariant.Clone:
                WriteClone(resource);
                break;
            default:
                WriteBundle(resource);
                break;
        }

        return true;
    }

    private string PrimitiveLine(ClusterResource resource) =>
        PrimitiveLine(resource, ResourceStatus.Name(resource), resource.CurrentNode());

    private string PrimitiveLine(ClusterResource resource, string name, ClusterNode? node) =>
        PrimitiveStatus.Line(state, resource, name, node, new PrimitiveStatusOptions { WithPending = showPending });

    private void WriteGroup(ClusterResource group)
    {
        output.Heading($"Resource Group: {group.Id}{Flags(group)}");
        foreach (var member in group.ChildList) output.Item(PrimitiveLine(member));
        output.End();
    }

    private static string Flags(ClusterResource resource) => ResourceStatus.Brackets(ResourceStatus.CollectiveFlags(resource));

    private void WriteClone(ClusterResource clone)
    {
        output.Heading($"Clone Set: {clone.Id} [{clone.ClonedId}]{Flags(clone)}");
        var status = CloneStatus.Of(state, clone, new CloneStatusOptions { WithPending = showPending });
        foreach (var instance in status.Single) WriteResource(instance);
        foreach (var (title, nodes) in status.Lists) output.Item($"{title}: [ {string.Join(' ', nodes)} ]");
        output.End();
    }

    private void WriteBundle(ClusterResource bundle)
    {
        string set = bundle.Replicas.Count > 1 ? " set" : "";
        output.Heading($"Container bundle{set}: {bundle.Id} [{bundle.ContainerImage}]{Flags(bundle)}");
        foreach (var replica in bundle.Replicas)
        {
            string name = (replica.Connection ?? replica.Container).Id + (replica.IpAddress is { } ip ? $" ({ip})" : "");
            output.Item(PrimitiveLine(replica.Child ?? replica.Container, name, replica.Container.CurrentNode()));
        }

        output.End();
    }
}
