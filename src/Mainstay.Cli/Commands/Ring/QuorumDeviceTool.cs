using System.Net.Sockets;
using System.Text;
using Mainstay.Hosts;

namespace Mainstay.Cli.Commands.Ring;

/// <summary><c>corosync-qdevice-tool</c> and <c>corosync-qnetd-tool</c>; they find the reference's daemon too.</summary>
/// <param name="daemon"><c>qdevice</c> or <c>qnetd</c>.</param>
internal sealed class QuorumDeviceTool(string daemon) : ITool
{
    private const int Usage = 1;
    private const int NotConnected = 3;
    private const int Refused = 4;

    /// <inheritdoc/>
    public int Run(ToolContext context, IReadOnlyList<string> args)
    {
        var (name, isArbiter) = ($"corosync-{daemon}-tool", daemon == "qnetd");
        var given = GetoptDialect.Read(name, isArbiter ? "Hhlsvc:p:" : "Hhsvp:", ["help"], args);
        var command = given.Given.Select(option => option.Name switch { "H" => "shutdown", "s" => "status", "l" => "list", _ => null })
            .LastOrDefault(word => word is not null);
        if (given.Error is not null || given.Has("h") || command is null)
        {
            if (given.Error is { } error) context.Error.WriteLine(error);
            context.Out.WriteLine($"usage: {name} {(isArbiter ? "[-Hhlsv] [-c cluster_name]" : "[-Hhsv]")} [-p {daemon}_ipc_socket_path]");
            return given.Has("help") ? 0 : Usage;
        }

        if (given.Has("v") && command != "shutdown") command += " verbose";
        if (given["c"] is { } cluster && given.Has("l"))
        {
            command += $" cluster \"{string.Concat(cluster.Select(c => c is '"' or '\\' ? $"\\{c}" : $"{c}"))}\"";
        }

        var (paths, theirs) = (HostPaths.Of(context.Environment), $"/run/corosync-{daemon}/corosync-{daemon}.sock");
        var own = new HostService(paths, "mainstay-" + daemon).SocketPath;
        var path = given["p"] ?? (paths.AreUsual && !File.Exists(own) && File.Exists(theirs) ? theirs : own);
        try
        {
            var answer = Ask(path, command).Split('\n', 2);
            (answer[0] == "OK" ? context.Out : context.Error).Write(answer[^1]);
            return answer[0] == "OK" ? 0 : Refused;
        }
        catch (Exception error) when (error is SocketException or IOException or ArgumentException)
        {
            var reason = File.Exists(path) ? error.Message : "No such file or directory";
            context.Error.WriteLine($"{name}: Can't connect to {path} (is {(isArbiter ? "QNetd" : "QDevice")} running?): {reason}");
            return NotConnected;
        }
    }

    private static string Ask(string path, string command)
    {
        using var socket = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified) { ReceiveTimeout = 30_000 };
        socket.Connect(new UnixDomainSocketEndPoint(path));
        socket.Send(Encoding.UTF8.GetBytes(command + "\n"));
        using var reader = new StreamReader(new NetworkStream(socket));
        return reader.ReadToEnd();
    }
}
