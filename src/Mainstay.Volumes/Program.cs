using System.Runtime.InteropServices;
using System.Runtime.Versioning;
using Mainstay.Volumes.Hosting;

[assembly: DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
[assembly: SupportedOSPlatform("linux")]

switch (args)
{
    case ["host"]:
        Console.WriteLine(VolumeHost.Serve(Console.In.ReadToEnd()));
        return 0;
    default:
        Console.Error.WriteLine("The cluster starts mainstay-volume. To manage volumes, see 'mainstay volume --help'.");
        return 64;
}
