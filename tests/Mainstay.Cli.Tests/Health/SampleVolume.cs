using System.Xml.Linq;
using Mainstay.Client;
using Mainstay.Keeping.Core;
using Mainstay.Operations.Volumes;
using Mainstay.Volumes.Core;

namespace Mainstay.Cli.Tests.Health;

/// <summary>The volume "data", whose primary n1 mirrors to n2. Tests give it defects.</summary>
internal static class SampleVolume
{
    public const string Folder = "/srv/share";

    public static VolumeSettings Settings { get; } = new(
        "6f1b0c1e-5d52-4f0a-9a55-0123456789ab",
        new("n1", new(BackingKind.VolumeGroup, "vg0"), "192.0.2.1"),
        new("n2", new(BackingKind.Device, "/dev/sdb"), "192.0.2.2"),
        Minor: 100,
        Port: 7800,
        "ext4",
        "/mnt/mainstay/data");

    public static VolumeRecord Mirrored { get; } = new(VolumeRecord.CurrentFormat, Settings.Id, VolumeMode.Mirrored, "n1")
    {
        Primary = "n1",
        Listed = [new("n1", "a"), new("n2", "b")],
        IsFormatted = true,
        Folders = [Folder],
    };

    public static VolumeRecord Alone { get; } = Mirrored with { Mode = VolumeMode.Alone, Listed = [new("n1", "a")] };

    public static VolumeReport Primary { get; } = new(KeeperPhase.Primary)
    {
        Score = KeeperScores.Promoted,
        Token = "a",
        IsPrimary = true,
        Disk = DiskState.UpToDate,
        PeerDisk = DiskState.UpToDate,
        Generation = new("A0", null, []),
        Bytes = 10L << 30,
    };

    public static VolumeReport Secondary { get; } =
        Primary with { Phase = KeeperPhase.Following, Score = KeeperScores.CaughtUp, Token = "b", IsPrimary = false };

    public static VolumeReport LonePrimary { get; } = Primary with { PeerDisk = DiskState.Unknown };

    public static VolumeReport Stale { get; } =
        Secondary with { Phase = KeeperPhase.Waiting, Score = null, Disk = DiskState.Consistent, PeerDisk = DiskState.Unknown };

    public static VolumeFacts Whole => Facts(Mirrored, Primary, Secondary);

    /// <summary>A node without a report is offline.</summary>
    public static VolumeFacts Facts(VolumeRecord? record, VolumeReport? first, VolumeReport? second) => new(
        new ConfiguredVolume("data", "data-clone", Settings, []),
        [new("n1", first is not null, first), new("n2", second is not null, second)],
        new DurableRecord(1, record is null ? null : VolumeJson.Write(record), IsCurrent: true));

    /// <summary>Two nodes with the volume, and the group "share" of a folder and "web". The status follows the reports.</summary>
    public static SampleCluster Cluster(VolumeFacts facts)
    {
        var cluster = new SampleCluster(size: 2);
        var web = cluster.Find("web");
        web.ReplaceWith(
            XElement.Parse("""
                <clone id="data-clone">
                  <meta_attributes id="data-meta"><nvpair id="data-promotable" name="promotable" value="true"/></meta_attributes>
                  <primitive id="data" class="ocf" provider="mainstay" type="Volume">
                    <instance_attributes id="data-set"/>
                    <operations>
                      <op id="data-primary" name="monitor" interval="10s" role="Promoted"/>
                      <op id="data-secondary" name="monitor" interval="20s" role="Unpromoted"/>
                    </operations>
                  </primitive>
                </clone>
                """),
            XElement.Parse($"""
                <group id="share">
                  <primitive id="folder" class="ocf" provider="mainstay" type="VolumeFolder">
                    <instance_attributes id="folder-set"/>
                    <operations><op id="folder-monitor" name="monitor" interval="10s"/></operations>
                  </primitive>
                  {web}
                </group>
                """));
        foreach (var (name, value) in VolumeParameters.Write(Settings)) cluster.Set("data-set", name, value);
        cluster.Set("folder-set", "volume", "data");
        cluster.Set("folder-set", "directory", Folder);
        cluster.Constrain("<rsc_colocation id='with' rsc='share' with-rsc='data-clone' with-rsc-role='Promoted' score='INFINITY'/>");
        cluster.Constrain("<rsc_order id='after' first='data-clone' first-action='promote' then='share' then-action='start'/>");
        if (facts.Primary is null) cluster.Cib.Descendants("lrm_resource").Remove();
        foreach (var node in facts.Nodes) AddStatus(cluster, node);
        cluster.Volumes.Add(facts with { Volume = ConfiguredVolume.AllIn(cluster.Cib.Descendants("resources").Single()).Single() });
        return cluster;
    }

    private static void AddStatus(SampleCluster cluster, VolumeNode node)
    {
        if (node.Report is not { } report)
        {
            cluster.Lose(node.Name, isFenced: true);
            return;
        }

        if (report.Score is { } score) cluster.Set($"{node.Name}-set", "master-data", $"{score}");
        var history = cluster.Cib.Descendants("lrm").Single(lrm => (string?)lrm.Attribute("id") == node.Name).Element("lrm_resources")!;
        history.Add(node.IsServing ? History("data", "Volume", "promote", 10_000, 8) : History("data", "Volume", "start", 20_000, 0));
        if (node.IsServing) history.Add(History("folder", "VolumeFolder", "start", 10_000, 0));
        cluster.Change(node.Name, host => host with
        {
            Digests = new Dictionary<string, string?>(host.Digests) { ["ocf:mainstay:Volume"] = "d", ["ocf:mainstay:VolumeFolder"] = "e" },
        });
    }

    private static XElement History(string id, string type, string operation, int interval, int result) => XElement.Parse($"""
        <lrm_resource id="{id}" class="ocf" provider="mainstay" type="{type}">
          <lrm_rsc_op id="{id}_last_0" operation_key="{id}_{operation}_0" operation="{operation}" call-id="5" interval="0"
                      rc-code="0" op-status="0" transition-key="1:1:0:aaaaaaaa-aaaa-aaaa-aaaa-aaaaaaaaaaaa"
                      transition-magic="0:0;1:1:0:aaaaaaaa-aaaa-aaaa-aaaa-aaaaaaaaaaaa"/>
          <lrm_rsc_op id="{id}_monitor_{interval}" operation_key="{id}_monitor_{interval}" operation="monitor" call-id="99"
                      interval="{interval}" rc-code="{result}" op-status="0"
                      transition-key="2:1:{result}:aaaaaaaa-aaaa-aaaa-aaaa-aaaaaaaaaaaa"
                      transition-magic="0:{result};2:1:{result}:aaaaaaaa-aaaa-aaaa-aaaa-aaaaaaaaaaaa"/>
        </lrm_resource>
        """);
}
