namespace Mainstay.Node;

/// <summary>The users of the host.</summary>
internal interface IAccounts
{
    /// <summary>Whether the password is the user's, and the account may be used now.</summary>
    bool IsPassword(string user, string password);

    /// <summary>The names of a user's groups; none for an unknown user.</summary>
    IReadOnlyCollection<string> GroupsOf(string user);
}
