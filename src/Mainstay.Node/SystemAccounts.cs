using System.Runtime.InteropServices;
using Mainstay.Hosts;
using Mainstay.Manager.Api;

namespace Mainstay.Node;

/// <summary>Passwords by PAM, under pcsd's service name so that a site's rules for it hold; groups by the C library.</summary>
internal sealed unsafe partial class SystemAccounts : IAccounts
{
    private const string Library = "libpam.so.0";
    private const int RefuseEmptyPassword = 1;
    private const int HiddenPrompt = 1;

    // Some modules of PAM keep static state.
    private readonly Lock _gate = new();
    private readonly SystemUserDirectory _directory = new();

    /// <inheritdoc/>
    public IReadOnlyCollection<string> GroupsOf(string user) =>
        _directory.FindUser(user) is { } found ? [.. _directory.GroupsOf(found).Select(_directory.FindGroupName).OfType<string>()] : [];

    /// <inheritdoc/>
    public string? NameOf(string user) => _directory.FindUser(user)?.Name;

    /// <inheritdoc/>
    public bool IsPassword(string user, string password)
    {
        var conversation = new Conversation { Answer = &Answer, Password = Marshal.StringToCoTaskMemUTF8(password) };
        try
        {
            lock (_gate)
            {
                if (Start("pcsd", user, &conversation, out var handle) != 0)
                {
                    throw new HostException("PAM does not start: check /etc/pam.d/pcsd");
                }

                var result = Authenticate(handle, RefuseEmptyPassword);
                if (result == 0) result = CheckAccount(handle, RefuseEmptyPassword);
                _ = End(handle, result);
                return result == 0;
            }
        }
        catch (DllNotFoundException)
        {
            throw new HostException($"{Library} is missing on the host: install PAM, or use 'mainstay host invite'");
        }
        finally
        {
            Marshal.ZeroFreeCoTaskMemUTF8(conversation.Password);
        }
    }

    // A message begins with its style. PAM frees the replies.
    [UnmanagedCallersOnly]
    private static int Answer(int count, int** messages, Reply** replies, nint password)
    {
        *replies = (Reply*)NativeMemory.AllocZeroed((nuint)count, (nuint)sizeof(Reply));
        for (var index = 0; index < count; index++)
        {
            if (*messages[index] == HiddenPrompt) (*replies)[index].Text = Marshal.StringToCoTaskMemUTF8(Marshal.PtrToStringUTF8(password));
        }

        return 0;
    }

    [LibraryImport(Library, EntryPoint = "pam_start", StringMarshalling = StringMarshalling.Utf8)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial int Start(string service, string user, Conversation* conversation, out nint handle);

    [LibraryImport(Library, EntryPoint = "pam_authenticate")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial int Authenticate(nint handle, int flags);

    [LibraryImport(Library, EntryPoint = "pam_acct_mgmt")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial int CheckAccount(nint handle, int flags);

    [LibraryImport(Library, EntryPoint = "pam_end")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial int End(nint handle, int status);

    [StructLayout(LayoutKind.Sequential)]
    private struct Conversation
    {
        public delegate* unmanaged<int, int**, Reply**, nint, int> Answer;
        public nint Password;
    }

    [StructLayout(LayoutKind.Sequential)]
    private struct Reply
    {
        public nint Text;
        public int Code;
    }
}
