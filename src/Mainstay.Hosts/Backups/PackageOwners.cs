namespace Mainstay.Hosts.Backups;

/// <summary>Asks dpkg where files come from. A copy of a packaged agent would lack the rest of its package.</summary>
internal static class PackageOwners
{
    /// <summary>The package of each file that has one. Without dpkg, no file has.</summary>
    public static Dictionary<string, string> Of(IReadOnlyList<string> files)
    {
        var owners = new Dictionary<string, string>(StringComparer.Ordinal);
        if (files.Count == 0 || HostProgram.Find("dpkg-query") is null) return owners;

        // The exit code 1 only says that some file has no package.
        var answer = HostProgram.Run("dpkg-query", ["--search", "--", .. files.SelectMany(Spellings)]);
        var output = answer.Code == 1 ? answer.Output : answer.OrFail("dpkg-query");
        var packages = output.Split('\n')
            .Select(line => line.Split(": ", 2))
            .Where(parts => parts.Length == 2)
            .ToLookup(parts => parts[1], parts => parts[0], StringComparer.Ordinal);
        foreach (var file in files)
        {
            // Lines about diversions come before the line that names the package.
            if (Spellings(file).SelectMany(path => packages[path]).LastOrDefault() is { } package)
            {
                owners[file] = package;
            }
        }

        return owners;
    }

    /// <summary>The file that a link leads to, or the file itself.</summary>
    public static string Resolve(string file) =>
        File.ResolveLinkTarget(file, returnFinalTarget: true)?.FullName ?? file;

    // dpkg knows some files of /usr/lib and /usr/sbin only by their older names in /lib and /sbin.
    private static IEnumerable<string> Spellings(string file)
    {
        var target = Resolve(file);
        yield return target;
        if (target.StartsWith("/usr/", StringComparison.Ordinal)) yield return target["/usr".Length..];
    }
}
