using System.Xml.Linq;
using Mainstay.Api;
using Mainstay.Cib.Secrets;

namespace Mainstay.Operations.Changes;

/// <summary>Users edit texts that were shown without secrets. A mask must never replace a secret.</summary>
internal static class MaskedValues
{
    /// <summary>Puts the secrets that a configuration had back where its edited copy has masks.</summary>
    /// <exception cref="ApiException">A mask stands for nothing.</exception>
    public static void Restore(XDocument before, XDocument edited, IReadOnlySet<string>? literalPlaces = null)
    {
        foreach (var attribute in SecretMask.FreeTexts(CibTree.Configuration(edited)))
        {
            if (!attribute.Value.Contains(SecretMask.Mask, StringComparison.Ordinal)) continue;
            if (literalPlaces?.Contains(LiteralMasks.PlaceOf(attribute)) == true) continue;
            var earlier = Counterpart(before, attribute.Parent!)?.Attribute(attribute.Name)?.Value;
            var restored = attribute.Value == SecretMask.Mask
                ? earlier
                : EmbeddedSecrets.Restore(attribute.Value, earlier);
            var name = attribute.Parent!.Text("name") ?? attribute.Name.LocalName;
            attribute.Value = restored ?? throw new ApiException("value-invalid", Message.Of(
                "mask-without-secret",
                $"'{name:option}' has {SecretMask.Mask:mask}, and there is no value to keep: give the real value"));
        }
    }

    // The container of a bundle has no id of its own.
    private static XElement? Counterpart(XDocument before, XElement element)
    {
        if (element.Text("id") is { } id) return CibTree.FindById(before, id);
        return element.Parent is { } parent ? Counterpart(before, parent)?.Element(element.Name) : null;
    }
}
