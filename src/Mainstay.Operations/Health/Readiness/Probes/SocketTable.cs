using System.Text.RegularExpressions;

namespace Mainstay.Operations.Health.Readiness.Probes;

/// <summary>Lists the listening sockets of this host. Binding a port to try it could make a real start fail.</summary>
internal static partial class SocketTable
{
    private const string ResourceVariable = "OCF_RESOURCE_INSTANCE=";

    [GeneratedRegex("""\("(?<program>[^"]*)",pid=(?<pid>\d+)""", RegexOptions.NonBacktracking)]
    private static partial Regex Holder { get; }

    public static List<ListeningSocket> Read(ProbeTools tools)
    {
        var sockets = Parse(tools.Run("ss", "-Hlntup").OrFail("'ss'"), pid => ResourceOf(tools, pid));
        return sockets.ConvertAll(socket => socket is { Program: "systemd", Resource: null }
            ? socket with { Resource = ResourceOfSocketUnit(tools, socket.Port) }
            : socket);
    }

    /// <summary>Reads the output of <c>ss -Hlntup</c>.</summary>
    public static List<ListeningSocket> Parse(string output, Func<string, string?> resourceOfProcess)
    {
        var sockets = new List<ListeningSocket>();
        foreach (var line in output.Split('\n'))
        {
            if (line.Split(' ', StringSplitOptions.RemoveEmptyEntries) is not [var protocol, _, _, _, var local, ..]) continue;
            if (ListenSetting.Parse(local).ToPort(protocol) is not { } port) continue;
            var holders = Holder.Matches(line);

            // The oldest process comes last. For a socket unit, that is systemd.
            var program = holders.LastOrDefault()?.Groups["program"].Value ?? "kernel";
            var resources = holders.Select(holder => resourceOfProcess(holder.Groups["pid"].Value));
            sockets.Add(new ListeningSocket(port, program, resources.FirstOrDefault(resource => resource is not null)));
        }

        return [.. sockets.Distinct()];
    }

    // Only systemd holds the port of a socket whose service is idle. Each line has the address, and then the unit.
    private static string? ResourceOfSocketUnit(ProbeTools tools, ServicePort port) =>
        tools.Run("systemctl", "list-sockets", "--no-legend").Output.Split('\n')
            .Select(line => line.Split(' ', StringSplitOptions.RemoveEmptyEntries))
            .Where(words => words is [var address, _, ..] && ListenSetting.Parse(address).ToPort(port.Protocol) == port)
            .Select(words => tools.ProviderOf(ProvisionKind.Unit, words[1]))
            .FirstOrDefault(resource => resource is not null);

    private static string? ResourceOf(ProbeTools tools, string pid)
    {
        try
        {
            var units = File.ReadAllText($"/proc/{pid}/cgroup").Split('/', '\n');
            var ofUnit = units.Select(unit => tools.ProviderOf(ProvisionKind.Unit, unit)).OfType<string>();
            if (ofUnit.FirstOrDefault() is { } resource) return resource;
            var variables = File.ReadAllText($"/proc/{pid}/environ").Split('\0');
            var variable = Array.Find(variables, entry => entry.StartsWith(ResourceVariable, StringComparison.Ordinal));
            return variable?[ResourceVariable.Length..].Split(':')[0];
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // The process has ended.
            return null;
        }
    }
}
