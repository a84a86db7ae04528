using System.Xml.Linq;
using Mainstay.Api;
using Mainstay.Cib.Secrets;

namespace Mainstay.Operations.Changes;

/// <summary>Users edit texts that were shown without secrets. A mask must never replace a secret.</summary>
internal static class MaskedValues
{
    /// <summary>Puts the secrets that a configuration had back where its edited copy has masks.</summary>
    /// <param name="before">The configuration with its secrets.</param>
    /// <param name="edited">The copy.</param>
    /// <param name="literalPlaces">For a copy made from a text, the places of <see cref="LiteralMasks"/>.</param>
    /// <exception cref="ApiException">A mask stands for nothing.</exception>
    public static void Restore(XDocument before, XDocument edited, IReadOnlySet<string>? literalPlaces = null)
    {
        var restoredValues = new Dictionary<XAttribute, string>();
        foreach (var attribute in SecretMask.FreeTexts(CibTree.Configuration(edited)))
        {
            if (!attribute.Value.Contains(SecretMask.Mask, StringComparison.Ordinal)) continue;
            if (literalPlaces?.Contains(LiteralMasks.PlaceOf(attribute)) == true) continue;
            var restored = HasMaskedPath(attribute)
                ? RestoreRecipient(before, attribute.Parent!, isFromText: literalPlaces is not null)
                : RestoreValue(before, attribute);
            var name = attribute.Parent!.Text("name") ?? attribute.Name.LocalName;
            restoredValues[attribute] = restored ?? throw new ApiException("value-invalid", Message.Of(
                "mask-without-secret",
                $"'{name:option}' has {SecretMask.Mask:mask}, and there is no value to keep: give the real value"));
        }

        foreach (var (attribute, value) in restoredValues) attribute.Value = value;
    }

    private static string? RestoreValue(XDocument before, XAttribute attribute)
    {
        var earlier = Counterpart(before, attribute.Parent!)?.Attribute(attribute.Name)?.Value;
        return attribute.Value == SecretMask.Mask ? earlier : EmbeddedSecrets.Restore(attribute.Value, earlier);
    }

    private static bool HasMaskedPath(XAttribute attribute) =>
        attribute.Name == "value"
        && attribute.Parent!.Name == "recipient"
        && RecipientUrl.SecretPart(attribute.Value).StartsWith(SecretMask.Mask, StringComparison.Ordinal);

    // Two webhooks of one service look the same when they are masked. A text has no ids for recipients, so only their
    // order tells them apart, and only while their number stays.
    private static string? RestoreRecipient(XDocument before, XElement recipient, bool isFromText)
    {
        var shown = recipient.Text("value");
        var stored = (Counterpart(before, recipient.Parent!)?.Elements("recipient") ?? [])
            .Where(candidate => RecipientUrl.Hide(candidate.Text("value") ?? "") == shown)
            .ToList();
        if (!isFromText) return stored.Find(candidate => candidate.Id() == recipient.Id())?.Text("value");
        var alike = recipient.Parent!.Elements("recipient").Where(other => other.Text("value") == shown).ToList();
        if (alike.Count != stored.Count) return null;
        var counterpart = stored[alike.IndexOf(recipient)];
        var settings = SettingsOf(recipient);
        var hasChangedPlaces = SettingsOf(counterpart) != settings && stored.Exists(other => SettingsOf(other) == settings);
        return hasChangedPlaces ? null : counterpart.Text("value");
    }

    private static string SettingsOf(XElement recipient)
    {
        var pairs = recipient.Descendants("nvpair")
            .Select(pair => $"{pair.Text("name")}={SecretMask.Hide(pair.Text("name") ?? "", pair.Text("value") ?? "")}");
        return string.Join('\n', pairs.Order(StringComparer.Ordinal).Append(recipient.Text("description")));
    }

    // The container of a bundle has no id of its own.
    private static XElement? Counterpart(XDocument before, XElement element)
    {
        if (element.Text("id") is { } id) return CibTree.FindById(before, id);
        return element.Parent is { } parent ? Counterpart(before, parent)?.Element(element.Name) : null;
    }
}
