using System.Net;
using System.Net.Sockets;
using System.Runtime.InteropServices;
using Mainstay.Agents.Processes;

namespace Mainstay.Databases.Servers.MySql;

/// <summary>
/// The port through which the keeper reaches a server whose connections are used up: MariaDB's extra port, or MySQL's administrative
/// one. Waiting commits keep their connections, and only the keeper can end their wait.
/// </summary>
internal static partial class ReservePort
{
    public const string Address = "127.0.0.1";

    private const int Connections = 8;
    private const int UsualAdminPort = 33062;

    /// <summary>The words that open the port. There are none if the administrator has opened one.</summary>
    public static string[] Arguments(ServerInstallation server, IReadOnlyList<ServerOption> options)
    {
        // These numbers lie below those of outgoing connections. A port that is taken would end the server's start.
        var candidates = Enumerable.Range(20_000 + (server.Port % 10_000), 20);
        if (Chosen(server, options) is not null || candidates.FirstOrDefault(IsFree) is not (> 0 and var port)) return [];
        return server.Engine == DatabaseEngine.MariaDB
            ? [$"--extra-port={port}", $"--extra-max-connections={Connections}"]
            : [$"--admin-address={Address}", $"--admin-port={port}"];
    }

    /// <summary>The port of the running server; null if it has none.</summary>
    public static int? Of(LocalDatabase database) =>
        database.Process.Main is { } main ? Chosen(database.Server, [.. ServerOptions.Read(database.Server), .. WordsOf(main)]) : null;

    /// <summary>MariaDB opens the port on all addresses. This ties the keeper's port to the loopback device.</summary>
    public static void MakePrivate(LocalDatabase database)
    {
        var server = database.Server;
        if (database.Process.Main is not { } main || Chosen(server, WordsOf(main)) is not { } port) return;
        if (Chosen(server, (server.Options ?? []).Select(ServerOption.Parse).ToList()) is not null) return;
        string[] tables = ["/proc/net/tcp", "/proc/net/tcp6"];
        var sockets = tables.Where(File.Exists).SelectMany(File.ReadLines)
            .Select(line => line.Split(' ', StringSplitOptions.RemoveEmptyEntries))
            .Where(fields => fields[3] == "0A" && fields[1].EndsWith($":{port:X4}", StringComparison.Ordinal))
            .Select(fields => $"socket:[{fields[9]}]")
            .ToList();
        var numbers = Directory.EnumerateFileSystemEntries($"/proc/{main.Pid}/fd").Select(entry => Path.GetFileName(entry))
            .Where(number => sockets.Contains(HostProcesses.LinkOf(main.Pid, $"fd/{number}")));
        foreach (var number in numbers.Take(sockets.Count)) BindToLoopback(main.Pid, int.Parse(number));
    }

    private static List<ServerOption> WordsOf(ProcessIdentity process) =>
        [.. ProcessTable.CommandLine(process.Pid).Select(ServerOption.Parse)];

    private static int? Chosen(ServerInstallation server, IReadOnlyList<ServerOption> options)
    {
        var isMariaDb = server.Engine == DatabaseEngine.MariaDB;
        if (!isMariaDb && Last("admin_address") is null or "") return null;
        if (int.TryParse(Last(isMariaDb ? "extra_port" : "admin_port"), out var port) && port > 0) return port;
        return isMariaDb ? null : UsualAdminPort;

        string? Last(string name) => options.LastOrDefault(option => option.Name == name)?.Value;
    }

    private static bool IsFree(int port)
    {
        try
        {
            using var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
            socket.Bind(new IPEndPoint(socket.AddressFamily == AddressFamily.InterNetworkV6 ? IPAddress.IPv6Any : IPAddress.Any, port));
            return true;
        }
        catch (SocketException)
        {
            return false;
        }
    }

    private static void BindToLoopback(int pid, int number)
    {
        const int SocketLevel = 1;
        const int BindToDevice = 25;
        using var process = Handle(SystemCall(NativeMethods.SYS_pidfd_open, pid, 0, 0));
        using var socket = Handle(SystemCall(NativeMethods.SYS_pidfd_getfd, process.DangerousGetHandle(), number, 0));
        if (SetOption((int)socket.DangerousGetHandle(), SocketLevel, BindToDevice, "lo"u8, 2) != 0) throw LastError();

        static Microsoft.Win32.SafeHandles.SafeFileHandle Handle(long result) => result < 0 ? throw LastError() : new((nint)result, true);

        static IOException LastError() => new(Marshal.GetLastPInvokeErrorMessage());
    }

    [LibraryImport("libc", EntryPoint = "syscall", SetLastError = true)]
    private static partial long SystemCall(long number, long first, long second, long third);

    [LibraryImport("libc", EntryPoint = "setsockopt", SetLastError = true)]
    private static partial int SetOption(int socket, int level, int name, ReadOnlySpan<byte> value, uint length);
}
