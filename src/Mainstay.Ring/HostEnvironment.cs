using System.Globalization;
using Mainstay.Knet;
using Mainstay.Ring.Core.Configuration;

namespace Mainstay.Ring;

/// <summary>The facts about this host that are needed to load the configuration.</summary>
internal static class HostEnvironment
{
    /// <summary>Collects the facts from the operating system.</summary>
    /// <param name="arguments">The command line, which may name the local node.</param>
    /// <param name="running">The configuration that is in force already.</param>
    /// <param name="files">Reads the key file.</param>
    public static ConfigurationEnvironment Gather(RingArguments arguments, RingConfiguration? running, ReadFiles files) => new()
    {
        // The full host name is needed. The runtime's machine name ends at the first dot.
        HostName = NameResolution.OwnName(),
        LocalAddresses = InterfaceAddresses.List(),
        Resolve = running is null ? NameResolution.Resolve : ReloadResolver.For(running).Resolve,
        ReadKeyFile = path => ReadKeyFile(path, files),
        ResolveIdentity = FindIdentity,
        NodeName = arguments.NodeName,
        NodeId = arguments.NodeId,
        Running = running,
    };

    /// <summary>The number of a user (<c>uid</c>) or group (<c>gid</c>); null if the host does not know it.</summary>
    public static uint? FindIdentity(string kind, string nameOrNumber)
    {
        if (uint.TryParse(nameOrNumber, NumberStyles.None, CultureInfo.InvariantCulture, out var number)) return number;
        try
        {
            return kind == "uid"
                ? new SystemUserDirectory().FindUser(nameOrNumber)?.Id
                : SystemUserDirectory.FindGroup(nameOrNumber)?.Id;
        }
        catch (IOException)
        {
            // The parser refuses the name and reports its line.
            return null;
        }
    }

    private static KeyFile ReadKeyFile(string path, ReadFiles files)
    {
        try
        {
            // Reading one byte beyond the limit reveals a file that is too long.
            return new KeyFile(files.ReadStart(path, KnetLimits.KeySizeMax + 1), null);
        }
        catch (Exception problem) when (problem is IOException or UnauthorizedAccessException)
        {
            return new KeyFile(default, problem.Message);
        }
    }
}
