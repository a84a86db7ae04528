using System.Text.RegularExpressions;
using Mainstay.Agents.Processes;

namespace Mainstay.Databases.Adoption;

/// <summary>Finds out what a host has, without changing anything.</summary>
internal static partial class ServerInspection
{
    private static readonly string[] s_otherManagers =
        ["patroni", "repmgrd", "pg_autoctl", "stolon-keeper", "orchestrator", "replication-manager", "masterha_manager"];

    [GeneratedRegex(@"(?:\)|Ver) +(?<number>\d+\.\d+(?:\.\d+)?)", RegexOptions.ExplicitCapture)]
    private static partial Regex VersionNumber { get; }

    public static DatabaseHostAnswer OfSource(DatabaseHostRequest.InspectSource request)
    {
        RefuseOtherManagers();
        var pid = FindServer(request.DataFolder);
        var program = HostProcesses.LinkOf(pid, "exe");
        var data = HostProcesses.LinkOf(pid, "cwd");
        var user = UserOf(pid);
        var (engine, version) = VersionOf(new ServerUser(user, request.Database), program);
        var server = new ServerInstallation(engine, program, data, user, Port: 0, Socket: "") { Unit = UnitOf(pid) };
        server = engine == DatabaseEngine.PostgreSQL ? PostgreSqlAdoption.Locate(server) : MySqlAdoption.Locate(server, pid);
        var database = new LocalDatabase(request.Database, server, request.Password ?? "");
        var adoption = ServerAdoption.Of(database, request);
        foreach (var tool in adoption.Tools) database.Tool(tool);
        var found = new SourceDescription(server, $"{version}", Identity: "", FolderFacts.DataBytes(data), Files: []);
        var source = adoption.Describe(found, ProcessTable.CommandLine(pid)[1..]);
        source = source with { Layout = DataParts.Measure(new LocalDatabase(request.Database, source.Server, password: "")) };
        var unitFiles = Systemd.UnitFiles.Read(new LocalDatabase(request.Database, source.Server, password: ""));
        source = source with { Files = [.. source.Files.UnionBy(unitFiles, file => file.Path, StringComparer.Ordinal)] };
        adoption.Obstacles.AddRange(PortInspection.Obstacles(source.Server, request.Peers));
        return new DatabaseHostAnswer(adoption.Obstacles, adoption.Warnings) { Source = source, UnsafeTables = adoption.UnsafeTables };
    }

    public static DatabaseHostAnswer OfStandby(DatabaseHostRequest.InspectStandby request)
    {
        RefuseOtherManagers();
        var source = request.Source;
        var server = source.Server;
        var database = new LocalDatabase(request.Database, server, request.Password ?? "");
        if (!File.Exists(server.Program))
        {
            throw new KeeperException(Message.Of(
                "database-server-missing",
                $"{server.Program:path} does not exist: install {server.Engine:engine} {source.Version:version}"));
        }

        var adoption = ServerAdoption.Of(database, request);
        CompareVersions(database, source, adoption);
        adoption.Obstacles.AddRange(PortInspection.Obstacles(server, request.Peers));
        database.CheckSpareFolder();
        adoption.Obstacles.AddRange(adoption.LacksFor(source));
        foreach (var tool in adoption.Tools) database.Tool(tool);
        var unknown = FolderFacts.Files(server.DataFolder).Any() ? StandbyContent.Data : StandbyContent.Nothing;
        var content = database.HasData ? adoption.ContentFor(source) : unknown;
        LayoutCheck.OfStandby(database, source, content == StandbyContent.Replica, adoption);
        var needed = source.Bytes + FolderFacts.ReserveBytes;
        var tight = Array.Find([server.DataFolder, database.SpareFolder], folder => FolderFacts.FreeBytes(folder) < needed);
        if (tight is not null && content != StandbyContent.Replica) adoption.Obstacles.Add(FolderFacts.NoRoom(tight, needed));
        return new DatabaseHostAnswer(adoption.Obstacles, adoption.Warnings)
        {
            Content = content,
            ChangedFiles = [.. source.Files.Where(new SettingsFiles(database).Differs).Select(file => file.Path)],
        };
    }

    public static Message OtherManager(string name) =>
        Message.Of("database-other-manager", $"{name:program} manages a database on this host: take the server out of it first");

    private static void CompareVersions(LocalDatabase database, SourceDescription source, ServerAdoption findings)
    {
        var (engine, version) = VersionOf(database.User, source.Server.Program);
        var wanted = Version.Parse(source.Version);
        if (engine == source.Server.Engine && version == wanted) return;
        var isSameSeries = engine == source.Server.Engine && version.Major == wanted.Major
            && (engine == DatabaseEngine.PostgreSQL || version.Minor == wanted.Minor);
        (isSameSeries ? findings.Warnings : findings.Obstacles).Add(Message.Of(
            "database-version-differs",
            $"the host has {engine:engine} {version:version}, but the source has version {wanted:expected}: install the same version"));
    }

    private static void RefuseOtherManagers()
    {
        var managers = HostProcesses.Find(pid => ManagerName(pid) is not null);
        if (managers is [var first, ..]) throw new KeeperException(OtherManager(ManagerName(first.Pid) ?? ""));

        static string? ManagerName(int pid)
        {
            var words = ProcessTable.CommandLine(pid).Select(word => Path.GetFileName(word.Split(':')[0])).ToList();
            var isScript = words is [var program, ..] && (program.StartsWith("python", StringComparison.Ordinal) || program == "perl");
            return words.Take(isScript ? 3 : 1).Intersect(s_otherManagers, StringComparer.Ordinal).FirstOrDefault();
        }
    }

    private static int FindServer(string? folder)
    {
        var wanted = folder is null ? null : FolderFacts.RealPath(folder.TrimEnd('/'));
        var servers = HostProcesses.Find(pid => ServerProcess.IsServer(pid) && ServerProcess.IsMain(pid))
            .OrderBy(process => process.StartTime)
            .Select(process => (process.Pid, Folder: HostProcesses.LinkOf(process.Pid, "cwd")))
            .DistinctBy(server => server.Folder, StringComparer.Ordinal)
            .ToList();
        if (servers.FindAll(server => wanted is null || server.Folder == wanted) is [var only]) return only.Pid;
        var folders = Message.Join(ListStyle.And, servers.Select(server => server.Folder));
        throw new KeeperException(servers.Count == 0
            ? Message.Of("database-no-server", "no server of PostgreSQL, MariaDB or MySQL runs there: start it first")
            : Message.Of("database-choose-server", $"the running servers have their data in {folders:paths}: choose one with --data"));
    }

    private static string UserOf(int pid)
    {
        var id = HostProcesses.UserOf(pid) ?? throw new IOException("the server has just ended");
        return new SystemUserDirectory().FindUser(id)?.Name ?? $"{id}";
    }

    /// <summary>The main process of a unit may also be the wrapper <c>mysqld_safe</c>.</summary>
    private static string? UnitOf(int pid)
    {
        if (!Directory.Exists("/run/systemd/system")) return null;
        var parent = ProcessTable.Read(pid)?.Parent ?? 0;
        var isWrapped = ProcessTable.CommandLine(parent).Any(word => Path.GetFileName(word) is "mysqld_safe" or "mariadbd-safe");
        return DistributionUnit.Find(pid, isWrapped ? [parent] : []);
    }

    private static (DatabaseEngine Engine, Version Version) VersionOf(ServerUser user, string program)
    {
        var isPostgreSql = Path.GetFileName(program) == "postgres";
        var text = KeeperTool.Run(user.Prepare(isPostgreSql ? [program, "--version"] : [program, "--no-defaults", "--version"])).Trim();
        var (engine, oldest) = text switch
        {
            _ when isPostgreSql => (DatabaseEngine.PostgreSQL, new Version(13, 0)),
            _ when text.Contains("MariaDB", StringComparison.Ordinal) => (DatabaseEngine.MariaDB, new Version(10, 6)),
            _ => (DatabaseEngine.MySQL, new Version(8, 0, 26)),
        };
        if (Version.TryParse(VersionNumber.Match(text).Groups["number"].Value, out var version) && version >= oldest)
        {
            return (engine, version);
        }

        throw new KeeperException(Message.Of(
            "database-version-unsupported",
            $"Mainstay needs {engine:engine} {oldest:expected} or later, but the server is '{text:version}'"));
    }
}
