using System.Runtime.InteropServices;
using Mainstay.Platform.Libqb;
using Microsoft.Win32.SafeHandles;

namespace Mainstay.Ring.Libraries.Sessions;

/// <summary>
/// The files of <c>cpg_zcb_alloc</c>. The daemon opens and deletes a file that a client names, so it accepts only the
/// client's own files with libcpg's names.
/// </summary>
/// <param name="runElsewhere">
/// Closes files on another thread, because freeing a large one would delay the token.
/// </param>
internal sealed class ZeroCopyBuffers(Action<Action> runElsewhere)
{
    private const int CountMax = 128;
    private const int CountPerClientMax = 32;
    private const int TokenOffset = 8;
    private const int LengthOffset = 48;
    private const int MessageOffset = 56;
    private const int RandomLetters = 6;

    private static readonly string[] s_prefixes = ["/dev/shm/corosync_zerocopy-", "/var/run/corosync_zerocopy-"];

    private readonly Dictionary<(int Client, ulong Token), SafeFileHandle> _files = [];
    private byte[] _message = [];
    private ulong _lastToken;

    /// <summary>Takes a file over, and writes the token into it by which the client names it from now on.</summary>
    public LibraryError Open(int client, Peer peer, string path)
    {
        if (!HasUsualName(path)) return LibraryError.InvalidParameter;
        var descriptor = SystemCalls.OpenUntrusted(path);
        if (descriptor < 0) return LibraryError.NotExist;
        var file = new SafeFileHandle(descriptor, ownsHandle: true);
        var error = Adopt(client, file, peer, path);
        if (error == LibraryError.Ok) _files.Add((client, _lastToken), file);
        else runElsewhere(file.Dispose);
        return error;
    }

    /// <summary>Copies the message out of a file. It is valid until the next call.</summary>
    public LibraryError Read(int client, ulong token, out ReadOnlySpan<byte> message)
    {
        message = default;
        if (!_files.TryGetValue((client, token), out var file)) return LibraryError.BadHandle;
        var descriptor = (int)file.DangerousGetHandle();
        if (!SystemCalls.TryReadWord(descriptor, LengthOffset, out var length)) return LibraryError.InvalidParameter;
        if (length > CpgSession.MessageSizeMax) return LibraryError.TooBig;
        if (_message.Length < length) _message = new byte[Math.Max(length, 2 * _message.Length)];
        var target = _message.AsSpan(0, (int)length);
        message = target;
        return SystemCalls.TryRead(descriptor, target, MessageOffset) ? LibraryError.Ok : LibraryError.InvalidParameter;
    }

    public void Free(int client, ulong token)
    {
        if (_files.Remove((client, token), out var file)) runElsewhere(file.Dispose);
    }

    public void FreeAll(int client)
    {
        foreach (var key in _files.Keys.Where(key => key.Client == client).ToList()) Free(client, key.Token);
    }

    private static bool HasUsualName(string path) => Array.Exists(s_prefixes, prefix =>
        path.Length == prefix.Length + RandomLetters
        && path.StartsWith(prefix, StringComparison.Ordinal)
        && path[prefix.Length..].All(char.IsAsciiLetterOrDigit));

    private LibraryError Adopt(int client, SafeFileHandle file, Peer peer, string path)
    {
        try
        {
            var status = FileStatus.Of(file);
            if (!status.IsRegular || status.Owner != peer.UserId || status.LinkCount != 1) return LibraryError.Access;
        }
        catch (IOException)
        {
            return LibraryError.Access;
        }

        SystemCalls.RemoveName(path);
        var ofClient = _files.Keys.Count(key => key.Client == client);
        if (_files.Count == CountMax || ofClient == CountPerClientMax) return LibraryError.NoResources;
        _lastToken++;
        var token = MemoryMarshal.AsBytes(new ReadOnlySpan<ulong>(in _lastToken));
        return SystemCalls.TryWrite((int)file.DangerousGetHandle(), token, TokenOffset)
            ? LibraryError.Ok
            : LibraryError.NoResources;
    }
}
