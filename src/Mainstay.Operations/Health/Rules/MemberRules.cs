using Mainstay.Api;
using Mainstay.Operations.Hosts;
using Mainstay.Operations.Local;
using static Mainstay.Api.HealthSeverity;

namespace Mainstay.Operations.Health.Rules;

/// <summary>The rules that need no running manager. <c>doctor</c> therefore applies them to stopped members too.</summary>
internal static class MemberRules
{
    /// <summary>The command of the findings whose cause <c>doctor</c> shows.</summary>
    public const string Doctor = "mainstay doctor";

    public static IEnumerable<HealthFinding> OfClock(string node, long skewMs)
    {
        if (skewMs <= Checkup.SkewMaxSeconds * 1000) yield break;
        var summary = Message.Of(
            "health-clock-differs", $"The clock of {node:node} differs from this node's by {skewMs / 1000:seconds} s.");
        yield return new HealthFinding("clock-differs", Warning, HealthArea.Clock, summary)
        {
            Node = node,
            Command = "timedatectl set-ntp true",
        };
    }

    public static IEnumerable<HealthFinding> OfCertificate(string node, Message? problem)
    {
        if (problem is null) yield break;
        var summary = Message.Of("host-problem", $"{node:host}: {problem:problem}");
        yield return new HealthFinding("certificate-problem", Warning, HealthArea.Certificate, summary)
        {
            Node = node,
            Command = "mainstay pcsd certkey CERTIFICATE KEY --force",
        };
    }

    public static IEnumerable<HealthFinding> OfStorage(string node, string? error, string folders)
    {
        if (error is null) yield break;
        var summary = Message.Of("health-storage-fails", $"{node:node} cannot store the configuration: {error:reason}");
        yield return new HealthFinding("storage-fails", Critical, HealthArea.Disk, summary)
        {
            Node = node,
            Command = DiskFailure.CommandFor(error, folders),
        };
    }

    /// <summary>Judges the nodes, which are grouped by their versions.</summary>
    public static IEnumerable<HealthFinding> OfVersions(List<IGrouping<string?, string>> versions)
    {
        if (versions.Count <= 1) yield break;
        var summary = Message.Of("health-version-differs", "The nodes have different versions of Mainstay.");
        yield return new HealthFinding("version-differs", Warning, HealthArea.Version, summary)
        {
            Evidence = versions.ConvertAll(nodes => Message.Of(
                "health-version", $"Version {nodes.Key:version} is on {Message.Join(ListStyle.And, nodes):nodes}.")),
            Command = "mainstay cluster rolling run COMMAND",
        };
    }

    public static HealthFinding RingUnknown(Message cause) =>
        new("ring-unknown", Unknown, HealthArea.Link, Message.Of("health-ring-unknown", "The votes and the links could not be checked."))
        {
            Evidence = [cause],
            Command = "mainstay ring status",
        };

    public static HealthFinding RingFilesDiffer(Message summary) =>
        new("ring-files-differ", Warning, HealthArea.Configuration, summary) { Command = Doctor };

    public static HealthFinding DeviceVoteMissing(IReadOnlyList<string> nodes) =>
        new("device-vote-missing", Warning, HealthArea.QuorumDevice, ProblemMessages.DescribeMissingVote(nodes))
        {
            Command = "mainstay quorum device status",
        };
}
