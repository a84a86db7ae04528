using System.Xml.Linq;
using Mainstay.Cib;
using static Mainstay.Operations.Takeover.TakeoverFinding;

namespace Mainstay.Operations.Takeover;

/// <summary>
/// Finds the settings that Pacemaker 2 obeys, and that Pacemaker 3 and Mainstay do not. Most of them act only at a failure, so the
/// plan for a healthy cluster does not show the difference.
/// </summary>
internal static class RetiredSettings
{
    public static IEnumerable<TakeoverFinding> Find(TakeoverCib cib)
    {
        var version = cib.PropertiesNamed("dc-version").FirstOrDefault()?.Value("value");
        if (IntegerText.TryReadLeading(version, out var major) && major >= 3) return [];
        if (cib.Document.Configuration is not { } configuration) return [];
        var ids = IdIndex.OnDemand(configuration);
        return
        [
            .. cib.AgentUsers.Where(resource => resource.IsFenceDevice).SelectMany(OfDevice),
            .. configuration.Descendants("meta_attributes").Elements("nvpair").SelectMany(pair => OfMetaAttribute(pair, ids)),
            .. configuration.Descendants().SelectMany(element => OfElement(element, ids)),
            .. cib.PropertiesNamed("remove-after-stop").Where(pair => CibBoolean.IsTrue(pair.Value("value")))
                .Select(pair => Note(Ignored("remove-after-stop", pair.Parent!))),
        ];
    }

    private static IEnumerable<TakeoverFinding> OfDevice(EffectiveResource device)
    {
        if (device.FencingParameter("pcmk_host_map")?.Contains('\\', StringComparison.Ordinal) == true)
        {
            yield return Problem(Message.Of(
                "takeover-host-map-escape",
                $"pcmk_host_map of '{device.Id:id}' has a backslash, which only Pacemaker 2 reads as an escape: "
                + $"name each plug without a blank, for example by its UUID"));
        }

        var actions = device.Possible(EffectiveResource.ParameterSet).Where(setting => setting.Name == "action");
        foreach (var action in actions.Select(setting => setting.Value).Where(value => value is not ("" or "reboot")))
        {
            string[] successors = action == "off" ? ["pcmk_reboot_action"] : ["pcmk_reboot_action", "pcmk_off_action"];
            var missing = successors.Where(name => device.FencingParameter(name) is null).Select(name => $"{name}={action}").ToList();
            if (missing.Count > 0) yield return Problem(Replaced($"action={action}", device.Element, string.Join(' ', missing)));
        }
    }

    private static IEnumerable<TakeoverFinding> OfMetaAttribute(XElement pair, IdIndex ids)
    {
        var setting = new ResourceSetting(pair, ids.Resolve(pair) ?? pair, IsConditional: false);
        var text = $"{setting.Name}={setting.Value}";
        var owner = setting.Set.Parent!;
        var message = setting.Name switch
        {
            "can_fail" when CibBoolean.IsTrue(setting.Value) => Replaced(text, owner, "on-fail=ignore"),
            "migration-threshold" when Score.Parse(setting.Value).Value < 0 => Replaced(text, owner, "migration-threshold=1"),
            "restart-type" when string.Equals(setting.Value, "restart", StringComparison.OrdinalIgnoreCase) => Ignored(text, owner),
            "role_after_failure" => Ignored(text, owner),
            _ => null,
        };
        return message is null ? [] : [Problem(message)];
    }

    private static IEnumerable<TakeoverFinding> OfElement(XElement element, IdIndex ids)
    {
        var message = element.Name.LocalName switch
        {
            "date_spec" when element.Value("moon") is { } phase => Ignored($"moon={phase}", element),
            "rkt" => Replaced("rkt", element.Parent!, "podman"),
            "clone" or "master" when WouldBecomeUnique(new EffectiveResource(element, ids)) => Message.Of(
                "takeover-clone-unique",
                $"clone '{element.Id():id}' has clone-node-max above 1, so Mainstay would make its instances unique, "
                + $"which Pacemaker 2 does not: set globally-unique=false"),
            _ => null,
        };
        return message is null ? [] : [Problem(message)];
    }

    private static bool WouldBecomeUnique(EffectiveResource clone) =>
        clone.Meta("globally-unique") is null && Score.Parse(clone.Meta("clone-node-max")).Value > 1;

    private static Message Replaced(string setting, XElement owner, string successor) => Message.Of(
        "takeover-setting-replaced",
        $"Pacemaker 2 obeys {setting:setting} in '{NameOf(owner):id}', and Mainstay ignores it: replace it with {successor:successor}");

    private static Message Ignored(string setting, XElement owner) => Message.Of(
        "takeover-setting-ignored",
        $"Pacemaker 2 obeys {setting:setting} in '{NameOf(owner):id}', and Mainstay ignores it: remove it");

    private static string NameOf(XElement owner) => owner.Id() ?? owner.Name.LocalName;
}
