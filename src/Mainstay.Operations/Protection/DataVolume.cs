using Mainstay.Operations.Hosts;
using Mainstay.Operations.Volumes;
using Mainstay.Volumes.Core;
using Mainstay.Volumes.Core.Storage;

namespace Mainstay.Operations.Protection;

/// <summary>The volume that <c>protect</c> creates for a service.</summary>
/// <param name="Creation">Creates it.</param>
/// <param name="Planned">What it will be.</param>
/// <param name="HasChosenSize">Whether the command has derived the size from the data.</param>
internal sealed record DataVolume(VolumeCreation Creation, VolumePlan Planned, bool HasChosenSize)
{
    /// <summary>Checks the hosts. Returns null if the volume exists, and is what the wish describes.</summary>
    /// <param name="session">The caller.</param>
    /// <param name="wish">The wish, with the name of the volume.</param>
    /// <param name="present">The volume if it exists.</param>
    /// <param name="nodes">The node that has the data, and the other one.</param>
    /// <param name="folders">What has to fit.</param>
    /// <exception cref="CommandFailure">Something speaks against the volume.</exception>
    public static DataVolume? Plan(
        HostSession session, DataWish wish, VolumeFacts? present, IReadOnlyList<string> nodes, IReadOnlyList<FolderOnNode> folders)
    {
        if (present is not null && wish.RequestFor is null) return null;
        var request = wish.RequestFor?.Invoke(wish.Volume!) ?? new VolumeRequest(wish.Volume!);
        var choosesSize = request is { Bytes: null, Storage: not { Kind: BackingKind.Device } };
        if (choosesSize && present is null && folders.FirstOrDefault(folder => !folder.Survey.IsComplete) is { } large)
        {
            throw CommandFailure.Of("protect-data-uncounted", $"{large.Path:path} is too large to be measured in time: give --size");
        }

        if (choosesSize) request = request with { Bytes = present?.View().Bytes ?? DataPlan.GenerousBytes(folders) };
        var creation = new VolumeCreation(session, request with { Nodes = nodes, Source = nodes[0] });
        return creation.Plan() is { } plan ? new DataVolume(creation, plan, choosesSize) : null;
    }

    public IEnumerable<Message> Describe() => HasChosenSize
        ? Planned.Lines().Append(Message.Of(
            "protect-plan-size",
            $"{VolumeSize.Format(Planned.UsableBytes):size} lets the data double. --size chooses another size, and "
            + $"'mainstay volume resize' adds room later."))
        : Planned.Lines();
}
