using System.Globalization;
using System.Runtime.InteropServices;
using System.Security.Cryptography;

namespace Mainstay.Platform.Libqb;

/// <summary>
/// The folder with the three ring buffers of one connection. The daemon owns it, so a client cannot put links into it.
/// </summary>
public sealed class SharedFolder : IDisposable
{
    private const string Prefix = "qb-mainstay-";
    private const uint OthersMayEnter = 0b111_001_001;

    private readonly string _path;
    private readonly SharedRing[] _rings;

    private SharedFolder(string path, int messageSizeMax)
    {
        _path = path;
        _rings = Array.ConvertAll(["request", "response", "event"], name => new SharedRing($"{path}/{name}", messageSizeMax));
    }

    /// <summary>The ring that the client writes.</summary>
    public SharedRing Requests => _rings[0];

    /// <summary>The ring for the answers to requests.</summary>
    public SharedRing Responses => _rings[1];

    /// <summary>The ring for the messages that the client has not asked for.</summary>
    public SharedRing Events => _rings[2];

    /// <summary>Makes the folder and its rings for a client. Returns null and an errno if that fails.</summary>
    public static SharedFolder? TryCreate(string parent, Peer peer, int messageSizeMax, out int error)
    {
        var name = $"{Prefix}{Environment.ProcessId}-{peer.ProcessId}-{RandomNumberGenerator.GetHexString(12)}";
        var folder = new SharedFolder(Path.Combine(parent, name), messageSizeMax);
        var isMade = SystemCalls.MakeDirectory(folder._path, OthersMayEnter) == 0
            && SystemCalls.ChangeMode(folder._path, OthersMayEnter) == 0
            && Array.TrueForAll(folder._rings, ring => ring.TryCreate(peer.UserId, peer.GroupId));
        error = isMade ? 0 : Marshal.GetLastPInvokeError();
        if (isMade) return folder;
        folder.Withdraw();
        folder.Dispose();
        return null;
    }

    /// <summary>Removes the folders of daemons that have crashed.</summary>
    public static void Sweep(string parent)
    {
        if (!Directory.Exists(parent)) return;
        foreach (var folder in new DirectoryInfo(parent).EnumerateDirectories(Prefix + "*"))
        {
            var owner = folder.Name[Prefix.Length..].Split('-')[0];
            var isOwn = owner == Environment.ProcessId.ToString(CultureInfo.InvariantCulture);
            if (!isOwn && Directory.Exists("/proc/" + owner)) continue;

            // Anybody can make such a name. The sticky bit keeps others from replacing a folder of this user by a link.
            if (folder.LinkTarget is not null || !IsOwnFolder(folder.FullName)) continue;
            new SharedFolder(folder.FullName, 0).Withdraw();
        }
    }

    /// <summary>Ends the client's use of the rings, and removes the names of the files and of the folder.</summary>
    public void Withdraw()
    {
        foreach (var ring in _rings) ring.Withdraw();
        _ = SystemCalls.RemoveDirectory(_path);
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        foreach (var ring in _rings) ring.Dispose();
    }

    private static bool IsOwnFolder(string path)
    {
        try
        {
            return FileStatus.Of(path).Owner == SystemCalls.EffectiveUser();
        }
        catch (IOException)
        {
            return false;
        }
    }
}
