using Mainstay.Api;
using Mainstay.Cib.Secrets;
using Mainstay.Client;
using Mainstay.Manager.Core;

namespace Mainstay.Operations.Views;

/// <summary>Events as every role may read them.</summary>
public static class EventViews
{
    /// <summary>An event of the running manager.</summary>
    public static EventView Of(ManagerEvent item) =>
        Masked(new EventView(item.Time, item.Kind, item.Severity ?? "info", item.Text, item.Node, item.Subject)
        {
            Detail = item.Detail,
        });

    /// <summary>An event of a replayed recording.</summary>
    public static EventView Of(Trace trace, long wallMs) =>
        Masked(new EventView(wallMs, trace.KindName, trace.SeverityName, trace.Text, trace.Node, trace.Subject)
        {
            Detail = trace.Detail,
        });

    /// <summary>The event without secrets. An attribute's event quotes the old and the new value.</summary>
    public static EventView Masked(EventView view)
    {
        if (view is not { Kind: "attribute", Subject: { } name }) return view;
        var isSecret = SecretMask.IsSecret(name, "") || EmbeddedSecrets.Find(view.Text).Count > 0;
        if (!isSecret) return view;
        var masked = Message.Of(
            "event-attribute-masked", $"Setting {name:name}[{view.Node:node}]: {SecretMask.Mask:mask}");
        return view with { Text = masked.Text, Detail = masked };
    }
}
