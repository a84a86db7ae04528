using System.Globalization;
using Mainstay.Knet;
using Mainstay.Ring.Core.Configuration;

namespace Mainstay.Ring;

/// <summary>What the configuration needs to know of this host.</summary>
internal static class HostEnvironment
{
    /// <summary>Asks the system.</summary>
    /// <param name="arguments">Which node of the list this one is, where they say it.</param>
    /// <param name="running">The configuration that is in force already.</param>
    public static ConfigurationEnvironment Gather(RingArguments arguments, RingConfiguration? running) => new()
    {
        // All of it: the runtime's name of the machine ends at the first dot.
        HostName = NameResolution.OwnName(),
        LocalAddresses = InterfaceAddresses.List(),
        Resolve = NameResolution.Resolve,
        ReadKeyFile = ReadKeyFile,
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
            // The parser refuses the name, and says in which line it stands.
            return null;
        }
    }

    private static KeyFile ReadKeyFile(string path)
    {
        try
        {
            // One byte more than counts tells that there are more.
            return new KeyFile(RegularFile.ReadStart(path, KnetLimits.KeySizeMax + 1), null);
        }
        catch (Exception problem) when (problem is IOException or UnauthorizedAccessException)
        {
            return new KeyFile(default, problem.Message);
        }
    }
}
