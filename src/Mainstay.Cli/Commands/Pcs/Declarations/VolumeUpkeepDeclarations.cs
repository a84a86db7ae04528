using Mainstay.Cli.Commands.Pcs.Volumes;
using Mainstay.Cli.Tools.Declarations;
using static Mainstay.Cli.Commands.Pcs.Declarations.CommonOptions;
using static Mainstay.Cli.Tools.Declarations.CommandOption;

namespace Mainstay.Cli.Commands.Pcs.Declarations;

/// <summary>The commands for a volume that exists.</summary>
internal static class VolumeUpkeepDeclarations
{
    private static PcsCommand Switchover => new("volume switchover", "NAME [NODE]", VolumeUpkeepCommands.Switchover)
    {
        Summary = "Move a volume and its services to the other node, without losing a write",
        Permission = CommandPermission.Operate,
        Effect = CommandEffect.ActsOnCluster,
        Plan = VolumeUpkeepCommands.PlanSwitchover,
        Description = """
            The services stop, and start again on the other node. The command refuses unless both copies are complete and
            the constraints let all services follow. It leaves no constraint. With NODE, a repeated command does not move back.
            """,
        Examples = [new("volume switchover data node2")],
    };

    private static PcsCommand Resize => new("volume resize", "NAME --size SIZE|+SIZE [--yes]", VolumeUpkeepCommands.Resize)
    {
        Summary = "Grow a volume and its file system while it is in use",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ChangesHosts,
        Plan = PreviewPlans.UntilQuestion(VolumeUpkeepCommands.Resize),
        Description = """
            Needs two complete copies, and room on both nodes. A volume never shrinks. If it lies on devices, grow those
            first; it then takes all that the smaller one has. It cannot fail over until the new part is mirrored. If the
            command is interrupted, run it again with the same size.
            """,
        Options = [Valued("size", "SIZE|+SIZE", "The new size, such as 20G, or the increase, such as +5G."), Yes],
        Examples = [new("volume resize data --size +5G")],
    };

    private static PcsCommand Verify => new("volume verify", "NAME [--repair] [--yes]", VolumeUpkeepCommands.Verify)
    {
        Summary = "Compare the two copies block by block",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ActsOnCluster,
        Plan = VolumeUpkeepCommands.PlanVerify,
        Description = """
            Both nodes read the whole volume while it stays in use. The exit code is 1 if differences remain. A comparison
            cannot tell which copy is right, and a block that changes while it is written can differ harmlessly. The work goes
            on if the command is interrupted.
            """,
        Options = [Flag("repair", "Replace the blocks that differ with those of the primary, even if those are the damaged ones."), Yes],
        Examples = [new("volume verify data")],
    };

    private static PcsCommand Rebuild => new(
        "volume rebuild", "NAME NODE [--device DEVICE | --vg GROUP | --file-in FOLDER] [--discard] [--yes]", VolumeUpkeepCommands.Rebuild)
    {
        Summary = "Replace a disk, a held copy or a node with a fresh copy of the primary",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ChangesHosts,
        Plan = PreviewPlans.UntilQuestion(VolumeUpkeepCommands.Rebuild),
        Description = """
            The primary and its services keep running. If NODE has no copy yet, it takes the place of the node that is not the
            primary. Storage that is replaced stays as it is. Before a logical volume or a file is overwritten, its content is
            kept in a snapshot or a second file if there is room. If the command is interrupted, run it again.
            """,
        Options =
        [
            Valued("device", "DEVICE", "Put the copy on this empty disk or partition."),
            Valued("vg", "GROUP", "Put the copy into a logical volume in this volume group."),
            Valued("file-in", "FOLDER", "Put the copy into a file in this folder."),
            Valued("overwrite", "NODE:DEVICE", "Accept a device that has no signature, but is not blank."),
            Valued("link", "NODE=ADDRESS", "The address of NODE for replication, if the volume has a link of its own."),
            Flag("discard", "Go on although a held copy cannot be kept. The writes that only it has are lost."),
            Yes,
        ],
        Examples = [new("volume rebuild data node2 --device /dev/sdc")],
    };

    private static PcsCommand Inspect => new("volume inspect", "NAME NODE [--end]", VolumeUpkeepCommands.Inspect)
    {
        Summary = "Mount a held or waiting copy read-only, so that you can save files",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ChangesHosts,
        Plan = VolumeUpkeepCommands.PlanInspect,
        Description = """
            The files appear in `/run/mainstay-inspect/NAME` on NODE, and no byte of the copy changes. The journal is replayed
            in a snapshot. Without device-mapper that is impossible, and the files that were written last may be missing.
            """,
        Options = [Flag("end", "Unmount the copy.")],
        Examples = [new("volume inspect data node1")],
    };

    private static PcsCommand Promote => new("volume promote", "NAME NODE --accept-data-loss [--yes]", VolumeUpkeepCommands.Promote)
    {
        Summary = "Promote a copy that may lack writes",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ChangesHosts,
        Plan = PreviewPlans.UntilQuestion(VolumeUpkeepCommands.Promote),
        Description = """
            Use it only if the copy that the cluster waits for will not return. The writes that NODE lacks are lost to your
            services. If the other copy returns, it is held until you rebuild it. The command also gives a new record to a
            primary that has lost its own.
            """,
        Options =
        [
            Flag("accept-data-loss", "State that you accept the loss. The command needs this option."),
            Flag("force", "Go on although the other copy is newer, or other volumes and databases would then need this command too."),
            Yes,
        ],
        Examples = [new("volume promote data node2 --accept-data-loss")],
    };

    private static CommandOption LeavesOffline =>
        SkipOffline with { Description = "Leave out a node that does not answer. Its copy stays." };

    private static PcsCommand Release => new("volume release", "NAME [--yes]", VolumeUpkeepCommands.Release)
    {
        Summary = "Take a volume out of the cluster, and leave a plain file system",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ChangesHosts,
        Plan = PreviewPlans.UntilQuestion(VolumeUpkeepCommands.Release),
        Description = """
            Unmounts the volume, removes DRBD's signature from the primary's storage, and prints how to mount that. The other
            copy stays as it is. No resource or process may use the volume. If the command is interrupted, run it again.
            """,
        Options = [LeavesOffline, Yes],
        Examples = [new("volume release data")],
    };

    private static PcsCommand Delete => new("volume delete", "NAME [--confirm NAME]", VolumeUpkeepCommands.Delete)
    {
        Summary = "Delete a volume with all its data",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ChangesHosts,
        Plan = PreviewPlans.UntilQuestion(VolumeUpkeepCommands.Delete),
        Description = """
            Deletes the logical volumes and files of both copies. A device only loses the volume's signatures, so its blocks
            stay readable. Folders named `.before-mainstay` stay. No resource or process may use the volume. If the command is
            interrupted, run it again.
            """,
        Options = [Valued("confirm", "NAME", "The name once more, in place of the question."), LeavesOffline],
        Examples = [new("volume delete data --confirm data")],
    };

    /// <summary>The commands, in the order of the manual.</summary>
    public static PcsCommand[] All() => [Switchover, Resize, Verify, Rebuild, Inspect, Promote, Release, Delete];
}
