using System.Xml.Linq;
using Mainstay.Configuration.Checks;
using RestartMark = Mainstay.Cib.RestartMark;

namespace Mainstay.Configuration.Edits;

/// <summary>Sets whether resources may run, and whether the cluster manages them.</summary>
public static class ResourceStateEdits
{
    private const string Meta = "meta_attributes";
    private const string TargetRole = "target-role";

    /// <summary>Removes the target role from a resource, from its containers, and from what a clone holds.</summary>
    public static void Enable(ICibDraft draft, XElement resource)
    {
        Release(draft, resource, TargetRole, WithShells(resource));
        RestartMark.Remove(resource);
    }

    /// <summary>Sets the target role to Stopped.</summary>
    public static void Disable(ICibDraft draft, XElement resource)
    {
        NvSetEditor.SetInFront(resource, Meta, [new(TargetRole, "Stopped")], draft.Ids);
        ExtendToMembers(resource, TargetRole, "Stopped", draft.Ids);
        RestartMark.Remove(resource);
    }

    /// <summary>Makes the members of a container follow its hold. Their own values would override it.</summary>
    public static void ExtendToMembers(XElement container, string name, string value, IdPool ids)
    {
        if (!HoldSwitches.IsSwitch(container, Meta, name) || HoldSwitches.HoldOf(name, value) is null) return;
        foreach (var member in container.Descendants().Where(CibTree.IsResource).ToList())
        {
            // Without a value of its own, the member also follows the container's release.
            if (Resists(member, name, value)) SharedSettings.RemoveExclusive(member, Meta, name);
            if (Resists(member, name, value)) NvSetEditor.Write(member, Meta, name, value, ids);
        }
    }

    /// <summary>Whether a member has a value that can free it from a hold of its container. A stop is the strongest hold.</summary>
    public static bool Resists(XElement member, string name, string hold)
    {
        var deciding = SharedSettings.Named(member, Meta, name).Find(setting => !setting.IsConditional || IsWeaker(setting.Value));
        return deciding is not null && IsWeaker(deciding.Value);

        bool IsWeaker(string? value) =>
            HoldSwitches.HoldOf(name, value) is var own && own != "Stopped" && own != HoldSwitches.HoldOf(name, hold);
    }

    /// <summary>Makes the primitives and bundles in a resource unmanaged.</summary>
    public static void Unmanage(ICibDraft draft, XElement resource, bool disablesMonitors)
    {
        var parts = resource.DescendantsAndSelf().Where(part => part.Name.LocalName is "primitive" or "bundle");
        foreach (var part in parts.ToList())
        {
            NvSetEditor.SetInFront(part, Meta, [new("is-managed", "false")], draft.Ids);
            if (disablesMonitors) SwitchMonitors(draft, part, "false");
        }
    }

    /// <summary>Removes <c>is-managed</c> from a resource, from its containers and from its members.</summary>
    public static void Manage(ICibDraft draft, XElement resource, bool enablesMonitors)
    {
        var withMembers = resource.DescendantsAndSelf().Where(CibTree.IsResource);
        Release(draft, resource, "is-managed", withMembers.Union(WithShells(resource)));
        foreach (var primitive in CibTree.Primitives(resource))
        {
            if (enablesMonitors) SwitchMonitors(draft, primitive, enabled: null);
            else WarnIfAllDisabled(draft, primitive, OperationEdits.Named(primitive, "monitor"));
        }
    }

    private static void Release(ICibDraft draft, XElement resource, string name, IEnumerable<XElement> holders)
    {
        foreach (var holder in holders.ToList()) NvSetEditor.Write(holder, Meta, name, "", draft.Ids);

        // A hold in the defaults stays for all other resources.
        var inherited = SharedSettings.Named(resource, Meta, name).Concat(ValuesInEffect.Inherited(resource, Meta, name))
            .FirstOrDefault(setting => !setting.IsConditional);
        if (HoldSwitches.HoldOf(name, inherited?.Value) is not null)
        {
            NvSetEditor.Write(resource, Meta, name, HoldSwitches.ReleaseOf(name), draft.Ids);
        }

        new ValueWish(Meta, name, Value: null) { IsPurpose = true }.NoteOn(resource);
    }

    private static IEnumerable<XElement> WithShells(XElement resource)
    {
        yield return resource;
        foreach (var shell in resource.Ancestors().Where(CibTree.IsResource))
        {
            yield return shell;
        }

        if (CibTree.IsClone(resource) || resource.Name == "bundle")
        {
            foreach (var inner in resource.Elements().Where(CibTree.IsResource))
            {
                yield return inner;
            }
        }
    }

    private static void WarnIfAllDisabled(ICibDraft draft, XElement primitive, List<XElement> monitors)
    {
        if (monitors.Count > 0 && monitors.TrueForAll(monitor => monitor.Text("enabled") is "false" or "0"))
        {
            draft.Emit(Report.Warning(
                "monitors-disabled",
                $"Resource '{primitive.Id():resource}' has no enabled monitor operations. Re-run with "
                + $"'--monitor' to enable them."));
        }
    }

    private static void SwitchMonitors(ICibDraft draft, XElement primitive, string? enabled)
    {
        if (OperationEdits.Named(primitive, "monitor").TrueForAll(monitor => monitor.Text("enabled") == enabled)) return;
        OperationEdits.CopyInherited(primitive, name => name == "monitor", draft.Ids.Take);
        foreach (var monitor in OperationEdits.All(primitive).Where(operation => operation.Text("name") == "monitor"))
        {
            monitor.SetAttributeValue("enabled", enabled);
        }
    }
}
