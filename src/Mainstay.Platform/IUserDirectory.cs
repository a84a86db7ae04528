namespace Mainstay.Platform;

/// <summary>A user as the host knows it.</summary>
/// <param name="Id">Number.</param>
/// <param name="Name">Name.</param>
/// <param name="Group">Number of the primary group.</param>
public sealed record DirectoryUser(uint Id, string Name, uint Group);

/// <summary>A group as the host knows it.</summary>
/// <param name="Id">Number.</param>
/// <param name="Name">Name.</param>
public sealed record DirectoryGroup(uint Id, string Name);

/// <summary>
/// The host's users and groups. All methods may take long (a directory service answers over the network) and throw
/// <see cref="IOException"/> where the directory fails, which says nothing of whether a user exists.
/// </summary>
public interface IUserDirectory
{
    /// <summary>The user with a number; null where there is none.</summary>
    DirectoryUser? FindUser(uint id);

    /// <summary>The user with a name; null where there is none.</summary>
    DirectoryUser? FindUser(string name);

    /// <summary>Numbers of all groups of a user, the primary one among them.</summary>
    IReadOnlyList<uint> GroupsOf(DirectoryUser user);

    /// <summary>The name of a group; null where there is none.</summary>
    string? FindGroupName(uint id);
}
