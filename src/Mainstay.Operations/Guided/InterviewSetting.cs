using Mainstay.Scheduler;

namespace Mainstay.Operations.Guided;

/// <summary>With whom the interview for fence devices talks, and what the cluster has already.</summary>
/// <param name="Dialogue">Takes the questions.</param>
/// <param name="Contact">Asks the devices.</param>
/// <param name="Emit">Takes the reports.</param>
/// <param name="Ids">The ids in use. A new device must not inherit the settings of a disabled one.</param>
internal sealed record InterviewSetting(ISetupDialogue Dialogue, IDeviceContact Contact, Action<Report> Emit, IdPool Ids)
{
    /// <summary>The cluster's devices of the agent.</summary>
    public required IReadOnlyList<EnabledFenceDevice> Present { get; init; }

    /// <summary>The nodes of the cluster.</summary>
    public required IReadOnlyList<string> Members { get; init; }

    /// <summary>The time that a device gets unless it has its own.</summary>
    public required TimeSpan FencingTimeout { get; init; }

    /// <summary>The node that leaves for the new host, which takes its device but neither its plug nor its board; or null.</summary>
    public string? Replaced { get; init; }

    /// <summary>Whether the replaced node still runs, so that its plug or board cannot be that of the new host.</summary>
    public bool IsReplacedRunning { get; init; }
}
