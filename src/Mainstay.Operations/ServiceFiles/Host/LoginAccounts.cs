namespace Mainstay.Operations.ServiceFiles.Host;

/// <summary>Finds the people whom a server with PAM could let in. Passwords cannot be compared, because each host salts its own.</summary>
internal static class LoginAccounts
{
    /// <summary>The first id that distributions give to people.</summary>
    public const uint FirstId = 1000;

    private const uint LastId = 59_999;

    /// <summary>The accounts of this host, or none if the service has no file of PAM.</summary>
    public static List<string> Of(FileSnapshot snapshot)
    {
        if (!snapshot.Entries.Any(entry => ServicePaths.IsWithin(entry.Path, "/etc/pam.d"))) return [];
        var shells = (HostFile.ReadText("/etc/shells") ?? "").Split('\n', StringSplitOptions.TrimEntries);
        var locked = Locked((HostFile.ReadText("/etc/shadow") ?? "").Split('\n'));
        return [.. Usable(File.ReadLines("/etc/passwd"), shells).Except(locked, StringComparer.Ordinal)];
    }

    /// <summary>The names in some lines of shadow(5) that no password opens.</summary>
    public static IEnumerable<string> Locked(IEnumerable<string> lines) =>
        lines.Select(line => line.Split(':')).Where(fields => fields is [_, ['!' or '*', ..], ..]).Select(fields => fields[0]);

    /// <summary>The names in some lines of passwd(5) that belong to people with an allowed shell.</summary>
    public static List<string> Usable(IEnumerable<string> lines, IReadOnlyCollection<string> shells) =>
    [
        .. from fields in lines.Select(line => line.Split(':'))
           where fields is [_, _, _, _, _, _, [_, ..]] && uint.TryParse(fields[2], out var id) && id is >= FirstId and <= LastId
           where shells.Contains(fields[6], StringComparer.Ordinal)
           select fields[0],
    ];
}
