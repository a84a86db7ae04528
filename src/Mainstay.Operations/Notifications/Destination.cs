using System.Text.Json;
using System.Text.Json.Serialization;
using Mainstay.Api;

namespace Mainstay.Operations.Notifications;

/// <summary>Where notifications go. The whole record is a secret of the cluster.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Kind">How it gets its messages.</param>
/// <param name="Added">When it was stored, in milliseconds since 1970. It gets nothing about earlier incidents.</param>
public sealed record Destination(string Name, DestinationKind Kind, long Added)
{
    /// <summary>The version of the stored form.</summary>
    public int Format { get; set; } = NotificationJson.Format;

    /// <summary>The address of a webhook or a heartbeat.</summary>
    public string? Url { get; init; }

    /// <summary>The password of the mail server, the token of a webhook, or the signing secret of DingTalk.</summary>
    public string? Secret { get; init; }

    /// <summary>The certificates, as PEM, that are trusted in place of the host's.</summary>
    public string? Authority { get; init; }

    /// <summary>The HTTP proxy.</summary>
    public string? Proxy { get; init; }

    /// <summary>The settings of a mail destination.</summary>
    public MailSettings? Mail { get; init; }

    /// <summary>Where it leads, without a secret.</summary>
    public string Target() => Mail is { } mail ? string.Join(", ", mail.To) : ShownServerOf(new Uri(Url!));

    /// <summary>A kind as it is typed.</summary>
    public static string WordOf(DestinationKind kind) => JsonNamingPolicy.KebabCaseLower.ConvertName(kind.ToString());

    /// <summary>The name, so that no secret gets into a text.</summary>
    public override string ToString() => Name;

    /// <summary>The first labels of a host, such as <c>a1b2.m.</c> in <c>a1b2.m.pipedream.net</c>. They can be the whole secret.</summary>
    internal static string HiddenPartOf(Uri url) => url.HostNameType is UriHostNameType.IPv4 or UriHostNameType.IPv6
        ? ""
        : string.Concat(url.Host.TrimEnd('.').Split('.').SkipLast(2).Select(label => label + "."));

    private static string ShownServerOf(Uri url) =>
        HiddenPartOf(url) is { Length: > 0 } hidden ? $"*.{url.Authority[hidden.Length..]}" : url.Authority;
}

/// <summary>How a mail is handed over.</summary>
/// <param name="To">The recipients.</param>
/// <param name="From">The sender.</param>
/// <param name="Host">The SMTP server.</param>
/// <param name="Port">Its port.</param>
/// <param name="Tls">How the connection is encrypted.</param>
/// <param name="User">The login; null for none.</param>
public sealed record MailSettings(IReadOnlyList<string> To, string From, string Host, int Port, MailEncryption Tls, string? User);

/// <summary>How the connection to a mail server is encrypted.</summary>
[JsonConverter(typeof(KebabCaseEnumConverter<MailEncryption>))]
public enum MailEncryption
{
    /// <summary>The server must offer STARTTLS.</summary>
    Starttls,

    /// <summary>The connection begins with TLS.</summary>
    Tls,

    /// <summary>The connection is not encrypted.</summary>
    None,
}
