using System.Xml.Linq;
using Mainstay.Operations.Backups;
using Mainstay.Operations.Cluster;
using Mainstay.Operations.Health;
using Mainstay.Operations.Hosts;
using Mainstay.Operations.Local;
using Mainstay.Operations.Nodes;
using Mainstay.Operations.Ring;
using Mainstay.Operations.ServiceFiles;

namespace Mainstay.Operations.Guided;

/// <summary>
/// <c>cluster add</c> and <c>cluster replace</c>: all steps from a bare host to a node that can take services over. The node starts
/// last, when it can be fenced and has the services' files. A repetition reads from the hosts which steps are missing.
/// </summary>
public sealed class GuidedAddition(HostSession session, NodeWish wish, ISetupDialogue dialogue)
{
    private static readonly TimeSpan s_joinLimit = TimeSpan.FromMinutes(5);

    private readonly ClusterFacts _cluster = ClusterFacts.ReadLive(session.Context, isBrief: true);

    private string Name => wish.Node.Name;

    private DeviceSetup Setup => field ??= new(session, _cluster, dialogue) { Replaced = wish.Replaced };

    private XDocument Cib => CibSource.Of(session.Context).Read();

    /// <summary>The replaced node while corosync.conf still has it, or else null.</summary>
    private string? Leaving => wish.Replaced is { } old && IsListed(old) ? old : null;

    /// <summary>Shows the plan, and carries it out. Returns whether the cluster was changed.</summary>
    public bool Run()
    {
        CheckWish();
        var introduction = new HostIntroduction(session, wish.Access, dialogue, _ => wish.Node.Addresses.FirstOrDefault(Name));
        var isStranger = !introduction.IsIntroduced(Name);
        if (isStranger && !Introduce(introduction)) return false;

        // A broken host is the usual reason for a replacement.
        var options = session.Options with { ExpectedOffline = Leaving is { } old && !IsOnline(old) ? old : null };
        var stage = Examine(options);
        var fencing = NewNodeFencing.Prepare(Setup, _cluster, wish);
        if (IsOnline(Name) && fencing.Devices.Count == 0)
        {
            session.Emit(Report.Info("add-nothing-to-do", $"{Name:node} is a node already. Nothing was changed."));
            return false;
        }

        // The first plan could not show the devices, and a wrong plug would later reset another host.
        if (isStranger && fencing.Devices.Count == 0) fencing.Plan.ForEach(line => session.Emit(new Report(ReportSeverity.Info, line)));
        else if (!Approve(DescribePlan(stage, fencing.Plan))) return false;

        using (var work = new HostSession(session.Context, options)) Apply(work, stage, fencing);
        session.Emit(Report.Info("add-done", $"{Name:node} has joined the cluster."));
        if (fencing.Devices.Count > 0) Setup.TestFromAllNodes(fencing.Devices);
        FinalHealthCheck.Run(session.Context, session, s_joinLimit);
        return true;
    }

    private bool IsListed(string node) => session.Peers.Members.Contains(node, StringComparer.Ordinal);

    private bool IsOnline(string node) => _cluster.Members.Exists(member => member.Name == node);

    private void CheckWish()
    {
        if (session.Paths.AreUsual && !Environment.IsPrivilegedProcess)
        {
            throw CommandFailure.Of("create-needs-root", "this command needs root: run it with sudo");
        }

        if (Name.StartsWith('-') || wish.Node.Addresses.Any(address => address.StartsWith('-')))
        {
            throw CommandFailure.Of("add-name-unfit", "the name and the addresses of a node cannot begin with a dash");
        }

        session.RefuseDuringRoutine();
        if (wish.Fencing?.Map.Keys.FirstOrDefault(node => node != Name) is { } other)
        {
            throw CommandFailure.Of("add-map-of-other", $"--map names {other:other}, but can only have {Name:node}");
        }

        if (wish.Replaced is not { } old) return;
        NonMembers.Refuse(session, [old], MemberWork.Delete);
        if (session.Peers.IsLocal(old))
        {
            throw CommandFailure.Of("replaced-node-is-local", "run the command on a node that stays in the cluster");
        }

        // This host still knows a node that an interrupted run has removed.
        if (!IsListed(old) && session.Peers.Known.Find(old) is null) RingChange.FindNode(session.ReadRing(), old);
        if (IsListed(old) && IsListed(Name)) throw NewHostCheck.AlreadyNode(Name);
    }

    private bool Introduce(HostIntroduction introduction)
    {
        if (IsListed(Name)) throw NewHostCheck.AlreadyNode(Name);
        var fencing = wish.Fencing is null
            ? Message.Of("add-plan-no-fencing", "Leave the fence devices as they are.")
            : Message.Of("add-plan-fencing", $"Extend the fencing to {Name:node}. A second plan shows any change of a fence device.");
        if (!Approve([wish.Access.Describe([Name]), .. DescribePlan(NodeStage.Outside, [fencing])])) return false;
        var remedy = Message.Of("create-not-introduced", "the cluster was not changed: run the same command again afterwards");
        new RepeatableSteps(session, remedy)
            .Take(Message.Of("create-step-introduce", "Introducing the hosts"), () => introduction.Introduce([Name]));
        return true;
    }

    // The check claims the hosts, which must not stay claimed while the administrator thinks.
    private NodeStage Examine(HostOptions options)
    {
        using var trial = new HostSession(session.Context, options);
        var stage = NodeStage.Outside;
        var remedy = Message.Of("create-not-introduced", "the cluster was not changed: run the same command again afterwards");
        new RepeatableSteps(session, remedy)
            .Take(Message.Of("create-step-check", "Checking the hosts"), () => stage = new NewHostCheck(trial, wish).Run());
        return stage;
    }

    private bool Approve(IEnumerable<Message> plan) => dialogue.Approve(
        [.. plan], Message.Of("create-verdict", "unknown. The preview cannot simulate the command's work on the hosts."));

    private IEnumerable<Message> DescribePlan(NodeStage stage, List<Message> fencing)
    {
        if (Leaving is { } leaving)
        {
            yield return Message.Of("add-plan-remove", $"Move the services off {leaving:old}, and remove it from the cluster.");
            var settings = CibTree.Nodes(Cib).Where(node => node.Text("uname") == leaving).Elements().SelectMany(NvSetEditor.Pairs)
                .ToList();
            if (settings.Count > 0)
            {
                yield return Message.Of("add-plan-attributes", $"Drop its attributes: {ShellScript.Pairs(settings):attributes}");
            }
        }

        if (stage == NodeStage.Outside && wish.Replaced is { } old)
        {
            yield return Message.Of("add-plan-rename", $"Give the constraints and fencing levels of {old:old} to {Name:node}.");
        }

        foreach (var line in fencing) yield return line;
        if (stage == NodeStage.Outside)
        {
            if (session.IsForced) yield return Message.Of("create-plan-replace", "Stop and replace any cluster that the hosts belong to.");
            yield return Message.Of("add-plan-add", $"Add {Name:node} to the cluster, and stop its own copies of protected services.");
        }

        if (stage != NodeStage.Started) yield return Message.Of("add-plan-files", $"Copy the files of protected services to {Name:node}.");
        if (IsOnline(Name)) yield break;
        yield return Message.Of("add-plan-start", $"Start the cluster on {Name:node}, now and at every boot. Services may move to it.");
    }

    private void Apply(HostSession work, NodeStage stage, NewNodeFencing fencing)
    {
        var members = new ClusterMembers(work) { WarnsOfMissingUnits = false };
        var steps = new RepeatableSteps(work, Message.Of(
            "add-unfinished", $"{Name:node} is not completely added: run the same command again"));
        if (stage == NodeStage.Outside && wish.Replaced is { } old)
        {
            steps.Take(Message.Of("add-step-remove", $"Removing {old:old}"), () => Remove(members, old));
        }

        var renamed = stage == NodeStage.Outside ? wish.Replaced : null;
        if (fencing.Devices.Count > 0 || renamed is not null)
        {
            steps.Take(Message.Of("fencing-step-devices", "Configuring the cluster"), () => Configure(work, fencing, renamed));
        }

        if (stage != NodeStage.Started)
        {
            steps.Take(Message.Of("add-step-add", $"Adding {Name:node}"), () =>
            {
                if (stage == NodeStage.Outside) members.Add(wish.Node);
                else members.FinishAddition(Name);
            });
            steps.Take(Message.Of("add-step-files", "Copying the files of the services"), () => NewNodeFiles.Bring(work, Name));
        }

        steps.Take(Message.Of("create-step-start", "Starting the cluster"), () =>
        {
            var daemons = new ClusterDaemons(work);
            daemons.Enable([Name], includesAgent: true);
            daemons.Start([Name], s_joinLimit);
        });
    }

    private void Remove(ClusterMembers members, string old)
    {
        if (Leaving is null)
        {
            members.FinishRemoval(old);
            return;
        }

        members.CheckReplacement(old, wish.Node);
        members.RemoveForSuccessor(old, wish.Node);
    }

    // A device that got the new name with the old plug would report a fencing without touching the new host.
    private void Configure(HostSession work, NewNodeFencing fencing, string? old)
    {
        Setup.StoreSecrets(fencing.Devices);
        CibSource.Of(work.Context).Rewrite(cib =>
        {
            var draft = new FencingDraft(work.Context, cib);
            fencing.Devices.ForEach(draft.Put);
            if (old is not null) new CibNodeRenaming(old, Name) { KeepsFenceTargets = true }.Apply(draft.Cib, ring: null, work);
            return draft.Cib;
        });
    }
}
