using System.Globalization;
using System.Xml.Linq;
using Mainstay.Agents;
using Mainstay.Agents.Fencing;
using Mainstay.Cib;
using Mainstay.Cli.Text.Native;
using Mainstay.Operations.Fencing;
using Mainstay.Operations.Local;

namespace Mainstay.Cli.Commands.Native;

/// <summary><c>stonith_admin</c>: fence devices, fencing and its history (spec/cli-crm.md section 10).</summary>
internal sealed class StonithAdminTool : ClusterTool
{
    private const long DefaultTimeoutMs = 120_000;

    private static readonly string[] s_commands =
    [
        "list", "list-registered", "list-installed", "list-targets", "metadata", "query", "history", "last", "fence",
        "reboot", "unfence", "confirm", "register", "deregister", "register-level", "deregister-level", "validate",
    ];

    /// <inheritdoc/>
    protected override string Name => "stonith_admin";

    /// <inheritdoc/>
    protected override string Summary => "Query and use the fence devices";

    /// <inheritdoc/>
    protected override IReadOnlyList<Option> Options { get; } =
    [
        new('l', "list", "HOST", "List the devices that can fence this host"),
        new('L', "list-registered", null, "List all devices in use"),
        new('I', "list-installed", null, "List all installed fence agents"),
        new('s', "list-targets", "DEVICE", "List the hosts that the device is configured for"),
        new('M', "metadata", null, "Show the description of the agent given with --agent"),
        new('Q', "query", "DEVICE", "Check a device: its agent's monitor action, on this host"),
        new('H', "history", "NODE", "Show how often and by whom the node was fenced ('*' for all nodes)"),
        new('h', "last", "NODE", "Show when the node was last fenced"),
        new('F', "fence", "HOST", "Power the host off"),
        new('B', "reboot", "HOST", "Power the host off and on again"),
        new('U', "unfence", "HOST", "Power the host on, or admit it again"),
        new('C', "confirm", "HOST",
            "Tell the cluster that the host is safely down: verify it first, a wrong answer destroys data"),
        new('a', "agent", "AGENT", "The agent, for --metadata, --validate and --register"),
        new('t', "timeout", "SECONDS", "Time limit per device (default 120)"),
        new('y', "delay", "SECONDS", "Wait before the first device; -1 switches all delays off"),
        new('\0', "tolerance", "SECONDS", "Do nothing if the same was done within this time"),
        new('T', "tag", "TAG", "Name the caller in logs and in the history"),
        new('n', "as-node-id", null, "The host is given by its id"),
        new('b', "broadcast", null, "With --history: only confirm that every node has the whole history"),
        new('c', "cleanup", null, "With --history: clear the history on all nodes"),
        new('q', "quiet", null, "Print less"),
        new('R', "register", "DEVICE", "Add a device with --agent and --option to the configuration"),
        new('D', "deregister", "DEVICE", "Remove a device from the configuration"),
        new('r', "register-level", "TARGET",
            "Add each --device to level --index of NODE, @PATTERN or ATTRIBUTE=VALUE"),
        new('d', "deregister-level", "TARGET", "Remove level --index of a target, or all its levels"),
        new('K', "validate", null, "Let the agent given with --agent check the parameters given with --option"),
        new('o', "option", "NAME=VALUE", "A parameter of the agent, for --validate and --register"),
        new('e', "env-option", "NAME", "The same, its value taken from the variable OCF_RESKEY_NAME"),
        new('v', "device", "DEVICE", "The device's name, for --validate and --register-level"),
        new('i', "index", "LEVEL", "The level, 1 to 9"),
    ];

    /// <inheritdoc/>
    protected override int Execute(ToolContext context, GivenOptions options, NativeOutput output)
    {
        var command = options.Given.FirstOrDefault(option => s_commands.Contains(option.Name));
        return command.Name switch
        {
            "list-installed" => ListInstalled(output),
            "metadata" => PrintMetadata(options, output),
            "list-registered" or "list" or "list-targets" => List(options, output, command),
            "query" => Monitor(options, output, command.Value),
            "validate" => Validate(options, output),
            "history" => FencingHistoryText.Print(context, options, output, command.Value),
            "last" => FencingHistoryText.PrintLast(context, output, command.Value),
            "fence" => Fence(options, output, command.Value, "off"),
            "reboot" => Fence(options, output, command.Value, "reboot"),
            "unfence" => Fence(options, output, command.Value, "on"),
            "confirm" => Confirm(options, output, command.Value),
            null => output.Usage(Report.Error(
                "native-command-missing",
                "give a command: one of -l, -L, -I, -s, -M, -Q, -H, -h, -F, -B, -U, -C; --help describes them")),
            _ => Register(options, output, command),
        };
    }

    private static int Register(GivenOptions options, NativeOutput output, GivenOption command)
    {
        var context = output.Context;
        var name = command.Value;
        switch (command.Name)
        {
            case "register":
                FenceRegistration.AddDevice(context, name, RequireAgent(options), Parameters(context, options));
                break;
            case "deregister":
                FenceRegistration.RemoveDevice(context, name);
                break;
            case "register-level":
                if (options["index"] is not { } index || !options.Has("device"))
                {
                    return output.Usage(Report.Error("native-level-incomplete", "a level needs --index and --device"));
                }

                FenceRegistration.AddLevel(context, name, index, options.All("device"));
                break;
            default:
                FenceRegistration.RemoveLevel(context, name, options["index"]);
                break;
        }

        return output.Finish(NativeExit.Ok);
    }

    private static int ListInstalled(NativeOutput output)
    {
        var agents = InstalledAgents.Open(output.Context).Types(AgentStandard.Stonith, string.Empty);
        return PrintList(output, "installed fence devices", "fence device", agents);
    }

    private static int List(GivenOptions options, NativeOutput output, GivenOption command)
    {
        var queries = Queries(options, output);
        if (command.Name == "list-targets")
        {
            return PrintList(output, "fence targets", "fencing target", queries.Targets(queries.Find(command.Value)));
        }

        var devices = queries.Enabled();
        if (command.Name == "list") devices = devices.Where(device => queries.Covers(device, command.Value));
        return PrintList(output, "fence devices", "fence device", devices.Select(device => device.Id));
    }

    private static int PrintList(NativeOutput output, string heading, string noun, IEnumerable<string> names)
    {
        var all = names.ToList();
        foreach (var name in all) output.Line(name);
        output.Line($"{all.Count} {noun}{(all.Count == 1 ? "" : "s")} found");
        output.List(heading, all.Select(name => new XElement("item", new XAttribute("name", "device"), name)));
        return output.Finish(NativeExit.Ok);
    }

    private static int PrintMetadata(GivenOptions options, NativeOutput output)
    {
        const string Prefix = "stonith:";
        var name = RequireAgent(options);
        if (name.StartsWith(Prefix, StringComparison.Ordinal)) name = name[Prefix.Length..];
        var agent = new AgentId(AgentStandard.Stonith, string.Empty, name);
        if (InstalledAgents.Open(output.Context).Describe(agent) is not { } metadata)
        {
            return output.Fail(
                NativeExit.NoSuchObject,
                Report.Error("native-fence-metadata-failed", "Can't get fence agent meta-data: No such device"));
        }

        output.Raw("metadata", metadata.Xml.TrimEnd() + "\n");
        return output.Finish(NativeExit.Ok);
    }

    private static int Monitor(GivenOptions options, NativeOutput output, string id)
    {
        var queries = Queries(options, output);
        queries.Monitor(queries.Find(id));
        return output.Finish(NativeExit.Ok);
    }

    private static int Validate(GivenOptions options, NativeOutput output)
    {
        var agent = RequireAgent(options);
        var device = FenceDevice.Parse(options["device"] ?? agent, agent, Parameters(output.Context, options), []);
        var result = Queries(options, output).Validate(device);
        output.Element(new XElement(
            "validate",
            new XAttribute("agent", agent),
            new XAttribute("valid", result.IsSuccess),
            options["device"] is { } id ? new XAttribute("device", id) : null));
        var verdict = result.IsSuccess ? "succeeded" : $"failed: {FenceDeviceQueries.Reason(result)}";
        if (!options.Has("quiet")) output.Line($"Validation of {agent} {verdict}");
        return output.Finish(result.IsSuccess ? NativeExit.Ok : NativeExit.Error);
    }

    private static int Fence(GivenOptions options, NativeOutput output, string host, string action)
    {
        var context = output.Context;
        var request = new Client.FenceRequest
        {
            Action = action,
            TimeoutMs = Milliseconds(options, "timeout", DefaultTimeoutMs),
            ToleranceMs = Milliseconds(options, "tolerance", 0),
            DelayMs = options["delay"]?.Trim() == "-1" ? -1 : Milliseconds(options, "delay", 0),
            Client = ClientName(context, options),
        };
        NodeFencing.Fence(context, NodeName(context, options, host), request);
        return output.Finish(NativeExit.Ok);
    }

    private static int Confirm(GivenOptions options, NativeOutput output, string host)
    {
        var context = output.Context;
        NodeFencing.ConfirmOff(context, NodeName(context, options, host), ClientName(context, options));
        return output.Finish(NativeExit.Ok);
    }

    private static FenceDeviceQueries Queries(GivenOptions options, NativeOutput output)
    {
        var timeoutMs = (int)Math.Min(int.MaxValue, Milliseconds(options, "timeout", 0));
        return new FenceDeviceQueries(output.Context, timeoutMs);
    }

    private static string RequireAgent(GivenOptions options)
    {
        if (options["agent"] is { Length: > 0 } agent) return agent;
        throw CommandFailure.Of("native-agent-missing", "Must specify --agent", exitCode: NativeExit.Usage);
    }

    private static Dictionary<string, string> Parameters(OperationContext context, GivenOptions options)
    {
        var parameters = new Dictionary<string, string>(StringComparer.Ordinal);
        var fromEnvironment = options.All("env-option")
            .Select(name => $"{name}={context.Environment("OCF_RESKEY_" + name)}");
        foreach (var pair in options.All("option").Concat(fromEnvironment))
        {
            if (pair.Split('=', 2) is not [{ Length: > 0 } name, var value])
            {
                throw CommandFailure.Of(
                    "native-pair-invalid",
                    $"Invalid option: -o {pair:word} (give NAME=VALUE)",
                    exitCode: NativeExit.Usage);
            }

            parameters[name] = value;
        }

        return parameters;
    }

    private static string ClientName(OperationContext context, GivenOptions options) =>
        options["tag"] ?? NodeFencing.ProcessClient(context);

    private static string NodeName(OperationContext context, GivenOptions options, string host)
    {
        if (!options.Has("as-node-id")) return host;
        var status = LocalManager.Ask(context, static (client, token) => client.GetStatusAsync(token));
        var found = status.Nodes.FirstOrDefault(node => node.Id.ToString(CultureInfo.InvariantCulture) == host);
        return found?.Name ?? throw CommandFailure.Of(
            "native-node-id-unknown", $"there is no node with the id {host:id}", exitCode: NativeExit.NoSuchObject);
    }

    private static long Milliseconds(GivenOptions options, string name, long fallback)
    {
        if (options[name] is not { } text) return fallback;
        if (Interval.TryParse(text, out var milliseconds)) return milliseconds;
        throw CommandFailure.Of(
            "native-time-invalid",
            $"'{text:value}' is not a valid time for --{name:option}: give seconds, or a number with a unit such as 2min",
            exitCode: NativeExit.Usage);
    }
}
