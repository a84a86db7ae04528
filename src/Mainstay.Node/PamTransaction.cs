using System.Runtime.InteropServices;
using Mainstay.Hosts;
using Mainstay.Reports;

namespace Mainstay.Node;

/// <summary>The results of PAM that the agent tells apart (pam(3)).</summary>
internal enum PamResult
{
    Success = 0,
    PermissionDenied = 6,
    AuthenticationFailed = 7,
    UserUnknown = 10,
    TooManyTries = 11,
    NewPasswordRequired = 12,
    AccountExpired = 13,
    PasswordExpiredForGood = 27,
}

/// <summary>
/// A PAM transaction for one user. It uses pcsd's service name, so that a site's rules for pcsd apply.
/// </summary>
internal sealed unsafe partial class PamTransaction : IDisposable
{
    /// <summary>The name of the service, and of its file.</summary>
    public const string Service = "pcsd";

    private const string Library = "libpam.so.0";
    private const int RefuseEmptyPassword = 1;
    private const int HiddenPrompt = 1;
    private const int ErrorMessage = 3;
    private const int RemoteHostItem = 4;
    private const int FailDelayItem = 10;

    private readonly string _password;
    private readonly List<string> _errors = [];
    private readonly nint _handle;
    private GCHandle _self;
    private PamResult _last;

    /// <summary>Starts the transaction.</summary>
    /// <exception cref="HostException">PAM is missing, or does not start.</exception>
    public PamTransaction(string user, string password, string source)
    {
        _password = password;
        _self = GCHandle.Alloc(this);

        // PAM copies the structure.
        var conversation = new Conversation { Answer = &Answer, Data = GCHandle.ToIntPtr(_self) };
        try
        {
            if (Start(Service, user, &conversation, out _handle) != 0)
            {
                throw new HostException(Message.Of(
                    "pam-not-started", $"PAM does not start: check /etc/pam.d/{Service:service}"));
            }

            // Without the address, pam_access would take the caller for a local one.
            if (SetText(_handle, RemoteHostItem, source) != 0 || SetDelay(_handle, FailDelayItem, &NoteDelay) != 0)
            {
                throw new HostException(Message.Of(
                    "pam-address-refused", "PAM does not take the caller's address: the host may be out of memory"));
            }
        }
        catch (Exception error) when (error is HostException or DllNotFoundException)
        {
            Dispose();
            throw error as HostException
                ?? new HostException(Message.Of(
                    "pam-library-missing",
                    $"{Library:library} is missing on the host: install PAM, or use 'mainstay host invite'"));
        }
    }

    /// <summary>
    /// The delay that PAM requests after a failure. The caller waits outside the lock, so that other logins are not
    /// blocked.
    /// </summary>
    public TimeSpan Delay { get; private set; }

    /// <summary>Checks the password.</summary>
    public PamResult Authenticate() => _last = Authenticate(_handle, RefuseEmptyPassword);

    /// <summary>Checks whether the account may be used.</summary>
    public PamResult CheckAccount() => _last = CheckAccount(_handle, RefuseEmptyPassword);

    /// <summary>The modules' error messages, or PAM's text for the last result if there are none.</summary>
    public string Explain() =>
        _errors.Count > 0
            ? string.Join(' ', _errors)
            : Marshal.PtrToStringUTF8(ErrorText(_handle, _last)) ?? $"{_last}";

    /// <inheritdoc/>
    public void Dispose()
    {
        if (_handle != 0) _ = End(_handle, _last);
        _self.Free();
    }

    // PAM frees the replies.
    [UnmanagedCallersOnly]
    private static int Answer(int count, PamMessage** messages, Reply** replies, nint data)
    {
        var self = (PamTransaction)GCHandle.FromIntPtr(data).Target!;
        *replies = (Reply*)NativeMemory.AllocZeroed((nuint)count, (nuint)sizeof(Reply));
        for (var index = 0; index < count; index++)
        {
            var message = messages[index];
            if (message->Style == HiddenPrompt) (*replies)[index].Text = Marshal.StringToCoTaskMemUTF8(self._password);
            if (message->Style == ErrorMessage) self._errors.Add(Marshal.PtrToStringUTF8(message->Text) ?? "");
        }

        return 0;
    }

    [UnmanagedCallersOnly]
    private static void NoteDelay(PamResult result, uint microseconds, nint data)
    {
        if (result == PamResult.Success) return;
        ((PamTransaction)GCHandle.FromIntPtr(data).Target!).Delay = TimeSpan.FromMicroseconds(microseconds);
    }

    [LibraryImport(Library, EntryPoint = "pam_start", StringMarshalling = StringMarshalling.Utf8)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial int Start(string service, string user, Conversation* conversation, out nint handle);

    [LibraryImport(Library, EntryPoint = "pam_set_item", StringMarshalling = StringMarshalling.Utf8)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial int SetText(nint handle, int item, string text);

    [LibraryImport(Library, EntryPoint = "pam_set_item")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial int SetDelay(nint handle, int item, delegate* unmanaged<PamResult, uint, nint, void> delay);

    [LibraryImport(Library, EntryPoint = "pam_authenticate")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial PamResult Authenticate(nint handle, int flags);

    [LibraryImport(Library, EntryPoint = "pam_acct_mgmt")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial PamResult CheckAccount(nint handle, int flags);

    [LibraryImport(Library, EntryPoint = "pam_strerror")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial nint ErrorText(nint handle, PamResult result);

    [LibraryImport(Library, EntryPoint = "pam_end")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial int End(nint handle, PamResult status);

    [StructLayout(LayoutKind.Sequential)]
    private struct Conversation
    {
        public delegate* unmanaged<int, PamMessage**, Reply**, nint, int> Answer;
        public nint Data;
    }

    [StructLayout(LayoutKind.Sequential)]
    private struct PamMessage
    {
        public int Style;
        public nint Text;
    }

    [StructLayout(LayoutKind.Sequential)]
    private struct Reply
    {
        public nint Text;
        public int Code;
    }
}
