using System.Xml.Linq;
using Mainstay.Operations.Local;
using Mainstay.Scheduler;

namespace Mainstay.Operations.Resources;

/// <summary>The resource and the node that a caller has named, in the CIB as it was read.</summary>
public sealed class ResourceSelection
{
    private readonly string? _nodeName;

    private ResourceSelection(OperationContext context, CibEditor editor, string id, string? nodeName)
    {
        Context = context;
        Id = id;
        _nodeName = nodeName;
        Editor = editor;
    }

    /// <summary>The caller.</summary>
    public OperationContext Context { get; }

    /// <summary>The id as the caller has given it. It is empty if no resource is named.</summary>
    public string Id { get; }

    /// <summary>The editor of the CIB.</summary>
    public CibEditor Editor { get; }

    /// <summary>The document of the CIB.</summary>
    public XDocument Cib => Editor.Document.Xml;

    /// <summary>The CIB with the cluster that it shows. It is computed at its first use.</summary>
    public ClusterSnapshot Snapshot =>
        field ??= ClusterSnapshot.Read(Cib, Context.Now.ToUnixTimeSeconds(), isLive: !CibEditor.IsFile(Context));

    /// <summary>The cluster as the history shows it.</summary>
    public ClusterState State => Snapshot.State;

    /// <summary>The element of the resource. An instance number in the id does not matter.</summary>
    /// <exception cref="CommandFailure">The CIB has no such resource.</exception>
    public XElement Resource()
    {
        var resource = CibTree.FindResource(Cib, Id) ?? CibTree.FindResource(Cib, ResourceStatus.BaseId(Id));
        return resource ?? throw NotFound(
            Report.Error("native-resource-unknown", $"Resource '{Id:id}' not found", ReportCategory.NotFound));
    }

    /// <summary>The node, or null if the caller has named none.</summary>
    /// <exception cref="CommandFailure">The cluster has no such node.</exception>
    public ClusterNode? Node()
    {
        if (string.IsNullOrEmpty(_nodeName)) return null;
        return State.FindNode(_nodeName) ?? throw NotFound(
            Report.Error("native-node-absent", $"Node '{_nodeName:id}' not found", ReportCategory.NotFound));
    }

    /// <summary>The node, for an operation that needs one.</summary>
    /// <exception cref="CommandFailure">The caller has named no node, or an unknown one.</exception>
    public ClusterNode RequiredNode() => Node() ?? throw CommandFailure.Of(
        "native-node-missing", "Must supply a node name with -N/--node", exitCode: NativeExit.Usage);

    /// <summary>Reads the CIB for an operation that needs a resource.</summary>
    /// <exception cref="CommandFailure">The id is missing or unknown, or the CIB cannot be read.</exception>
    public static ResourceSelection Open(OperationContext context, string? id, string? node = null) =>
        OpenOptional(context, RequireId(id), node);

    /// <summary>Reads only the resource, with its group or clone. The selection knows no other resource and no constraint.</summary>
    /// <exception cref="CommandFailure">The id is missing or unknown, or the CIB cannot be read.</exception>
    public static ResourceSelection OpenAlone(OperationContext context, string? id, string? node = null)
    {
        var required = RequireId(id);
        var selection = new ResourceSelection(context, CibEditor.OpenExcerpt(context, required), required, node);
        _ = selection.Resource();
        return selection;
    }

    /// <summary>Reads the CIB for an operation that means all resources if the id is null.</summary>
    /// <exception cref="CommandFailure">The id is unknown, or the CIB cannot be read.</exception>
    public static ResourceSelection OpenOptional(OperationContext context, string? id, string? node = null)
    {
        var selection = new ResourceSelection(context, CibEditor.Open(context), id ?? "", node);
        if (id is not null) _ = selection.Resource();
        return selection;
    }

    /// <summary>Returns an id that is neither null nor empty.</summary>
    /// <exception cref="CommandFailure">The id is missing.</exception>
    public static string RequireId(string? id)
    {
        if (!string.IsNullOrEmpty(id)) return id;
        throw CommandFailure.Of(
            "native-resource-missing", "Must supply a resource ID with -r/--resource", exitCode: NativeExit.Usage);
    }

    /// <summary>What the id means in the cluster: the resource, or all instances of that name.</summary>
    public IReadOnlyList<ClusterResource> Instances() => ResourceStatus.Find(State, Id);

    /// <summary>At least one instance. If no instance has the number in the id, all instances are meant.</summary>
    /// <exception cref="CommandFailure">The cluster leaves the resource out.</exception>
    public IReadOnlyList<ClusterResource> RequiredInstances()
    {
        var instances = Instances();
        if (instances.Count == 0) instances = ResourceStatus.Find(State, ResourceStatus.BaseId(Id));
        return instances.Count > 0 ? instances : throw LeftOut(Id);
    }

    /// <summary>The nodes where the resource is active, sorted by name, and whether it is promoted there.</summary>
    public IReadOnlyList<(string Node, bool IsPromoted)> Locations() => ResourceStatus.Locations(Instances());

    /// <summary>The failure for a resource that the configuration has and the cluster does not.</summary>
    internal static CommandFailure LeftOut(string id) => CommandFailure.Of(
        "native-resource-left-out",
        $"the cluster leaves '{id:resource}' out, because its configuration is not valid: "
        + $"crm_verify says what is wrong",
        exitCode: NativeExit.Configuration);

    private static CommandFailure NotFound(Report report)
    {
        var message = report.Message with { Text = report.Text + "\nError performing operation: No such object" };
        return new CommandFailure(report with { Message = message }, NativeExit.NoSuchObject);
    }
}
