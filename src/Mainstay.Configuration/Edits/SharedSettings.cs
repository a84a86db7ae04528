using System.Xml.Linq;
using Mainstay.Agents;
using Mainstay.Configuration.Checks;
using ResourceSetting = Mainstay.Cib.ResourceSetting;
using Score = Mainstay.Cib.Score;

namespace Mainstay.Configuration.Edits;

/// <summary>
/// Decides where the edit of a value goes if its owner has several sets, rules, a template or references. An inherited value is
/// overridden in the owner. A value that others take from the owner changes for them too, with a warning. The exceptions are
/// secrets and the <see cref="HoldSwitches"/>, which never reach another owner. A value under a rule stays as it is, and only a
/// secret or a hold takes precedence over it.
/// </summary>
public static class SharedSettings
{
    /// <summary>The elements that refer to a set, a pair or a list of operations.</summary>
    public static IEnumerable<XElement> ReferencesTo(XElement part) => DraftIndex.Of(part).References[part.Id()];

    /// <summary>Whether a setting is written in a resource and applies to no other.</summary>
    public static bool IsExclusive(XElement resource, ResourceSetting setting) =>
        setting.IsWrittenIn(resource) && !IsShared(setting.Entry) && !IsShared(setting.Set);

    /// <summary>The settings of one name, in the order of their precedence. The owner is any element that has sets.</summary>
    public static List<ResourceSetting> Named(XElement owner, string kind, string name) =>
        [.. owner.Effective().Settings(kind).Where(setting => setting.Name == name).OrderByDescending(setting => IsMain(setting.Set))];

    /// <summary>The sets of an owner, in the order of their precedence.</summary>
    public static List<XElement> Sets(XElement owner, string kind) => [.. owner.Effective().Sets(kind).OrderByDescending(IsMain)];

    /// <summary>The place at which a value takes effect for an owner. It is null if the owner's first set will do.</summary>
    /// <param name="owner">The element that has the sets. It is not changed.</param>
    /// <param name="kind">The kind of set.</param>
    /// <param name="name">The name.</param>
    /// <param name="value">The new value.</param>
    /// <param name="takeId">Reserves a free id like the given one. The default looks only at the owner's document.</param>
    public static NvPair? Place(XElement owner, string kind, string name, string value, Func<string, string>? takeId = null)
    {
        var isSwitch = HoldSwitches.IsSwitch(owner, kind, name);
        var mustBeExclusive = isSwitch || value == SecretFiles.Marker;
        if (!IsInvolved(owner, kind, name, mustBeExclusive)) return null;
        var overridesRules = value == SecretFiles.Marker || (isSwitch && HoldSwitches.HoldOf(name, value) is not null);
        var settings = Named(owner, kind, name);
        var winner = settings.Find(setting => overridesRules || !setting.IsConditional);
        if (winner is { IsConditional: false } && (mustBeExclusive ? IsExclusive(owner, winner) : winner.IsWrittenIn(owner)))
        {
            return NvPair.Of(winner.Entry) with { Value = value };
        }

        takeId ??= new IdPool(owner.Document!).Take;
        var (set, score) = ChooseSet(owner, kind, settings, winner);
        var setId = set?.Id() ?? takeId($"{Stem(owner)}-{kind}");
        return new NvPair(takeId(NvPair.NewId(setId, name)), setId, name, value) { SetScore = score };
    }

    /// <summary>Writes a value at its <see cref="Place"/>, and returns the pair. Returns null if there is no such place.</summary>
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

    /// <summary>Removes the values of a name that apply to this owner alone and have no rule.</summary>
    public static void RemoveExclusive(XElement owner, string kind, string name) => Named(owner, kind, name)
        .Where(setting => !setting.IsConditional && IsExclusive(owner, setting))
        .Select(setting => setting.Entry)
        .Remove();

    /// <summary>What users call an element that has sets.</summary>
    internal static string NameOf(XElement owner) => owner.Text("uname") ?? owner.Text("id") ?? owner.Name.LocalName;

    /// <summary>Removes an owner's own values of a name. Returns false, and does nothing, if only its first set can have one.</summary>
    internal static bool TryRemove(XElement owner, string kind, string name, IdPool ids)
    {
        var isSwitch = HoldSwitches.IsSwitch(owner, kind, name);
        if (!IsInvolved(owner, kind, name, isSwitch)) return false;
        Named(owner, kind, name)
            .Where(setting => setting.Set.Parent == owner && !setting.IsConditional)
            .Where(setting => !isSwitch || !(IsShared(setting.Entry) || IsShared(setting.Set)))
            .Select(setting => setting.Entry)
            .Remove();

        var remaining = Named(owner, kind, name).Find(setting => !setting.IsConditional);
        var isHeld = isSwitch && HoldSwitches.HoldOf(name, remaining?.Value) is not null;
        if (isHeld) TrySet(owner, kind, name, HoldSwitches.ReleaseOf(name), ids.Take);
        return true;
    }

    /// <summary>The warning about the shared parts of resources and nodes that differ from those of an earlier configuration.</summary>
    internal static Report? CheckChange(XDocument before, XDocument after)
    {
        var earlier = DraftIndex.Of(CibTree.Configuration(before));
        var present = DraftIndex.Of(CibTree.Configuration(after));
        return WarnOfUsers(
            from references in earlier.References
            let reference = references.First()
            let part = present.Ids.Resolve(reference)
            where part is not null && part.Ancestors().Any(section => section.Name.LocalName is "resources" or "nodes")
            where !XNode.DeepEquals(part, earlier.Ids.Resolve(reference))
            select part);
    }

    private static bool IsShared(XElement part) => ReferencesTo(part).Any();

    private static bool IsMain(XElement set) => set.Name == PropertyEdits.SetKind && set.Id() == PropertyEdits.SetId;

    private static bool IsInvolved(XElement owner, string kind, string name, bool mustBeExclusive)
    {
        if (owner.Document is null) return false;
        var settings = Named(owner, kind, name);
        if (settings.Exists(setting => setting.IsConditional || !setting.IsWrittenIn(owner))) return true;
        if (NvSetEditor.Find(owner, kind)?.Element("rule") is not null) return true;

        // Among several sets, the first is not the one that counts.
        var sets = owner.Elements(kind).ToList();
        if (sets.Count > 1 && (settings.Count > 0 || owner.Effective().HasReferences)) return Sets(owner, kind).Count > 0;
        return (mustBeExclusive || sets.Count > 1) && sets.DescendantsAndSelf().Any(IsShared);
    }

    /// <summary>The set for a new pair that has to override <paramref name="winner"/>, or else the score of a new set.</summary>
    private static (XElement? Set, string? Score) ChooseSet(
        XElement owner, string kind, List<ResourceSetting> settings, ResourceSetting? winner)
    {
        var sets = Sets(owner, kind);
        if (settings.Count == 0) return (sets.Find(IsUsable), null);

        // The owner has the name only under rules, so the new value is the one for all other cases.
        if (winner is null && settings.FindLast(setting => setting.Set.Parent == owner) is { } lowest)
        {
            var lower = sets.SkipWhile(set => set != lowest.Set).FirstOrDefault(IsUsable);
            return (lower, lower is null ? new Score(Score.Parse(lowest.Set.Text("score")).Value - 1L).ToString() : null);
        }

        // A new set comes last, and so takes precedence over all sets of the same score. A default keeps its score, so
        // that it stays below the rules that override it.
        var top = winner is not null && winner != settings[0] ? winner.Set : sets[0];
        return (top != winner?.Set && IsUsable(top) ? top : null, top.Text("score"));

        bool IsUsable(XElement set) => set.Parent == owner && set.Element("rule") is null && !IsShared(set);
    }

    private static string Stem(XElement owner) => owner.Name == "node" ? NodeEdits.UsualSetId(owner) : NameOf(owner);

    private static string OwnerId(XElement part) =>
        NameOf(part.Ancestors().FirstOrDefault(outer => CibTree.IsResource(outer) || outer.Name.LocalName is "template" or "node")
            ?? part.Parent!);
}
