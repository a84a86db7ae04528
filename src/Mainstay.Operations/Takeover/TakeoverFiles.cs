namespace Mainstay.Operations.Takeover;

/// <summary>The files of a takeover on each node. No package owns them, so they outlive both stacks.</summary>
internal static class TakeoverFiles
{
    public const string Folder = "/var/lib/mainstay-takeover";
    public const string Record = Folder + "/record.json";
    public const string SavedCib = Folder + "/cib.xml";
    public const string Programs = Folder + "/bin";

    public const string RunFolder = "/run/mainstay-takeover";
    public const string CommandLock = RunFolder + "/command.lock";
    public const string StepLock = RunFolder + "/step.lock";
    public const string Owner = RunFolder + "/owner";
    public const string BootMark = RunFolder + "/same-boot";
}
