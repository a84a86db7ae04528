using System.Text.Json.Serialization;

namespace Mainstay.Volumes.Core.Hosting;

/// <summary>Work that a command asks of one host. Each request can be repeated.</summary>
[JsonPolymorphic(TypeDiscriminatorPropertyName = "request")]
[JsonDerivedType(typeof(DescribeDrbd), "describe-drbd")]
[JsonDerivedType(typeof(InspectStorage), "inspect-storage")]
[JsonDerivedType(typeof(TryVolumePort), "try-port")]
[JsonDerivedType(typeof(AllocateStorage), "allocate-storage")]
[JsonDerivedType(typeof(MarkDisk), "mark-disk")]
[JsonDerivedType(typeof(SurveyFolder), "survey-folder")]
[JsonDerivedType(typeof(FindOutsiders), "find-outsiders")]
[JsonDerivedType(typeof(LookUpOwners), "look-up-owners")]
[JsonDerivedType(typeof(StartCopy), "start-copy")]
[JsonDerivedType(typeof(AskCopyState), "copy-state")]
[JsonDerivedType(typeof(RetireFolder), "retire-folder")]
[JsonDerivedType(typeof(ReleaseMountPoints), "release-mount-points")]
[JsonDerivedType(typeof(MeasureCopy), "measure-copy")]
[JsonDerivedType(typeof(GrowCopy), "grow-copy")]
[JsonDerivedType(typeof(GrowFileSystem), "grow-file-system")]
[JsonDerivedType(typeof(NoteCopySize), "note-copy-size")]
[JsonDerivedType(typeof(KeepCopy), "keep-copy")]
[JsonDerivedType(typeof(OpenInspection), "open-inspection")]
[JsonDerivedType(typeof(EndInspection), "end-inspection")]
[JsonDerivedType(typeof(RemoveCopy), "remove-copy")]
public abstract record VolumeHostRequest(string Volume);

/// <summary>Asks for the version of DRBD's module, which is loaded if necessary.</summary>
public sealed record DescribeDrbd(string Volume) : VolumeHostRequest(Volume);

/// <summary>The answer of a host.</summary>
/// <param name="Obstacles">Why the request was refused, or has failed.</param>
/// <param name="Warnings">What the administrator should know.</param>
public sealed record VolumeHostAnswer(IReadOnlyList<Message> Obstacles, IReadOnlyList<Message> Warnings)
{
    /// <summary>The version of DRBD's module, such as 8.4.11.</summary>
    public string? DrbdVersion { get; init; }

    /// <summary>The answer to <see cref="InspectStorage"/>.</summary>
    public Storage.VolumeHostFacts? Host { get; init; }

    /// <summary>The answer to <see cref="MeasureCopy"/>.</summary>
    public CopyMeasures? Measures { get; init; }

    /// <summary>Whether <see cref="KeepCopy"/> has to be sent again.</summary>
    public bool IsUnfinished { get; init; }

    /// <summary>The answer to <see cref="SurveyFolder"/>.</summary>
    public FolderSurvey? Survey { get; init; }

    /// <summary>The answer to <see cref="FindOutsiders"/>; null if there are none.</summary>
    public Message? Outsiders { get; init; }

    /// <summary>The answer to <see cref="LookUpOwners"/>.</summary>
    public IReadOnlyList<OwnerLookup>? Accounts { get; init; }

    /// <summary>The answer to <see cref="StartCopy"/> and <see cref="AskCopyState"/>.</summary>
    public FolderCopy? Copy { get; init; }

    /// <summary>The name to which <see cref="RetireFolder"/> has renamed a folder; null if it was empty or missing.</summary>
    public string? RetiredAs { get; init; }
}
