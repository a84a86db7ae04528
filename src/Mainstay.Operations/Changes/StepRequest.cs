using System.Xml.Linq;
using Mainstay.Operations.Cluster;
using Mainstay.Operations.Databases;
using Mainstay.Operations.Local;
using Mainstay.Operations.Resources;

namespace Mainstay.Operations.Changes;

/// <summary>
/// What a command asks of the running cluster. The command's parser makes it. The command carries it out, a preview plays it
/// through, and a task follows its consequences, so none of them can understand the words differently.
/// </summary>
public abstract record StepRequest;

/// <summary>Forget failures or the history of resources.</summary>
/// <param name="Scope">What to forget.</param>
/// <param name="Wait">How long to wait for the cluster afterwards; null for not at all.</param>
public sealed record CleanupStep(CleanupScope Scope, TimeSpan? Wait) : StepRequest;

/// <summary>Restart a resource.</summary>
/// <param name="Resource">The resource.</param>
/// <param name="Node">The only node on which it restarts, or null.</param>
/// <param name="Wait">The limit for the stop, and again for the start.</param>
public sealed record RestartStep(string Resource, string? Node, TimeSpan Wait) : StepRequest;

/// <summary>Move a resource, and leave no constraint.</summary>
/// <param name="Resource">The resource.</param>
/// <param name="From">The node to leave, if no destination is named.</param>
/// <param name="To">The destination, or null for any other node.</param>
/// <param name="Wait">The limit for each wait.</param>
public sealed record MoveStep(string Resource, string? From, string? To, TimeSpan Wait) : StepRequest;

/// <summary>Start the cluster on nodes.</summary>
/// <param name="Nodes">The nodes.</param>
/// <param name="Wait">How long to wait until they have joined; null for not at all.</param>
public sealed record StartNodesStep(ChosenNodes Nodes, TimeSpan? Wait) : StepRequest;

/// <summary>Stop the cluster on nodes.</summary>
public sealed record StopNodesStep(ChosenNodes Nodes) : StepRequest;

/// <summary>Reset a node, or switch it off.</summary>
public sealed record FenceNodeStep(string Node, bool StaysOff) : StepRequest;

/// <summary>Take a person's word that a node is off.</summary>
public sealed record ConfirmOffStep(string Node) : StepRequest;

/// <summary>Make a host a node.</summary>
/// <param name="Node">The host.</param>
/// <param name="Replaced">The node whose place it takes, or null.</param>
/// <param name="StartsAtBoot">Whether the cluster is enabled there.</param>
/// <param name="Start">Its start, or null.</param>
public sealed record AddNodeStep(NewNode Node, string? Replaced, bool StartsAtBoot, StartNodesStep? Start) : StepRequest;

/// <summary>Take nodes out of the cluster.</summary>
public sealed record RemoveNodesStep(IReadOnlyList<string> Nodes) : StepRequest;

/// <summary>Turn a running server into a replicated database.</summary>
public sealed record CreateDatabaseStep(DatabaseRequest Request) : StepRequest;

/// <summary>Create a replicated volume.</summary>
public sealed record CreateVolumeStep(Volumes.VolumeRequest Request) : StepRequest;

/// <summary>Move the primary of a database to a node, or else to the best standby.</summary>
public sealed record SwitchDatabaseStep(string Database, string? Node) : StepRequest;

/// <summary>Edit the configuration.</summary>
public sealed record EditStep(Action<DraftCib> Edit) : StepRequest;

/// <summary>Use another configuration until the cluster has followed it, and then return to the present one.</summary>
public sealed record InterimConfigurationStep(XDocument Cib) : StepRequest;

/// <summary>Do work in several stages, between which the cluster comes to rest.</summary>
public abstract record StagedStep : StepRequest
{
    /// <summary>Plays the stages through, and returns the CIB after the last one.</summary>
    internal abstract XDocument Play(PlannedFuture future, XDocument present);
}

/// <summary>Do work of which the scheduler can play through only a part, or nothing.</summary>
public sealed record UnpredictedStep(StepRequest? KnownPart = null) : StepRequest;

/// <summary>All nodes, the named ones, or else this host.</summary>
public sealed record ChosenNodes(IReadOnlyList<string> Named, bool IsAll)
{
    /// <summary>Their names, given those of all nodes. Without a name, the choice means the node of the context.</summary>
    public IEnumerable<string> Among(IEnumerable<string> all, OperationContext context)
    {
        if (IsAll) return all;
        return Named.Count > 0 ? Named : [Local.LocalNode.OfDaemons(context)];
    }
}
