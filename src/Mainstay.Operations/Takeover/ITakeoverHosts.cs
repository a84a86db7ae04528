namespace Mainstay.Operations.Takeover;

/// <summary>
/// What a takeover does to hosts. Every change can be repeated. A call that fails throws <see cref="CommandFailure"/>.
/// </summary>
public interface ITakeoverHosts
{
    /// <summary>The nodes of the ring, except those that are left out.</summary>
    IReadOnlyList<string> Nodes { get; }

    /// <summary>Takes a node out of <see cref="Nodes"/>. No host is changed.</summary>
    void LeaveOut(string node);

    /// <summary>Lets a node's ring have quorum although it has not seen all nodes since its start.</summary>
    void CancelWaitForAll(string node);

    /// <summary>Tells the managers that a node is powered off.</summary>
    void ConfirmOff(string node);

    /// <summary>Lets a moment pass before the next look at the cluster.</summary>
    void Pause();

    /// <summary>Keeps other takeover commands off all nodes, and waits for what an interrupted one has begun.</summary>
    IDisposable Claim();

    /// <summary>Whether a takeover command is at work on a node.</summary>
    bool IsClaimed(string node);

    /// <summary>A node's copy of the record, or null.</summary>
    TakeoverRecord? ReadRecord(string node);

    /// <summary>Replaces a node's copy of the record, so that it survives a power cut.</summary>
    void WriteRecord(string node, TakeoverRecord record);

    /// <summary>Finds what would not work on a node, and leaves the node as it is.</summary>
    IReadOnlyList<TakeoverFinding> Inspect(string node, ClusterStack target, TakeoverCib? cib, RingPlan ring);

    /// <summary>Asks a node's running ring daemon, and reads its files.</summary>
    RunningRing ReadRunningRing(string node, ClusterStack target);

    /// <summary>Keeps a copy of the files of Corosync 2, and stores Mainstay's corosync.conf and its new key, if any.</summary>
    void PrepareConversion(string node, string conf, byte[]? key);

    /// <summary>Keeps a copy of Mainstay's ring files before a return to Corosync 2.</summary>
    void PrepareReturn(string node);

    /// <summary>Puts the prepared ring files of a stack into force.</summary>
    void ExchangeRingFiles(string node, ClusterStack target);

    /// <summary>Whether sbd or DLM runs, which answer the loss of the ring with a reset.</summary>
    bool DependsOnRing(string node);

    /// <summary>Stops the ring daemon and the quorum device of either stack. The other stack no longer starts at boot.</summary>
    void StopRing(string node, ClusterStack target);

    /// <summary>Starts the node agents, introduces the nodes to each other, and makes sure that each reaches all.</summary>
    void IntroduceNodes();

    /// <summary>Whether the journal files the lines of Mainstay's manager under Pacemaker's name.</summary>
    bool LogsAsPacemaker(string node);

    /// <summary>Reads how the daemons start that the target replaces.</summary>
    NodeStartup ReadStartup(string node, ClusterStack target);

    /// <summary>Makes the target's daemons start in the same way.</summary>
    void RestoreStartup(NodeStartup node, ClusterStack target);

    /// <summary>Brings the packages to a node without installing them.</summary>
    void Fetch(string node, ClusterStack target);

    /// <summary>Whether the packages of a stack are completely installed.</summary>
    bool IsInstalled(string node, ClusterStack stack);

    /// <summary>Stops the other stack's ring and installs the target.</summary>
    void Install(string node, ClusterStack target);

    /// <summary>Leaves a mark that the next boot removes.</summary>
    void MarkBoot(string node);

    /// <summary>Whether that mark is gone.</summary>
    bool HasRebooted(string node);

    /// <summary>Keeps the managers of both stacks from starting, also after a reboot.</summary>
    void BlockManagers(string node);

    /// <summary>Whether a manager of either stack runs.</summary>
    bool RunsManager(string node);

    /// <summary>Stops the manager of either stack.</summary>
    void StopManager(string node);

    /// <summary>Moves away what the target's manager has stored at an earlier time.</summary>
    void SetStateAside(string node, ClusterStack target);

    /// <summary>Lifts the block and starts the manager.</summary>
    void StartManager(string node, ClusterStack target);

    /// <summary>Starts the ring daemon, and the quorum device if there is one.</summary>
    void StartRing(string node, ClusterStack target);

    /// <summary>What a node's ring daemon sees; null if none answers.</summary>
    RingSight? ReadRing(string node);

    /// <summary>The CIB of a node's manager.</summary>
    TakeoverCib ReadCib(string node);

    /// <summary>Sets <c>maintenance-mode</c>; null deletes it.</summary>
    void SetMaintenanceMode(string? value);

    /// <summary>Waits until the cluster has nothing left to do.</summary>
    void WaitUntilIdle();

    /// <summary>Sets transient attributes of a node.</summary>
    void SetAttributes(string node, IReadOnlyDictionary<string, string> attributes);

    /// <summary>Gives the running cluster the configuration and the tickets of a CIB.</summary>
    void Load(TakeoverCib cib);

    /// <summary>What the installed scheduler would do to services and nodes in a CIB.</summary>
    IReadOnlyList<string> Simulate(TakeoverCib cib);
}
