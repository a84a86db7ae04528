using Mainstay.Api;
using Mainstay.Hosts.Trust;
using Mainstay.Node.Api;
using Mainstay.Reports;

namespace Mainstay.Node;

/// <summary>
/// Decides which users may sign in, and whether their sessions and tokens are still valid. All entry points of the node
/// agent use it.
/// </summary>
internal sealed class Accounts(IAccounts system, Auditor auditor, TimeProvider clock)
{
    private const int RememberedMax = 10_000;

    // A page makes many requests, and PAM may ask a directory service for each check.
    private static readonly TimeSpan s_memory = TimeSpan.FromSeconds(5);
    private readonly Dictionary<(string User, string Source), (bool IsUsable, long Time)> _checked = [];
    private readonly Lock _gate = new();

    /// <inheritdoc cref="IAccounts.GroupsOf"/>
    public IReadOnlyCollection<string> GroupsOf(string user) => system.GroupsOf(user);

    /// <inheritdoc cref="IAccounts.PasswordStampOf"/>
    public string? PasswordStampOf(string user) => system.PasswordStampOf(user);

    /// <summary>Whether the host has such a user. The C library would read a name only up to a NUL.</summary>
    public bool Exists(string user) => !user.Contains('\0', StringComparison.Ordinal) && GroupsOf(user).Count > 0;

    /// <summary>
    /// Checks a name and a password. The returned user is null after a refusal. A directory may accept several
    /// spellings of a name, so the host's spelling is returned, on which the rights depend.
    /// </summary>
    public (string? User, AccountVerdict Verdict) LogIn(string user, string password, string source)
    {
        if ((user + password).Contains('\0', StringComparison.Ordinal)) return (null, AccountVerdict.WrongPassword);
        var verdict = system.Authenticate(user, password, source);
        if (verdict.State != AccountState.Good) return (null, verdict);
        if (!GroupsOf(user).Contains(HostPermissions.Group, StringComparer.Ordinal))
        {
            var reason = Message.Of("account-not-in-group", $"the user is not in {HostPermissions.Group:group}");
            return (null, new AccountVerdict(AccountState.NotMember, reason));
        }

        var name = system.NameOf(user);
        if (name is not null) Remember(name, source, isUsable: true);
        return (name, verdict);
    }

    /// <summary>
    /// Audits a failed sign-in. An unknown name is omitted, because it may be a password typed into the wrong field.
    /// </summary>
    public void AuditRefusal(string user, string source, string action, AccountVerdict verdict)
    {
        var text = verdict.Reason is null ? action : $"{action}: {verdict.Reason}";
        auditor.Add(Exists(user) ? user : "", source, text, ApiCodes.NotSignedIn);
    }

    /// <summary>
    /// Whether a user's sessions and tokens are valid now. An expired password does not invalidate them.
    /// </summary>
    public bool IsUsable(string user, string source)
    {
        var wasUsable = true;
        lock (_gate)
        {
            if (_checked.TryGetValue((user, source), out var last))
            {
                if (clock.GetElapsedTime(last.Time) < s_memory) return last.IsUsable;
                wasUsable = last.IsUsable;
            }
        }

        var verdict = system.CheckAccount(user, source);
        var isUsable = verdict.State is AccountState.Good or AccountState.PasswordExpired;
        Remember(user, source, isUsable);
        if (wasUsable && !isUsable)
        {
            auditor.Add(user, source, $"use a session or token: {verdict.Reason}", ApiCodes.NotSignedIn);
        }

        return isUsable;
    }

    private void Remember(string user, string source, bool isUsable)
    {
        lock (_gate)
        {
            if (_checked.Count >= RememberedMax) _checked.Clear();
            _checked[(user, source)] = (isUsable, clock.GetTimestamp());
        }
    }
}
