using System.Xml.Linq;
using Mainstay.Api;
using Mainstay.Cib.Secrets;

namespace Mainstay.Operations.Objects;

/// <summary>Alerts with their recipients. A filter for events (<c>select</c>) stays as it is.</summary>
internal sealed class AlertMapping : ObjectMapping<AlertDefinition>
{
    /// <inheritdoc/>
    public override IEnumerable<XElement> All(XDocument cib) => AlertEdits.All(cib);

    /// <inheritdoc/>
    public override AlertDefinition Read(XElement element) => new(
        element.Text("path") ?? "",
        PairSets.Parameters(element).Read(),
        PairSets.Meta(element).Read(),
        element.Elements("recipient").Select(ReadRecipient).OrNull(),
        element.Text("description"));

    /// <inheritdoc/>
    public override XElement Create(ObjectDraft draft, string name) => draft.Add("alerts", "alert", name);

    /// <inheritdoc/>
    public override void Update(ObjectDraft draft, XElement element, AlertDefinition definition)
    {
        element.SetText("path", definition.Path);
        element.SetText("description", definition.Description);
        PairSets.Parameters(element).Write(draft, definition.Parameters);
        PairSets.Meta(element).Write(draft, definition.Meta);

        // Recipients with an id choose first, so that one without an id cannot take their element.
        var unmatched = element.Elements("recipient").ToList();
        var recipients = DefinitionShape.Items("recipients", definition.Recipients).OrderBy(recipient => recipient.Id is null).ToList();
        foreach (var (index, wanted) in recipients.Index())
        {
            var candidates = unmatched.FindAll(present => IsMeant(present, wanted));

            // If some of several webhooks that look the same are left out, nothing tells which of them are to stay.
            var webhooks = candidates.DistinctBy(present => present.Text("value"), StringComparer.Ordinal).Count();
            if (webhooks > recipients.Skip(index).Count(other => other.Value == wanted.Value)) candidates.Clear();
            var recipient = candidates.MaxBy(present => present.Text("description") == wanted.Description)
                ?? AddRecipient(draft, element, wanted.Id);
            unmatched.Remove(recipient);
            recipient.SetText("value", wanted.Value);
            recipient.SetText("description", wanted.Description);
            PairSets.Parameters(recipient).Write(draft, wanted.Parameters);
            PairSets.Meta(recipient).Write(draft, wanted.Meta);
        }

        unmatched.ForEach(draft.Remove);
    }

    private static RecipientDefinition ReadRecipient(XElement recipient) => new(
        recipient.Text("value") ?? "",
        recipient.Id(),
        PairSets.Parameters(recipient).Read(),
        PairSets.Meta(recipient).Read(),
        recipient.Text("description"));

    private static bool IsMeant(XElement recipient, RecipientDefinition wanted)
    {
        if (wanted.Id is not null) return recipient.Id() == wanted.Id;
        var value = recipient.Text("value") ?? "";
        return value == wanted.Value
            || RecipientUrl.Hide(value) == wanted.Value
            || EmbeddedSecrets.Hide(value) == wanted.Value;
    }

    private static XElement AddRecipient(ObjectDraft draft, XElement alert, string? id)
    {
        var recipient = id is null
            ? draft.Part("recipient", AlertEdits.UsualRecipientId(alert))
            : draft.Named("recipient", id);
        alert.Add(recipient);
        return recipient;
    }
}
