using System.Net;
using Mainstay.Agents;
using Mainstay.Agents.Fencing;
using Mainstay.Cib.Secrets;
using Mainstay.Operations.Fencing;
using Mainstay.Scheduler;

namespace Mainstay.Operations.Guided;

/// <summary>Works out the fence devices for some hosts, and asks for what is missing. The parameters hold the real secrets.</summary>
/// <param name="wish">What the administrator has given already.</param>
/// <param name="agent">The description of the fence agent.</param>
/// <param name="setting">The cluster and the administrator.</param>
internal sealed class DeviceInterview(FencingWish wish, AgentMetadata agent, InterviewSetting setting)
{
    private const string HostMap = "pcmk_host_map";
    private const string HostList = "pcmk_host_list";

    // With one of these, a device would switch the same plug whichever node is named.
    private static readonly string[] s_fixedPlug = ["plug", "port", "uuid", "pcmk_host_argument", "pcmk_host_check"];
    private static readonly string[] s_logins = ["password", "password_script", "identity_file", "community", "msi"];
    private static readonly string[] s_delays = ["pcmk_delay_base", "delay"];

    private readonly FenceProfile _profile = FenceProfile.Of(agent.Name);

    /// <summary>The present devices whose settings need not be given again.</summary>
    private List<EnabledFenceDevice> Reusable => field ??= [.. setting.Present.Where(device => CanChange(agent, device))];

    private bool IsBoard => IsOfBoards(agent);

    /// <summary>The parameters of the wish, under the names that the agent prefers.</summary>
    private Dictionary<string, string> Given => field ??= Merge(wish.Parameters.Select(pair =>
        KeyValuePair.Create(agent.Parameters.FirstOrDefault(known => known.Obsoletes == pair.Key)?.Name ?? pair.Key, pair.Value)));

    private DeviceTuning Tuning => field ??= new(agent, Given, setting);

    /// <summary>Whether a device has the form that an interview gives it. An old name such as <c>ipaddr</c> beats the new one.</summary>
    public static bool CanChange(AgentMetadata agent, EnabledFenceDevice device) =>
        !device.Parameters.ContainsKey(IsOfBoards(agent) ? HostMap : HostList)
        && !s_fixedPlug.Any(device.Parameters.ContainsKey)
        && !agent.Parameters.Any(known => device.Parameters.ContainsKey(known.Obsoletes));

    public List<EnabledFenceDevice> Run(IReadOnlyList<SurveyedHost> hosts)
    {
        CheckGiven(hosts);
        return IsBoard ? Boards(hosts) : [SharedDevice(hosts)];
    }

    // A board answers for its own machine, whichever plug is named. So each node needs a device of its own.
    private static bool IsOfBoards(AgentMetadata agent)
    {
        var names = agent.Parameters.Select(parameter => parameter.Name).ToList();
        return names.Contains("ip") && (names.Contains("port_as_ip") || !(names.Contains("plug") || names.Contains("port")));
    }

    /// <summary>What a further device takes over from a present one.</summary>
    private static IEnumerable<KeyValuePair<string, string>>? LoginOf(EnabledFenceDevice? model) =>
        model?.Parameters.Where(pair => pair.Key != HostMap && !s_delays.Contains(pair.Key, StringComparer.Ordinal));

    /// <summary>Joins sets of parameters. A later value wins.</summary>
    private static Dictionary<string, string> Merge(params IEnumerable<KeyValuePair<string, string>>?[] sets)
    {
        var merged = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var (name, value) in sets.SelectMany(set => set ?? [])) merged[name] = value;
        return merged;
    }

    private static bool IsNeeded(AgentParameter known) => known.IsRequired && string.IsNullOrEmpty(known.Default);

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

    private string NewId(string text) => setting.Ids.Take(CibTree.CleanId(text));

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
        foreach (var host in hosts.Where(host => IPAddress.TryParse(addresses[host.Name], out _)))
        {
            DoubtPlace(host.Name, host.Machine.BmcAddress, addresses[host.Name]);
        }

        var others = setting.Present.Except(
            hosts.Select(host => setting.IsReplacedRunning ? OwnBoardOf(host.Name) : BoardOf(host.Name)).OfType<EnabledFenceDevice>());
        var taken = others.SelectMany(device => device.Parameters.Where(pair => pair.Key is "ip" or "ipaddr"), (device, pair) =>
            KeyValuePair.Create(device.Id, pair.Value));
        RefuseDuplicates(addresses.Concat(taken.DistinctBy(pair => pair.Value, StringComparer.Ordinal)));
        var model = Reusable.FirstOrDefault();
        var common = Merge(LoginOf(model), Given);
        if (model is null) Complete(common);
        return [.. hosts.Select(host => Board(host.Name, addresses[host.Name], common))];
    }

    private EnabledFenceDevice? BoardOf(string node) =>
        OwnBoardOf(node) ?? (setting.Replaced is { } old ? OwnBoardOf(old) : null);

    private EnabledFenceDevice? OwnBoardOf(string node) => Reusable.Find(device => device.Parameters.GetValueOrDefault(HostList) == node);

    // Either of two devices would count as a whole fencing, although the host may still have power from the other.
    private void RefuseSecondDevice(string node, EnabledFenceDevice? own)
    {
        if (setting.Present.FirstOrDefault(device => device != own && device.Covers(node) != false) is not { } other) return;
        throw CommandFailure.Of(
            "fencing-second-device",
            $"{other.Id:device} fences {node:node} already: name only the other nodes in --nodes, or change that device with "
            + $"'mainstay stonith update'. Two power feeds need 'mainstay stonith level'");
    }

    private EnabledFenceDevice Board(string node, string address, Dictionary<string, string> common)
    {
        var present = BoardOf(node);
        var parameters = Merge(present?.Parameters ?? common, Given, [new("ip", address), new(HostList, node)]);
        var id = present?.Id ?? NewId($"fence-{node}");
        Tuning.Apply(id, parameters);
        return new EnabledFenceDevice(id, agent.Name, parameters);
    }

    private string AddressOfBoard(SurveyedHost host) => wish.Map.GetValueOrDefault(host.Name)
        ?? Given.GetValueOrDefault("ip")
        ?? OwnBoardOf(host.Name)?.Parameters.GetValueOrDefault("ip")
        ?? host.Machine.BmcAddress
        ?? setting.Dialogue.Ask(Message.Of("fencing-ask-board", $"Address of the management board of {host.Name:node}"))
        ?? throw CommandFailure.Of(
            "fencing-board-unknown", $"the address of the board of {host.Name:node} is unknown: give --map {host.Name:_}=ADDRESS,...");

    private EnabledFenceDevice SharedDevice(IReadOnlyList<SurveyedHost> hosts)
    {
        // Another address is another device, such as a second hypervisor, and has a login of its own.
        var atAddress = Reusable.FindAll(device => Matches(device, "ip"));
        var present = Choose(atAddress.FindAll(device => _profile.Place.All(name => Matches(device, name))), hosts)
            ?? atAddress.Find(device => ServesOnly(device, hosts));
        foreach (var host in hosts) RefuseSecondDevice(host.Name, present);
        var parameters = Merge(present?.Parameters ?? LoginOf(atAddress.FirstOrDefault()), Given);
        if (atAddress.Count == 0) Complete(parameters);
        var id = present?.Id ?? NewId(agent.Name.Replace('_', '-'));
        Tuning.Apply(id, parameters);
        var device = new EnabledFenceDevice(id, agent.Name, parameters);
        var list = ReadPlugs(device);
        var plugs = Merge(FenceDevice.Parse(id, agent.Name, parameters, []).HostMap);
        foreach (var host in hosts)
        {
            // A kept plug may be that of an earlier host with the same name.
            if (wish.Map.ContainsKey(host.Name) || !plugs.ContainsKey(host.Name)) plugs[host.Name] = PlugOf(host, list);
            DoubtPlace(host.Name, list.Find(host), plugs[host.Name]);
        }

        RefuseDuplicates(plugs.Where(plug => plug.Key != setting.Replaced || setting.IsReplacedRunning));
        if (setting.Replaced is { } old) plugs.Remove(old);
        if (plugs.Values.FirstOrDefault(plug => plug.AsSpan().ContainsAny(" \t\n;")) is { } split)
        {
            throw CommandFailure.Of(
                "fencing-plug-has-blank",
                $"a map of plugs cannot hold '{split:plug}': rename it without blanks, or use 'mainstay stonith create' with plug=");
        }

        parameters[HostMap] = string.Join(';', plugs.Select(plug => $"{plug.Key}:{plug.Value}"));
        return device;
    }

    private bool Matches(EnabledFenceDevice device, string name) =>
        !Given.TryGetValue(name, out var value) || device.Parameters.GetValueOrDefault(name) == value;

    /// <summary>Whether a device may move to another place, because no other node depends on it.</summary>
    private bool ServesOnly(EnabledFenceDevice device, IReadOnlyList<SurveyedHost> hosts)
    {
        var others = setting.Members.Except(hosts.Select(host => host.Name), StringComparer.Ordinal);
        return hosts.Any(host => device.Covers(host.Name) != false) && !others.Any(node => device.Covers(node) == true);
    }

    /// <summary>Of several hypervisors or zones, takes the one that has the hosts.</summary>
    private EnabledFenceDevice? Choose(List<EnabledFenceDevice> devices, IReadOnlyList<SurveyedHost> hosts)
    {
        if (devices.Count <= 1) return devices.FirstOrDefault();
        var found = devices.Find(device => hosts.Any(host => device.Covers(host.Name) == true))
            ?? devices.Find(device => Lists(device, hosts[0]));
        if (found is not null) return found;
        var guess = devices.Find(device => setting.Replaced is { } old && device.Covers(old) == true) ?? devices[0];
        setting.Emit(Report.Warning(
            "fencing-device-guessed",
            $"no device lists {hosts[0].Name:node}, so it gets {guess.Id:device}: for another one, give its address or zone to "
            + $"'mainstay fencing setup --nodes {hosts[0].Name:_}'"));
        return guess;
    }

    // A typed plug says nothing here, because two hypervisors can both have it.
    private bool Lists(EnabledFenceDevice device, SurveyedHost host) =>
        setting.Contact.Run(device, "list") is { IsSuccess: true } result && new PlugList(result.Output).Find(host) is not null;

    private PlugList ReadPlugs(EnabledFenceDevice device)
    {
        if (!agent.Supports("list")) return new PlugList("");
        var result = setting.Contact.Run(device, "list");
        if (result.IsSuccess)
        {
            var list = new PlugList(result.Output);
            if (!list.IsEmpty) setting.Emit(Report.Info("fencing-plugs", $"The device lists: {list.Describe():plugs}"));
            return list;
        }

        // Some agents can switch machines that they cannot list.
        if (setting.Contact.Run(device, "monitor").IsSuccess)
        {
            setting.Emit(Report.Info("fencing-no-list", "The login works, but the agent cannot list the plugs, so you have to name them."));
            return new PlugList("");
        }

        var failure = Report.Error(
            "fencing-list-failed",
            $"the device does not list its plugs: {FenceDeviceQueries.Reason(result).Trim():reason}; check its address and login");
        throw new CommandFailure([failure, .. Hints(device)]);
    }

    private IEnumerable<Report> Hints(EnabledFenceDevice device)
    {
        if (_profile.Asked.Where(name => Has(name) && !device.Parameters.ContainsKey(name)).ToList() is [_, ..] absent)
        {
            yield return Report.Error("fencing-hint-parameters", $"the device may need {Message.Join(ListStyle.And, absent):names}");
        }

        var isTlsUnasked = device.Parameters.ContainsKey(FenceTransport.Tls) && !FenceTransport.Switches.Any(Given.ContainsKey);
        if (isTlsUnasked && !Tuning.HasDoubtedCertificate)
        {
            yield return Report.Error("fencing-hint-tls", "if the device has no TLS at all, give ssl=0 to 'mainstay fencing setup'");
        }
    }

    private string PlugOf(SurveyedHost host, PlugList list)
    {
        var typed = wish.Map.GetValueOrDefault(host.Name)
            ?? list.Find(host)
            ?? setting.Dialogue.Ask(Message.Of("fencing-ask-plug", $"Plug of {host.Name:node}"))
            ?? throw CommandFailure.Of(
                "fencing-plug-unknown", $"no single plug has the name of {host.Name:node}: give --map {host.Name:_}=PLUG,...");
        return list.Resolve(typed) ?? throw CommandFailure.Of(
            "fencing-plug-unlisted", $"the device does not list '{typed:plug}': choose one of its plugs for {host.Name:node}");
    }

    private void DoubtPlace(string node, string? listed, string plug)
    {
        if (listed is null || listed == plug) return;
        setting.Emit(Report.Warning(
            "fencing-plug-doubt", $"the device has {node:node} at {listed:listed}, and not at {plug:plug}: check --map"));
    }

    private void Complete(Dictionary<string, string> parameters)
    {
        var asked = agent.Parameters
            .Where(known => !known.IsDeprecated && !parameters.ContainsKey(known.Name))
            .Where(known => known.Name is not ("action" or "plug" or "port" or "nodename") && !(IsBoard && known.Name == "ip"))
            .Where(known => IsNeeded(known) || _profile.Asked.Contains(known.Name, StringComparer.Ordinal));
        foreach (var known in asked) Ask(parameters, known);
        foreach (var preset in _profile.Defaults.Where(preset => Has(preset.Name) && !preset.Alternatives.Any(parameters.ContainsKey)))
        {
            parameters.TryAdd(preset.Name, preset.Value);
        }

        // The checks of the configuration demand a required parameter even if it has a default.
        foreach (var known in agent.Parameters.Where(known => known is { IsRequired: true, IsDeprecated: false, Default.Length: > 0 }))
        {
            if (known.Name != "action") parameters.TryAdd(known.Name, known.Default!);
        }

        if (s_logins.Any(parameters.ContainsKey)) return;
        if (agent.Parameters.FirstOrDefault(known => known.Name == "password") is { } password) Ask(parameters, password);
    }

    private void Ask(Dictionary<string, string> parameters, AgentParameter known)
    {
        var question = Message.Verbatim($"{known.ShortDescription} ({known.Name})");
        if (known.Default is { Length: > 0 } usual) question = Message.Of("guided-ask-or", $"{question:question} [{usual:proposal}]");
        if (setting.Dialogue.Ask(question, SecretMask.IsSecret(known.Name, value: "")) is { } value)
        {
            parameters[known.Name] = value;
        }
        else if (IsNeeded(known))
        {
            throw CommandFailure.Of(
                "fencing-parameter-missing",
                $"{agent.Name:agent} needs {known.Name:name}=VALUE: {known.ShortDescription:description}",
                ReportCategory.OptionMissing);
        }
    }
}
