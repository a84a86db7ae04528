namespace Mainstay.Volumes.Core;

/// <summary>The names that the keepers and the tools share. They are stored, so they must never change.</summary>
public static class VolumeNames
{
    /// <summary>The type of the agent <c>ocf:mainstay:Volume</c>.</summary>
    public const string Agent = "Volume";

    /// <summary>The type of the agent that mounts a folder of a volume in its place.</summary>
    public const string FolderAgent = "VolumeFolder";

    /// <summary>A host's own notes, and by default its backing files. <c>cluster destroy</c> leaves this folder alone.</summary>
    public const string StateFolder = "/var/lib/mainstay-volumes";

    /// <summary>The durable record of a volume.</summary>
    public static string Record(string volume) => $"volume/{volume}";

    /// <summary>The private node attribute with a keeper's report.</summary>
    public static string ReportAttribute(string volume) => $"mainstay-volume-{volume}";

    /// <summary>Whether a node attribute has the report of some volume's keeper.</summary>
    public static bool IsReportAttribute(string? name) => name?.StartsWith(ReportAttribute(""), StringComparison.Ordinal) == true;

    /// <summary>The name of DRBD's resource, and of a logical volume.</summary>
    public static string OnHost(string volume) => $"mainstay-{volume}";

    /// <summary>The tag of the keeper's lines in the journal.</summary>
    public static string LogTag(string volume) => $"mainstay-volume-{volume}";

    /// <summary>Where the primary mounts a volume unless it is told otherwise.</summary>
    public static string UsualMount(string volume) => $"/mnt/mainstay/{volume}";
}
