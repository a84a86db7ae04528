using Mainstay.Agents;
using Mainstay.Agents.Fencing;
using Mainstay.Api;
using Mainstay.Cib;
using Mainstay.Manager.Core;
using Mainstay.Operations.Health;
using Mainstay.Operations.Hosts;
using Mainstay.Operations.Local;
using Mainstay.Operations.Predictions;
using Mainstay.Platform.Watchdog;
using Mainstay.Scheduler;

namespace Mainstay.Operations.Guided;

/// <summary><c>fencing setup</c>: finds a way of fencing, tests it without switching anything, and configures it in one change.</summary>
public sealed class GuidedFencing(HostSession session, FencingWish wish, ISetupDialogue dialogue)
{
    private readonly OperationContext _context = session.Context;
    private readonly ClusterFacts _cluster = ClusterFacts.ReadLive(session.Context, isBrief: true);
    private readonly RepeatableSteps _steps = new(session, Message.Of(
        "fencing-unfinished", "fencing is not completely set up: run the same command again"));

    /// <summary>Whether the command has changed the cluster.</summary>
    public bool HasChanged { get; private set; }

    private DeviceSetup Devices => field ??= new(session, _cluster, dialogue);

    /// <summary>Shows the plan, and carries it out.</summary>
    public void Run()
    {
        var coverage = new FencingCoverage(_cluster);
        if (wish.Nodes.Concat(wish.Map.Keys).Except(coverage.Nodes, StringComparer.Ordinal).FirstOrDefault() is { } unknown)
        {
            throw new CommandFailure(UnknownObject.Node(unknown, coverage.Nodes).Reports);
        }

        if (wish is { Method: null, Parameters.Count: 0, Map.Count: 0 } && coverage.Uncovered.Count == 0)
        {
            SayUnchanged();
            return;
        }

        coverage.RequireAllOnline();
        var hosts = Peers.All(coverage.Nodes, Devices.Survey);
        var ring = session.ReadRing();
        var choices = new FencingChoices(hosts, ring.Require("quorum")["two_node"] == "1" ? ring.ClusterName : null);
        switch (wish.Method ?? Choose(choices))
        {
            case FencingChoices.Watchdog: UseWatchdogs(choices, coverage); break;
            case FencingChoices.Sbd or "fence_sbd": UseSbd(choices, hosts); break;
            case FencingChoices.Ipmi: UseAgent("fence_ipmilan", hosts); break;
            case var name: UseAgent(name.StartsWith("fence_", StringComparison.Ordinal) ? name : $"fence_{name}", hosts); break;
        }
    }

    /// <summary>Says how each node is fenced, and returns those whose fencing no drill has proven.</summary>
    public static List<string> ShowCoverage(HostSession session)
    {
        var cluster = ClusterFacts.ReadLive(session.Context, isBrief: true);
        var coverage = new FencingCoverage(cluster);
        var covered = coverage.Nodes.Except(coverage.Uncovered, StringComparer.Ordinal).ToList();
        var unproven = covered.FindAll(node => FencingProof.Read(cluster.Cib, cluster.Means, node).PassedAt is null);
        foreach (var node in covered)
        {
            var means = Message.Join(ListStyle.And, coverage.MeansOf(node));
            if (unproven.Contains(node) && !coverage.IsNamed(node))
            {
                session.Emit(Report.Info(
                    "fencing-node-unknown", $"It is unknown whether {means:means} covers {node:node}: 'mainstay stonith test' asks it."));
                continue;
            }

            var proven = FencingProof.Read(cluster.Cib, cluster.Means, node).Scope?.Proven;
            if (proven is not null && coverage.MeansOf(node).Except(proven, StringComparer.Ordinal).Any())
            {
                session.Emit(Report.Info(
                    "fencing-node-partly-proven",
                    $"The fencing of {node:node} uses {means:means}. "
                    + $"A drill has proven only {Message.Join(ListStyle.And, proven):proven}."));
                continue;
            }

            session.Emit(unproven.Contains(node)
                ? Report.Info("fencing-node-unproven", $"The fencing of {node:node} uses {means:means}. No drill has proven that yet.")
                : Report.Info("fencing-node-proven", $"The fencing of {node:node} uses {means:means}. A drill has proven that."));
        }

        foreach (var node in coverage.Uncovered)
        {
            session.Emit(Report.Warning("fencing-node-uncovered", $"{node:node} cannot be fenced: run 'mainstay fencing setup' for it"));
        }

        return unproven;
    }

    /// <summary>Asks for the approval of a plan. That can take minutes, in which a member may drop out.</summary>
    internal static bool Approve(ISetupDialogue dialogue, IReadOnlyList<Message> plan, Func<ClusterFacts> readAgain)
    {
        var verdict = Message.Of("fencing-verdict", "unknown. Only a drill shows whether fencing resets the right host.");
        if (!dialogue.Approve(plan, verdict)) return false;
        new FencingCoverage(readAgain()).RequireAllOnline();
        return true;
    }

    private void SayUnchanged() => session.Emit(Report.Info("fencing-nothing-to-do", "Fencing is set up already. Nothing was changed."));

    private string Choose(FencingChoices choices)
    {
        var used = _cluster.Means.Devices.Where(device => device.IsMeans).Select(device => device.Agent);
        if (used.Distinct(StringComparer.Ordinal).ToList() is [var present]) return present;
        var all = choices.All();

        // Without a person or parameters, only watchdogs can be set up.
        var needsNothing = !dialogue.CanAsk && wish is { Parameters.Count: 0, Map.Count: 0 };
        var best = all.Find(choice => choice.IsUsable && (!needsNothing || choice.Value == FencingChoices.Watchdog))?.Value;
        var question = new TaskQuestion(QuestionKind.Choice, Message.Of("fencing-ask-method", "Method or fence agent"))
        {
            Choices = all,
            Others = InstalledAgents.Open(_context).Types(AgentStandard.Stonith, provider: ""),
            Proposal = best,
            Heading = Message.Of("fencing-choices", "What these hosts can use:"),
            Hint = Message.Of(
                "fencing-other-agents",
                "A host cannot see a power switch. For such a device, name its agent from 'mainstay stonith list'."),
        };
        return dialogue.Choose(question) ?? best ?? throw CommandFailure.Of(
            "fencing-method-missing", "name a method or a fence agent, as in 'mainstay fencing setup ipmi'; --help has examples");
    }

    private void RefuseUnused(string method, params string[] parameters)
    {
        if (wish is { Map.Count: 0, Nodes.Count: 0 } && !wish.Parameters.Keys.Except(parameters, StringComparer.Ordinal).Any()) return;
        throw CommandFailure.Of(
            "fencing-options-unused", $"{method:method} takes no login, --map or --nodes: leave them out, or name a fence agent");
    }

    private void UseWatchdogs(FencingChoices choices, FencingCoverage coverage)
    {
        RefuseUnused(FencingChoices.Watchdog);
        if (coverage.AreWatchdogsArmed && _cluster.Means.IsEnabled)
        {
            SayUnchanged();
            return;
        }

        if (choices.OfWatchdogs() is { IsUsable: false } unfit) throw new CommandFailure(new Report(ReportSeverity.Error, unfit.Reason));
        var outage = WatchdogWait.UsualOutageSeconds(_cluster.State.Nodes.Count(node => !node.IsRemoteOrGuest));
        var choosesOutage = _cluster.State.Options.Values!.Milliseconds(ClusterOptions.OutageTolerance) == 0;
        List<Message> plan =
        [
            Message.Of("fencing-plan-watchdogs", "Let each node reset itself when it loses the cluster (stonith-watchdog-timeout=-1)."),
            Message.Of("fencing-plan-paused", "A paused virtual machine is not reset. If yours can be paused, use their hypervisor."),
        ];
        if (choosesOutage)
        {
            plan.Insert(1, Message.Of(
                "fencing-plan-outage",
                $"The whole network can fail for {outage:seconds} s without a reset (watchdog-outage-tolerance)."));
        }

        if (!Approve(plan)) return;
        _steps.Take(Message.Of("fencing-step-watchdogs", "Arming the watchdogs"), () =>
        {
            Write(draft =>
            {
                draft.SetProperty("watchdog-timeout", "-1");
                if (choosesOutage) PropertyEdits.Set(draft, ClusterOptions.OutageTolerance, $"{outage}s");
            });
            if (!FencingCoverage.AwaitWatchdogs(_context).AreWatchdogsArmed)
            {
                throw CommandFailure.Of("fencing-not-armed", "not all watchdogs are armed: 'mainstay status' says why");
            }
        });
    }

    private void UseSbd(FencingChoices choices, List<SurveyedHost> hosts)
    {
        RefuseUnused(FencingChoices.Sbd, "devices");
        var named = wish.Parameters.GetValueOrDefault("devices");
        if (_cluster.Means.Devices.FirstOrDefault(device => device.Agent == "fence_sbd") is { } present)
        {
            if (named is not null && named != present.Parameters.GetValueOrDefault("devices"))
            {
                throw CommandFailure.Of("fencing-sbd-exists", "sbd has other disks already: change them with 'mainstay stonith sbd'");
            }

            Configure([]);
            return;
        }

        // An interrupted run has given the watchdogs to sbd already.
        if (choices.WatchdogProblem is { } problem && !hosts.TrueForAll(host => host.Watchdog.Standing == WatchdogStanding.Sbd))
        {
            throw new CommandFailure(new Report(ReportSeverity.Error, problem));
        }

        Devices.RequirePrograms(hosts, "sbd", "fence_sbd");
        var disks = (named ?? dialogue.Ask(Message.Of("fencing-ask-disk", "Path of a blank shared disk")))?.Split(',');
        if (disks is not { Length: <= 3 } || !disks.All(SbdPreparation.IsStablePath))
        {
            throw CommandFailure.Of("fencing-disk-missing", "sbd needs one to three blank shared disks: give devices=/dev/disk/by-id/...");
        }

        var sbd = new SbdPreparation(session, hosts.ConvertAll(host => host.Name), disks);
        if (!Approve([.. sbd.Plan(), .. Devices.Describe([sbd.Device])])) return;
        _steps.Take(Message.Of("fencing-step-sbd", "Setting up sbd"), () =>
        {
            sbd.Apply();
            Devices.Test(sbd.Device, hosts);
            Write(draft =>
            {
                draft.Put(sbd.Device);
                draft.SetProperty("watchdog-timeout", "");
                draft.SetProperty("timeout", "120s");
            });
        });
    }

    private void UseAgent(string name, List<SurveyedHost> hosts)
    {
        var agent = Devices.DescribeAgent(name);
        if (!new EnabledFenceDevice(name, name, wish.Parameters).IsMeans || agent.Actions.Any(action => action.IsAutomatic))
        {
            throw CommandFailure.Of(
                "fencing-agent-unfit", $"{name:agent} does not cut a host's power: set it up with 'mainstay stonith create'");
        }

        if (!BuiltInFenceAgents.Contains(name)) Devices.RequirePrograms(hosts, name);

        // The bare command is the advice for a node that cannot be fenced. The other nodes may have devices that it cannot change.
        var extends = wish is { Method: null, Parameters.Count: 0, Map.Count: 0, Nodes.Count: 0 }
            && _cluster.Means.Devices.Any(device => device.Agent == name);
        var nodes = extends ? new FencingCoverage(_cluster).Uncovered : wish.Nodes;
        var chosen = hosts.FindAll(host => nodes.Count == 0 || nodes.Contains(host.Name, StringComparer.Ordinal));
        Configure(Devices.Prepare(agent, wish, chosen));
    }

    private void Configure(List<EnabledFenceDevice> devices)
    {
        if (devices.Count == 0 && _cluster.Means.IsEnabled)
        {
            SayUnchanged();
            return;
        }

        if (!Approve(Devices.Describe(devices))) return;
        _steps.Take(Message.Of("fencing-step-devices", "Configuring the cluster"), () =>
        {
            Devices.StoreSecrets(devices);
            Write(draft => devices.ForEach(draft.Put));
            ClusterSettling.TryWait(_context, TimeSpan.FromMinutes(2));
        });
        Devices.TestFromAllNodes(devices);
    }

    private bool Approve(IReadOnlyList<Message> plan)
    {
        session.RefuseDuringRoutine();
        var enabling = Message.Of("fencing-plan-enable", "Switch fencing on (stonith-enabled=true).");
        return Approve(dialogue, _cluster.Means.IsEnabled ? plan : [.. plan, enabling], ReadAgain);

        ClusterFacts ReadAgain()
        {
            session.RefuseDuringRoutine();
            return ClusterFacts.ReadLive(_context, isBrief: true);
        }
    }

    private void Write(Action<FencingDraft> edit)
    {
        CibSource.Of(_context).Rewrite(cib =>
        {
            var draft = new FencingDraft(_context, cib);
            edit(draft);
            if (!_cluster.Means.IsEnabled) draft.SetProperty("enabled", "true");
            return draft.Cib;
        });
        HasChanged = true;
    }
}
