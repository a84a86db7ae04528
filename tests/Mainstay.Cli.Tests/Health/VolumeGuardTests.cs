using System.Xml.Linq;
using Mainstay.Api;
using Mainstay.Operations.Protection;
using Mainstay.Operations.Volumes;
using Mainstay.Operations.Volumes.Upkeep;
using Mainstay.Volumes.Core;
using Mainstay.Volumes.Core.Hosting;
using static Mainstay.Cli.Tests.Health.SampleVolume;

namespace Mainstay.Cli.Tests.Health;

/// <summary>What keeps an administrator from choosing old data by mistake.</summary>
public sealed class VolumeGuardTests
{
    private static VolumeReport Newer => Stale with { Generation = new("B0", "A0", []) };

    [Fact]
    public void The_way_out_names_the_newer_copy_and_then_the_better_disk()
    {
        var grown = Facts(record: null, Stale with { Disk = DiskState.UpToDate }, Newer);
        var equal = Facts(record: null, Stale with { Disk = DiskState.Outdated }, Stale);

        Assert.All([grown, equal], facts => Assert.Contains("promote data n2", facts.View().Verdict.Text, StringComparison.Ordinal));
        Assert.Equal([false, true], grown.View().Copies.Select(copy => copy.CanBeForced));
        Assert.Equal("volume-promotes-older", UpkeepRules.Superseded(grown, "n1")?.Code);
        Assert.Null(UpkeepRules.Superseded(grown, "n2"));
        Assert.Null(UpkeepRules.Superseded(equal, "n1"));
    }

    [Fact]
    public void A_peer_that_is_unusable_or_has_parted_is_not_newer()
    {
        Assert.Null(UpkeepRules.Superseded(Facts(record: null, Stale, Newer with { Disk = DiskState.Inconsistent }), "n1"));
        Assert.Null(UpkeepRules.Superseded(Facts(record: null, Stale with { Generation = new("C0", "A0", []) }, Newer), "n1"));
    }

    [Fact]
    public void A_parameter_that_names_other_storage_degrades_the_volume_unless_a_rebuild_is_under_way()
    {
        var moved = Secondary with { Backing = new(BackingKind.Device, "/dev/sdc") };
        var facts = Facts(Mirrored, Primary with { Backing = Settings.First.Backing }, moved);

        Assert.Equal(DatabaseCondition.Degraded, facts.View().Condition);
        Assert.Contains("resource update data disk2=device:/dev/sdc", facts.View().Verdict.Text, StringComparison.Ordinal);
        Assert.Throws<CommandFailure>(() => UpkeepRules.RequireKnownStorage(facts));
        Assert.Null(Facts(Mirrored.Rebuild(Settings.Second), Primary, moved).Misplacement());
    }

    [Theory]
    [InlineData("folder", true, "volume-folder-taken-away")]
    [InlineData("folder", false, null)]
    [InlineData("share", true, null)]
    [InlineData("web", true, null)]
    [InlineData("data-clone", true, "volume-data-stranded")]
    public void A_removal_that_strands_data_is_reported(string id, bool hasMoved, string? code)
    {
        var before = Cluster(Whole).Cib;
        var after = new XDocument(new XElement(before));
        after.Descendants("resources").Descendants().Single(element => (string?)element.Attribute("id") == id).Remove();

        var reports = StrandedData.Find(new XDocument(new XElement(before)), after, _ => hasMoved);

        Assert.Equal(code, reports.SingleOrDefault()?.Code);
    }

    [Fact]
    public void A_moved_folder_without_a_member_is_a_finding()
    {
        var report = Cluster(Facts(Mirrored with { Folders = [Folder, "/srv/lost"] }, Primary, Secondary)).Check();

        Assert.Equal("/srv/lost", Assert.Single(report.Findings, finding => finding.Code == "volume-folder-unmounted").Subject);
    }

    [Theory]
    [InlineData(0, null)]
    [InlineData(1, "protect-data-returned")]
    public void Old_data_is_not_mounted_over_files(int files, string? code) =>
        Assert.Equal(code, FolderChecks.OfReturn(new(Folder, "n1", new FolderSurvey(Folder) { Files = files }), Whole.Volume)?.Code);

    [Fact]
    public void A_service_that_may_not_follow_to_a_new_node_earns_the_command()
    {
        var cluster = Cluster(Whole);
        cluster.Find("web").ReplaceWith(XElement.Parse("<primitive id='web' class='systemd' type='web'/>"));
        cluster.Constrain("""
            <rsc_location id="share-on-its-nodes" rsc="share" resource-discovery="never"><rule id="r" score="-INFINITY">
              <expression id="a" attribute="#uname" operation="ne" value="n1"/>
              <expression id="b" attribute="#uname" operation="ne" value="old"/>
            </rule></rsc_location>
            """);
        var cib = new XDocument(new XElement(cluster.Cib));

        var warning = Assert.Single(VolumeRebuild.Limits(cib, "data", "n2"));

        Assert.Contains("mainstay protect web --nodes n1,n2", warning.Text, StringComparison.Ordinal);
        Assert.Empty(VolumeRebuild.Limits(cib, "data", "n1"));
    }
}
