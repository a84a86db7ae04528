using System.Xml.Linq;
using Mainstay.Volumes.Core;
using Mainstay.Volumes.Core.Storage;

namespace Mainstay.Operations.Volumes;

/// <summary>What the creation of a volume will do.</summary>
/// <param name="Name">The volume.</param>
/// <param name="Settings">The parameters of its resource.</param>
/// <param name="Source">The first primary.</param>
/// <param name="Storage">The storage of the two copies.</param>
/// <param name="Cib">The present CIB with the volume's resources.</param>
public sealed record VolumePlan(string Name, VolumeSettings Settings, string Source, IReadOnlyList<StorageChoice> Storage, XDocument Cib)
{
    /// <summary>The id of the volume's clone.</summary>
    public string CloneId => VolumeResources.CloneIdOf(Name);

    /// <summary>The size of the volume.</summary>
    public long UsableBytes => VolumeSize.UsableOf(Storage.Min(choice => choice.Bytes));

    /// <summary>The plan in sentences.</summary>
    public IEnumerable<Message> Lines()
    {
        var (first, second) = (Settings.First, Settings.Second);
        yield return Message.Of(
            "volume-plan-mount",
            $"The volume {Name:resource} gets {VolumeSize.Format(UsableBytes):size} with {Settings.FileSystem:type}. Its primary, at "
            + $"first {Source:node}, mounts it on {Settings.Mount:path}.");
        foreach (var choice in Storage) yield return choice.Describe(Name);
        if (Storage.Any(choice => choice.Backing.Kind == BackingKind.File))
        {
            yield return Message.Of(
                "volume-plan-file-risk",
                "A file is slower than a disk, and DRBD's makers warn that it can hang when memory runs short. "
                + "--vg and --device avoid that.");
        }

        yield return Message.Of(
            "volume-plan-link",
            $"DRBD mirrors it between {first.Address:address} and {second.Address:other} on TCP port {Settings.Port:port}, "
            + $"without encryption.");
    }
}
