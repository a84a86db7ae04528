using Mainstay.Api;
using Mainstay.Cli.Cluster;

namespace Mainstay.Cli.Api.Views;

/// <summary>Events as every role may read them.</summary>
internal static class EventViews
{
    /// <summary>The event without secrets. That of a node attribute quotes the old and the new value.</summary>
    public static EventView Masked(EventView view)
    {
        if (view is not { Kind: "attribute", Subject: { } name }) return view;
        var isSecret = SecretMask.IsSecret(name, "") || EmbeddedSecrets.Find(view.Text).Count > 0;
        return isSecret ? view with { Text = $"Setting {name}[{view.Node}]: {SecretMask.Mask}" } : view;
    }
}
