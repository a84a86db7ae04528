namespace Mainstay.Manager.Storage;

/// <summary>Reads the files that a manager needs for its start. A file that cannot be read is neither missing nor damaged.</summary>
internal static class StoredFile
{
    public const string DamagedSuffix = ".damaged";

    /// <summary>The content, or null if there is no such file.</summary>
    /// <exception cref="IOException">The file cannot be read now.</exception>
    public static byte[]? Read(string path)
    {
        try
        {
            return File.ReadAllBytes(path);
        }
        catch (Exception exception) when (exception is FileNotFoundException or DirectoryNotFoundException)
        {
            return null;
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            throw new IOException($"{path} cannot be read ({exception.Message}). Check the disk, or {DiscardAdvice(path)}", exception);
        }
    }

    /// <summary>The failure for a file that only a later release can read.</summary>
    public static IOException OfLaterFormat(string path) =>
        new($"{path} has the format of a later version of Mainstay. Install that version again, or {DiscardAdvice(path)}");

    private static string DiscardAdvice(string path) => $"give the file up by renaming it to {Path.GetFileName(path)}{DamagedSuffix}";
}
