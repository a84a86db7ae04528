using System.Buffers.Binary;
using System.Globalization;
using System.Net.Sockets;
using System.Runtime.InteropServices;

namespace Mainstay.Manager.Api;

/// <summary>
/// Admits root, hacluster, the manager's own user and members of the group haclient to the API (spec/manager.md section
/// 6). The kernel supplies the peer's user id, and the host's user directory supplies its name and groups.
/// </summary>
/// <param name="directory">The host's users and groups.</param>
/// <param name="ownUser">The user this process runs as.</param>
internal sealed partial class PeerAccess(IUserDirectory directory, uint ownUser) : IDisposable
{
    /// <summary>The user that owns the cluster's files, made by the packages of cluster software.</summary>
    public const string DaemonName = "hacluster";

    private const int SocketLevel = 1;
    private const int PeerCredentials = 17;
    private const int LookupsMax = 4;
    private const string RootName = "root";
    private const string GroupName = "haclient";

    // A hanging directory service blocks only this many threads. Root and the manager's own user need no lookup.
    private readonly SemaphoreSlim _lookups = new(LookupsMax);

    /// <summary>Creates an instance that uses this host's user directory.</summary>
    public static PeerAccess OfHost() => new(new SystemUserDirectory(), EffectiveUser());

    /// <summary>Reads the peer's user and effective group. Returns false if the kernel does not supply them.</summary>
    public static bool TryReadPeer(Socket socket, out uint user, out uint group)
    {
        var credentials = new byte[12];
        var isKnown = socket.GetRawSocketOption(SocketLevel, PeerCredentials, credentials) == credentials.Length;
        user = isKnown ? BinaryPrimitives.ReadUInt32LittleEndian(credentials.AsSpan(4)) : uint.MaxValue;
        group = isKnown ? BinaryPrimitives.ReadUInt32LittleEndian(credentials.AsSpan(8)) : uint.MaxValue;
        return isKnown;
    }

    /// <summary>Identifies a user. Returns null if the user may not use the API.</summary>
    /// <exception cref="IOException">The directory fails.</exception>
    public async Task<ApiCaller?> IdentifyAsync(uint user, uint group, CancellationToken cancellationToken)
    {
        if (user == 0) return new ApiCaller(RootName, [], IsPrivileged: true);
        if (user == ownUser) return new ApiCaller(Environment.UserName, [], IsPrivileged: true);
        return await LookUpAsync(() => Identify(user, group), cancellationToken).ConfigureAwait(false);
    }

    /// <summary>
    /// Looks up the user that a privileged caller acts as. A user that this host does not know gets no groups.
    /// </summary>
    /// <exception cref="IOException">The directory fails.</exception>
    public async Task<ApiCaller> ActAsAsync(string name, CancellationToken cancellationToken)
    {
        if (name is RootName or DaemonName) return new ApiCaller(name, [], IsPrivileged: true);
        return await LookUpAsync(
            () => directory.FindUser(name) is { } user
                ? new ApiCaller(name, GroupNames(user, user.Group), IsPrivileged: false)
                : new ApiCaller(name, [], IsPrivileged: false),
            cancellationToken).ConfigureAwait(false);
    }

    /// <inheritdoc/>
    public void Dispose() => _lookups.Dispose();

    private ApiCaller? Identify(uint id, uint group)
    {
        // Ignore a name that resolves to another user id. A directory service may have a second "hacluster".
        var user = directory.FindUser(id);
        if (user is not null && directory.FindUser(user.Name)?.Id != id) user = null;
        if (user?.Name == DaemonName) return new ApiCaller(DaemonName, [], IsPrivileged: true);
        var groups = GroupNames(user, group);
        var name = user?.Name ?? string.Create(CultureInfo.InvariantCulture, $"#{id}");
        return groups.Contains(GroupName, StringComparer.Ordinal) ? new ApiCaller(name, groups, IsPrivileged: false) : null;
    }

    private List<string> GroupNames(DirectoryUser? user, uint effectiveGroup)
    {
        var numbers = new SortedSet<uint>(user is null ? [] : directory.GroupsOf(user)) { effectiveGroup };
        return [.. numbers.Select(directory.FindGroupName).OfType<string>().Distinct(StringComparer.Ordinal)];
    }

    private async Task<T> LookUpAsync<T>(Func<T> lookup, CancellationToken cancellationToken)
    {
        await _lookups.WaitAsync(cancellationToken).ConfigureAwait(false);
        var thread = Task.Factory.StartNew(
            () =>
            {
                try
                {
                    return lookup();
                }
                finally
                {
                    _lookups.Release();
                }
            },
            CancellationToken.None,
            TaskCreationOptions.LongRunning,
            TaskScheduler.Default);
        return await thread.WaitAsync(cancellationToken).ConfigureAwait(false);
    }

    [LibraryImport("libc", EntryPoint = "geteuid")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial uint EffectiveUser();
}
