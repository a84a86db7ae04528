namespace Mainstay.Cli.Commands.Pcs.Stonith;

/// <summary><c>stonith ...</c> (spec/cli-pcs.md section 7).</summary>
internal static class StonithCommands
{
    /// <summary><c>stonith update-scsi-devices</c>.</summary>
    public static int UpdateScsiDevices(PcsSession session, IReadOnlyList<string> args) =>
        throw CommandFailure.Of(
            "scsi-update-unsupported",
            "not supported: 'stonith update ID devices=...' changes the disks, and restarts the resources that "
            + "need unfencing");
}
