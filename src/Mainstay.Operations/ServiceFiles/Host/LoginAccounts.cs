namespace Mainstay.Operations.ServiceFiles.Host;

/// <summary>A person whom a server with PAM could let in.</summary>
/// <param name="Name">The name of the account.</param>
/// <param name="HasHome">Whether its home folder exists.</param>
public sealed record LoginAccount(string Name, bool HasHome);

/// <summary>Finds the accounts of people. Passwords cannot be compared, because each host salts its own.</summary>
internal static class LoginAccounts
{
    /// <summary>The first id that distributions give to people.</summary>
    public const uint FirstId = 1000;

    private const uint LastId = 59_999;

    /// <summary>The accounts of this host, or none if the service has no file of PAM.</summary>
    public static List<LoginAccount> Of(FileSnapshot snapshot)
    {
        if (!snapshot.Entries.Any(entry => ServicePaths.IsWithin(entry.Path, "/etc/pam.d"))) return [];
        return Usable(LinesOf("/etc/passwd"), LinesOf("/etc/shadow"), LinesOf("/etc/shells"), Directory.Exists);

        static string[] LinesOf(string file) => (HostFile.ReadText(file) ?? "").Split('\n', StringSplitOptions.TrimEntries);
    }

    /// <summary>The people who have an allowed shell and a password that is not locked, by passwd(5), shadow(5) and shells(5).</summary>
    public static List<LoginAccount> Usable(string[] passwd, string[] shadow, string[] shells, Func<string, bool> exists)
    {
        var secrets = shadow.Select(line => line.Split(':')).ToLookup(fields => fields[0], StringComparer.Ordinal);
        return
        [
            .. from fields in passwd.Select(line => line.Split(':'))
               where fields is [_, _, _, _, _, _, [_, ..]] && uint.TryParse(fields[2], out var id) && id is >= FirstId and <= LastId
               let secret = secrets[fields[0]].FirstOrDefault([])
               where shells.Contains(fields[6], StringComparer.Ordinal) && secret is not [_, ['!' or '*', ..], ..]
               select new LoginAccount(fields[0], exists(fields[5])),
        ];
    }

    /// <summary>Why some people of the service's node could not work on a standby.</summary>
    public static IEnumerable<Message> Compare(IEnumerable<LoginAccount> model, IEnumerable<LoginAccount> standby)
    {
        var others = standby.ToLookup(account => account.Name, StringComparer.Ordinal);
        return model.Select(account => Compare(account, others[account.Name].FirstOrDefault())).OfType<Message>();
    }

    private static Message? Compare(LoginAccount model, LoginAccount? other) => other switch
    {
        null => Message.Of(
            "files-login-missing", $"{model.Name:user} could not log in: create that account, with a shell that /etc/shells allows"),
        { HasHome: false } when model.HasHome => Message.Of("files-login-home", $"{model.Name:user} has no home folder there"),
        _ => null,
    };
}
