using Mainstay.Reports;

namespace Mainstay.Node;

/// <summary>The result of checking a password or an account.</summary>
internal enum AccountState
{
    /// <summary>The user is let in.</summary>
    Good,

    /// <summary>The password is not accepted, or there is no such user.</summary>
    WrongPassword,

    /// <summary>The user is not in the group haclient.</summary>
    NotMember,

    /// <summary>The password must be changed first. The account itself is in order.</summary>
    PasswordExpired,

    /// <summary>The account is locked or has expired, or a rule of PAM keeps it out.</summary>
    Refused,

    /// <summary>PAM has failed, so nothing is known.</summary>
    Unknown,
}

/// <summary>The state of an account, with the reason in words for the logs.</summary>
internal sealed record AccountVerdict(AccountState State, Message? Reason = null)
{
    /// <summary>The user is let in.</summary>
    public static AccountVerdict Good { get; } = new(AccountState.Good);

    /// <summary>A wrong password, without a further reason.</summary>
    public static AccountVerdict WrongPassword { get; } = new(AccountState.WrongPassword);
}

/// <summary>The users of the host.</summary>
internal interface IAccounts
{
    /// <summary>Whether the password is the user's, and the account may be used now from an address.</summary>
    AccountVerdict Authenticate(string user, string password, string source);

    /// <summary>Whether the account may be used now from an address.</summary>
    AccountVerdict CheckAccount(string user, string source);

    /// <summary>The names of a user's groups; none for an unknown user.</summary>
    IReadOnlyCollection<string> GroupsOf(string user);

    /// <summary>A user's name as the host spells it; null for an unknown user.</summary>
    string? NameOf(string user);

    /// <summary>A text that changes with a user's password; null if the host has no hash of it, as for a user of a directory.</summary>
    string? PasswordStampOf(string user);
}
