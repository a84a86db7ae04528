using System.Xml.Linq;
using Mainstay.Cib;

namespace Mainstay.Manager.Core;

/// <content>
/// Access control (spec/manager.md section 6). Every member checks a command when it applies it, by the ACLs in force
/// at that position. A command that changes the status indirectly is checked like the equivalent CIB operation.
/// </content>
internal sealed partial class ReplicatedState
{
    /// <summary>The refusal for operations that have no CIB element to which an ACL could grant access.</summary>
    public static readonly Refused NeedsPrivilege = new(AnswerCodes.Permission, Message.Of(
        "request-needs-privilege",
        "Permission denied: access control is on, and only root and hacluster may do this."));

    /// <summary>Returns the refusal if the user may not make an attribute change; otherwise null.</summary>
    public Refused? FindRefusal(AttributeCommand command)
    {
        if (LimitedUser(command, _configuration) is not { } user) return null;
        var change = command.Change;
        var isSeen = SeenByPattern(command);
        return Judge(user, status =>
        {
            foreach (var node in Data.Nodes.Values.Where(node => IsMeant(node, change)))
            {
                foreach (var name in SelectNames(node, change, isSeen)) Touch(status, node, name, change.Value);
            }
        });
    }

    /// <summary>Composes the CIB including private attributes, for access checks.</summary>
    public CibDocument ComposeWithPrivateAttributes() =>
        StatusView.Compose(_configuration, Version, this, forScheduler: false, showsPrivate: true);

    /// <summary>
    /// Returns the user whose ACLs restrict a command under a configuration; null if the command is unrestricted.
    /// </summary>
    private static CibUser? LimitedUser(Command command, CibDocument rules) =>
        command.User is { } user && CibAcl.IsActive(rules, new CibDateTime(command.Seconds)) ? new CibUser(user.Name, user.Groups) : null;

    private bool RefusesLimited(Command command, string? request, List<Effect> effects)
    {
        if (LimitedUser(command, _configuration) is null) return false;
        Answer(request ?? "", NeedsPrivilege, effects);
        return true;
    }

    /// <summary>
    /// Returns the refusal if the user may not delete the histories and fail counts that a cleanup affects.
    /// </summary>
    private Refused? FindRefusal(CleanupCommand command)
    {
        if (LimitedUser(command, _configuration) is not { } user) return null;
        var names = command.Resource is null ? null : ResourcesWithin(command.Resource);
        return Judge(user, status =>
        {
            foreach (var node in Data.Nodes.Values)
            {
                if (command.Node is not null && !string.Equals(node.Name, command.Node, StringComparison.OrdinalIgnoreCase)) continue;

                // A possible copy may have no history, so a confirmation needs the right to change all of the node's status.
                if (command.ConfirmsStopped) StateOf(status, node)?.Remove();
                foreach (var (resource, history) in node.History)
                {
                    if (names?.Contains(resource) == false && !names.Contains(InstanceName.Base(resource))) continue;
                    var failures = FailuresOf(node, resource, command.Operation, command.IntervalMs);
                    if (!command.IsRefresh && failures.Count == 0 && !HasFailure(history, command.Operation, command.IntervalMs)) continue;
                    StateOf(status, node)?.Descendants("lrm_resource").FirstOrDefault(element => element.Id() == resource)?.Remove();
                    foreach (var name in failures) Touch(status, node, name, value: null);
                }
            }
        });
    }

    private Refused? Judge(CibUser user, Action<XElement> edit)
    {
        var before = ComposeWithPrivateAttributes();
        var after = before.Clone();
        if (after.Status is not { } status) return null;
        edit(status);
        return CibAcl.FindRefusal(before, after, user) is { } reason ? new Refused(AnswerCodes.Permission, reason) : null;
    }

    /// <summary>
    /// Selects the attributes that a pattern may match, so that it reveals none that the user may not read.
    /// </summary>
    private Func<NodeRecord, string, bool> SeenByPattern(AttributeCommand command)
    {
        if (!command.Change.IsPattern || LimitedUser(command, _configuration) is not { } user) return static (_, _) => true;
        var readable = CibAcl.Filter(ComposeWithPrivateAttributes(), user)?.Status;
        return (node, name) => readable is not null && PairOf(readable, node, name) is not null;
    }

    /// <summary>
    /// Writes an attribute into the status for an access check. Writing an unchanged value must count as a write too.
    /// </summary>
    private static void Touch(XElement status, NodeRecord node, string name, string? value)
    {
        var pair = PairOf(status, node, name);
        if (value is null)
        {
            pair?.Remove();
        }
        else if (pair is not null)
        {
            pair.SetAttributeValue("value", pair.Value("value") == value ? value + " " : value);
        }
        else if (StateOf(status, node) is { } state)
        {
            var id = node.CibId;
            var added = StatusView.Attribute("status-" + id, name, value);
            if (state.Elements("transient_attributes").Elements("instance_attributes").FirstOrDefault() is { } present) present.Add(added);
            else state.Add(StatusView.Attributes(id, [added]));
        }
    }

    private static XElement? StateOf(XElement status, NodeRecord node)
    {
        var id = node.CibId;
        return status.Elements("node_state").FirstOrDefault(state => state.Id() == id);
    }

    private static XElement? PairOf(XElement status, NodeRecord node, string name) => StateOf(status, node)?
        .Elements("transient_attributes").Elements().Elements("nvpair").FirstOrDefault(pair => pair.Value("name") == name);
}
