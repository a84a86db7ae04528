namespace Mainstay.Operations.Takeover;

/// <summary>Reads Mainstay's package, and has the parts of scripts that both kinds of package need.</summary>
internal static class PackageFile
{
    /// <summary>
    /// Makes the folder <c>$scratch</c>. It is not below /tmp, because many hosts forbid programs there.
    /// </summary>
    public const string MakeScratch = $"""
        scratch=$(mktemp -d {TakeoverFiles.Folder}-check.XXXXXX)
        trap 'rm -rf "$scratch"' EXIT
        """;

    /// <summary>Copies the programs in <c>$programs</c> to a place that no package owns.</summary>
    public const string KeepPrograms = $$"""
        mkdir -p {{TakeoverFiles.Programs}}
        if [ -x "$programs/mainstay" ]; then
            find "$programs" -maxdepth 1 -type f -exec cp --remove-destination -t {{TakeoverFiles.Programs}} {} +
        fi
        """;

    /// <summary>Puts the takeover's files on the disk.</summary>
    public const string Flush = $$"""find {{TakeoverFiles.Folder}} -maxdepth 2 -exec sync {} +""";

    private static ReadOnlySpan<byte> RpmMagic => [0xed, 0xab, 0xee, 0xdb];

    /// <summary>The content of a Debian package or an RPM. It is empty if no file is named.</summary>
    public static byte[] Read(string? file)
    {
        if (file is null) return [];
        try
        {
            var content = InputFile.Read(file);
            if (content.AsSpan().StartsWith("!<arch>"u8) || content.AsSpan().StartsWith(RpmMagic)) return content;
            throw CommandFailure.Of(
                "takeover-no-package", $"{file:file} is not a Debian package or an RPM: check --package");
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw CommandFailure.Of(
                "takeover-package-unreadable",
                $"cannot read the package '{file:file}': {InputFile.Reason(file, error):reason}");
        }
    }
}
