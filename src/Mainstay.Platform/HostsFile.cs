using System.Net;

namespace Mainstay.Platform;

/// <summary>Reads /etc/hosts without the resolver, which may ask a hanging cache or name server first.</summary>
internal static class HostsFile
{
    /// <summary>The addresses of a name in the order of the file. The list is empty if the file cannot be read.</summary>
    public static IReadOnlyList<IPAddress> Find(string name)
    {
        try
        {
            return Find(name, File.ReadLines("/etc/hosts"));
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return [];
        }
    }

    /// <summary>The addresses that these lines give a name or an alias.</summary>
    public static IReadOnlyList<IPAddress> Find(string name, IEnumerable<string> lines)
    {
        var found = new List<IPAddress>();
        foreach (var line in lines)
        {
            var entry = line.Split('#')[0];
            var words = entry.Replace('\t', ' ').Split(' ', StringSplitOptions.RemoveEmptyEntries);
            if (!words.Skip(1).Contains(name, StringComparer.OrdinalIgnoreCase)) continue;
            if (IPAddress.TryParse(words[0], out var address)) found.Add(address);
        }

        return found;
    }
}
