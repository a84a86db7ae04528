using Mainstay.Lab.Tests.Harness;

namespace Mainstay.Lab.Tests.Tutorials;

/// <summary>Types the tutorials from their pages, and compares the output that they show with the real one.</summary>
[LabLoad(isBusy: true, IsHeavy = true)]
public sealed class TutorialTests
{
    /// <summary>CI has time for the first tutorial only. <c>eng/acceptance.sh</c> names the others in MAINSTAY_TUTORIALS.</summary>
    public static TheoryData<string> Names =>
        [.. (Environment.GetEnvironmentVariable("MAINSTAY_TUTORIALS") ?? "first-cluster").Split(' ')];

    [Theory]
    [MemberData(nameof(Names))]
    public Task A_tutorial_works_as_its_page_shows(string name)
    {
        LabCluster.SkipWhereImpossible("ssh", "curl", "certutil", "fence_apc", "apache2", "pg_ctlcluster");
        return TutorialHosts.FollowAsync($"tutorials/{name}.md");
    }
}
