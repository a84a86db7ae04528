using Mainstay.Agents;
using Mainstay.Agents.Fencing;
using Mainstay.Cib.Secrets;
using Mainstay.Operations.Fencing;
using Mainstay.Scheduler;

namespace Mainstay.Operations.Guided;

/// <summary>Works out the fence devices for some hosts, and asks for what is missing. The parameters hold the real secrets.</summary>
/// <param name="context">The caller.</param>
/// <param name="wish">What the administrator has given already.</param>
/// <param name="agent">The description of the fence agent.</param>
/// <param name="dialogue">Takes the questions.</param>
/// <param name="ids">The ids in use. A new device must not inherit the settings of a disabled one.</param>
internal sealed class DeviceInterview(OperationContext context, FencingWish wish, AgentMetadata agent, ISetupDialogue dialogue, IdPool ids)
{
    private const string HostMap = "pcmk_host_map";
    private const string HostList = "pcmk_host_list";
    private const int ListTimeoutMs = 60_000;

    // Agents declare these as optional, although few devices work without them.
    private static readonly string[] s_usual =
    [
        "username", "community", "region", "access_key", "secret_key", "resourceGroup", "subscriptionId", "tenantId",
        "auth_url", "project_name",
    ];

    // With one of these, a device would switch the same plug whichever node is named.
    private static readonly string[] s_fixedPlug = ["plug", "port", "uuid", "pcmk_host_argument", "pcmk_host_check"];
    private static readonly string[] s_logins = ["password", "password_script", "identity_file", "community", "msi"];

    /// <summary>The devices of this agent that the cluster has.</summary>
    public IReadOnlyList<EnabledFenceDevice> Present { get; init; } = [];

    /// <summary>
    /// The present devices whose settings need not be given again. An old name such as <c>ipaddr</c> would override the new one.
    /// </summary>
    private List<EnabledFenceDevice> Reusable => field ??= Present
        .Where(device => !device.Parameters.ContainsKey(IsBoard ? HostMap : HostList) && !s_fixedPlug.Any(device.Parameters.ContainsKey))
        .Where(device => !agent.Parameters.Any(known => device.Parameters.ContainsKey(known.Obsoletes)))
        .ToList();

    // A board answers for its own machine, whichever plug is named. So each node needs a device of its own.
    private bool IsBoard => Has("ip") && (Has("port_as_ip") || !(Has("plug") || Has("port")));

    /// <summary>The parameters of the wish, under the names that the agent prefers.</summary>
    private Dictionary<string, string> Given => field ??= Merge(wish.Parameters.Select(pair =>
        KeyValuePair.Create(agent.Parameters.FirstOrDefault(known => known.Obsoletes == pair.Key)?.Name ?? pair.Key, pair.Value)));

    public List<EnabledFenceDevice> Run(IReadOnlyList<SurveyedHost> hosts)
    {
        CheckGiven(hosts);
        return IsBoard ? Boards(hosts) : [SharedDevice(hosts)];
    }

    /// <summary>Joins sets of parameters. A later value wins.</summary>
    private static Dictionary<string, string> Merge(params IEnumerable<KeyValuePair<string, string>>?[] sets)
    {
        var merged = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var (name, value) in sets.SelectMany(set => set ?? [])) merged[name] = value;
        return merged;
    }

    private static void RefuseDuplicates(IEnumerable<KeyValuePair<string, string>> places)
    {
        var shared = places.GroupBy(place => place.Value, place => place.Key, StringComparer.Ordinal)
            .FirstOrDefault(nodes => nodes.Count() > 1);
        if (shared is null) return;
        throw CommandFailure.Of(
            "fencing-place-shared",
            $"{Message.Join(ListStyle.And, shared):nodes} would share {shared.Key:place}, so a fencing could hit the wrong host: "
            + $"correct --map");
    }

    private string NewId(string text) => ids.Take(CibTree.CleanId(text));

    private bool Has(string name) => agent.Parameters.Any(parameter => parameter.Name == name);

    private void CheckGiven(IReadOnlyList<SurveyedHost> hosts)
    {
        var own = Array.Find(s_fixedPlug, Given.ContainsKey)
            ?? Given.Keys.FirstOrDefault(name => name is HostMap or HostList || (name == "ip" && IsBoard && hosts.Count > 1));
        if (own is not null)
        {
            throw CommandFailure.Of("fencing-parameter-per-node", $"{own:name} differs between the nodes: give --map NODE=VALUE,...");
        }

        // A login with a misspelt parameter could lock the account.
        var unknown = Given.Keys.Where(name => !Has(name) && !name.StartsWith("pcmk_", StringComparison.Ordinal)).ToList();
        if (unknown.Count == 0) return;
        throw new CommandFailure(OptionNames.Invalid(unknown, [.. agent.Parameters.Select(parameter => parameter.Name)], "stonith "));
    }

    private List<EnabledFenceDevice> Boards(IReadOnlyList<SurveyedHost> hosts)
    {
        foreach (var host in hosts) RefuseSecondDevice(host.Name, BoardOf(host.Name));
        var addresses = hosts.ToDictionary(host => host.Name, AddressOfBoard, StringComparer.Ordinal);
        var others = Present.Where(device => !hosts.Any(host => device == BoardOf(host.Name)));
        var taken = others.SelectMany(device => device.Parameters.Where(pair => pair.Key is "ip" or "ipaddr"), (device, pair) =>
            KeyValuePair.Create(device.Id, pair.Value));
        RefuseDuplicates(addresses.Concat(taken.DistinctBy(pair => pair.Value, StringComparer.Ordinal)));
        var model = Reusable.FirstOrDefault()?.Parameters;
        var common = Merge(model?.Where(pair => pair.Key is not ("pcmk_delay_base" or "delay")), Given);
        if (model is null) Complete(common);

        // Today's boards refuse the older protocol, which is the agent's default.
        if (model is null && Has("lanplus")) common.TryAdd("lanplus", "1");
        return [.. hosts.Select(host => Board(host.Name, addresses[host.Name], common))];
    }

    private EnabledFenceDevice? BoardOf(string node) => Reusable.Find(device => device.Parameters.GetValueOrDefault(HostList) == node);

    // Either of two devices would count as a whole fencing, although the host may still have power from the other.
    private void RefuseSecondDevice(string node, EnabledFenceDevice? own)
    {
        if (Present.FirstOrDefault(device => device != own && device.Covers(node) != false) is not { } other) return;
        throw CommandFailure.Of(
            "fencing-second-device",
            $"{other.Id:device} fences {node:node} already: name only the other nodes in --nodes, or change that device with "
            + $"'mainstay stonith update'. Two power feeds need 'mainstay stonith level'");
    }

    private EnabledFenceDevice Board(string node, string address, Dictionary<string, string> common)
    {
        var present = BoardOf(node);
        var parameters = Merge(present?.Parameters ?? common, Given, [new("ip", address), new(HostList, node)]);
        return new EnabledFenceDevice(present?.Id ?? NewId($"fence-{node}"), agent.Name, parameters);
    }

    private string AddressOfBoard(SurveyedHost host) => wish.Map.GetValueOrDefault(host.Name)
        ?? Given.GetValueOrDefault("ip")
        ?? BoardOf(host.Name)?.Parameters.GetValueOrDefault("ip")
        ?? host.Machine.BmcAddress
        ?? dialogue.Ask(Message.Of("fencing-ask-board", $"Address of the management board of {host.Name:node}"))
        ?? throw CommandFailure.Of(
            "fencing-board-unknown", $"the address of the board of {host.Name:node} is unknown: give --map {host.Name:_}=ADDRESS,...");

    private EnabledFenceDevice SharedDevice(IReadOnlyList<SurveyedHost> hosts)
    {
        // Another address is another device, such as a second hypervisor.
        var address = Given.GetValueOrDefault("ip");
        var present = Reusable.Find(device => address is null || device.Parameters.GetValueOrDefault("ip") == address);
        foreach (var host in hosts) RefuseSecondDevice(host.Name, present);
        var parameters = Merge(present?.Parameters, Given);
        if (present is null) Complete(parameters);
        var id = present?.Id ?? NewId(agent.Name.Replace('_', '-'));
        var device = new EnabledFenceDevice(id, agent.Name, parameters);
        var list = ReadPlugs(device);
        var plugs = Merge(FenceDevice.Parse(id, agent.Name, parameters, []).HostMap);
        foreach (var host in hosts.Where(host => wish.Map.ContainsKey(host.Name) || !plugs.ContainsKey(host.Name)))
        {
            plugs[host.Name] = PlugOf(host, list);
        }

        RefuseDuplicates(plugs);
        if (plugs.Values.FirstOrDefault(plug => plug.AsSpan().ContainsAny(" \t\n;")) is { } split)
        {
            throw CommandFailure.Of(
                "fencing-plug-has-blank",
                $"a map of plugs cannot hold '{split:plug}': rename it without blanks, or use 'mainstay stonith create' with plug=");
        }

        parameters[HostMap] = string.Join(';', plugs.Select(plug => $"{plug.Key}:{plug.Value}"));
        return device;
    }

    private PlugList ReadPlugs(EnabledFenceDevice device)
    {
        if (!agent.Supports("list")) return new PlugList("");
        var result = FenceDeviceSession.Run(context, device, "list", ListTimeoutMs);
        if (!result.IsSuccess)
        {
            throw CommandFailure.Of(
                "fencing-list-failed",
                $"the device does not list its plugs: {FenceDeviceQueries.Reason(result).Trim():reason}; check its address and login");
        }

        var list = new PlugList(result.Output);
        if (!list.IsEmpty) context.Emit(Report.Info("fencing-plugs", $"The device lists: {list.Describe():plugs}"));
        return list;
    }

    private string PlugOf(SurveyedHost host, PlugList list)
    {
        var listed = list.Find(host.Machine.Identifiers) ?? list.Find(host.Name, host.Name.Split('.')[0]);
        var typed = wish.Map.GetValueOrDefault(host.Name)
            ?? listed
            ?? dialogue.Ask(Message.Of("fencing-ask-plug", $"Plug of {host.Name:node}"))
            ?? throw CommandFailure.Of(
                "fencing-plug-unknown", $"no single plug has the name of {host.Name:node}: give --map {host.Name:_}=PLUG,...");
        var plug = list.Resolve(typed) ?? throw CommandFailure.Of(
            "fencing-plug-unlisted", $"the device does not list '{typed:plug}': choose one of its plugs for {host.Name:node}");
        if (listed is not null && listed != plug)
        {
            context.Emit(Report.Warning(
                "fencing-plug-doubt", $"the device has {host.Name:node} at {listed:listed}, and not at {plug:plug}: check --map"));
        }

        return plug;
    }

    private void Complete(Dictionary<string, string> parameters)
    {
        var asked = agent.Parameters
            .Where(known => !known.IsDeprecated && string.IsNullOrEmpty(known.Default) && !parameters.ContainsKey(known.Name))
            .Where(known => known.Name is not ("action" or "plug" or "port" or "nodename") && !(IsBoard && known.Name == "ip"))
            .Where(known => known.IsRequired || s_usual.Contains(known.Name, StringComparer.Ordinal));
        foreach (var known in asked) Ask(parameters, known);
        if (s_logins.Any(parameters.ContainsKey)) return;
        if (agent.Parameters.FirstOrDefault(known => known.Name == "password") is { } password) Ask(parameters, password);
    }

    private void Ask(Dictionary<string, string> parameters, AgentParameter known)
    {
        var question = Message.Verbatim($"{known.ShortDescription} ({known.Name})");
        if (dialogue.Ask(question, SecretMask.IsSecret(known.Name, value: "")) is { } value)
        {
            parameters[known.Name] = value;
        }
        else if (known.IsRequired)
        {
            throw CommandFailure.Of(
                "fencing-parameter-missing",
                $"{agent.Name:agent} needs {known.Name:name}=VALUE: {known.ShortDescription:description}",
                ReportCategory.OptionMissing);
        }
    }
}
