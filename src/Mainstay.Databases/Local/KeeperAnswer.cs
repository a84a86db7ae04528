namespace Mainstay.Databases.Local;

/// <summary>The state of a keeper after a cycle that began after the question.</summary>
/// <param name="Report">Its report.</param>
/// <param name="IsPublished">Whether the cluster has that report.</param>
/// <param name="MayAcceptWrites">Whether its server still has to be demoted.</param>
internal sealed record KeeperAnswer(KeeperReport Report, bool IsPublished, bool MayAcceptWrites)
{
    /// <summary>What the keeper was started with; null for a keeper of 0.4.0.</summary>
    public KeeperOrigin? Origin { get; init; }
}
