namespace Mainstay.Operations.Takeover;

/// <summary>The files of a takeover on each node. No package owns its folders, so they outlive both stacks.</summary>
internal static class TakeoverFiles
{
    public const string Folder = "/var/lib/mainstay-takeover";
    public const string Record = Folder + "/record.json";
    public const string SavedCib = Folder + "/cib.xml";
    public const string Programs = Folder + "/bin";

    public const string RingConf = "/etc/corosync/corosync.conf";
    public const string RingKey = "/etc/corosync/authkey";
    public const string StagedConf = Folder + "/corosync.conf";
    public const string StagedKey = Folder + "/authkey";

    // The way back needs the files of Corosync 2 even if the administrator has deleted the takeover's folder.
    public const string KeptConf = "/etc/corosync/corosync.conf.corosync2";
    public const string KeptKey = "/etc/corosync/authkey.corosync2";

    public const string RunFolder = "/run/mainstay-takeover";
    public const string CommandLock = RunFolder + "/command.lock";
    public const string StepLock = RunFolder + "/step.lock";
    public const string Owner = RunFolder + "/owner";
    public const string BootMark = RunFolder + "/same-boot";
}
