using System.Globalization;

namespace Mainstay.Operations.Health.Readiness.Probes;

/// <summary>Checks what PostgreSQL opens only at its start, and not in the test of its configuration.</summary>
/// <param name="paths">Checks files with the rights of the server.</param>
/// <param name="test">The test that has passed. Its option <c>-C</c> prints the effective value of one setting.</param>
internal sealed class PostgreSqlProbe(PathProbe paths, IReadOnlyList<string> test)
{
    private const int FirstVersionWithoutRecoveryFile = 12;
    private const UnixFileMode ForbiddenRights =
        UnixFileMode.GroupWrite | UnixFileMode.OtherRead | UnixFileMode.OtherWrite | UnixFileMode.OtherExecute;

    /// <summary>Where the distributions keep the modules, as seen from the folder above that of the program.</summary>
    private static readonly string[] s_moduleFolders = ["lib", "lib64", "lib64/pgsql", "lib/postgresql"];

    public void Check()
    {
        var folder = Setting("data_directory");
        paths.CheckFile(Setting("hba_file"), Need.Expected);
        if (Setting("ssl") == "on")
        {
            paths.CheckExists(Path.Combine(folder, Setting("ssl_cert_file")), Need.Expected);
            paths.CheckExists(Path.Combine(folder, Setting("ssl_key_file")), Need.Expected);
        }

        CheckModules();
        if (paths.CheckFolder(folder, Need.Expected)) CheckData(folder);
    }

    private string Setting(string name) => paths.Run([.. test, "-C", name]).Output.Trim();

    private void CheckModules()
    {
        var names = Setting("shared_preload_libraries").Split([',', ' ', '"'], StringSplitOptions.RemoveEmptyEntries);
        if (names.Length == 0 || Setting("dynamic_library_path") != "$libdir") return;
        var root = Path.GetDirectoryName(Path.GetDirectoryName(paths.Service.Tools.Resolver.Resolve(test[0]).Path));
        var folders = s_moduleFolders.Select(name => Path.Join(root, name));
        if (folders.FirstOrDefault(candidate => File.Exists(Path.Join(candidate, "plpgsql.so"))) is not { } folder) return;
        foreach (var name in names)
        {
            var file = Path.Combine(folder, name.Replace("$libdir/", "", StringComparison.Ordinal));
            paths.CheckFile(Path.GetExtension(file) == ".so" ? file : file + ".so", Need.Expected);
        }
    }

    private void CheckData(string folder)
    {
        paths.CheckExists(Path.Join(folder, "global", "pg_control"), Need.Expected);
        paths.CheckDataFolder(Path.Join(folder, "pg_wal"), Need.Expected);
        if ((FileStatus.Of(paths.Service.Tools.Resolver.Resolve(folder).Path).Mode & ForbiddenRights) != 0)
        {
            Note(folder, Message.Of("ready-pgsql-rights", $"PostgreSQL demands the mode 0700 or 0750 for {folder:path}"));
        }

        var recovery = Path.Join(folder, "recovery.conf");
        if (!File.Exists(recovery)) return;
        var version = ProbeTools.ReadText(Path.Join(folder, "PG_VERSION"));
        if (!int.TryParse(version, CultureInfo.InvariantCulture, out var major) || major < FirstVersionWithoutRecoveryFile) return;
        Note(recovery, Message.Of("ready-pgsql-recovery-file", $"PostgreSQL refuses to start while {recovery:path} exists"));
    }

    private void Note(string path, Message problem) => paths.Check(ObservationKind.Path, path, Need.Expected, _ => (problem, null));
}
