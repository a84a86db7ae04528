using System.Globalization;

namespace Mainstay.Hosts;

/// <summary>The users and groups of this host by name, including those of a directory service.</summary>
public static class HostUsers
{
    private static readonly SystemUserDirectory s_directory = new();

    /// <summary>The name of a user as the host spells it; null for an unknown user.</summary>
    /// <exception cref="IOException">The directory does not answer.</exception>
    public static string? NameOf(string user) => s_directory.FindUser(user)?.Name;

    /// <summary>The names of the groups of a user; none for an unknown user.</summary>
    /// <exception cref="IOException">The directory does not answer.</exception>
    public static IReadOnlyList<string> GroupsOf(string user)
    {
        if (s_directory.FindUser(user) is not { } found) return [];
        return [.. s_directory.GroupsOf(found).Select(s_directory.FindGroupName).OfType<string>()];
    }

    /// <summary>
    /// The name of a <c>user</c> or <c>group</c> as the host spells it, which is what rights are looked up by. A name
    /// or number that the host does not know yet stays as it is.
    /// </summary>
    public static string Spelling(string kind, string name)
    {
        try
        {
            return Find(kind == "user", name) ?? name;
        }
        catch (IOException)
        {
            return name;
        }
    }

    private static string? Find(bool isUser, string name)
    {
        if (uint.TryParse(name, NumberStyles.None, CultureInfo.InvariantCulture, out var number))
        {
            return isUser ? s_directory.FindUser(number)?.Name : s_directory.FindGroupName(number);
        }

        return isUser ? NameOf(name) : SystemUserDirectory.FindGroup(name)?.Name;
    }
}
