namespace Mainstay.Operations;

/// <summary>What a command does. The API decides by it what can be previewed, joined and rolled back.</summary>
public enum CommandEffect
{
    /// <summary>It changes nothing in the cluster. It may write a file that the user names.</summary>
    Reads,

    /// <summary>It runs a fence agent without fencing. A preview really runs it, so it needs its permission.</summary>
    TestsFenceDevice,

    /// <summary>It changes the configuration in one write, and does nothing else. It works on a draft too.</summary>
    EditsConfiguration,

    /// <summary>It is an edit on a draft or a file. In a running cluster, it stops the resources first.</summary>
    DeletesResources,

    /// <summary>It changes the configuration for as long as the running cluster needs to follow.</summary>
    MovesResources,

    /// <summary>It moves a resource with a constraint, which it then removes.</summary>
    MovesOneResource,

    /// <summary>It stops a resource and starts it again.</summary>
    RestartsResource,

    /// <summary>It makes the cluster forget failures.</summary>
    ClearsFailures,

    /// <summary>It fences a node.</summary>
    FencesNode,

    /// <summary>It tells the cluster that a node is down.</summary>
    ConfirmsFencing,

    /// <summary>It starts the cluster on nodes.</summary>
    StartsNodes,

    /// <summary>It stops the cluster on nodes.</summary>
    StopsNodes,

    /// <summary>It writes XML that it is given, or whole sections, into the configuration.</summary>
    ReplacesConfiguration,

    /// <summary>It asks the running cluster to do something else, which cannot be rolled back.</summary>
    ActsOnCluster,

    /// <summary>It changes files, services or devices of hosts.</summary>
    ChangesHosts,

    /// <summary>It adds, replaces or removes nodes of this cluster.</summary>
    ChangesNodeList,

    /// <summary>It runs a drill, which may fence any node.</summary>
    RunsDrill,

    /// <summary>It sets up a cluster. Its operands are those of the line <c>cluster</c> in an applied file.</summary>
    CreatesCluster,
}
