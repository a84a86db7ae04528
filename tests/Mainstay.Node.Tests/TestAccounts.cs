namespace Mainstay.Node.Tests;

/// <summary>Users who are all in haclient and have the password <see cref="Password"/>.</summary>
internal sealed class TestAccounts : IAccounts
{
    public const string Password = "right";

    /// <summary>The accounts that are not in order.</summary>
    public Dictionary<string, AccountVerdict> Verdicts { get; } = [];

    /// <summary>The address of the last check.</summary>
    public string? Source { get; private set; }

    public AccountVerdict Authenticate(string user, string password, string source) =>
        password == Password ? CheckAccount(user, source) : AccountVerdict.WrongPassword;

    public AccountVerdict CheckAccount(string user, string source)
    {
        Source = source;
        return Verdicts.GetValueOrDefault(user, AccountVerdict.Good);
    }

    public IReadOnlyCollection<string> GroupsOf(string user) => ["haclient"];

    public string? NameOf(string user) => user;

    public string? PasswordStampOf(string user) => null;
}
