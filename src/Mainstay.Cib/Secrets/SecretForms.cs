using System.Text.RegularExpressions;

namespace Mainstay.Cib.Secrets;

/// <summary>
/// Finds the secrets that no equals sign announces: in headers of HTTP, in JSON, and in the logins of databases. A form
/// must also match with a mask in place of its secret, or an edit could not bring that back.
/// </summary>
internal static partial class SecretForms
{
    // These follow a header's name, or the word 'bearer', in error messages.
    private static readonly string[] s_prose =
    [
        "token", "tokens", "auth", "authentication", "authorization", "header", "scheme", "realm", "error", "is", "was", "or", "and",
        "no", "not", "none", "failed", "denied", "missing", "required", "invalid", "expired", "permission", "bearer", "basic",
    ];

    // Kerberos writes its principals like logins of Oracle.
    private static readonly string[] s_principals = ["host", "nfs", "http", "cifs", "ldap", "krbtgt", "postgres"];

    /// <summary>Whether a value is worth a search. Nearly none is.</summary>
    public static bool MayOccurIn(string value) =>
        value.AsSpan().ContainsAny(':', '@') || value.Contains("bearer ", StringComparison.OrdinalIgnoreCase);

    /// <summary>The first form that begins at a position or later, and where it begins.</summary>
    public static (int Begin, EmbeddedSecret Secret)? Next(string value, int position)
    {
        for (var form = Form().Match(value, position); form.Success; form = Form().Match(value, form.Index + 1))
        {
            var secret = form.Groups["secret"];
            if (LabelOf(form, value) is { } label) return (form.Index, new EmbeddedSecret(label, secret.Index, secret.Value));
        }

        return null;
    }

    private static string? LabelOf(Match form, string value)
    {
        var secret = form.Groups["secret"].Value;
        if (form.Groups["member"] is { Success: true, Value: var member })
        {
            // JSON often pairs "key" with "value".
            return member != "key" && SecretNames.Holds(member, secret) ? member : null;
        }

        if (form.Groups["user"].Success) return IsOracleLogin(form, value) ? "/" : null;
        if (form.Groups["socket"].Success) return ":";
        var word = secret.Split('=')[0].TrimEnd('.', ':', ')');
        var isProse = s_prose.Contains(word, StringComparer.OrdinalIgnoreCase) && !form.Groups["scheme"].Success;
        return isProse ? null : form.Groups["header"] is { Success: true } header ? header.Value : "Bearer";
    }

    // Snapshots ('tank/data@monday') and images have the same shape, so one of the parts must speak for a login.
    private static bool IsOracleLogin(Match form, string value)
    {
        var password = form.Groups["secret"].Value;
        var target = form.Groups["target"].Value;
        if (s_principals.Contains(form.Groups["user"].Value, StringComparer.OrdinalIgnoreCase)) return false;
        if (target.StartsWith("sha256:", StringComparison.Ordinal)) return false;
        var isUnlikeName = password.Any(letter => !char.IsAsciiLetterOrDigit(letter) && letter is not ('-' or '_' or '.'))
            || (password.Any(char.IsAsciiLetterUpper) && password.Any(char.IsAsciiLetterLower) && password.Any(char.IsAsciiDigit));
        return isUnlikeName || OracleTarget().IsMatch(target) || OracleContext().IsMatch(value.AsSpan(0, form.Index));
    }

    [GeneratedRegex(
        """
        (?<![\w-])(?<header>(proxy-)?authorization|x-[\w-]{0,40}(key|token|secret|password)|private-token|api-key)"?:[ ]*"?
            ((?<scheme>bearer|basic|token|negotiate|ntlm)[ ]+)?(?<secret>[^\s"',;]+)
        | (?<![\w-])bearer[ ]+(?<secret>[^\s"',;]+)
        | "(?<member>[\w.-]{1,64})"[ ]*:[ ]*"(?<secret>(\\.|[^"\\])+)"
        | (?<![^\s="':])(?<user>[a-z][\w$\#]{0,127})/(?<secret>[^\s/@"']{1,256})@(?=(?<target>[^\s"',;]{1,256}))
        | (?<![^\s="'])[\w.-]{1,128}:(?<secret>[^\s"']{1,256})@(?<socket>tcp|unix)\(
        """,
        RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture | RegexOptions.IgnorePatternWhitespace,
        matchTimeoutMilliseconds: -1)]
    private static partial Regex Form();

    [GeneratedRegex(
        @"^(//|\(|[A-Z][A-Z0-9_]*[.:)]?$|[\w.-]+:\d{2,5}[/:]|(?i:orcl|\w*pdb|xe$))",
        RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: -1)]
    private static partial Regex OracleTarget();

    [GeneratedRegex(
        """(sqlplus( -\w+)*|rman target|expdp|impdp|connect|userid|login|thin|oci)[ =:"']{1,3}$""",
        RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture | RegexOptions.RightToLeft,
        matchTimeoutMilliseconds: -1)]
    private static partial Regex OracleContext();
}
