namespace Mainstay.Operations.Logins;

/// <summary>The account with which this host logs in at the node agent of another.</summary>
/// <param name="user">A member of the group haclient on the other host.</param>
/// <param name="password">The password of that user.</param>
public sealed class HostCredentials(string user, string password)
{
    internal HostCall ToCall() => HostCall.Of("auth", ("username", user), ("password", password));
}
