using System.Xml.Linq;
using Mainstay.Agents;
using Mainstay.Configuration.Checks;
using CibBoolean = Mainstay.Cib.CibBoolean;
using EffectiveResource = Mainstay.Cib.EffectiveResource;
using ResourceSetting = Mainstay.Cib.ResourceSetting;

namespace Mainstay.Configuration.Edits;

/// <summary>
/// Decides where an edit of one resource goes if templates or references are involved. An inherited value is overridden in
/// the resource. A value that others take from the resource changes for them too, with a warning. The exceptions are
/// secrets and the switches that stop or unmanage a resource, which never reach another one.
/// </summary>
public static class SharedSettings
{
    /// <summary>The elements that refer to a set, a pair or a list of operations.</summary>
    public static IEnumerable<XElement> ReferencesTo(XElement part) => DraftIndex.Of(part).References[part.Id()];

    /// <summary>Whether a setting is written in a resource and applies to no other.</summary>
    public static bool IsExclusive(XElement resource, ResourceSetting setting) =>
        setting.IsWrittenIn(resource) && !IsShared(setting.Entry) && !IsShared(setting.Set);

    /// <summary>A resource's settings of one name, in the order of their precedence.</summary>
    public static List<ResourceSetting> Named(XElement resource, string kind, string name) =>
        [.. resource.Effective().Settings(kind).Where(setting => setting.Name == name)];

    /// <summary>The place at which a value takes effect for a resource. It is null if nothing is shared, so any set will do.</summary>
    /// <param name="resource">The resource. It is not changed.</param>
    /// <param name="kind">The kind of set.</param>
    /// <param name="name">The name.</param>
    /// <param name="value">The new value.</param>
    /// <param name="takeId">Reserves a free id like the given one. The default looks only at the resource's document.</param>
    public static NvPair? Place(XElement resource, string kind, string name, string value, Func<string, string>? takeId = null)
    {
        var mustBeExclusive = IsSwitch(kind, name) || value == SecretFiles.Marker;
        if (!IsInvolved(resource, kind, name, mustBeExclusive)) return null;
        var settings = Named(resource, kind, name);
        var winner = settings.Find(setting => mustBeExclusive || !setting.IsConditional);
        if (winner is { IsConditional: false } && (mustBeExclusive ? IsExclusive(resource, winner) : winner.IsWrittenIn(resource)))
        {
            return NvPair.Of(winner.Entry) with { Value = value };
        }

        // A new set comes last, and so takes precedence over all sets of the same score. A default keeps its score, so
        // that it stays below the rules that override it.
        takeId ??= new IdPool(resource.Document!).Take;
        var top = winner is not null && winner != settings[0] ? winner.Set : resource.Effective().Sets(kind)[0];
        var isUsable = top.Parent == resource && top != winner?.Set && top.Element("rule") is null && !IsShared(top);
        var setId = isUsable ? top.Id() : takeId($"{resource.Id()}-{kind}");
        return new NvPair(takeId(NvPair.NewId(setId, name)), setId, name, value) { SetScore = top.Text("score") };
    }

    /// <summary>Writes a value at its <see cref="Place"/>, and returns the pair. Returns null if nothing is shared.</summary>
    public static XElement? TrySet(XElement resource, string kind, string name, string value, Func<string, string>? takeId = null)
    {
        if (Place(resource, kind, name, value, takeId) is not { } place) return null;
        var newSet = place.ToSet(kind);
        var set = resource.Elements(kind).FirstOrDefault(present => present.Id() == place.SetId) ?? newSet;
        if (set == newSet) resource.Add(set);
        else if (set.Elements().All(present => present.Id() != place.Id)) set.Add(newSet.Elements());

        var pair = set.Elements().First(present => present.Id() == place.Id);
        pair.SetAttributeValue("value", value);
        return pair;
    }

    /// <summary>The warning that a change of a pair or set reaches other objects, or null.</summary>
    public static Report? WarnOfUsers(params IEnumerable<XElement> changed)
    {
        var users = changed.SelectMany(ReferencesTo).Select(OwnerId).Distinct(StringComparer.Ordinal).ToList();
        if (users.Count == 0) return null;
        return Report.Warning(
            "shared-setting-changed",
            $"this change also applies to {OptionNames.Quoted(users):resources}, because the settings are shared by id-ref");
    }

    /// <summary>Says that a resource has a setting or an operation from elsewhere, so that it cannot be removed here.</summary>
    public static Report Inherited(XElement resource, string name, XElement source) => Report.Error(
        "setting-inherited",
        $"'{resource.Id():id}' takes '{name:name}' from '{OwnerId(source):source}': remove it there, or override it in "
        + $"'{resource.Id():_}'");

    /// <summary>Removes a resource's own values of a name. Returns false, and does nothing, if nothing is shared.</summary>
    internal static bool TryRemove(XElement resource, string kind, string name, IdPool ids)
    {
        var isSwitch = IsSwitch(kind, name);
        if (!IsInvolved(resource, kind, name, isSwitch)) return false;
        Named(resource, kind, name)
            .Where(setting => setting.Set.Parent == resource && !setting.IsConditional)
            .Where(setting => !isSwitch || !(IsShared(setting.Entry) || IsShared(setting.Set)))
            .Select(setting => setting.Entry)
            .Remove();

        var remaining = Named(resource, kind, name).Find(setting => !setting.IsConditional);
        if (isSwitch && ReleaseOf(name, remaining?.Value) is { } release) TrySet(resource, kind, name, release, ids.Take);
        return true;
    }

    /// <summary>The warning about the shared parts of resources that differ from those of an earlier configuration.</summary>
    internal static Report? CheckChange(XDocument before, XDocument after)
    {
        var earlier = DraftIndex.Of(CibTree.Configuration(before));
        var present = DraftIndex.Of(CibTree.Configuration(after));
        return WarnOfUsers(
            from references in earlier.References
            let reference = references.First()
            let part = present.Ids.Resolve(reference)
            where part is not null && part.Ancestors("resources").Any() && !XNode.DeepEquals(part, earlier.Ids.Resolve(reference))
            select part);
    }

    private static bool IsShared(XElement part) => ReferencesTo(part).Any();

    private static bool IsSwitch(string kind, string name) =>
        kind == EffectiveResource.MetaSet && name is "target-role" or "is-managed" or "maintenance";

    private static bool IsInvolved(XElement resource, string kind, string name, bool mustBeExclusive)
    {
        if (!CibTree.IsResource(resource) || resource.Document is null) return false;
        if (Named(resource, kind, name).Exists(setting => !setting.IsWrittenIn(resource))) return true;

        // An earlier override may have left the resource with several sets, of which the first is not the one that counts.
        var sets = resource.Elements(kind).ToList();
        if (sets.Count > 1 && resource.Effective().HasReferences) return resource.Effective().Sets(kind).Count > 0;
        return (mustBeExclusive || sets.Count > 1) && sets.DescendantsAndSelf().Any(IsShared);
    }

    private static string? ReleaseOf(string name, string? value) => name switch
    {
        "target-role" when value?.ToUpperInvariant() is "STOPPED" or "UNPROMOTED" or "SLAVE" => "Started",
        "is-managed" when CibBoolean.Parse(value) == false => "true",
        "maintenance" when CibBoolean.IsTrue(value) => "false",
        _ => null,
    };

    private static string OwnerId(XElement part)
    {
        var owner = part.Ancestors().FirstOrDefault(outer => CibTree.IsResource(outer) || outer.Name == "template") ?? part.Parent!;
        return owner.Text("uname") ?? owner.Text("id") ?? owner.Name.LocalName;
    }
}
