namespace Mainstay.Operations.Health.Readiness.Probes;

/// <summary>Checks the users, files and commands that a unit names (systemd.exec(5), systemd.service(5)).</summary>
internal sealed class UnitExecutionProbe(ServiceCheck probe, UnitDefinition unit, Need need)
{
    private static readonly char[] s_commandPrefixes = ['-', '+', '!', '@', ':'];

    private static readonly (string Key, string Folder)[] s_managedFolders =
    [
        ("RuntimeDirectory", "/run"), ("StateDirectory", "/var/lib"), ("CacheDirectory", "/var/cache"),
        ("LogsDirectory", "/var/log"),
    ];

    private readonly PathProbe _asRoot = new(probe, user: null);
    private readonly Dictionary<string, string> _variables = new(StringComparer.Ordinal);

    public void Check()
    {
        // All other paths of such a unit lie in its own root.
        if ((unit.Last("RootDirectory") ?? unit.Last("RootImage")) is { } root)
        {
            _asRoot.CheckExists(root, need);
            return;
        }

        var user = CheckUser();
        var preparations = unit.Raw("ExecStartPre");
        var paths = new PathProbe(probe, user)
        {
            IsUnprivileged = user is not null && !preparations.Any(RunsAsRoot),
            LacksUser = user is null && (unit.IsOn("DynamicUser") || unit.Last("User") is not (null or "root" or "0")),
        };
        ReadVariables();
        NoteCreatedPaths(preparations);
        CheckPaths(paths);
        foreach (var command in unit.Raw("ExecStart").Concat(preparations).Concat(unit.Raw("ExecStartPost")))
        {
            CheckCommand(command, paths);
        }

        foreach (var command in unit.Raw("ExecCondition")) CheckCommand(command, paths);

        // The unit starts without these programs, so a missing one is only a difference.
        foreach (var words in unit.All("ExecStop").Concat(unit.All("ExecStopPost")).Select(UnitDefinition.Split))
        {
            if (words is [['/', ..] program, ..]) new ProgramProbe(_asRoot, _variables).CheckProgram(program, Need.Optional);
        }

        var values = string.Join('\n', _variables.Where(pair => pair.Key != "PATH").Select(pair => pair.Value));
        new ProgramProbe(paths, _variables).CheckPathsIn(values, need == Need.Required ? Need.Possible : Need.Optional);
    }

    private static string PrefixOf(string command) => command[..^command.TrimStart(s_commandPrefixes).Length];

    private bool RunsAsRoot(string command) => PrefixOf(command).AsSpan().ContainsAny('+', '!')
        || (unit.IsOn("PermissionsStartOnly") && !unit.Raw("ExecStart").Contains(command, StringComparer.Ordinal));

    /// <summary>A minus sign says that the unit starts without the thing.</summary>
    private (string Path, Need Need) WithNeed(string value) =>
        (value.TrimStart('-', '+'), value.StartsWith('-') ? Need.Optional : need);

    private ServiceUser? CheckUser()
    {
        var isDynamic = unit.IsOn("DynamicUser");
        var user = !isDynamic && unit.Last("User") is { } name ? probe.CheckUser(name, need) : null;
        var names = unit.All("Group").TakeLast(isDynamic ? 0 : 1).Concat(unit.Words("SupplementaryGroups"));
        var groups = names.Select(group => probe.CheckGroup(group, need)).OfType<uint>().ToList();
        return user is null ? null : user with { Groups = [.. groups, .. user.Groups] };
    }

    private void ReadVariables()
    {
        foreach (var assignment in unit.Words("Environment"))
        {
            if (assignment.Split('=', 2) is [var name, var value]) _variables[name] = value;
        }

        foreach (var (file, fileNeed) in unit.All("EnvironmentFile").Select(WithNeed))
        {
            if (file.Contains('*', StringComparison.Ordinal) || !_asRoot.CheckFile(file, fileNeed)) continue;
            foreach (var (name, value) in AgentSettings.Assignments(ProbeTools.ReadText(file) ?? "")) _variables[name] = value;
        }
    }

    private void NoteCreatedPaths(IEnumerable<string> preparations)
    {
        foreach (var (key, parent) in s_managedFolders)
        {
            foreach (var folder in unit.Words(key).Select(name => Path.Join(parent, name.Split(':')[0])))
            {
                _asRoot.CheckWritable(parent, Need.Possible);
                probe.Created.Add(folder);
            }
        }

        var lines = preparations.Select(command => string.Join(' ', UnitDefinition.Expand(command, _variables)));
        probe.Created.AddRange(lines.SelectMany(CreatingCommand.PathsOf));
    }

    private void CheckPaths(PathProbe paths)
    {
        foreach (var mount in unit.Words("BindPaths", "BindReadOnlyPaths").Select(mount => mount.Split(':')))
        {
            var (source, sourceNeed) = WithNeed(mount[0]);
            _asRoot.CheckExists(source, sourceNeed);
            probe.Created.AddRange(mount.Skip(1).Take(1));
        }

        foreach (var (folder, folderNeed) in unit.All("WorkingDirectory").TakeLast(1).Select(WithNeed))
        {
            if (folder != "/" && paths.CheckFolder(folder, folderNeed)) paths.CheckWritable(folder, Need.Possible);
        }

        foreach (var (path, pathNeed) in unit.Words("ReadWritePaths", "ReadWriteDirectories").Select(WithNeed))
        {
            if (_asRoot.CheckExists(path, pathNeed)) paths.CheckWritable(path, Need.Possible);
        }

        foreach (var (path, pathNeed) in unit.Words("ReadOnlyPaths", "InaccessiblePaths").Select(WithNeed))
        {
            if (pathNeed != Need.Optional) _asRoot.CheckExists(path, pathNeed);
        }

        foreach (var file in FilesOf("StandardOutput", "StandardError")) _asRoot.CheckOutput(file, need);
        foreach (var file in FilesOf("StandardInput", "LoadCredential")) _asRoot.CheckExists(file, need);
        if (unit.Last("PIDFile") is ['/', ..] pidFile) paths.CheckOutput(pidFile, Need.Possible);
        foreach (var setting in unit.All("ListenStream").Select(ListenSetting.Parse))
        {
            if (setting.ToPort("tcp") is { } port) probe.Ports.Add(port);
        }
    }

    /// <summary>The paths in values such as <c>append:/var/log/app.log</c>.</summary>
    private IEnumerable<string> FilesOf(params string[] keys) =>
        keys.SelectMany(unit.All).Select(value => value.Split(':', 2)[^1]).Where(path => path.StartsWith('/'));

    private void CheckCommand(string command, PathProbe paths)
    {
        var prefix = PrefixOf(command);
        var words = UnitDefinition.Expand(command[prefix.Length..], _variables);
        if (words.Count == 0 || words[0].AsSpan().ContainsAny('%', '$')) return;
        var programs = new ProgramProbe(RunsAsRoot(command) ? _asRoot : paths, _variables);
        programs.CheckCommand(words, prefix.Contains('-', StringComparison.Ordinal) ? Need.Optional : need);
    }
}
