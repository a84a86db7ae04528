using System.Xml.Linq;
using Mainstay.Cib;
using Mainstay.Operations.Local;

namespace Mainstay.Operations.Resources;

/// <summary>Reads, sets and deletes parameters, meta attributes, utilization and XML attributes of resources.</summary>
public static class ResourceValues
{
    private const string Section = "resources";

    /// <summary>The value, or null. A meta attribute may be inherited, or be a default of the cluster.</summary>
    public static string? Get(ResourceSelection selection, ResourceValueTarget target)
    {
        var resource = selection.Resource();
        if (target.Kind == ResourceValueKind.Element) return resource.Effective().Attribute(RequireXmlName(target.Name));
        var own = target is { SetId: null, PairId: null }
            ? resource.Effective().OwnValues(target.SetKind)[target.Name]
            : target.FindSettings(resource).FirstOrDefault()?.Value;
        if (own is not null || target.Kind != ResourceValueKind.Meta) return own;
        return selection.Instances() is [var first, ..] ? first.Meta[target.Name] : null;
    }

    /// <summary>Sets a value, and reports each change.</summary>
    /// <returns>The pairs that were set. An XML attribute is not a pair.</returns>
    /// <exception cref="CommandFailure">The CIB refuses a change.</exception>
    public static IReadOnlyList<ChangedValue> Set(ResourceSelection selection, ResourceValueTarget target, string value)
    {
        if (target.Kind == ResourceValueKind.Element)
        {
            SetXmlAttribute(selection, RequireXmlName(target.Name), value);
            return [];
        }

        var changes = new List<ChangedValue>();
        var owners = ValueOwners.ToSet(selection, target);
        foreach (var resource in owners)
        {
            changes.Add(SetPair(selection, resource, target, value));
            WarnOfSlips(selection.Context, resource, target, value);
        }

        ReadBack(selection, owners, target, value);
        return changes;
    }

    /// <summary>Deletes a value, and reports each change.</summary>
    /// <exception cref="CommandFailure">The resource has no such pair, or the CIB refuses a change.</exception>
    public static void Delete(ResourceSelection selection, ResourceValueTarget target)
    {
        if (target.Kind == ResourceValueKind.Element)
        {
            DeleteXmlAttribute(selection, RequireXmlName(target.Name));
            return;
        }

        var owners = ValueOwners.ToDelete(selection, target).FindAll(target.IsSetOn);
        if (owners.Count == 0)
        {
            throw ExplainedFailure.Of(
                NativeExit.NoSuchObject,
                Report.Error("native-nothing-matches", "Error performing operation: No such object"),
                Message.Of("native-parameter-absent", $"'{selection.Id:resource}' has no '{target.Name:name}'"));
        }

        if (owners.TrueForAll(owner => target.Find(owner).Count == 0))
        {
            var inherited = SharedSettings.Inherited(owners[0], target.Name, target.FindSettings(owners[0])[0].Source);
            throw new CommandFailure(inherited, NativeExit.NoSuchObject);
        }

        foreach (var owner in owners)
        {
            foreach (var pair in ToDelete(owner, target))
            {
                selection.Editor.Delete(Section, "nvpair", pair.Id);
                WarnOfUsers(selection.Context, owner, pair);
                selection.Context.Emit(Report.Info(
                    "resource-value-deleted",
                    $"Deleted '{CibTree.Id(owner):resource}' option: id={pair.Id:id} name={pair.Name:name}"));
            }
        }

        ReadBack(selection, owners, target, value: null);
    }

    // All plain values go, so that no hidden one takes over. A shared value or one under a rule goes only if there is no other.
    private static List<NvPair> ToDelete(XElement owner, ResourceValueTarget target)
    {
        var own = target.FindElements(owner).ToList();
        var plain = own.FindAll(pair => pair.Parent!.Element("rule") is null && SharedSettings.WarnOfUsers(pair, pair.Parent) is null);
        return [.. (plain.Count > 0 ? plain : own.Take(1)).Select(NvPair.Of)];
    }

    // The check of a container includes its members.
    private static void ReadBack(ResourceSelection selection, List<XElement> owners, ResourceValueTarget target, string? value)
    {
        foreach (var id in owners.Where(owner => !owner.Ancestors().Any(owners.Contains)).Select(CibTree.Id))
        {
            selection.Editor.ReadBack(cib => CibTree.FindResource(cib, id), new ValueWish(target.SetKind, target.Name, value));
        }
    }

    private static string RequireXmlName(string name)
    {
        if (CibElements.IsName(name)) return name;
        throw CommandFailure.Of(
            "native-xml-attribute-invalid",
            $"'{name:name}' is not a valid name for an XML attribute",
            exitCode: NativeExit.Usage);
    }

    private static void SetXmlAttribute(ResourceSelection selection, string name, string value)
    {
        var resource = selection.Resource();
        var change = new XElement(
            resource.Name, new XAttribute("id", CibTree.Id(resource)), new XAttribute(name, value));
        selection.Editor.Merge(Section, change);
        selection.Context.Emit(
            Report.Info("resource-xml-attribute-set", $"Set attribute: name={name:name} value={value:value}"));
    }

    private static void DeleteXmlAttribute(ResourceSelection selection, string name)
    {
        var resource = selection.Resource();
        if (resource.Attribute(name) is not null)
        {
            var copy = new XElement(resource);
            copy.SetAttributeValue(name, null);
            selection.Editor.Replace(Section, copy);
        }

        selection.Context.Emit(Report.Info("resource-xml-attribute-deleted", $"Deleted attribute: {name:name}"));
    }

    private static ChangedValue SetPair(
        ResourceSelection selection, XElement resource, ResourceValueTarget target, string value)
    {
        var id = CibTree.Id(resource);
        var place = target is { SetId: null, PairId: null } ? selection.Editor.Place(resource, target.SetKind, target.Name, value) : null;
        var present = target.Find(resource).Find(own => place is null || own.Id == place.Id);
        var setId = (place ?? present)?.SetId ?? target.SetId ?? $"{id}-{target.SetKind}";
        var pairId = (place ?? present)?.Id ?? target.PairId ?? NvPair.NewId(setId, target.Name);
        var pair = place ?? new NvPair(pairId, setId, target.Name, value);
        selection.Editor.Merge(Section, pair.ToResource(resource, target.SetKind));
        WarnOfUsers(selection.Context, resource, pair);

        var newSet = present is null ? $" set={setId}" : "";
        selection.Context.Emit(Report.Info(
            "resource-value-set",
            $"Set '{id:resource}' option: id={pairId:id}{newSet:_} name={target.Name:name} value={value:value}"));
        return new ChangedValue(resource, pair, IsNew: present is null);
    }

    // The check runs the resource's agent for its meta-data. An agent that sets a value must not wait for that.
    private static void WarnOfSlips(
        OperationContext context, XElement resource, ResourceValueTarget target, string value)
    {
        var isParameter = resource.Name == "primitive" && target.Kind == ResourceValueKind.Parameter;
        if (!isParameter || AgentCaller.IsCalling(context)) return;
        var host = new HostFacts(InstalledAgents.Open(context));
        foreach (var warning in ParameterChecks.CheckOne(host, resource, target.Name, value))
        {
            context.Emit(warning.AsWarning());
        }
    }

    private static void WarnOfUsers(OperationContext context, XElement resource, NvPair changed)
    {
        var parts = resource.Descendants().Where(part => part.Id() == changed.Id || part.Id() == changed.SetId);
        if (SharedSettings.WarnOfUsers(parts) is { } warning) context.Emit(warning);
    }
}
