using System.Xml.Linq;

namespace Mainstay.Configuration.Edits;

/// <summary>Sets whether resources may run, and whether the cluster manages them.</summary>
public static class ResourceStateEdits
{
    /// <summary>Removes the target role from a resource, from its containers, and from what a clone holds.</summary>
    public static void Enable(ICibDraft draft, XElement resource)
    {
        foreach (var element in WithShells(resource))
        {
            NvSetEditor.Set(element, "meta_attributes", [new("target-role", "")], draft.Ids);
        }
    }

    /// <summary>Sets the target role to Stopped.</summary>
    public static void Disable(ICibDraft draft, XElement resource) =>
        NvSetEditor.SetInFront(resource, "meta_attributes", [new("target-role", "Stopped")], draft.Ids);

    /// <summary>Makes the primitives and bundles in a resource unmanaged.</summary>
    public static void Unmanage(ICibDraft draft, XElement resource, bool disablesMonitors)
    {
        var parts = resource.DescendantsAndSelf().Where(part => part.Name.LocalName is "primitive" or "bundle");
        foreach (var part in parts.ToList())
        {
            NvSetEditor.SetInFront(part, "meta_attributes", [new("is-managed", "false")], draft.Ids);
            if (disablesMonitors) SwitchMonitors(draft, part, "false");
        }
    }

    /// <summary>Removes <c>is-managed</c> from a resource, from its containers and from its members.</summary>
    public static void Manage(ICibDraft draft, XElement resource, bool enablesMonitors)
    {
        var withMembers = resource.DescendantsAndSelf().Where(CibTree.IsResource);
        foreach (var element in withMembers.Union(WithShells(resource)))
        {
            NvSetEditor.Set(element, "meta_attributes", [new("is-managed", "")], draft.Ids);
        }

        foreach (var primitive in CibTree.Primitives(resource))
        {
            if (enablesMonitors) SwitchMonitors(draft, primitive, enabled: null);
            else WarnIfAllDisabled(draft, primitive, OperationEdits.Named(primitive, "monitor"));
        }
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
