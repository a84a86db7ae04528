using System.Xml.Linq;

namespace Mainstay.Cli.Text.Scripts;

/// <summary>
/// Other tools can configure more than pcs has commands for. Printed commands must not lose that in silence.
/// </summary>
internal static class ScriptLimits
{
    /// <summary>Warns of each part of the objects that <c>--output-format=cmd</c> does not make again.</summary>
    public static void Warn(OperationContext context, IEnumerable<XElement> objects)
    {
        foreach (var part in objects.DescendantsAndSelf().Where(part => IsLost(part) && !part.Ancestors().Any(IsLost)))
        {
            var id = part.AncestorsAndSelf().Select(owner => owner.Id()).FirstOrDefault(found => found.Length > 0);
            context.Emit(Report.Warning(
                "printed-commands-incomplete",
                $"No command can create the {part.Name.LocalName:element} at '{id:id}' as it is, "
                + $"so the printed commands give another configuration; use 'cluster cib' for an exact copy"));
        }
    }

    private static bool IsLost(XElement part) => part.Attribute("id-ref") is not null || part.Name.LocalName switch
    {
        "lifetime" or "select" or "rkt" => true,
        "primitive" => part.Attribute("template") is not null,
        "nvpair" => string.IsNullOrEmpty(part.Text("value")),
        "rsc_location" => part.Element("resource_set") is not null || HasEarlierTwin(part),
        "instance_attributes" or "meta_attributes" or "utilization" => part.HasElements && IsLostSet(part),
        _ => false,
    };

    // A command for a node replaces an earlier preference of the same resource for that node.
    private static bool HasEarlierTwin(XElement location) =>
        IsPlainPreference(location) && location.ElementsBeforeSelf(location.Name).Any(other => IsPlainPreference(other)
            && other.Text("node") == location.Text("node")
            && other.Text("rsc") == location.Text("rsc")
            && other.Text("rsc-pattern") == location.Text("rsc-pattern"));

    private static bool IsPlainPreference(XElement location) =>
        location.Text("node") is not null && location.Text("role") is null or "Started";

    // The commands write one set of each kind, without a rule.
    private static bool IsLostSet(XElement set)
    {
        if (set.Element("rule") is not null || set.ElementsBeforeSelf(set.Name).Any(other => other.HasElements))
        {
            return true;
        }

        return (set.Parent?.Name.LocalName, set.Name.LocalName)
            is ("op", "meta_attributes") or ("group" or "clone" or "bundle", "instance_attributes");
    }
}
