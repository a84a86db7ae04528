using Mainstay.Volumes.Core.Keeping;

namespace Mainstay.Volumes.Keeping;

/// <summary>The record, the reports and the score of one volume, as the manager has them.</summary>
internal sealed class VolumeLink(string volume)
    : ManagerLink<VolumeRecord, VolumePeer>(volume, VolumeNames.Record(volume), VolumeNames.ReportAttribute(volume))
{
    /// <summary>The node attribute with which a node asks to be fenced.</summary>
    private const string Terminate = "terminate";

    /// <summary>A node that the cluster no longer has counts as down. Without an answer of the manager, nothing is known.</summary>
    public VolumePeer PeerOf(string node) => Record is null
        ? new VolumePeer(node, Peers.FirstOrDefault(peer => peer.Node == node)?.Report, IsDown: false)
        : Peers.FirstOrDefault(peer => peer.Node == node) ?? new VolumePeer(node, Report: null, IsDown: true);

    /// <summary>Returns whether the cluster has the report.</summary>
    public bool Publish(VolumeReport report) => Publish(ScoreOf(report), VolumeJson.Write(report));

    public bool RequestFencing(VolumeReport report) => Publish(ScoreOf(report), VolumeJson.Write(report), (Terminate, "true"));

    /// <summary>Tells the cluster that this node's copy is not in use.</summary>
    public void Withdraw() => Publish(score: null, VolumeJson.Write(new VolumeReport(KeeperPhase.Stopped)));

    /// <summary>Replaces the record that the last refresh has read.</summary>
    public void Write(VolumeRecord record) => WriteRecord(VolumeJson.Write(record));

    protected override VolumeRecord? ReadRecord(string? text) => VolumeJson.ReadRecord(text);

    protected override VolumePeer ReadPeer(string node, string? report, bool isDown) => new(node, VolumeJson.ReadReport(report), isDown);

    private static string ScoreOf(VolumeReport report) => report.Score?.ToString() ?? Never;
}
