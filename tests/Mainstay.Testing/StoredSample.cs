namespace Mainstay.Testing;

/// <summary>A temporary copy of a file or folder of <c>tests/Stored</c>, for code that writes where it reads.</summary>
public sealed class StoredSample : IDisposable
{
    /// <summary>Copies the sample under its own name into <see cref="Folder"/>, or into a folder below it.</summary>
    public StoredSample(string name, string below = "") => Copy(PathOf(name), Path.Combine(Folder, below));

    public string Folder { get; } = Directory.CreateTempSubdirectory("mainstay-stored-").FullName;

    /// <summary>The original, for code that only reads.</summary>
    public static string PathOf(string name) => Path.Combine(Repository.Root, "tests", "Stored", name);

    public void Dispose() => Directory.Delete(Folder, recursive: true);

    private static void Copy(string source, string folder)
    {
        Directory.CreateDirectory(folder);
        var target = Path.Combine(folder, Path.GetFileName(source));
        if (File.Exists(source))
        {
            File.WriteAllBytes(target, File.ReadAllBytes(source));
            return;
        }

        foreach (var entry in Directory.GetFileSystemEntries(source)) Copy(entry, target);
    }
}
