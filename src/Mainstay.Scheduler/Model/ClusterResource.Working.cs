using System.Xml.Linq;

namespace Mainstay.Scheduler;

/// <content>What the passes of the scheduler keep per resource.</content>
public sealed partial class ClusterResource
{
    private NodeMask _probed;

    internal int Index { get; }

    /// <summary>The effective configuration: templates expanded; shared between instances of a clone.</summary>
    internal XElement Config { get; }

    internal ResourceSettings Settings { get; } = new();

    internal ResourceConstraints Constraints { get; } = new();

    internal ResourcePlacement Placement { get; } = new();

    internal ResourceTransition Transition { get; } = new();

    [ChangedBy(Passes.Unpack | Passes.Constraints | Passes.Assign | Passes.Actions)]
    internal List<ClusterResource> ChildList { get; set; } = [];

    /// <summary>Shared by everything below one top-level resource.</summary>
    internal Family Family { get; set; } = new();

    /// <summary>How the resource appears in the graph, once that is final.</summary>
    [ChangedBy(Passes.Graph)]
    internal GraphResource? GraphDescription { get; set; }

    [ChangedBy(Passes.Unpack | Passes.Assign | Passes.Actions)]
    internal int Priority { get; set; }

    internal bool IsRemoteConnection { get; set; }

    [ChangedBy(Passes.Unpack | Passes.Constraints)]
    internal bool HasExclusiveProbes { get; set; }

    [ChangedBy(Passes.Unpack | Passes.Actions)]
    internal bool StopIfFailed { get; set; }

    [ChangedBy(Passes.Unpack | Passes.Actions)]
    internal bool IsStartPending { get; set; }

    internal bool IsRemovedLaunched { get; set; }

    /// <summary>Name under which history was found if it differs from <see cref="Id"/>.</summary>
    internal string? HistoryId { get; set; }

    /// <summary>Instance number of a clone instance, -1 otherwise.</summary>
    internal int InstanceNumber { get; set; } = -1;

    internal List<ClusterNode> Active { get; } = [];

    /// <summary>Nodes that recorded whether the resource is active there.</summary>
    internal ref NodeMask Probed => ref _probed;

    [ChangedBy(Passes.Unpack | Passes.Actions)]
    internal ClusterNode? MigrationSource { get; set; }

    [ChangedBy(Passes.Unpack | Passes.Actions)]
    internal ClusterNode? MigrationTarget { get; set; }

    /// <summary>Sources of dangling migrations, newest first.</summary>
    internal List<ClusterNode> DanglingSources { get; } = [];

    [ChangedBy(Passes.Unpack | Passes.Constraints)]
    internal long LockTime { get; set; }

    [ChangedBy(Passes.Unpack | Passes.Constraints | Passes.Assign | Passes.Actions)]
    internal NodeTable Table { get; set; } = new(0);

    internal ClusterResource? Launcher { get; set; }

    internal List<ClusterResource> Launched { get; } = [];

    /// <summary>For a remote connection: the node it connects.</summary>
    internal ClusterNode? RemoteNode { get; set; }

    /// <summary>Name of the guest node the resource launches.</summary>
    internal string? RemoteTarget => Meta["remote-node"];

    internal CloneSettings? Clone { get; set; }

    internal BundleSettings? Bundle { get; set; }

    internal BundleReplica? Replica { get; set; }

    internal bool IsPrimitive => Variant == ResourceVariant.Primitive;

    internal bool IsGroup => Variant == ResourceVariant.Group;

    internal bool IsClone => Variant == ResourceVariant.Clone;

    internal bool IsBundle => Variant == ResourceVariant.Bundle;

    internal bool IsCloneOrBundle => Variant >= ResourceVariant.Clone;

    internal bool IsActiveAnywhere => Active.Count > 0;

    /// <summary>True for everything inside a bundle: containers, addresses, connections, the inner clone and its instances.</summary>
    internal bool IsInBundle => Parent is { IsBundle: true } || (Parent?.IsInBundle ?? false);

    /// <summary>True for the resource that runs inside a bundle's containers.</summary>
    internal bool IsBundled => FindAncestorClone() is { Parent.IsBundle: true };

    /// <summary>The outermost ancestor below a bundle (spec/scheduler-placement.md section 0).</summary>
    internal ClusterResource Top
    {
        get
        {
            var top = this;
            while (top.Parent is { IsBundle: false } parent) top = parent;
            return top;
        }
    }

    /// <summary>The outermost ancestor, crossing into bundles.</summary>
    internal ClusterResource FullTop
    {
        get
        {
            var top = this;
            while (top.Parent is { } parent) top = parent;
            return top;
        }
    }

    /// <summary>Resource that failures and bans concern: the whole clone for anonymous instances.</summary>
    internal ClusterResource BanTarget => IsUnique ? this : Top;

    internal bool IsAncestorOf(ClusterResource other)
    {
        for (var r = other.Parent; r is not null; r = r.Parent)
        {
            if (r == this) return true;
        }

        return false;
    }

    /// <summary>Id without instance number.</summary>
    internal string BaseName => field ??= WithoutInstanceNumber(Id);

    /// <summary>Name to look up history and node attributes by.</summary>
    internal string HistoryName => HistoryId ?? Id;

    internal static string WithoutInstanceNumber(string id)
    {
        int end = id.Length;
        while (end > 0 && char.IsAsciiDigit(id[end - 1])) end--;
        return end < id.Length && end > 1 && id[end - 1] == ':' ? id[..(end - 1)] : id;
    }

    internal ClusterResource? FindAncestorClone()
    {
        for (var r = this; r is not null; r = r.Parent)
        {
            if (r.IsClone) return r;
        }

        return null;
    }

    /// <summary>The resource and everything below it, parents first.</summary>
    internal IEnumerable<ClusterResource> SelfAndDescendants()
    {
        var stack = new Stack<ClusterResource>();
        stack.Push(this);
        while (stack.TryPop(out var resource))
        {
            yield return resource;
            for (int i = resource.ChildList.Count - 1; i >= 0; i--) stack.Push(resource.ChildList[i]);
        }
    }

    internal IEnumerable<ClusterResource> Primitives()
    {
        if (IsPrimitive) return [this];
        return IsGroup ? ChildList : SelfAndDescendants().Where(r => r.IsPrimitive);
    }
}
