using Mainstay.Volumes.Core;
using Mainstay.Volumes.Core.Storage;

namespace Mainstay.Operations.Volumes.Upkeep;

/// <summary>What a rebuild is about to do.</summary>
/// <param name="Source">The primary.</param>
/// <param name="Old">The copy that is replaced.</param>
/// <param name="New">The copy that is built. It may be the same.</param>
internal sealed record RebuildPlan(string Source, VolumeCopy Old, VolumeCopy New)
{
    /// <summary>The storage to allocate; null if the copy stays on storage that has this volume.</summary>
    public StorageChoice? Storage { get; init; }

    /// <summary>Whether the storage that is overwritten may have writes that the primary lacks.</summary>
    public bool IsPrecious { get; init; }

    /// <summary>Where its content is kept, or null.</summary>
    public string? KeptAs { get; init; }

    public bool LosesWrites => IsPrecious && KeptAs is null;

    public static CommandFailure CannotKeep(string name, string node) => CommandFailure.Of(
        "volume-cannot-keep",
        $"the old copy on {node:node} may have writes that the primary lacks, and there is no room to keep it. Save your files with "
        + $"'mainstay volume inspect {name:resource} {node:_}' and add --discard, or name other storage");

    public IEnumerable<Message> Lines(string name)
    {
        if (Storage is not null && KeptAs is null) yield return Storage.Describe(name);
        if (KeptAs is not null) yield return Message.Of("volume-plan-keep", $"{New.Node:node}: The old content is kept in {KeptAs:path}.");
        if (Old.Node == New.Node && Old.Backing == New.Backing) yield break;
        yield return Message.Of(
            "volume-plan-replaced", $"{Old.Node:node}: {Old.Backing.PathOf(name):path} is no longer used, and stays as it is.");
    }

    public Message Warning(string name) => LosesWrites
        ? Message.Of(
            "volume-confirm-discard",
            $"A copy from {Source:source} overwrites {New.Backing.PathOf(name):path} on {New.Node:node}, and the writes that only "
            + $"this copy has are lost")
        : Message.Of(
            "volume-confirm-rebuild",
            $"A copy from {Source:source} overwrites {New.Backing.PathOf(name):path} on {New.Node:node}. Until it is complete, "
            + $"{name:resource} cannot fail over");

    /// <summary>The record with the order. A node that is replaced is held, so that its copy is neither changed nor promoted.</summary>
    /// <exception cref="CommandFailure">The source is no longer the primary with the copy that counts.</exception>
    public VolumeRecord Enter(string name, VolumeRecord? record) =>
        record is { IsFormatted: true } && record.Owner == Source && record.Primary == Source && New.Node != Source
            ? record.Rebuild(New) with { Held = Old.Node == New.Node ? null : Old.Node }
            : throw UpkeepRules.Changing(name);
}
