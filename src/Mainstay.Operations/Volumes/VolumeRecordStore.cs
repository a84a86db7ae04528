using Mainstay.Operations.Keepers;
using Mainstay.Volumes.Core;

namespace Mainstay.Operations.Volumes;

/// <summary>The record of a volume.</summary>
internal sealed class VolumeRecordStore(OperationContext context, string volume)
    : KeeperRecordStore<VolumeRecord>(context, VolumeNames.Record(volume), VolumeJson.ReadRecord, VolumeJson.Write)
{
    protected override CommandFailure Unavailable() => CommandFailure.Of(
        "volume-record-unavailable",
        "too few nodes can store the volume's record: start all nodes, and upgrade those of an earlier release");
}
