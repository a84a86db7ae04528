namespace Mainstay.Volumes.Core.Hosting;

/// <summary>Names in <see cref="VolumeHostAnswer.Outsiders"/> the processes that use a folder and belong to none of some units.</summary>
public sealed record FindOutsiders(string Volume, string Folder, IReadOnlyList<string> Units) : VolumeHostRequest(Volume);
