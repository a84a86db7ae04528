using Mainstay.Operations.ServiceFiles.Host;

namespace Mainstay.Operations.ServiceFiles.Learning;

/// <summary>The paths that the units, the packages and the processes of a service give away, before any configuration is read.</summary>
internal sealed class FirstClues(IReadOnlyList<UnitReading> units, ServiceProcesses processes, PackageIndex packages, FileCache cache)
{
    private const string LocalUnits = "/etc/systemd/system";

    private static readonly string[] s_settingFolders = ["/etc", "/etc/default", "/etc/sysconfig", "/etc/pam.d"];
    private static readonly string[] s_dataFolders = ["/var/lib", "/var/spool", "/srv", "/var"];

    private List<string> Programs => field ??=
    [
        .. units.SelectMany(unit => unit.Programs).Concat(processes.Programs).Where(ServicePaths.IsNormal)
            .Where(program => ServicePaths.IsWithinAny(program, "/usr", "/bin", "/sbin", "/lib") && File.Exists(program))
            .Distinct(StringComparer.Ordinal),
    ];

    /// <summary>The packages of the units and of their servers. An interpreter or a tool has no unit of its own.</summary>
    public IReadOnlyList<string> Family => field ??= FindFamily();

    public IEnumerable<PathClue> All() =>
        [.. units.SelectMany(OfUnit), .. OfPackages(), .. OfDefaults(), .. OfAccounts(), .. OfProcesses()];

    private static IEnumerable<PathClue> NamedBy(IEnumerable<string> lines, RootSource source) =>
        ConfigurationText.Names(lines.Select(line => $"command {line}")).Select(name => PathClue.Of(name, source));

    private static bool IsIn(string path, string[] folders) => folders.Contains(Path.GetDirectoryName(path), StringComparer.Ordinal);

    private List<string> FindFamily()
    {
        var definitions = units.Select(unit => unit.Definition).Where(File.Exists).ToList();
        packages.Prepare([.. definitions, .. Programs]);
        var servers = Programs.SelectMany(packages.OwnersOf).Distinct(StringComparer.Ordinal).Select(packages.FamilyOf)
            .Where(family => packages.PathsOf(family).Any(path => path.EndsWith(".service", StringComparison.Ordinal)));
        var families = definitions.SelectMany(packages.OwnersOf).Select(packages.FamilyOf).Concat(servers)
            .Where(family => !family.Intersect(["systemd", "util-linux", "podman"], StringComparer.Ordinal).Any());
        return [.. families.SelectMany(family => family).Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal)];
    }

    private IEnumerable<PathClue> OfUnit(UnitReading unit)
    {
        var template = $"{unit.Stem}@{Path.GetExtension(unit.Name)}";
        string[] names = unit.Instance is null ? [unit.Name] : [unit.Name, template];
        var local = names.SelectMany(name => new[] { $"{LocalUnits}/{name}", $"{LocalUnits}/{name}.d" });
        var folders = unit.Words("ConfigurationDirectory").Select(folder => $"/etc/{folder}");
        var definitions = unit.Words("DropInPaths").Prepend(unit.Definition).Where(File.Exists).ToList();
        var ownDefinitions = definitions.Where(file => !ServicePaths.IsOfDistribution(file) || packages.OwnersOf(file) is []);
        var settings = local.Concat(ownDefinitions).Concat(unit.EnvironmentFiles).Concat(unit.Instance is null ? folders : []);
        foreach (var path in settings) yield return new PathClue(path, RootSource.Unit, ClueKind.Setting);
        foreach (var folder in unit.Words("StateDirectory"))
        {
            yield return new PathClue($"/var/lib/{folder.Split(':')[0]}", RootSource.Unit, ClueKind.Data);
        }

        foreach (var program in unit.Programs) yield return new PathClue(program, RootSource.Unit, ClueKind.Program);
        var variables = unit.Words("Environment").Where(assignment => !assignment.StartsWith("PATH=", StringComparison.Ordinal));
        foreach (var clue in NamedBy([.. unit.Commands, .. variables, unit["WorkingDirectory"].TrimStart('!')], RootSource.Unit))
        {
            yield return clue;
        }

        // The text of a template has placeholders, for which systemd has given the values above.
        var texts = unit.Instance is null ? definitions.Where(ServicePaths.IsOfDistribution) : [];
        foreach (var name in texts.SelectMany(NamesIn)) yield return PathClue.Of(name, RootSource.Named);
    }

    private IReadOnlyList<NamedPath> NamesIn(string file) =>
        new LinkResolver(excluded: [with(StringComparer.Ordinal)]).Resolve(file) is { } found
        && FileStatus.FindLink(found.Path) is { IsRegular: true } status
            ? cache.Describe(found.Path, status).Names
            : [];

    private IEnumerable<PathClue> OfPackages()
    {
        var packaged = units.Where(unit => File.Exists(unit.Definition) && packages.OwnersOf(unit.Definition).Count > 0).ToList();
        if (packaged.Count == 0 || Family.Count == 0) return [];
        var paths = packages.PathsOf(Family);
        var candidates = paths.Where(path => IsIn(path, ["/etc", .. s_dataFolders]) && !ServicePaths.IsSharedFolder(path))
            .Where(path => !ServicePaths.IsOfHost(path) && Directory.Exists(path))
            .ToList();
        packages.Prepare(candidates);
        var folders = candidates.Where(folder => IsOwnFolder(folder, paths)).ToLookup(folder => IsIn(folder, ["/etc"]));
        var data = folders[false].Where(folder => folder != "/var/www")
            .Select(folder => new PathClue(folder, RootSource.Package, ClueKind.PackagedData));
        var files = paths.Where(path => IsIn(path, s_settingFolders) && File.Exists(path));

        // Other instances keep their files in the same folder, and may run on other nodes.
        var settings = packaged.TrueForAll(unit => unit.Instance is not (null or "-" or "0"))
            ? folders[true].SelectMany(folder => FilesOfInstances(folder, packaged))
            : folders[true].Concat(files);
        return [.. settings.Select(path => new PathClue(path, RootSource.Package, ClueKind.Setting)), .. data];
    }

    private static IEnumerable<string> FilesOfInstances(string folder, List<UnitReading> instances) =>
        from found in FileInventory.Walk(folder, includes: _ => true, enters: _ => true).Take(FileList.CountMax)
        where instances.Exists(unit => Path.GetFileNameWithoutExtension(found.Path).Split('-', '_').Contains(unit.Instance))
        select found.Path;

    // A package also drops single files into the folders of other programs.
    private bool IsOwnFolder(string folder, IReadOnlyList<string> paths)
    {
        const int FilesOfOwner = 4;
        var name = Path.GetFileNameWithoutExtension(folder);
        return Family.Any(package => package.Contains(name, StringComparison.OrdinalIgnoreCase))
            || paths.Count(path => ServicePaths.IsWithin(path, folder)) > FilesOfOwner
            || packages.OwnersOf(folder).All(Family.Contains);
    }

    /// <summary>The files that a server reads unless its command line names others.</summary>
    private IEnumerable<PathClue> OfDefaults()
    {
        var started = units.SelectMany(unit => unit.Commands).Concat(processes.CommandLines);
        var namesSettings = NamedBy(started, RootSource.Unit).Any(clue => ServicePaths.HasSettingsName(clue.Path));
        var servers = namesSettings ? [] : Programs.FindAll(program => packages.OwnersOf(program).All(Family.Contains));
        var names = units.Where(unit => unit.Instance is null).Select(unit => unit.Stem).Concat(servers.Select(Path.GetFileName));
        var guesses = names.SelectMany(name => new[] { $"/etc/{name}.conf", $"/etc/default/{name}", $"/etc/sysconfig/{name}" });
        return servers.SelectMany(NamesIn).Select(name => name.Path).Where(ServicePaths.IsNormal).Concat(guesses).Where(File.Exists)
            .Select(path => new PathClue(path, RootSource.Named, ClueKind.Mention));
    }

    // A server's account has the server's name or a part of it, and its home may be all that names the data.
    private IEnumerable<PathClue> OfAccounts() =>
        from fields in File.ReadLines("/etc/passwd").Select(line => line.Split(':'))
        where fields is [{ Length: >= 3 }, _, _, _, _, _, _] && ServicePaths.IsWithinAny(fields[5], "/var", "/srv")
        where Family.Count > 0 && units.Any(unit => unit.Stem.Contains(fields[0], StringComparison.Ordinal))
        select new PathClue(fields[5], RootSource.Package, ClueKind.Home);

    // A file server also has the files of its clients open.
    private IEnumerable<PathClue> OfProcesses() =>
    [
        .. NamedBy(processes.CommandLines, RootSource.Opened),
        .. processes.Programs.Union(processes.Modules, StringComparer.Ordinal)
            .Select(program => new PathClue(program, RootSource.Opened, ClueKind.Program)),
        .. from file in processes.OpenFiles
           where file.Value || ServicePaths.IsWithin(file.Key, "/etc")
           select new PathClue(file.Key, RootSource.Opened, file.Value ? ClueKind.Data : ClueKind.Mention),
    ];
}
