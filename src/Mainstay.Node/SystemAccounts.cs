using System.Runtime.InteropServices;
using System.Security.Cryptography;
using System.Text;
using Mainstay.Hosts;
using Mainstay.Reports;

namespace Mainstay.Node;

/// <summary>Checks passwords and accounts with PAM, and looks up groups with the C library.</summary>
internal sealed unsafe partial class SystemAccounts : IAccounts
{
    private static readonly Message s_locked =
        Message.Of("account-locked", "the account is locked");

    private const int ShortestHash = 13;
    private static readonly string[] s_serviceFolders = ["/etc/pam.d", "/usr/lib/pam.d", "/usr/etc/pam.d"];

    // Some modules of PAM keep static state, and so does getspnam.
    private readonly Lock _gate = new();

    /// <inheritdoc/>
    public IReadOnlyCollection<string> GroupsOf(string user) => HostUsers.GroupsOf(user);

    /// <inheritdoc/>
    public string? NameOf(string user) => HostUsers.NameOf(user);

    /// <inheritdoc/>
    public string? PasswordStampOf(string user)
    {
        lock (_gate)
        {
            var entry = FindShadowEntry(user);
            if (entry == null || Marshal.PtrToStringUTF8(entry->Hash) is not { } hash) return null;

            // A lock changes no password. The digest hides the salt, so nobody can test guesses against it.
            return Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(hash.TrimStart('!'))));
        }
    }

    /// <inheritdoc/>
    public AccountVerdict Authenticate(string user, string password, string source) =>
        Ask(user, password, source, pam => pam.Authenticate() switch
        {
            PamResult.Success => JudgeAccount(pam, user),
            var result when IsRefusal(result) => new AccountVerdict(AccountState.WrongPassword, WhyNoPassword(user)),
            _ => Failure(pam),
        });

    /// <inheritdoc/>
    public AccountVerdict CheckAccount(string user, string source) =>
        Ask(user, password: "", source, pam => JudgeAccount(pam, user));

    private static bool IsRefusal(PamResult result) => result is PamResult.PermissionDenied
        or PamResult.AuthenticationFailed or PamResult.UserUnknown or PamResult.TooManyTries
        or PamResult.AccountExpired or PamResult.PasswordExpiredForGood;

    // Debian's stack turns every refusal into one code, so the reason has to come from the modules' messages.
    private static AccountVerdict JudgeAccount(PamTransaction pam, string user)
    {
        if (IsLocked(user)) return new AccountVerdict(AccountState.Refused, s_locked);
        return pam.CheckAccount() switch
        {
            PamResult.Success => AccountVerdict.Good,
            PamResult.NewPasswordRequired => new AccountVerdict(AccountState.PasswordExpired, Message.Of(
                "account-password-expired", "the password has expired; change it with 'passwd'")),
            var result when IsRefusal(result) => new AccountVerdict(AccountState.Refused, Message.Of(
                "account-refused-by-pam", $"PAM refuses the account ({pam.Explain():cause})")),
            _ => Failure(pam),
        };
    }

    private static AccountVerdict Failure(PamTransaction pam) => new(AccountState.Unknown, Message.Of(
        "pam-failed", $"PAM has failed ({pam.Explain():cause}); check /etc/pam.d/{PamTransaction.Service:service}"));

    private static Message? WhyNoPassword(string user)
    {
        if (IsLocked(user)) return s_locked;
        if (Array.Exists(s_serviceFolders, folder => File.Exists($"{folder}/{PamTransaction.Service}"))) return null;
        return Message.Of(
            "pam-service-missing",
            $"there is no /etc/pam.d/{PamTransaction.Service:service}, so PAM's rules for 'other' were applied");
    }

    // 'usermod -L' and 'passwd -l' put a '!' before the hash, which PAM's account check ignores. An account that never
    // had a password has no hash there, and is not locked: tokens may act as such a user.
    private static bool IsLocked(string user)
    {
        var entry = FindShadowEntry(user);
        return entry != null && Marshal.PtrToStringUTF8(entry->Hash) is ['!', ..] and { Length: > ShortestHash };
    }

    [LibraryImport("libc", EntryPoint = "getspnam", StringMarshalling = StringMarshalling.Utf8)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial ShadowEntry* FindShadowEntry(string user);

    private AccountVerdict Ask(string user, string password, string source, Func<PamTransaction, AccountVerdict> judge)
    {
        AccountVerdict verdict;
        TimeSpan delay;
        try
        {
            lock (_gate)
            {
                using var pam = new PamTransaction(user, password, source);
                verdict = judge(pam);
                delay = pam.Delay;
            }
        }
        catch (HostException error)
        {
            return new AccountVerdict(AccountState.Unknown, error.Detail);
        }

        Waiter.Uninterrupted.Pause(delay);
        return verdict;
    }

    // The beginning of struct spwd.
    [StructLayout(LayoutKind.Sequential)]
    private struct ShadowEntry
    {
        public nint Name;
        public nint Hash;
    }
}
