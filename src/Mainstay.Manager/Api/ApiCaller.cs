using Mainstay.Manager.Core;

namespace Mainstay.Manager.Api;

/// <summary>
/// The user of a connection, or the user on whose behalf it acts. The peer is identified once per connection, and every
/// request carries the result.
/// </summary>
/// <param name="Name">User name; <c>#UID</c> if the host has no name for the user.</param>
/// <param name="Groups">Names of the user's groups on this host; empty for privileged users, who need none.</param>
/// <param name="IsPrivileged">Access control does not apply: root, hacluster, and the user this manager runs as.</param>
internal sealed record ApiCaller(string Name, IReadOnlyList<string> Groups, bool IsPrivileged)
{
    /// <summary>The user whose permissions must be checked, or null for a privileged caller.</summary>
    public RequestUser? User => IsPrivileged ? null : new RequestUser(Name, Groups);
}
