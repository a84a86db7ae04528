using System.Xml.Linq;

namespace Mainstay.Scheduler;

/// <summary>Settings of a clone (spec/cib-model.md section 7.4).</summary>
[ChangedBy(Passes.Unpack)]
internal sealed class CloneSettings
{
    public int Max { get; set; }

    public int NodeMax { get; set; } = 1;

    public int PromotedMax { get; set; } = 1;

    public int PromotedNodeMax { get; set; } = 1;

    public int Min { get; set; }

    public bool Interleave { get; set; }

    /// <summary>Id of the cloned resource as configured, without instance number.</summary>
    public string ChildId { get; set; } = "";

    /// <summary>Configuration of the cloned resource, for further instances.</summary>
    public required XElement ChildConfig { get; init; }

    public int InstancesCreated { get; set; }

    /// <summary>True if the agent cannot have unique instances though they were asked for.</summary>
    public bool IsForcedAnonymous { get; set; }

    [ChangedBy(Passes.Assign)]
    public bool RolesStarted { get; set; }

    [ChangedBy(Passes.Assign)]
    public int PromotedCount { get; set; }
}
