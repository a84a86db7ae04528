using System.Xml.Linq;
using Mainstay.Cib;

namespace Mainstay.Scheduler;

/// <summary>
/// Records what a manager records and <see cref="SimulatedExecution"/> does not, because that class must write the
/// same file as Pacemaker's simulator. Without it, the next plan would repeat actions or miss their consequences.
/// </summary>
internal sealed class ManagerBookkeeping(SimulatedStatus status)
{
    private readonly Dictionary<int, string> _digestsBeforeDemotion = [];

    /// <summary>Remembers the parameters with which instances run, before their demotions overwrite them in the history.</summary>
    public void NoteDigests(IEnumerable<GraphAction> planned)
    {
        foreach (var action in planned.Where(action => action is { Task: "demote", Resource: not null }))
        {
            var entries = status.FindNodeState(action.NodeName, action.NodeId)?.Descendants("lrm_rsc_op");
            var last = entries?.FirstOrDefault(entry => entry.Id() == $"{action.Resource!.Id}_last_0");
            if (last?.Value("operation") is "start" or "promote" or "monitor" && last.Value("op-digest") is { } digest)
            {
                _digestsBeforeDemotion[action.Id] = digest;
            }
        }
    }

    /// <summary>Records the effects of the successful actions, in order.</summary>
    public void Apply(IEnumerable<GraphAction> actions)
    {
        foreach (var action in actions.Where(action => action.Kind != GraphActionKind.PseudoEvent))
        {
            if (status.FindNodeState(action.NodeName, action.NodeId) is { } node) Apply(action, node);
        }
    }

    private static void Unfence(GraphAction action, XElement node)
    {
        SimulatedStatus.SetTransient(node, "#node-unfenced", "1");
        SimulatedStatus.SetTransient(node, "#digests-all", action.Attribute("CRM_meta_digests_all") ?? "");
        SimulatedStatus.SetTransient(node, "#digests-secure", action.Attribute("CRM_meta_digests_secure") ?? "");
    }

    private static bool IsFailCount(XElement pair, string resource)
    {
        string name = ResourceStatus.BaseId(pair.Value("name")?.Split('#')[0] ?? "");
        string id = ResourceStatus.BaseId(resource);
        return name == $"fail-count-{id}" || name == $"last-failure-{id}";
    }

    private void Apply(GraphAction action, XElement node)
    {
        if (action.RouterNode is not null) ForgetFormerOwners(action, node);
        switch (action.Task)
        {
            case "do_shutdown":
                SimulatedStatus.SetMembership(node, isMember: false, isOnline: false);
                SimulatedStatus.Forget(node);
                break;
            case "stonith" when action.Attribute("CRM_meta_stonith_action") == "on":
                Unfence(action, node);
                break;
            case "clear_failcount" when action.Resource is { Id: var id }:
                node.Elements("transient_attributes").Descendants().Where(pair => IsFailCount(pair, id)).Remove();
                Entries(action, node).Where(entry => entry.Id() == $"{id}_last_failure_0").Remove();
                break;
            case "lrm_delete" or "delete":
                Entries(action, node).Remove();
                break;
            case "cancel":
                Entries(action, node)
                    .Where(entry => entry.Id() == action.Key || entry.Value("operation") == "cancel")
                    .Remove();
                break;
            case "start" or "reload" or "reload-agent" or "migrate_from":
                // The digest of the old parameters would ask for the same restart for ever.
                Entries(action, node)
                    .Where(entry => entry.Id() == $"{action.Resource!.Id}_last_0")
                    .Attributes("op-restart-digest")
                    .Remove();
                KeepRole(action, node);
                break;
            case "demote":
                KeepOldParameters(action, node);
                break;
            default:
                break;
        }
    }

    /// <summary>
    /// An overwritten entry of a remote node still names the member that recorded its predecessor. Entries of different
    /// members are ordered by their times, and all simulated results have the same time.
    /// </summary>
    private void ForgetFormerOwners(GraphAction action, XElement node) => Entries(action, node)
        .Where(entry => entry.Value("crm-debug-origin") == SimulatedStatus.Origin)
        .Attributes("on_node")
        .Remove();

    /// <summary>The manager records the reload of a promoted instance as a promotion.</summary>
    private void KeepRole(GraphAction action, XElement node)
    {
        if (action is not { Task: "reload" or "reload-agent", Planned.Resource.CurrentRole: Role.Promoted }) return;
        var last = Entries(action, node).FirstOrDefault(entry => entry.Id() == $"{action.Resource!.Id}_last_0");
        last?.SetAttributeValue("operation", "promote");
    }

    /// <summary>
    /// A demoted instance runs on with its old parameters. The manager records such a demotion as a start with the old digest, so that
    /// a plan between the demotion and the stop still restarts the instance.
    /// </summary>
    private void KeepOldParameters(GraphAction action, XElement node)
    {
        if (!_digestsBeforeDemotion.TryGetValue(action.Id, out string? digest)) return;
        var last = Entries(action, node).FirstOrDefault(entry => entry.Id() == $"{action.Resource!.Id}_last_0");
        if (last?.Value("operation") != "demote" || last.Value("op-digest") == digest) return;
        last.SetAttributeValue("operation", "start");
        last.SetAttributeValue("operation_key", $"{action.Resource!.Id}_start_0");
        last.SetAttributeValue("op-digest", digest);
    }

    private IEnumerable<XElement> Entries(GraphAction action, XElement node) =>
        action.Resource is { } resource ? status.History(node, resource.Id, resource, out _).Elements() : [];
}
