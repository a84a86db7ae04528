using System.Xml.Linq;
using Mainstay.Cib;
using Mainstay.Operations.Definitions;
using Mainstay.Operations.Objects;

namespace Mainstay.Operations.Changes;

/// <summary>
/// The meta attributes with which an operator disables a resource, or takes it out of the cluster's care. A file replaces
/// whole resources, but it changes one of these attributes only if it names it.
/// </summary>
/// <param name="before">The configuration before a file was loaded.</param>
/// <param name="after">The configuration with the file, which gets the attributes back.</param>
internal sealed class ResourceHolds(XDocument before, XDocument after)
{
    private readonly ILookup<string, XElement> _old = Owners(before).ToLookup(CibTree.Id, StringComparer.Ordinal);
    private readonly IdPool _ids = new(after);
    private readonly List<string> _kept = [];

    /// <summary>Whether a pair is one of these attributes, with any value.</summary>
    public static bool IsSwitch(XElement pair) => PairSets.NameOf(pair) is "maintenance" or "is-managed" or "target-role";

    /// <summary>Whether a pair holds a resource back.</summary>
    public static bool IsHold(XElement pair) => IsHold(PairSets.NameOf(pair), PairSets.ValueOf(pair));

    /// <summary>
    /// Removes values such as <c>target-role=Started</c> from an export, where they would end a later hold. A value stays if it
    /// may be an exception from a hold of a container, a template, a referenced set or the defaults.
    /// </summary>
    public static void RemoveReleases(XDocument cib)
    {
        var defaults = CibTree.Configuration(cib).Elements("rsc_defaults").ToList();
        var general = HeldNames(defaults.Concat(Owners(cib).Where(owner => owner.Name == "template")));
        var shared = CibTree.Configuration(cib).Descendants().Attributes("id-ref")
            .Select(reference => reference.Value).ToHashSet(StringComparer.Ordinal);
        foreach (var owner in Owners(cib).Concat(defaults).ToList())
        {
            foreach (var pair in Switches(owner))
            {
                var set = pair.Parent!;
                if (shared.Contains(CibTree.Id(pair)) || shared.Contains(CibTree.Id(set))) continue;
                var name = PairSets.NameOf(pair);
                var family = Family(owner).DescendantsAndSelf().Where(CibTree.IsResource);
                if (general.Contains(name) || HeldNames(family).Contains(name)) continue;
                pair.Remove();
                if (!set.Nodes().Any()) set.Remove();
            }
        }
    }

    /// <summary>Warns of each maintenance in a written object that has ended because the new definition leaves it out.</summary>
    public static IEnumerable<Report> FindEndedMaintenance(XDocument earlier, XElement written) =>
        from resource in written.DescendantsAndSelf().Where(CibTree.IsResource)
        let old = CibTree.FindResource(earlier, CibTree.Id(resource))
        where old is not null
        from pair in Switches(old)
        where IsHold(pair) && PairSets.NameOf(pair) != "target-role" && !Names(resource, pair)
        select Report.Warning(
            "write-ends-maintenance",
            $"This change removes {PairSets.NameOf(pair):name}={PairSets.ValueOf(pair):value} from '{CibTree.Id(resource):id}', "
            + $"so the cluster may stop or start it again: to keep the setting, name it in the definition");

    /// <summary>Puts back the attributes that the file does not name.</summary>
    /// <returns>What the user has to know.</returns>
    public List<Report> Restore()
    {
        foreach (var resource in Owners(after).ToList())
        {
            if (_old[CibTree.Id(resource)].FirstOrDefault() is not { } old) continue;
            RestoreOwn(old, resource);
            RestoreInherited(old, resource);
            RestoreDisabledMonitors(old, resource);
        }

        if (_kept.Count == 0) return [];
        var kept = Message.Join(ListStyle.Commas, _kept);
        return [Report.Info("apply-keeps-holds", $"These settings stay unless the definitions name another value: {kept:settings}")];
    }

    private static bool IsHold(string name, string? value) => name != "standby" && HoldSwitches.HoldOf(name, value) is not null;

    /// <summary>The names of all holds of these objects, including referenced and overridden ones.</summary>
    private static HashSet<string> HeldNames(IEnumerable<XElement> owners) => owners
        .SelectMany(owner => owner.Effective().Settings(PairSyntax.Meta))
        .Where(setting => IsHold(setting.Name, setting.Value))
        .Select(setting => setting.Name)
        .ToHashSet(StringComparer.Ordinal);

    private static IEnumerable<XElement> Owners(XDocument cib) =>
        CibTree.Resources(cib).Union(CibTree.Configuration(cib).Elements("resources").Elements("template"));

    private static List<XElement> Switches(XElement owner) => [.. PairSets.Meta(owner).Effective.Where(IsSwitch)];

    private static XElement Family(XElement owner) => CibTree.IsResource(owner) ? CibTree.Outermost(owner) : owner;

    private static IEnumerable<XElement> Holds(IEnumerable<XElement> trees, string name) =>
        trees.Descendants(PairSyntax.Meta).Elements("nvpair").Where(pair => PairSets.NameOf(pair) == name && IsHold(pair));

    private static bool Names(XElement owner, XElement pair) =>
        NvSetEditor.Value(owner, PairSyntax.Meta, PairSets.NameOf(pair)) is not null;

    private static bool IsUnmanaged(XElement resource) => resource.AncestorsAndSelf().SelectMany(Switches)
        .Any(pair => PairSets.NameOf(pair) == "is-managed" && IsHold(pair));

    private void RestoreOwn(XElement old, XElement resource)
    {
        foreach (var pair in Switches(old).Where(pair => !Names(resource, pair)))
        {
            // An old "Started" must not defeat a file that disables the group.
            if (IsHold(pair) || !AddsHold(old, resource, PairSets.NameOf(pair))) Keep(pair, resource, SetFor(pair.Parent!, resource));
        }
    }

    private bool AddsHold(XElement old, XElement resource, string name)
    {
        var earlier = CibTree.Configuration(before).Elements("rsc_defaults").Append(Family(old));
        var later = CibTree.Configuration(after).Elements("rsc_defaults").Append(Family(resource));
        return Holds(later, name).Count() > Holds(earlier, name).Count();
    }

    // A resource that the file takes out of its group or clone keeps the holds that it had from there.
    private void RestoreInherited(XElement old, XElement resource)
    {
        var containers = resource.Ancestors().Where(CibTree.IsResource).Select(CibTree.Id).ToHashSet(StringComparer.Ordinal);
        var left = old.Ancestors().TakeWhile(container => CibTree.IsResource(container) && !containers.Contains(CibTree.Id(container)));
        foreach (var pair in left.SelectMany(container => Switches(container.Effective().ToXml())).Where(IsHold))
        {
            if (resource.AncestorsAndSelf().Any(owner => Names(owner, pair))) continue;
            var set = new XElement(PairSyntax.Meta, new XAttribute("id", _ids.Take($"{CibTree.Id(resource)}-{PairSyntax.Meta}")));
            resource.Add(set);
            Keep(pair, resource, set);
        }
    }

    // "resource unmanage --monitor" also switches the monitors off.
    private static void RestoreDisabledMonitors(XElement old, XElement resource)
    {
        var monitors = OperationEdits.All(old).Where(operation => operation.Text("name") == "monitor").ToList();
        if (monitors.Count == 0 || monitors.Exists(monitor => CibBoolean.Parse(monitor.Text("enabled")) != false)) return;
        if (!IsUnmanaged(resource)) return;
        foreach (var monitor in OperationEdits.All(resource).Where(operation => operation.Text("name") == "monitor"))
        {
            monitor.SetAttributeValue("enabled", monitor.Text("enabled") ?? "false");
        }
    }

    private XElement SetFor(XElement oldSet, XElement resource)
    {
        var sets = resource.Elements(PairSyntax.Meta).Where(set => set.Attribute("id-ref") is null && set.Element("rule") is null);
        if (sets.FirstOrDefault(set => CibTree.Id(set) == CibTree.Id(oldSet)) is { } same) return same;
        var added = new XElement(PairSyntax.Meta, oldSet.Attributes());
        Insert(added, resource, oldSet);
        return added;
    }

    private void Keep(XElement pair, XElement resource, XElement set)
    {
        Insert(new XElement(pair), set, pair);
        if (IsHold(pair)) _kept.Add($"{CibTree.Id(resource)} {PairSets.NameOf(pair)}={PairSets.ValueOf(pair)}");
    }

    // With its old id and place, an unchanged file makes no difference.
    private void Insert(XElement copy, XElement parent, XElement original)
    {
        copy.SetAttributeValue("id", _ids.Take(CibTree.Id(original)));
        if (parent.Nodes().ElementAtOrDefault(original.NodesBeforeSelf().Count()) is { } next) next.AddBeforeSelf(copy);
        else parent.Add(copy);
    }
}
