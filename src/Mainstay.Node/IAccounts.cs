using Mainstay.Hosts.Trust;

namespace Mainstay.Node;

/// <summary>The users of the host.</summary>
internal interface IAccounts
{
    /// <summary>Whether the password is the user's, and the account may be used now.</summary>
    bool IsPassword(string user, string password);

    /// <summary>The names of a user's groups; none for an unknown user.</summary>
    IReadOnlyCollection<string> GroupsOf(string user);

    /// <summary>A user's name as the host spells it; null for an unknown user.</summary>
    string? NameOf(string user);

    /// <summary>
    /// The user who is let in with a name and a password; null if nobody is. A directory may take several spellings of a name, and rights
    /// hang on the host's. The C library would read a name only up to a NUL.
    /// </summary>
    string? LogIn(string user, string password) => !(user + password).Contains('\0', StringComparison.Ordinal)
        && IsPassword(user, password) && GroupsOf(user).Contains(HostPermissions.Group, StringComparer.Ordinal) ? NameOf(user) : null;
}
