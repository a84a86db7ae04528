using Mainstay.Hosts.Trust;

namespace Mainstay.Node;

/// <summary>The users of the host.</summary>
internal interface IAccounts
{
    /// <summary>Whether the password is the user's, and the account may be used now.</summary>
    bool IsPassword(string user, string password);

    /// <summary>The names of a user's groups; none for an unknown user.</summary>
    IReadOnlyCollection<string> GroupsOf(string user);

    /// <summary>Whether a user with this password is let in. The C library would read a name only up to a NUL.</summary>
    bool MayLogIn(string user, string password) => !(user + password).Contains('\0', StringComparison.Ordinal)
        && IsPassword(user, password) && GroupsOf(user).Contains(HostPermissions.Group, StringComparer.Ordinal);
}
