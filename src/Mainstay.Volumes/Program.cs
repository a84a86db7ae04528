using System.Runtime.InteropServices;
using System.Runtime.Versioning;
using Mainstay.Volumes.Agent;
using Mainstay.Volumes.Hosting;
using Mainstay.Volumes.Keeping;

[assembly: DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
[assembly: SupportedOSPlatform("linux")]

switch (args)
{
    case ["agent", VolumeNames.Agent, var action]:
        return VolumeAgent.Run(action);
    case ["keeper", var name] when KeeperNames.IsValid(name):
        return VolumeLoop.Run(new LocalVolume(name));
    case ["fence-peer", var name] when KeeperNames.IsValid(name):
        return FenceHandler.Run(new LocalVolume(name));
    case ["host"]:
        Console.WriteLine(VolumeHost.Serve(Console.In.ReadToEnd()));
        return 0;
    default:
        Console.Error.WriteLine("The cluster starts mainstay-volume. To manage volumes, see 'mainstay volume --help'.");
        return 64;
}
