using System.Runtime.InteropServices;
using System.Runtime.Versioning;
using Mainstay.Databases.Adoption;
using Mainstay.Databases.Agent;
using Mainstay.Databases.Keeping;
using Mainstay.Databases.Systemd;

[assembly: DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
[assembly: SupportedOSPlatform("linux")]

switch (args)
{
    case ["agent", var type, var action] when Enum.TryParse<DatabaseEngine>(type, out var engine):
        return DatabaseAgent.Run(engine, action);
    case ["keeper", var type, var name] when Enum.TryParse<DatabaseEngine>(type, out var engine):
        return KeeperLoop.Run(engine, name);
    case ["unit", "stop" or "reload", var name, var unit] when KeeperNames.IsValid(name):
        return UnitHook.Run(args[1], name, unit);
    case ["host"]:
        Console.WriteLine(DatabaseHost.Serve(Console.In.ReadToEnd()));
        return 0;
    default:
        Console.Error.WriteLine("The cluster starts mainstay-database. To manage databases, see 'mainstay database --help'.");
        return 64;
}
