using System.Xml.Linq;
using Mainstay.Cib;
using Mainstay.Client;
using Mainstay.Manager.Core;
using Mainstay.Reports;

namespace Mainstay.Manager.Api;

/// <summary>
/// Filters the cluster's state for a caller. ACLs refer to the CIB, so other API data is shown only if the caller may
/// read the matching part of the CIB. Each response needs a new view, because ACLs and state change.
/// </summary>
internal sealed class CallerView
{
    private static readonly Message s_hiddenReason =
        Message.Of("fence-reason-hidden", "the access control lists do not let you read the reason");

    private readonly CibDocument _whole;
    private readonly CibUser? _limited;

    /// <summary>What a caller may see of a CIB and of the state it belongs to.</summary>
    public CallerView(CibDocument whole, ApiCaller caller)
    {
        _whole = whole;
        if (caller.User is { } user && CibAcl.IsActive(whole, Now())) _limited = new CibUser(user.Name, user.Groups);
        Cib = _limited is null ? whole : CibAcl.Filter(whole, _limited);
    }

    /// <summary>The part of the CIB that the caller may read, or null if it may read nothing.</summary>
    public CibDocument? Cib { get; }

    /// <summary>Whether access control limits the caller.</summary>
    public bool IsLimited => _limited is not null;

    /// <summary>Creates a view from a query of the core.</summary>
    /// <param name="loop">The core's owner.</param>
    /// <param name="caller">The caller.</param>
    /// <param name="read">Reads as much of the CIB as the answer needs.</param>
    /// <param name="withPrivate">A limited caller's view has the private attributes too, so that they can be judged.</param>
    public static async Task<CallerView> OfAsync(
        ManagerLoop loop, ApiCaller caller, Func<IManagerViews, CibDocument> read, bool withPrivate = false)
    {
        var cib = await loop.QueryAsync(Read).ConfigureAwait(false);
        return new CallerView(cib, caller);

        // Permissions are always judged on the whole CIB.
        CibDocument Read(IManagerViews core)
        {
            var isLimited = caller.User is not null && (core.GetConfiguration() is not { } rules || CibAcl.IsActive(rules, Now()));
            if (!isLimited) return read(core);
            return withPrivate ? core.GetCibWithPrivateAttributes() : core.GetCib();
        }
    }

    /// <summary>
    /// Filters a stored revision by the current ACLs, and also by the revision's own ACLs if they were enabled.
    /// </summary>
    public CibDocument? Read(CibDocument revision)
    {
        if (_limited is null) return revision;
        var readable = CibAcl.Filter(revision, _limited, _whole);
        return readable is not null && CibAcl.IsActive(revision, Now()) ? CibAcl.Filter(readable, _limited, revision) : readable;
    }

    /// <summary>Whether the caller may know of a node.</summary>
    public bool Shows(string? node) =>
        _limited is null
        || (node is not null && NodeElements(Cib)
            .Any(element => string.Equals(element.Value("uname"), node, StringComparison.OrdinalIgnoreCase)));

    /// <summary>Whether the caller may read a resource's configuration or history.</summary>
    public bool ShowsResource(string? id) =>
        _limited is null
        || (id is not null && Cib is not null && Cib.Root.Descendants().Any(element =>
            element.Id() == id && element.Attributes().Skip(1).Any() && element.Name.LocalName is not "nvpair"));

    /// <summary>Whether the caller may read an attribute.</summary>
    public bool ShowsAttribute(string? node, string? name) => _limited is null || Has(Cib, IdOf(node), name);

    /// <summary>The run-time state without what the caller may not know of.</summary>
    public CoreStatus Filter(CoreStatus status) => _limited is null ? status : status with
    {
        Coordinator = Shows(status.Coordinator) ? status.Coordinator : null,
        Nodes = [.. status.Nodes.Where(node => Shows(node.Name))],
        RemoteNodes = [.. status.RemoteNodes.Where(node => Shows(node.Name) && (node.Owner is null || Shows(node.Owner)))],
        Pending = [.. status.Pending.Where(action => Shows(action.Node) && ShowsAction(action.Key))],
        FencingTroubles =
        [
            .. status.FencingTroubles.Where(trouble => Shows(trouble.Target))
                .Select(trouble => trouble.Devices.All(ShowsResource) ? trouble : WithoutReason(trouble)),
        ],
        Waits =
        [
            .. status.Waits.Where(wait => Shows(wait.Node) && (wait.Resource is null || ShowsResource(wait.Resource)))
                .Select(wait => wait.Reason.Arguments.All(ShowsArgument) ? wait : wait with { Reason = s_hiddenReason }),
        ],
        PlanningTrouble = Shows(status.PlanningTrouble?.Node) ? status.PlanningTrouble : null,
    };

    /// <summary>An entry of the fencing history, or null if the caller may not know of the target.</summary>
    public FencingEntry? Filter(FencingEntry entry)
    {
        if (_limited is null) return entry;
        if (!Shows(entry.Target)) return null;
        return ShowsResource(entry.Device) ? entry : entry with { Device = null, Reason = null, ReasonDetail = null };
    }

    /// <summary>An event, or null if it is about something that the caller may not read.</summary>
    public ManagerEvent? Filter(ManagerEvent item)
    {
        if (_limited is null) return item;
        if (Cib is null || (item.Node is not null && !Shows(item.Node))) return null;
        return item.Kind switch
        {
            "attribute" when ShowsAttribute(item.Node, item.Subject) => item,
            "attribute" when !Exists(item.Node, item.Subject) =>
                Reworded(item with { Subject = null }, Message.Of("event-attribute-hidden", "An attribute was deleted")),
            "resource" when ShowsResource(item.Subject) => item,

            // The full texts may name actions and quote agents.
            "transition" => Reworded(item, Message.Of("event-transition-hidden", $"Transition {item.Subject:id}")),
            "fencing" => Reworded(item, Message.Of("event-fencing-hidden", $"Fencing of {item.Node:node}")),
            "cib" or "node" or "quorum" or "coordinator" => item,
            _ => null,
        };
    }

    /// <summary>
    /// Replaces both the text and the structured message, because the message's arguments reveal the same data.
    /// </summary>
    private static ManagerEvent Reworded(ManagerEvent item, Message text) =>
        item with { Text = text.Text, Detail = text };

    private static FencingTrouble WithoutReason(FencingTrouble trouble) =>
        trouble with { Reason = s_hiddenReason.Text, ReasonDetail = s_hiddenReason };

    private static CibDateTime Now() => new(DateTimeOffset.UtcNow.ToUnixTimeSeconds());

    private static IEnumerable<XElement> NodeElements(CibDocument? document) => document is null
        ? []
        : (document.Section("nodes")?.Elements("node") ?? []).Concat(document.Status?.Elements("node_state") ?? []);

    private bool Exists(string? node, string? name) => Has(_whole, IdOf(node), name);

    private static bool Has(CibDocument? document, string? node, string? name) => NodeElements(document).Any(element =>
        element.Id() == node && element.Descendants("nvpair").Any(pair => name is not null && pair.Value("name") == name));

    /// <summary>An argument of an unknown kind may name anything, so it counts as hidden.</summary>
    private bool ShowsArgument(MessageArgument argument) => argument.Name switch
    {
        "node" => Shows(argument.Value),
        "resource" => ShowsResource(argument.Value),
        _ => argument.Name is "operation" or "limit",
    };

    private bool ShowsAction(string key) =>
        Cib?.Status?.Descendants("lrm_rsc_op").Any(operation => operation.Value("operation_key") == key) == true;

    private string? IdOf(string? node) =>
        NodeElements(_whole)
            .FirstOrDefault(element => string.Equals(element.Value("uname"), node, StringComparison.OrdinalIgnoreCase))?.Id();
}
