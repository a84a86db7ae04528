namespace Mainstay.Cib.Secrets;

/// <summary>The recipient of an alert. The webhook of a chat service has its secret in the path or the query.</summary>
public static class RecipientUrl
{
    /// <summary>What follows the host of a web address. It is empty for any other recipient.</summary>
    public static string SecretPart(string recipient)
    {
        if (recipient.Split("://", 2) is not [var scheme, var rest]) return "";
        if (scheme.ToLowerInvariant() is not ("http" or "https")) return "";

        // A password before the host may contain a question mark.
        var hostStart = rest.Split('/', 2)[0].LastIndexOf('@') + 1;
        var hostEnd = rest.IndexOfAny(['/', '?'], hostStart);
        return hostEnd < 0 ? "" : rest[(hostEnd + 1)..];
    }

    /// <summary>A recipient as it may be shown.</summary>
    public static string Hide(string recipient)
    {
        var length = SecretPart(recipient).Length;
        return length == 0
            ? EmbeddedSecrets.Hide(recipient)
            : EmbeddedSecrets.Hide(recipient[..^length]) + SecretMask.Mask;
    }
}
