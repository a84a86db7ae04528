namespace Mainstay.Databases.Core.Hosting;

/// <summary>How the data of a server is spread over folders. A copy gets the same layout.</summary>
/// <param name="Mode">The permissions of the data folder.</param>
/// <param name="Parts">What lies outside the data folder, or on another file system below it.</param>
public sealed record DataLayout(int Mode, IReadOnlyList<DataPart> Parts);

/// <summary>Files of a database that have a folder of their own. Other files may share that folder.</summary>
/// <param name="Folder">Where they are.</param>
/// <param name="Names">The patterns of their names.</param>
/// <param name="Inner">Where they are in a copy that has everything in one folder; empty for the top of that folder.</param>
public sealed record DataPart(string Folder, IReadOnlyList<string> Names, string Inner)
{
    /// <summary>How much a copy brings of them.</summary>
    public long Bytes { get; init; }
}
