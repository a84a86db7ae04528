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
/// The host's users and groups. All methods may be slow, because a directory service answers over the network. They
/// throw <see cref="IOException"/> if the directory fails, which does not mean that the user is missing.
/// </summary>
public interface IUserDirectory
{
    /// <summary>Finds a user by id. Returns null if there is none.</summary>
    DirectoryUser? FindUser(uint id);

    /// <summary>Finds a user by name. Returns null if there is none.</summary>
    DirectoryUser? FindUser(string name);

    /// <summary>The ids of all groups of a user, including the primary group.</summary>
    IReadOnlyList<uint> GroupsOf(DirectoryUser user);

    /// <summary>The name of a group, or null if there is no such group.</summary>
    string? FindGroupName(uint id);
}
