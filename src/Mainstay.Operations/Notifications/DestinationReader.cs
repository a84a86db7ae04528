using System.Globalization;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Mainstay.Api;
using MimeKit;

namespace Mainstay.Operations.Notifications;

/// <summary>Makes a destination of what a user has typed. No error quotes a URL or a password.</summary>
/// <param name="kind">The kind of the destination.</param>
/// <param name="settings">The settings by their names.</param>
public sealed class DestinationReader(DestinationKind kind, IReadOnlyDictionary<string, string> settings)
{
    /// <summary>The most characters of a setting, except for the certificates.</summary>
    public const int ValueLengthMax = 2000;

    private const int AuthorityLengthMax = 64 << 10;
    private const int NameLengthMax = 64;
    private const int RecipientsMax = 20;

    /// <summary>Whether a word of the command may be shown. Any other word is a secret, or may be a mistyped one.</summary>
    public static bool IsPublic(string word) => word.Split('=', 2) switch
    {
        ["to" or "from" or "user" or "tls" or "ca", _] => true,
        ["server" or "proxy", var address] => !address.Contains('@', StringComparison.Ordinal),
        [var name, _] => name is "url-file" or "password-file" or "secret-file" or "token-file" or "ca-file",
        _ => Enum.GetValues<DestinationKind>().Any(known => Destination.WordOf(known) == word),
    };

    /// <summary>The settings that a kind has.</summary>
    public static IReadOnlyList<string> NamesOf(DestinationKind kind) => kind switch
    {
        DestinationKind.Mail => ["to", "server", "from", "user", "password", "tls", "ca"],
        DestinationKind.Webhook or DestinationKind.Ntfy => ["url", "token", "ca", "proxy"],
        DestinationKind.Dingtalk => ["url", "secret", "ca", "proxy"],
        _ => ["url", "ca", "proxy"],
    };

    /// <summary>Checks the settings.</summary>
    /// <exception cref="CommandFailure">One is missing or wrong.</exception>
    public Destination Read(string name, long now)
    {
        var isName = name.Length is > 0 and <= NameLengthMax
            && name.All(letter => char.IsAsciiLetterOrDigit(letter) || letter is '-' or '_');
        if (!isName)
        {
            throw CommandFailure.Of(
                "notify-name-invalid", $"the name of a destination must have 1 to {NameLengthMax:limit} letters, digits, '-' or '_'");
        }

        foreach (var (setting, value) in settings.Where(pair => pair.Key != "ca"))
        {
            if (value.Length <= ValueLengthMax && !value.Any(char.IsControl)) continue;
            throw CommandFailure.Of(
                "notify-value-invalid", $"'{setting:option}' must be one line of at most {ValueLengthMax:limit} characters");
        }

        var destination = new Destination(name, kind, now) { Authority = Authority() };
        if (kind == DestinationKind.Mail) return destination with { Mail = Mail(), Secret = Optional("password") };
        return destination with { Url = Url(), Secret = Token() ?? Optional("secret"), Proxy = Proxy() };
    }

    private static Uri? WebAddress(string text) =>
        Uri.TryCreate(text, UriKind.Absolute, out var url) && url is { Scheme: "http" or "https", Host.Length: > 0 } ? url : null;

    private static string Address(string text)
    {
        var isPlain = text.All(char.IsAscii) && text.Contains('@', StringComparison.Ordinal);
        if (isPlain && MailboxAddress.TryParse(text, out var mailbox) && mailbox.Address == text) return text;
        throw CommandFailure.Of("notify-address-invalid", $"'{text:value}' is not a mail address such as ops@example.com");
    }

    private string? Optional(string name) => settings.GetValueOrDefault(name) is { Length: > 0 } value ? value : null;

    private string Required(string name) => Optional(name) ?? throw CommandFailure.Of(
        "notify-setting-missing", $"a destination of the kind {Destination.WordOf(kind):kind} needs the setting '{name:option}'");

    private string Url()
    {
        var url = WebAddress(Required("url").Trim()) ?? throw CommandFailure.Of(
            "notify-url-invalid", "'url' must be a whole address that begins with https:// or http://");
        if (kind != DestinationKind.Ntfy || url.AbsolutePath != "/") return url.AbsoluteUri;
        throw CommandFailure.Of("notify-topic-missing", "the 'url' of ntfy must end with the topic, as in https://ntfy.example.com/shop");
    }

    private string? Token()
    {
        var token = Optional("token")?.Trim();
        if (token?.All(letter => letter is > ' ' and <= '~') != false) return token;
        throw CommandFailure.Of("notify-token-invalid", "'token' must be one word of ASCII characters, without 'Bearer'");
    }

    private string? Proxy()
    {
        if (Optional("proxy") is not { } text) return null;
        if (WebAddress(text) is { UserInfo: "", PathAndQuery: "/" } proxy) return proxy.AbsoluteUri;
        throw CommandFailure.Of("notify-proxy-invalid", "give 'proxy' as http://HOST:PORT, without a login");
    }

    private string? Authority()
    {
        if (Optional("ca") is not { } pem) return null;
        var certificates = new X509Certificate2Collection();
        try
        {
            if (pem.Length <= AuthorityLengthMax) certificates.ImportFromPem(pem);
        }
        catch (CryptographicException)
        {
            certificates.Clear();
        }

        // A key that stands in the same file is not stored.
        if (certificates.Count > 0) return certificates.ExportCertificatePems();
        throw CommandFailure.Of(
            "notify-authority-invalid", $"'ca' must be certificates in the PEM format, of at most {AuthorityLengthMax >> 10:limit} KiB");
    }

    private MailSettings Mail()
    {
        var recipients = Required("to").Split(',', StringSplitOptions.TrimEntries)
            .Select(Address)
            .Distinct(StringComparer.Ordinal)
            .ToList();
        if (recipients.Count > RecipientsMax)
        {
            throw CommandFailure.Of("notify-recipients-too-many", $"'to' may have at most {RecipientsMax:limit} addresses: use a list");
        }

        var user = Optional("user");
        if (user is not null || Optional("password") is not null)
        {
            Required("user");
            Required("password");
        }

        var (host, port) = Server();
        var tls = Encryption(port);
        if (tls == MailEncryption.None && user is not null)
        {
            throw CommandFailure.Of("notify-login-needs-tls", "a password is not sent without encryption: give tls=starttls or tls=tls");
        }

        // Most servers with a login accept only the user's own address as the sender.
        var usualSender = user?.Contains('@', StringComparison.Ordinal) == true ? user : "mainstay@" + recipients[0].Split('@')[^1];
        var usualPort = user is null ? 25 : 587;
        if (tls == MailEncryption.Tls) usualPort = 465;
        return new MailSettings(recipients, Address(Optional("from") ?? usualSender), host, port ?? usualPort, tls, user);
    }

    private (string Host, int? Port) Server()
    {
        var text = Required("server");
        var colon = text.LastIndexOf(':');
        var hasPort = colon > text.LastIndexOf(']');
        var host = hasPort ? text[..colon] : text;
        var isHost = host.StartsWith('[') == host.Contains(':', StringComparison.Ordinal)
            && Uri.CheckHostName(host) != UriHostNameType.Unknown;
        if (isHost && !hasPort) return (host.Trim('[', ']'), null);
        if (isHost && ushort.TryParse(text[(colon + 1)..], NumberStyles.None, CultureInfo.InvariantCulture, out var port) && port > 0)
        {
            return (host.Trim('[', ']'), port);
        }

        throw CommandFailure.Of("notify-server-invalid", "give 'server' as HOST or HOST:PORT, and an IPv6 address in brackets");
    }

    private MailEncryption Encryption(int? port) => Optional("tls") switch
    {
        null => port == 465 ? MailEncryption.Tls : MailEncryption.Starttls,
        "starttls" => MailEncryption.Starttls,
        "tls" => MailEncryption.Tls,
        "none" => MailEncryption.None,
        var other => throw CommandFailure.Of("notify-tls-invalid", $"'tls' is '{other:value}': give starttls, tls or none"),
    };
}
