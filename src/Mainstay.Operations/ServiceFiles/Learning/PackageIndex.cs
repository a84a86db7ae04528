using Mainstay.Hosts.Backups;
using Mainstay.Operations.ServiceFiles.Host;

namespace Mainstay.Operations.ServiceFiles.Learning;

/// <summary>Asks dpkg or rpm about files, and remembers the answers until a package changes.</summary>
internal sealed class PackageIndex(FileCache cache)
{
    private const int BatchSize = 500;

    private static bool UsesDpkg => File.Exists("/var/lib/dpkg/status") && HostProgram.Find("dpkg-query") is not null;

    /// <summary>Asks about many paths at once, because each question loads the whole database.</summary>
    public void Prepare(IEnumerable<string> paths)
    {
        var unknown = paths.Distinct(StringComparer.Ordinal).Where(path => cache.Recall($"owners {path}") is null).ToList();
        foreach (var batch in unknown.Chunk(BatchSize))
        {
            var owners = PackageOwners.Of(batch);
            foreach (var path in batch)
            {
                var names = owners.GetValueOrDefault(path)?.Split(", ") ?? [];
                cache.Remember($"owners {path}", [.. names.Select(name => name.Split(':')[0])]);
            }
        }
    }

    public IReadOnlyList<string> OwnersOf(string path)
    {
        Prepare([path]);
        return cache.Recall($"owners {path}")!;
    }

    /// <summary>The installed packages that were built together with one. A server's unit and its configuration are often in two.</summary>
    public IReadOnlyList<string> FamilyOf(string package)
    {
        if (cache.Recall($"family {package}") is { } known) return known;
        var listing = UsesDpkg
            ? HostProgram.Require("dpkg-query", "--show", "--showformat=${Package} ${source:Package}\n")
            : HostProgram.Require("rpm", "--query", "--all", "--queryformat", "%{NAME} %{SOURCERPM}\n");
        var sources = listing.Split('\n').Select(line => line.Split(' ')).Where(words => words.Length == 2).ToList();
        var source = sources.Find(words => words[0] == package)?[1];
        var family = sources.Where(words => words[1] == source).Select(words => words[0]);
        return cache.Remember($"family {package}", [.. family.Distinct(StringComparer.Ordinal)]);
    }

    /// <summary>The units of some packages, and their paths outside /usr.</summary>
    public IReadOnlyList<string> PathsOf(IReadOnlyList<string> packages)
    {
        var question = $"paths {string.Join(' ', packages)}";
        if (cache.Recall(question) is { } known) return known;

        // dpkg fails for a package that is only partly installed, and still lists the others.
        var listing = UsesDpkg
            ? HostProgram.Run("dpkg-query", ["--listfiles", "--", .. packages])
            : HostProgram.Run("rpm", ["--query", "--list", "--", .. packages]);
        var paths = listing.Output.Split('\n').Where(ServicePaths.IsNormal)
            .Where(path => !ServicePaths.IsOfDistribution(path) || path.Contains("/systemd/system/", StringComparison.Ordinal));
        return cache.Remember(question, [.. paths.Distinct(StringComparer.Ordinal)]);
    }
}
