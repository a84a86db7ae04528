using System.Net;
using System.Runtime.InteropServices;

namespace Mainstay.Platform;

/// <summary>
/// Host names by getaddrinfo(3), as every other program on the host sees them. <c>Dns</c> is no replacement: for the host's
/// own name it adds the addresses of all interfaces, so a node could bind another link, or a link-local address, than the one that
/// /etc/hosts gives it.
/// </summary>
public static unsafe partial class NameResolution
{
    private const int Datagram = 2;
    private const int NameRequired = 8;
    private const int NameSizeMax = 1025;

    /// <summary>The kernel's name of this host, with its domain if it has one.</summary>
    public static string OwnName()
    {
        var name = stackalloc sbyte[NameSizeMax];
        return GetHostName(name, NameSizeMax) == 0 ? new string(name) : Environment.MachineName;
    }

    /// <summary>The host name of an address, or null if it has none.</summary>
    public static string? NameOf(IPAddress address)
    {
        var packed = new IPEndPoint(address, 0).Serialize();
        var name = stackalloc sbyte[NameSizeMax];
        return GetNameInfo(packed.Buffer.Span, packed.Size, name, NameSizeMax, null, 0, NameRequired) == 0 ? new string(name) : null;
    }

    /// <summary>Resolves a name on a thread of its own, so that a silent name server does not use up the thread pool.</summary>
    public static Task<IReadOnlyList<IPAddress>> ResolveAsync(string name, CancellationToken cancellationToken)
    {
        if (IPAddress.TryParse(name, out var address)) return Task.FromResult<IReadOnlyList<IPAddress>>([address]);
        var lookup = Task.Factory.StartNew(() => Resolve(name), cancellationToken, TaskCreationOptions.LongRunning, TaskScheduler.Default);
        return lookup.WaitAsync(cancellationToken);
    }

    /// <summary>
    /// The addresses of a name in the resolver's order. The list is empty if the name does not resolve.
    /// </summary>
    public static IReadOnlyList<IPAddress> Resolve(string name)
    {
        var hints = new AddressInfo { SocketType = Datagram };
        if (GetAddressInfo(name, null, &hints, out var first) != 0) return [];
        try
        {
            var found = new List<IPAddress>();
            for (var entry = first; entry is not null; entry = entry->Next)
            {
                if (KernelAddress.Read(entry->Address) is { } address && !found.Contains(address)) found.Add(address);
            }

            return found;
        }
        finally
        {
            FreeAddressInfo(first);
        }
    }

    [LibraryImport("libc", EntryPoint = "getaddrinfo", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int GetAddressInfo(string node, string? service, AddressInfo* hints, out AddressInfo* result);

    [LibraryImport("libc", EntryPoint = "freeaddrinfo")]
    private static partial void FreeAddressInfo(AddressInfo* first);

    [LibraryImport("libc", EntryPoint = "getnameinfo")]
    private static partial int GetNameInfo(
        ReadOnlySpan<byte> address, int addressSize, sbyte* name, int nameSize, sbyte* service, int serviceSize, int flags);

    [LibraryImport("libc", EntryPoint = "gethostname")]
    private static partial int GetHostName(sbyte* name, nuint size);

    [StructLayout(LayoutKind.Sequential)]
    private struct AddressInfo
    {
        public int Flags;
        public int Family;
        public int SocketType;
        public int Protocol;
        public uint AddressSize;
        public byte* Address;
        public byte* CanonicalName;
        public AddressInfo* Next;
    }
}
