using Mainstay.Databases.Adoption;

namespace Mainstay.Databases.Systemd;

/// <summary>The files with which an administrator has changed a server's unit. A standby needs them to serve like the source.</summary>
internal static class UnitFiles
{
    public static List<SettingsFile> Read(LocalDatabase database)
    {
        var server = database.Server;
        var unit = DistributionUnit.Of(server) is null
            ? UnitProperties.None
            : Systemctl.Show(["DropInPaths", "EnvironmentFiles"], server.Unit!)[0];
        var paths = unit.Words("DropInPaths").Where(path => IsOwnDropIn(path, server.Unit!))
            .Concat(unit.All("EnvironmentFiles").Select(ServerEnvironment.PathOf).Where(IsSetting))
            .Concat(server.Engine == DatabaseEngine.PostgreSQL ? [ServerEnvironment.DebianFile(server)] : []);
        return new SettingsFiles(database).ReadOutsideData(paths);
    }

    /// <summary>Drop-ins for all services of the host are not the database's business, and each node writes its own block.</summary>
    public static bool IsOwnDropIn(string path, string unit)
    {
        var template = unit.Split('@') is [var name, _] ? $"{name}@.service" : unit;
        var folder = Path.GetFileName(Path.GetDirectoryName(path));
        return IsSetting(path) && Path.GetFileName(path) != DistributionUnit.BlockFile
            && (folder == $"{unit}.d" || folder == $"{template}.d");
    }

    private static bool IsSetting(string path) => path.StartsWith("/etc/", StringComparison.Ordinal);
}
