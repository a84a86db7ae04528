using System.Xml.Linq;
using Mainstay.Client;
using Mainstay.Operations.Local;
using RestartMark = Mainstay.Cib.RestartMark;

namespace Mainstay.Operations.Resources;

/// <summary>
/// Keeps one resource stopped during a restart: by its target role, or by a ban for a clone on one node. Each write
/// names one element and no version, so another writer cannot make it fail.
/// </summary>
/// <param name="cluster">The running cluster.</param>
/// <param name="selection">The resource as it was before the restart.</param>
/// <param name="node">The only node on which a clone restarts, or null.</param>
internal sealed class RestartHold(CibLiveSource cluster, ResourceSelection selection, string? node)
{
    private const string Meta = "meta_attributes";
    private const string TargetRole = "target-role";
    private const string Stopped = "Stopped";

    private XElement Resource => selection.Resource();

    private XElement Outermost => CibTree.Outermost(Resource);

    // A member's own role would override that of its container.
    private IEnumerable<XElement> Holders => Resource.Descendants()
        .Where(member => CibTree.IsResource(member) && ResourceStateEdits.Resists(member, TargetRole, Stopped))
        .Prepend(Resource);

    private bool IsBan => node is not null && CibTree.IsClone(Outermost);

    private string BanId => Ban(Outermost.Id(), node!).Id();

    /// <summary>The constraint that stops a clone on one node.</summary>
    public static XElement Ban(string clone, string nodeName) => new(
        "rsc_location",
        new XAttribute("id", $"cli-ban-{clone}-restart-on-{nodeName}"),
        new XAttribute("rsc", clone),
        new XAttribute("node", nodeName),
        new XAttribute("score", "-INFINITY"));

    /// <summary>Tells the cluster that the stop is part of a restart, so that the resource keeps its stickiness.</summary>
    public void Mark()
    {
        if (!IsBan) SendMark(CibOperation.Modify);
    }

    /// <summary>Makes the cluster stop the resource itself, not its group.</summary>
    public void Place()
    {
        if (IsBan)
        {
            Send(CibOperation.Modify, "constraints", Ban(Outermost.Id(), node!));
            return;
        }

        foreach (var holder in Holders)
        {
            var pair = SharedSettings.Place(holder, Meta, TargetRole, Stopped) ?? Roles(holder).FirstOrDefault() ?? NewRole();
            SetRole(holder, pair, Stopped);
        }
    }

    /// <summary>Takes the stop back. A role that somebody else has changed meanwhile stays.</summary>
    /// <param name="finalRole">The role to set, or null for the former one.</param>
    public void Release(string? finalRole)
    {
        var cib = cluster.Read();
        if (IsBan)
        {
            if (CibTree.FindById(cib, BanId) is not null) Delete("constraints", "rsc_location", BanId);
            return;
        }

        foreach (var holder in Holders.Reverse())
        {
            if (CibTree.FindResource(cib, holder.Id()) is { } present) Restore(holder, present, finalRole);
        }

        if (CibTree.FindById(cib, RestartMark.For(Resource.Id()).Id()) is not null) SendMark(CibOperation.Delete);
    }

    /// <summary>Says what to do after <see cref="Release"/> has failed.</summary>
    public Report DescribeRemainder()
    {
        var command = IsBan ? $"mainstay constraint delete {BanId}" : $"mainstay resource enable {Resource.Id()}";
        return Report.Error(
            "restart-not-released",
            $"the restart could not undo its stop, so '{selection.Id:resource}' may stay stopped: run '{command:command}'");
    }

    private static IEnumerable<NvPair> Roles(XElement resource) =>
        resource.Elements(Meta).Elements("nvpair").Where(pair => pair.Text("name") == TargetRole).Select(NvPair.Of);

    private void Restore(XElement holder, XElement present, string? finalRole)
    {
        foreach (var pair in Roles(present).Where(pair => pair.Value == Stopped))
        {
            var formerRole = Roles(holder).FirstOrDefault(former => former.Id == pair.Id)?.Value;
            if (formerRole == Stopped) continue;
            var role = finalRole ?? formerRole;
            if (string.IsNullOrEmpty(role)) Delete("resources", "nvpair", pair.Id);
            else SetRole(holder, pair, role);
        }
    }

    private NvPair NewRole()
    {
        var ids = new IdPool(selection.Cib);
        var plainSet = Resource.Elements(Meta)
            .FirstOrDefault(set => set.Id().Length > 0 && set.Element("rule") is null);
        var setId = plainSet?.Id() ?? ids.Take($"{Resource.Id()}-{Meta}");
        return new NvPair(ids.Take($"{setId}-{TargetRole}"), setId, TargetRole, "");
    }

    private void SetRole(XElement holder, NvPair pair, string role) =>
        Send(CibOperation.Modify, "resources", (pair with { Value = role }).ToResource(holder, Meta));

    private void SendMark(CibOperation operation)
    {
        try
        {
            Send(operation, "crm_config", RestartMark.For(Resource.Id()));
        }
        catch (CommandFailure failure) when (failure.ExitCode == (int)Cib.CibCode.Permission)
        {
            // An access control list may allow only the role to be changed. The restart works without the mark.
        }
    }

    private void Delete(string section, string name, string id) =>
        Send(CibOperation.Delete, section, new XElement(name, new XAttribute("id", id)));

    // The manager's warnings are not printed, because a write to a lost terminal would end the release.
    private void Send(CibOperation operation, string section, XElement element) =>
        _ = cluster.Send(new CibOperationRequest
        {
            Operation = operation,
            Scope = section,
            Xml = element.ToString(SaveOptions.DisableFormatting),
            AllowCreate = operation == CibOperation.Modify,
            Client = selection.Context.InvokedName,
        });
}
