using System.ComponentModel;
using System.Net.Sockets;
using System.Runtime.InteropServices;

namespace Mainstay.Agents.Addresses;

/// <summary>The calls for the two socket families that .NET cannot create or address: netlink and packet sockets.</summary>
internal static partial class SocketCalls
{
    public const int NetlinkFamily = 16;
    public const int PacketFamily = 17;

    private const int Datagram = 2;
    private const int CloseOnExec = 0x80000;
    private const int DontWait = 0x40;

    /// <summary>Opens a datagram socket with protocol 0. That is routing for netlink, and "receive nothing" for packets.</summary>
    /// <exception cref="Win32Exception">The kernel refuses.</exception>
    public static SafeSocketHandle Open(int family) =>
        new(Checked(OpenSocket(family, Datagram | CloseOnExec, 0)), ownsHandle: true);

    /// <exception cref="Win32Exception">The kernel refuses.</exception>
    public static void Bind(SafeSocketHandle socket, ReadOnlySpan<byte> address) =>
        Checked(BindSocket(socket, address, address.Length));

    /// <exception cref="Win32Exception">The kernel refuses.</exception>
    public static void SendTo(SafeSocketHandle socket, ReadOnlySpan<byte> packet, ReadOnlySpan<byte> address) =>
        Checked(Send(socket, packet, packet.Length, DontWait, address, address.Length));

    /// <summary>Takes a packet that has arrived, and returns its length. The result is negative if there is none.</summary>
    public static int TryReceive(SafeSocketHandle socket, Span<byte> packet) => (int)Receive(socket, packet, packet.Length, DontWait);

    private static nint Checked(nint result) => result >= 0 ? result : throw new Win32Exception(Marshal.GetLastPInvokeError());

    [LibraryImport("libc", EntryPoint = "socket", SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial int OpenSocket(int family, int type, int protocol);

    [LibraryImport("libc", EntryPoint = "bind", SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial int BindSocket(SafeSocketHandle socket, ReadOnlySpan<byte> address, int length);

    [LibraryImport("libc", EntryPoint = "recv", SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial nint Receive(SafeSocketHandle socket, Span<byte> packet, nint length, int flags);

    [LibraryImport("libc", EntryPoint = "sendto", SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial nint Send(
        SafeSocketHandle socket, ReadOnlySpan<byte> packet, nint length, int flags, ReadOnlySpan<byte> address, int addressLength);
}
