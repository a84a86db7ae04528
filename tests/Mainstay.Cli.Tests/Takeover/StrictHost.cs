using Mainstay.Operations.Takeover;

namespace Mainstay.Cli.Tests.Takeover;

/// <summary>One host of <see cref="StrictHosts"/>.</summary>
internal sealed class StrictHost(string name, ClusterStack stack)
{
    public string Name => name;

    /// <summary>Null in the middle of an installation.</summary>
    public ClusterStack? Installed { get; set; } = stack;

    public HashSet<ClusterStack> Fetched { get; } = [];

    /// <summary>The stacks that would start with a configuration from the disk.</summary>
    public HashSet<ClusterStack> Stored { get; } = [ClusterStack.Pacemaker, ClusterStack.Mainstay];

    public Dictionary<string, string> Attributes { get; } = new(StringComparer.Ordinal) { ["pingd"] = name };

    public bool RunsManager { get; set; } = true;

    /// <summary>The stacks whose manager cannot start here.</summary>
    public HashSet<ClusterStack> Unstartable { get; } = [];

    /// <summary>The stack whose manager runs here, but does not answer.</summary>
    public ClusterStack? Silent { get; set; }

    public bool IsClaimed { get; set; }

    public bool RunsRing { get; set; } = true;

    /// <summary>The files in /etc/corosync.</summary>
    public RingFiles Files { get; set; } = new(RingFiles.OfCorosync3, RingFiles.UsualKey);

    /// <summary>The files with which the ring daemon has started.</summary>
    public RingFiles Loaded { get; set; } = new(RingFiles.OfCorosync3, RingFiles.UsualKey);

    /// <summary>The files that were laid aside for each stack.</summary>
    public Dictionary<ClusterStack, RingFiles> Prepared { get; } = [];

    public bool IsKeyNewer { get; set; }

    public bool RunsSbd { get; set; }

    public bool RunsService { get; set; } = true;

    public bool IsEnabled { get; set; } = true;

    public bool IsBlocked { get; set; }

    public bool IsMarked { get; set; }

    public bool IsDown { get; set; }

    /// <summary>Whether the host runs but its remote shell does not answer.</summary>
    public bool IsMute { get; set; }

    /// <summary>Whether a login script prints into the answers of the remote shell.</summary>
    public bool IsNoisy { get; set; }

    public bool IsLeftOut { get; set; }

    public bool IsConfirmedOff { get; set; }

    public string? Record { get; set; }
}
