using Mainstay.Databases.Core;
using Mainstay.Databases.Core.Keeping;
using Mainstay.Keeping.Core;

namespace Mainstay.Simulator.Databases;

/// <summary>A node with its copy of the database.</summary>
internal sealed class ModelHost
{
    public ModelHost(RecordRing.Member member, DatabaseWorld world)
    {
        Member = member;
        Name = $"n{member.Id}";
        Server = new ModelServer(this, world);
    }

    public string Name { get; }

    public RecordRing.Member Member { get; }

    public ModelServer Server { get; }

    /// <summary>Null between the death of a keeper and the next monitor.</summary>
    public ModelKeeper? Keeper { get; set; }

    public bool HasPower { get; set; }

    /// <summary>Whether its manager is a member of the cluster.</summary>
    public bool IsOnline { get; set; }

    public bool IsUnclean { get; set; }

    public bool IsInStandby { get; set; }

    public bool IsStarted { get; set; }

    public bool IsPromoted { get; set; }

    public bool HasFailed { get; set; }

    public KeeperReport? Report { get; set; }

    public CopyState Copy { get; set; } = CopyState.Missing;

    public bool IsHalfBuilt { get; set; }

    /// <summary>What the seal on its disk says.</summary>
    public int? StartsSinceRole { get; set; }

    public FailedPromotions? FailedPromotions { get; set; }

    public void StopInstance()
    {
        Keeper = null;
        Server.Kill();
        IsStarted = false;
        IsPromoted = false;
        HasFailed = false;
        Report = new KeeperReport(KeeperPhase.Stopped);
    }
}
