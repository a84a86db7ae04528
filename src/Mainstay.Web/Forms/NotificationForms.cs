namespace Mainstay.Web.Forms;

/// <summary>The forms of notifications. They need nothing from the state, so any page can offer them.</summary>
public static class NotificationForms
{
    private static readonly string[] s_secrets = ["password", "secret"];

    /// <summary>Adds a destination.</summary>
    /// <param name="words">The visitor's language.</param>
    /// <param name="afterTest">The step of a set-up that follows the test.</param>
    public static ChangeForm Add(Words words, Func<ClusterView, ChangeForm?>? afterTest = null) => new ChangeForm(
        words.T("Add a notification"),
        values => FieldsOf(words, values),
        values =>
        {
            var settings = FieldsOf(words, values)
                .Where(field => field.Name is not ("kind" or "name") && values.Optional(field.Name) is not null)
                .Select(field => $"{field.Name}={(s_secrets.Contains(field.Name) ? values[field.Name] : values.Word(field.Name))}");
            var step = ChangeStep.Of("notify add", settings.Prepend(values["kind"]));
            return ChangeForm.Steps(values.Optional("name") is { } name ? step.With("name", name) : step);
        })
    {
        Scope = ApiScopes.Hosts,
        Next = (values, _) => Test(words, values.Optional("name") ?? values["kind"]) with { Next = (_, now) => afterTest?.Invoke(now) },
        Introduction = words.T("The cluster reports each incident and its end, and a service that is down or at risk."),
        Outline = _ => new(words.T("All nodes will store the destination. Send a test afterwards.")),
    }.With(("kind", "mail"));

    /// <summary>Sends a test from every node, to one destination or to all.</summary>
    public static ChangeForm Test(Words words, string? name = null) =>
        ChangeForm.Of(words.T("Send a test"), name is null ? ChangeStep.Of("notify test") : ChangeStep.Of("notify test", name)) with
        {
            RunsAtOnce = true,
        };

    /// <summary>Removes a destination.</summary>
    public static ChangeForm Remove(Words words, string name) =>
        ChangeForm.Dangerous($"{words.T("Delete")}: {name}", ChangeStep.Of("notify remove", name)) with
        {
            Outline = _ => new(words.T("{0} will get no more notifications.", name)),
        };

    /// <summary>The name of a kind for a reader.</summary>
    public static string NameOf(Words words, DestinationKind? kind) => kind switch
    {
        DestinationKind.Mail => words.T("Mail"),
        DestinationKind.Webhook => words.T("Webhook with JSON"),
        DestinationKind.Dingtalk => words.T("DingTalk"),
        DestinationKind.Wecom => words.T("WeCom"),
        DestinationKind.Heartbeat => words.T("Heartbeat"),
        DestinationKind.Teams => "Microsoft Teams",
        DestinationKind.Ntfy => "ntfy",
        _ => $"{kind}",
    };

    private static List<FormField> FieldsOf(Words words, FormValues values)
    {
        var kinds = Enum.GetValues<DestinationKind>()
            .ToDictionary(kind => FormValues.TextOf<DestinationKind>(kind)!, StringComparer.Ordinal);
        var chosen = values.Member<DestinationKind>("kind");
        var authority = words.T("Paste its certificate as PEM if the nodes do not trust the server.");
        return
        [
            new("kind", words.T("Kind"), IsRequired: true) { Choices = kinds.Keys, Named = kind => NameOf(words, kinds[kind]) },
            .. chosen == DestinationKind.Mail ? MailFields(words) : WebFields(words, chosen),
            new("name", words.T("Name")) { Placeholder = values["kind"] },
            new("ca", words.T("Own certificate authority"), Help: authority, Kind: FieldKind.Lines) { IsAdvanced = true },
        ];
    }

    private static IEnumerable<FormField> MailFields(Words words) =>
    [
        new("to", words.T("Recipients"), IsRequired: true, words.T("Separate several addresses with commas.")),
        new("server", words.T("Mail server"), IsRequired: true) { Placeholder = "mail.example.com:587" },
        new("tls", words.T("Encryption"))
        {
            Choices = ["", "starttls", "tls", "none"],
            Named = choice => choice switch
            {
                "" => words.T("TLS on port 465, otherwise STARTTLS"),
                "none" => words.T("no encryption"),
                _ => choice.ToUpperInvariant(),
            },
        },
        new("user", words.T("User")),
        new("password", words.T("Password"), Kind: FieldKind.Secret),
        new("from", words.T("Sender")),
    ];

    private static IEnumerable<FormField> WebFields(Words words, DestinationKind? kind)
    {
        var help = kind == DestinationKind.Heartbeat
            ? words.T("The cluster requests it every minute while it has quorum.")
            : words.T("The cluster keeps it as a secret.");
        yield return new("url", "URL", IsRequired: true, help, FieldKind.Secret);
        if (kind is DestinationKind.Webhook or DestinationKind.Ntfy) yield return new("token", words.T("Token"), Kind: FieldKind.Secret);
        if (kind is DestinationKind.Dingtalk) yield return new("secret", words.T("Signing secret"), Kind: FieldKind.Secret);
        yield return new("proxy", words.T("HTTP proxy")) { Placeholder = "http://proxy.example.com:3128", IsAdvanced = true };
    }
}
