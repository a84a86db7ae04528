namespace Mainstay.Cib.Secrets;

/// <summary>Tells by its name whether a setting holds a secret.</summary>
internal static class SecretNames
{
    private static readonly string[] s_parts =
        ["pass", "secret", "token", "key", "community", "credential", "pwd", "cookie", "webhook", "hexadecimal_kg"];

    // Inside a name, these few letters occur by chance.
    private static readonly string[] s_endings = ["pw", "psk", "jwt", "bearer"];

    // Such a setting holds a login in one program, and the name of a method in another.
    private static readonly string[] s_loginEndings = ["auth", "authorization", "authentication"];

    private static readonly string[] s_methods =
    [
        "none", "null", "auto", "default", "anonymous", "required", "optional", "enabled", "disabled", "simple", "plain", "login",
        "password", "straight", "oem", "basic", "digest", "bearer", "token", "key", "publickey", "cert", "tls", "ssl", "md2", "md5",
        "sha", "sha1", "sha256", "sha512", "cram-md5", "digest-md5", "scram-sha-256", "ntlm", "ntlmssp", "negotiate", "kerberos",
        "krb5", "krb5i", "krb5p", "gss", "gssapi", "sasl", "external", "oauth", "oauth2", "chap", "pap", "pam", "ldap", "radius",
        "sys", "unix", "local", "trust", "peer", "ident", "cephx",
    ];

    /// <summary>Whether some values of the setting are secrets.</summary>
    public static bool MayHold(string name) => AlwaysHolds(name) || IsLogin(name);

    /// <summary>Whether this value of the setting is a secret. A switch is none.</summary>
    public static bool Holds(string name, string value) =>
        (AlwaysHolds(name) || (IsLogin(name) && !IsMethod(value))) && CibBoolean.Parse(value) is null;

    /// <summary>The password of a login such as <c>joe:word</c>, which a program may repeat alone.</summary>
    public static string? PasswordOf(string name, string value) =>
        IsLogin(name) && value.Split([':', ' '], 2) is [_, var password] ? password : null;

    private static bool AlwaysHolds(string name) =>
        Array.Exists(s_parts, part => name.Contains(part, StringComparison.OrdinalIgnoreCase)) || EndsWithAny(name, s_endings);

    private static bool IsLogin(string name) => EndsWithAny(name, s_loginEndings);

    private static bool IsMethod(string value) =>
        SecretMask.IsFilePath(value)
        || value.Split(',', StringSplitOptions.RemoveEmptyEntries).All(word => s_methods.Contains(word, StringComparer.OrdinalIgnoreCase));

    private static bool EndsWithAny(string name, string[] endings) =>
        Array.Exists(endings, ending => name.EndsWith(ending, StringComparison.OrdinalIgnoreCase));
}
