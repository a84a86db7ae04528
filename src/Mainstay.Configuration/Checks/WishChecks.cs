using System.Xml.Linq;
using Mainstay.Cib.Secrets;
using Mainstay.Configuration.Edits;
using CibBoolean = Mainstay.Cib.CibBoolean;
using EffectiveResource = Mainstay.Cib.EffectiveResource;
using ResourceSetting = Mainstay.Cib.ResourceSetting;

namespace Mainstay.Configuration.Checks;

/// <summary>Reads back each value that an edit has set or removed, and names the setting that still overrides it.</summary>
/// <param name="now">The time for which rules are evaluated.</param>
public sealed class WishChecks(DateTimeOffset now)
{
    private readonly ValuesInEffect _values = new(now);

    /// <summary>Whether a finding says that a command has missed its purpose. The command fails after it has written its draft.</summary>
    public static bool IsFailure(Report finding) => finding.Code == "switch-without-effect";

    /// <summary>The warnings about all wishes that are noted in a draft.</summary>
    public IEnumerable<Report> Check(XDocument draft) =>
        from owner in CibTree.Configuration(draft).Descendants()
        from wish in ValueWish.Of(owner)
        from finding in Check(owner, wish)
        select finding;

    /// <summary>The warnings about one wish for an element of the edited configuration.</summary>
    public IEnumerable<Report> Check(XElement owner, ValueWish wish)
    {
        if (IsVoid(owner, wish)) yield break;

        // Who removes an ordinary value wants the inherited one. Who removes a hold wants the resource to be free.
        var isSwitch = HoldSwitches.IsSwitch(owner, wish.Kind, wish.Name);
        var inherits = isSwitch || wish.Value is not null;
        var members = inherits && ValuesInEffect.PassesOn(owner, wish.Kind) ? owner.Descendants().Where(CibTree.IsResource) : [];
        var reported = new HashSet<XElement>();
        foreach (var subject in members.Prepend(owner))
        {
            var winners = _values.Find(subject, wish.Kind, wish.Name, inherits);
            foreach (var winner in winners.Where(setting => !Satisfies(setting.Value, wish, isSwitch) && reported.Add(setting.Entry)))
            {
                yield return Describe(subject, winner, wish, isFailure: wish.IsPurpose && subject == owner);
            }

            if (subject == owner && winners.Count == 0 && wish.Value is not null) yield return Dormant(owner, wish);
        }

        if (!wish.IsPurpose || HoldSwitches.HoldOf(wish.Name, wish.Value) is not null) yield break;
        foreach (var hold in OtherHolds(owner, wish.Name)) yield return Overridden(StillApplies(owner, hold));
    }

    // A later edit of the same draft may have replaced the whole definition.
    private static bool IsVoid(XElement owner, ValueWish wish) => wish.Value is not null
        && (ValuesInEffect.IsReset(wish.Value)
            || !SharedSettings.Named(owner, wish.Kind, wish.Name).Exists(setting => setting.Value == wish.Value));

    private static bool Satisfies(string? value, ValueWish wish, bool isSwitch)
    {
        if (isSwitch) return HoldSwitches.HoldOf(wish.Name, value) == HoldSwitches.HoldOf(wish.Name, wish.Value);
        return wish.Value is null ? ValuesInEffect.IsReset(value) : value == wish.Value;
    }

    private static Report Describe(XElement subject, ResourceSetting winner, ValueWish wish, bool isFailure)
    {
        var reason = StillApplies(subject, winner);
        if (isFailure) return Report.Warning("switch-without-effect", $"the command has no effect: {reason:reason}");
        var isFromElsewhere = !winner.IsConditional && winner.Source.Parent!.Parent != subject;
        var isInherited = wish.Value is null && isFromElsewhere && CibTree.IsResource(subject)
            && !HoldSwitches.IsSwitch(subject, wish.Kind, wish.Name);
        return isInherited ? SharedSettings.Inherited(subject, wish.Name, winner.Source).AsWarning() : Overridden(reason);
    }

    private static Report Overridden(Message reason) =>
        Report.Warning("value-overridden", $"another value takes precedence: {reason:reason}");

    private static Report Dormant(XElement owner, ValueWish wish)
    {
        var set = SharedSettings.Named(owner, wish.Kind, wish.Name).First(setting => setting.Value == wish.Value).Set;
        return Report.Warning(
            "value-dormant",
            $"'{wish.Name:name}' has no effect now, because the rule of its set '{set.Id():set}' does not hold: change the rule "
            + $"with '{EditCommand(set):command}'");
    }

    private static Message StillApplies(XElement subject, ResourceSetting winner)
    {
        var setting = $"{winner.Name}={SecretMask.Hide(winner.Name, winner.Value!)}";
        var id = SharedSettings.NameOf(subject);
        var set = winner.IsConditional ? winner.Set : winner.Source.Parent!;
        var holder = set.Parent!;
        if (holder.Name == "transient_attributes")
        {
            var option = set.Name == EffectiveResource.UtilizationSet ? " --utilization" : "";
            var command = $"crm_attribute --node {id} --name {winner.Name}{option} --lifetime reboot --delete";
            return Message.Of(
                "value-is-transient",
                $"the transient attribute '{setting:setting}' still applies to '{id:id}': remove it with '{command:command}'");
        }

        return winner.IsConditional
            ? Message.Of(
                "value-under-rule",
                $"'{setting:setting}' still applies to '{id:id}' under the rule of the set '{set.Id():set}' in "
                + $"'{SharedSettings.NameOf(holder):source}': change that set with '{EditCommand(set):command}'")
            : Message.Of(
                "value-in-other-set",
                $"'{setting:setting}' still applies to '{id:id}', from the set '{set.Id():set}' in "
                + $"'{SharedSettings.NameOf(holder):source}': change it with '{RemovalCommand(winner) ?? EditCommand(set):command}'");
    }

    private static string? RemovalCommand(ResourceSetting setting)
    {
        var holder = setting.Set.Parent!;
        if (setting.Entry != setting.Source) return null;
        if (holder.Name == "crm_config") return $"mainstay property unset {setting.Name}";
        if (!CibTree.IsResource(holder) || setting.Set.Name != EffectiveResource.MetaSet) return null;
        return $"mainstay {(CibTree.IsFenceDevice(holder) ? "stonith" : "resource")} meta {holder.Id()} {setting.Name}=";
    }

    // A set of properties or defaults is an object of its own. Any other set is a part of the nearest object.
    private static string EditCommand(XElement set)
    {
        var holder = set.Ancestors()
            .FirstOrDefault(outer => CibTree.IsResource(outer) || outer.Name.LocalName is "node" or "template" or "alert");
        return $"mainstay crm configure edit {SharedSettings.NameOf(holder ?? set)}";
    }

    /// <summary>The settings with other names that keep a released resource or node as it was.</summary>
    private IEnumerable<ResourceSetting> OtherHolds(XElement owner, string name)
    {
        var own = name == "is-managed" ? _values.Find(owner, EffectiveResource.MetaSet, "maintenance", inherits: true) : [];
        var property = name switch
        {
            "target-role" => "stop-all-resources",
            "is-managed" or "maintenance" => "maintenance-mode",
            _ => null,
        };
        if (property is not null && CibTree.FindSection(owner.Document!, "crm_config") is { } properties)
        {
            own.AddRange(_values.Find(properties, PropertyEdits.SetKind, property, inherits: false));
        }

        return own.Where(setting => CibBoolean.IsTrue(setting.Value));
    }
}
