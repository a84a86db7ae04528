using Mainstay.Agents;
using Mainstay.Api;
using Mainstay.Cib.Secrets;
using Mainstay.Hosts.Calls;
using Mainstay.Operations.Fencing;
using Mainstay.Operations.Health;
using Mainstay.Operations.Health.Inspection;
using Mainstay.Operations.Hosts;
using Mainstay.Operations.Local;
using Mainstay.Operations.Resources;
using Mainstay.Scheduler;

namespace Mainstay.Operations.Guided;

/// <summary>Works out, tests and describes fence devices for <c>fencing setup</c> and for a new node.</summary>
internal sealed class DeviceSetup(HostSession session, ClusterFacts cluster, ISetupDialogue dialogue)
{
    private readonly OperationContext _context = session.Context;

    /// <summary>The node that leaves for the new host, or null.</summary>
    public string? Replaced { get; init; }

    public SurveyedHost Survey(string node) =>
        new(node, session.Peers.AskThisRelease(node, OwnCalls.Machine.With(NoData.Value)), HostWatchdogs.Ask(session, node));

    /// <summary>The description of a fence agent of this host.</summary>
    /// <exception cref="CommandFailure">The host lacks the agent.</exception>
    public AgentMetadata DescribeAgent(string name)
    {
        var facts = new HostFacts(InstalledAgents.Open(_context));
        var id = new AgentId(AgentStandard.Stonith, "", name);
        var agent = facts.Describe(id) ?? throw CommandFailure.Of(
            "fencing-agent-unknown",
            $"this host has no fence agent {name:agent}{facts.Hint(id):hint}: install it on all nodes, or see 'mainstay stonith list'",
            ReportCategory.NotFound);
        return agent with { Name = name };
    }

    /// <summary>Returns the new and the changed devices for some hosts, after a test of their logins.</summary>
    public List<EnabledFenceDevice> Prepare(AgentMetadata agent, FencingWish wish, List<SurveyedHost> hosts)
    {
        var present = cluster.Means.Devices.Where(device => device.Agent == agent.Name).Select(WithSecrets).ToList();
        var setting = new InterviewSetting(dialogue, new DeviceContact(_context), session.Emit, new IdPool(CibSource.Of(_context).Read()))
        {
            Present = present,
            Members = new FencingCoverage(cluster).Nodes,
            FencingTimeout = TimeSpan.FromMilliseconds(cluster.State.Options.Values!.Milliseconds("fencing-timeout")),
            Replaced = Replaced,
            IsReplacedRunning = cluster.Members.Exists(node => node.Name == Replaced),
        };
        var devices = new DeviceInterview(wish, agent, setting).Run(hosts);

        // The first failure ends the tests, because further logins could lock the account.
        foreach (var device in devices) Test(device, hosts);
        return devices.FindAll(device => !present.Exists(old => IsSame(old, device)));

        static bool IsSame(EnabledFenceDevice old, EnabledFenceDevice device) =>
            old.Id == device.Id && old.Parameters.Count == device.Parameters.Count && !device.Parameters.Except(old.Parameters).Any();
    }

    // Other nodes fence this one, and they may lack a route or a key file that this one has.
    public void TestFromAllNodes(List<EnabledFenceDevice> devices)
    {
        var failures = new List<Report>();
        foreach (var host in ClusterHealth.Inspect(_context, ClusterFacts.ReadLive(_context, isBrief: true), DeviceCheckScope.All))
        {
            var checks = host.Inspection?.Devices.Where(check => devices.Exists(device => device.Id == check.Device)) ?? [];
            foreach (var problem in checks.Select(check => check.Problem).Append(host.Problem).OfType<Message>())
            {
                failures.Add(Report.Error("host-problem", $"{host.Node:host}: {problem:problem}"));
            }
        }

        if (failures.Count == 0) return;
        var outcome = Report.Error(
            "fencing-fails-elsewhere",
            "fencing is configured, but not every node can use it: fix the cause, and run 'mainstay health check-devices'");
        throw new CommandFailure([.. failures, outcome]);
    }

    /// <summary>Call this before the devices are written, so that no agent finds a marker without its value.</summary>
    public void StoreSecrets(List<EnabledFenceDevice> devices)
    {
        var draft = ReadDraft();
        foreach (var device in devices)
        {
            foreach (var (name, value) in device.Parameters.Where(pair => draft.IsSecret(device, pair.Key)))
            {
                new ResourceSecrets(_context, skipsCib: true).Set(device.Id, name, value);
            }
        }
    }

    public void RequirePrograms(List<SurveyedHost> hosts, params string[] programs)
    {
        var call = OwnCalls.Needs.With(new HostCheckRequest([.. programs.Select(name => new HostNeed(HostNeedKind.Program, name))]));
        Peers.All(hosts.Select(host => host.Name), node =>
            session.Peers.Ask(node, call).FirstOrDefault(need => need.IsMet != true) is { } lack
                ? throw new HostException(lack.Finding)
                : node);
    }

    public void Test(EnabledFenceDevice device, List<SurveyedHost> hosts)
    {
        var nodes = hosts.Select(host => host.Name).Where(node => device.Covers(node) != false).ToList();
        var test = new DeviceTest(_context, device, isOnline: _ => true) { RequiresAllNodes = true, Warn = session.Emit };
        var result = test.RunAsync(nodes).GetAwaiter().GetResult();
        if (result.Failures.Count > 0) throw new CommandFailure(result.Failures);
        var names = Message.Join(ListStyle.And, nodes);
        session.Emit(result.Covered.All(node => node.Power == NodePower.On)
            ? Report.Info("fencing-tested", $"The login works, and the device reports power for {names:nodes}.")
            : Report.Info("fencing-tested-login", $"The login works, but the device cannot report the power of {names:nodes}."));
    }

    public List<Message> Describe(List<EnabledFenceDevice> devices)
    {
        var draft = ReadDraft();
        devices.ForEach(draft.Put);
        draft.Check().ForEach(session.Emit);
        var lines = new List<Message>();
        foreach (var device in devices)
        {
            var plain = device.Parameters.Where(pair => !draft.IsSecret(device, pair.Key));
            var settings = ShellScript.Words(plain.Select(pair => $"{pair.Key}={EmbeddedSecrets.Hide(pair.Value)}"));
            lines.Add(Message.Of("fencing-plan-device", $"Set up {device.Id:device}: {device.Agent:agent} {settings:settings}"));
        }

        var secrets = devices.SelectMany(device => device.Parameters.Keys.Where(name => draft.IsSecret(device, name)));
        foreach (var name in secrets.Distinct(StringComparer.Ordinal))
        {
            lines.Add(Message.Of("fencing-plan-secret", $"Keep the {name:name} as a secret, outside the configuration."));
        }

        return lines;
    }

    private FencingDraft ReadDraft() => new(_context, CibSource.Of(_context).Read());

    private EnabledFenceDevice WithSecrets(EnabledFenceDevice device)
    {
        var secrets = new ResourceSecrets(_context);
        var values = device.Parameters.Select(
            pair => (pair.Key, pair.Value == SecretFiles.Marker ? secrets.Get(device.Id, pair.Key) : pair.Value));
        return device with { Parameters = ResourceDraft.Pairs(values) };
    }
}
