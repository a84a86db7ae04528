using System.Xml.Linq;

namespace Mainstay.Cib;

/// <summary>Builds the result of <see cref="EffectiveResource.ToXml"/>.</summary>
internal static class ResolvedXml
{
    private static readonly string[] s_kinds =
        [EffectiveResource.ParameterSet, EffectiveResource.MetaSet, EffectiveResource.UtilizationSet];

    public static XElement Of(XElement element, IdIndex ids)
    {
        var resource = new EffectiveResource(element, ids);
        var copy = new XElement(element.Name, resource.Template?.Attributes());
        foreach (var attribute in element.Attributes()) copy.SetAttributeValue(attribute.Name, attribute.Value);
        copy.Add(Sets(resource, ids));

        var operations = resource.Operations
            .Select(operation => new XElement("op", operation.Attributes(), Sets(new EffectiveResource(operation, ids), ids)))
            .ToList();
        if (operations.Count > 0) copy.Add(new XElement("operations", operations));

        foreach (var child in element.Elements().Where(child => !child.Is("operations") && !Array.Exists(s_kinds, child.Is)))
        {
            copy.Add(new EffectiveResource(child, ids).ToXml());
        }

        return copy;
    }

    private static IEnumerable<XElement> Sets(EffectiveResource owner, IdIndex ids)
    {
        foreach (var kind in s_kinds)
        {
            var settings = EffectiveResource.WithoutOverridden(owner.Settings(kind));

            // Of two sets with equal scores, the later one takes precedence.
            foreach (var set in settings.GroupBy(setting => setting.Set).Reverse())
            {
                yield return new XElement(kind, set.Key.Attributes(), set.Key.Elements("rule").Select(ids.Resolve), set.Select(Pair));
            }
        }
    }

    private static XElement Pair(ResourceSetting setting)
    {
        var pair = new XElement(setting.Source);
        pair.SetAttributeValue("name", setting.Name);
        return pair;
    }
}
