using System.Text.RegularExpressions;
using Mainstay.Agents;
using Mainstay.Databases.Core.Hosting;
using Mainstay.Operations.Health.Rules;
using Mainstay.Volumes.Core;

namespace Mainstay.Operations.Health.Readiness.Probes;

/// <summary>Checks a resource by the class of its agent. An agent is only asked for its meta-data.</summary>
internal static partial class AgentProbe
{
    [GeneratedRegex("""^\s*check_binary\s+["']?(?<name>[\w/][\w./+-]*)""", RegexOptions.Multiline | RegexOptions.NonBacktracking)]
    private static partial Regex BinaryCheck { get; }

    public static void Check(ServiceCheck probe)
    {
        if (!AgentId.TryParse(probe.Question.Agent, out var agent))
        {
            throw new HostException(Message.Of("ready-agent-unknown", $"{probe.Question.Agent:agent} is no agent"));
        }

        var script = Path.Combine(probe.Tools.Runtime.Options.InitDirectory, agent.Type);
        switch (agent.Standard)
        {
            case AgentStandard.Ocf:
                CheckOcf(probe, agent);
                break;
            case AgentStandard.Lsb:
            case AgentStandard.Service when File.Exists(script):
                CheckInitScript(probe, script);
                break;
            default:
                new UnitProbe(probe, UnitDefinition.NameOf(agent.Type)).CheckService();
                break;
        }
    }

    private static void CheckInitScript(ServiceCheck probe, string script)
    {
        new ParameterProbe(probe, metadata: null).Programs.CheckProgram(script, Need.Required);
        var name = Path.GetFileName(script);
        string[] folders = ["/etc/rc2.d", "/etc/rc3.d", "/etc/rc5.d"];
        var link = folders.Where(Directory.Exists).SelectMany(folder => Directory.GetFiles(folder, $"S??{name}")).FirstOrDefault();
        if (link is null || probe.Question.IsPlainClone) return;
        var problem = Message.Of("ready-script-enabled", $"{link:path} starts it");
        probe.Note(ObservationKind.StartsAtBoot, name, Need.Required, HealthRules.Command("systemctl disable", name), problem);
    }

    private static void CheckOcf(ServiceCheck probe, AgentId agent)
    {
        if (agent is { Provider: "pacemaker", Type: "remote" })
        {
            NetworkAgentProbe.CheckConnection(probe);
            return;
        }

        if (agent.Provider != "mainstay" && !CheckScript(probe, agent)) return;
        var metadata = probe.Tools.Runtime.Catalog.GetMetadataAsync(agent, refresh: false, probe.Tools.Ended).GetAwaiter().GetResult();
        var problem = Message.Of("ready-agent-broken", $"the agent {agent:agent} cannot print its meta-data");
        var command = HealthRules.Command("mainstay resource describe", agent.ToString());
        probe.Note(ObservationKind.Program, agent.ToString(), Need.Expected, command, metadata is null ? problem : null);

        var parameters = new ParameterProbe(probe, metadata);
        switch (agent)
        {
            case { Provider: "mainstay", Type: "Address" } or { Provider: "heartbeat", Type: "IPaddr" or "IPaddr2" }:
                NetworkAgentProbe.CheckAddress(probe, isOwnAgent: agent.Provider == "mainstay");
                break;
            case { Provider: "mainstay", Type: "HttpCheck" or "PortCheck" }:
                WatchProbe.CheckCertificate(probe);
                break;
            case { Provider: "mainstay", Type: "CommandCheck" }:
                WatchProbe.CheckCommand(probe, parameters.Programs);
                break;
            case { Provider: "heartbeat", Type: "Filesystem" }:
                new FileSystemProbe(probe).Check();
                break;
            case { Provider: "linbit", Type: "drbd" }:
                // The configuration also names the disks of other hosts and of other resources.
                probe.Created.Add("/dev");
                parameters.CheckRemaining();
                DrbdModuleProbe.Check(probe);
                break;
            case { Provider: "mainstay", Type: VolumeNames.Agent }:
                new VolumeProbe(probe).CheckVolume();
                break;
            case { Provider: "mainstay", Type: VolumeNames.FolderAgent }:
                new VolumeProbe(probe).CheckFolder();
                break;
            case var _ when DatabaseParameters.EngineOf(agent.Provider, agent.Type) is { } engine:
                DatabaseProbe.Check(probe, parameters, engine);
                break;
            default:
                if (agent.Provider == "heartbeat") new ServerAgentProbe(probe, parameters).Check(agent.Type);
                parameters.CheckRemaining();
                break;
        }
    }

    private static bool CheckScript(ServiceCheck probe, AgentId agent)
    {
        var places = probe.Tools.Runtime.Options.OcfRoot.Split(':')
            .Select(root => Path.Join(root, "resource.d", agent.Provider, agent.Type))
            .ToList();
        var script = places.Find(Path.Exists) ?? places[0];
        var programs = new ParameterProbe(probe, metadata: null).Programs;
        if (programs.CheckProgram(script, Need.Required) is null) return false;
        foreach (var match in BinaryCheck.Matches(ProbeTools.ReadText(script) ?? "").AsEnumerable())
        {
            // Many agents of the distribution need a program only with certain parameters.
            programs.CheckProgram(match.Groups["name"].Value, agent.Provider == "heartbeat" ? Need.Optional : Need.Possible);
        }

        return true;
    }
}
