namespace Mainstay.Hosts.Backups;

/// <summary>
/// Asks dpkg and rpm where files come from. A copy of a packaged agent would lack the rest of its package.
/// </summary>
public static class PackageOwners
{
    /// <summary>The package of each file that has one. Without a package manager, no file has.</summary>
    public static Dictionary<string, string> Of(IReadOnlyList<string> files)
    {
        var owners = AskDpkg(files);

        // A Debian host can have the program rpm, which would create a database just to answer.
        var usesRpm = Directory.Exists("/var/lib/rpm") || Directory.Exists("/usr/lib/sysimage/rpm");
        if (!usesRpm || HostProgram.Find("rpm") is null) return owners;
        foreach (var file in files.Where(file => !owners.ContainsKey(file)))
        {
            var answer = HostProgram.Run("rpm", ["--query", "--queryformat", "%{NAME}\n", "--file", Resolve(file)]);
            if (answer.Code == 0) owners[file] = answer.Output.Split('\n')[0];
        }

        return owners;
    }

    /// <summary>The file that a link leads to, or the file itself.</summary>
    public static string Resolve(string file) =>
        File.ResolveLinkTarget(file, returnFinalTarget: true)?.FullName ?? file;

    private static Dictionary<string, string> AskDpkg(IReadOnlyList<string> files)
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

    // dpkg knows some files of /usr/lib and /usr/sbin only by their older names in /lib and /sbin.
    private static IEnumerable<string> Spellings(string file)
    {
        var target = Resolve(file);
        yield return target;
        if (target.StartsWith("/usr/", StringComparison.Ordinal)) yield return target["/usr".Length..];
    }
}
