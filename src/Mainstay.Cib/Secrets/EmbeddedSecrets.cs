using System.Text.RegularExpressions;

namespace Mainstay.Cib.Secrets;

/// <summary>A secret inside a longer value.</summary>
/// <param name="Label">The name that it has there; <c>://</c> for the password of a URL.</param>
/// <param name="Start">Where it begins.</param>
/// <param name="Text">The secret, without its quotes.</param>
public sealed record EmbeddedSecret(string Label, int Start, string Text);

/// <summary>
/// Finds secrets in mount options (<c>username=a,password=b</c>), connection strings, command lines, URLs and
/// <see cref="SecretForms"/>. Where the end of a secret is in doubt, too much is taken for the secret rather than too little.
/// </summary>
public static partial class EmbeddedSecrets
{
    private const string BearerScheme = "Bearer ";

    /// <summary>Words that follow a colon in error messages, as in '/etc/passwd: Permission denied'.</summary>
    private static readonly string[] s_wordsOfErrors =
        ["yes", "no", "not", "permission", "operation", "invalid", "cannot", "missing", "required", "authentication"];

    /// <summary>The secrets of a value, in their order.</summary>
    public static List<EmbeddedSecret> Find(string value)
    {
        var found = new List<EmbeddedSecret>();

        // A large configuration has many thousand values, and hardly any has one of these.
        var hasOpenings = value.AsSpan().ContainsAny('=', '@') || value.Contains("--", StringComparison.Ordinal);
        var opening = hasOpenings ? Opening().Match(value) : Match.Empty;
        var form = SecretForms.MayOccurIn(value) ? SecretForms.Next(value, 0) : null;
        for (var position = 0; ;)
        {
            if (opening.Success && opening.Index < position) opening = Opening().Match(value, position);
            if (form?.Begin < position) form = SecretForms.Next(value, position);
            if (form is var (begin, formed) && (!opening.Success || begin <= opening.Index))
            {
                found.Add(formed);
                position = formed.Start + formed.Text.Length;
                continue;
            }

            if (!opening.Success) return found;
            var password = opening.Groups["password"];
            if (password.Success && PortAndProperties().IsMatch(password.Value))
            {
                position = password.Index;
                continue;
            }

            var secret = password.Success
                ? new EmbeddedSecret("://", password.Index, password.Value)
                : Named(value, opening);
            position = opening.Index + opening.Length;
            if (secret is null) continue;
            found.Add(secret);
            position = secret.Start + secret.Text.Length;
        }
    }

    /// <summary>The value with a mask in place of each secret.</summary>
    public static string Hide(string value) => Replace(value, Find(value));

    /// <summary>
    /// Masks the words of a program. They keep the names of files, and may quote a setting without an equals sign.
    /// </summary>
    public static string HideInSentence(string sentence)
    {
        var secrets = Find(sentence)
            .FindAll(secret => !SecretMask.IsFilePath(secret.Text.Split(' ')[0]) || Find(secret.Text).Count > 0);
        return Setting().Replace(Replace(sentence, secrets), HideSetting);
    }

    private static string HideSetting(Match setting)
    {
        // In 'password authentication failed', the next word is no secret. After a colon or a quote, it may be one.
        var value = setting.Groups["value"].Value;
        var word = value.TrimEnd('.', ',', ':', ';', ')');
        var isAssigned = setting.Value.AsSpan(0, setting.Length - value.Length).ContainsAny(':', '"', '\'');
        var isProse = isAssigned ? s_wordsOfErrors.Contains(word, StringComparer.OrdinalIgnoreCase) : word.All(char.IsLetter);
        var isHarmless = (isProse && !setting.Groups["directive"].Success)
            || value is "is" or "and/or" or "Input/output" or "Read-only"
            || value.StartsWith("***", StringComparison.Ordinal)
            || SecretMask.IsFilePath(value);
        return isHarmless ? setting.Value : setting.Value[..^value.Length] + SecretMask.Mask;
    }

    private static string Replace(string value, List<EmbeddedSecret> secrets)
    {
        foreach (var secret in Enumerable.Reverse(secrets))
        {
            value = value.Remove(secret.Start, secret.Text.Length).Insert(secret.Start, SecretMask.Mask);
        }

        return value;
    }

    /// <summary>
    /// An edited value with the secrets of the earlier one in place of its masks; null where a mask stands for nothing.
    /// </summary>
    public static string? Restore(string edited, string? earlier)
    {
        var known = Find(earlier ?? "").ToLookup(secret => secret.Label, StringComparer.Ordinal);
        var present = Find(edited);
        foreach (var masked in Enumerable.Reverse(present))
        {
            if (!masked.Text.StartsWith(SecretMask.Mask, StringComparison.Ordinal)) continue;

            // With another number of them, nothing tells which mask stands for which secret.
            var namesakes = present.FindAll(secret => secret.Label == masked.Label);
            if (namesakes.Count != known[masked.Label].Count()) return null;
            var original = known[masked.Label].ElementAt(namesakes.IndexOf(masked));
            edited = edited.Remove(masked.Start, SecretMask.Mask.Length).Insert(masked.Start, original.Text);
        }

        return edited;
    }

    private static EmbeddedSecret? Named(string value, Match opening)
    {
        var name = opening.Groups["name"].Value;
        if (!SecretNames.MayHold(name)) return null;
        var start = opening.Index + opening.Length;
        var rest = value[start..];
        var isFlag = !opening.Value.Contains('=', StringComparison.Ordinal);
        if (isFlag && rest.StartsWith('-')) return null;
        var quoted = Quoted().Match(rest);
        var scheme = rest.StartsWith(BearerScheme, StringComparison.OrdinalIgnoreCase) ? BearerScheme.Length : 0;
        var text = quoted.Success
            ? quoted.Value[1..^1]
            : rest[..(scheme + LengthOfBare(rest[scheme..], opening.Index > 0 ? value[opening.Index - 1] : '\0'))];
        if (text.Length == 0 || !SecretMask.IsSecret(name, text)) return null;
        return new EmbeddedSecret(name, quoted.Success ? start + 1 : start, text);
    }

    // The character before the name tells what separates the parts of this value.
    private static int LengthOfBare(string rest, char before) => before switch
    {
        ',' => UpToComma().Match(rest).Length,
        ';' => UpTo(rest, ';'),
        '?' or '&' => UpTo(rest, '&'),
        ' ' => UpTo(rest, ' '),
        _ => NextPart().Match(rest) is { Success: true } next ? next.Index : rest.Length,
    };

    private static int UpTo(string text, char separator) => text.Split(separator, 2)[0].Length;

    [GeneratedRegex(
        """://[^\s/:@"]*:(?<password>[^\s/"]+)@|(?<name>[\w.-]+)(?: = |=)|(?<name>--[\w-]+) +""",
        RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture)]
    private static partial Regex Opening();

    [GeneratedRegex("""^(?:'(?:\\.|[^'\\])*'|"(?:\\.|[^"\\])*")""", RegexOptions.NonBacktracking)]
    private static partial Regex Quoted();

    [GeneratedRegex(
        """((?<directive>requirepass|masterauth|bindpw|rootpw)|password|passwd|passphrase|secret"?:|api_?key)"?:? +"""
        + """["']?(?<value>[^\s"'=(-][^\s"']*)""",
        RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture | RegexOptions.IgnoreCase)]
    private static partial Regex Setting();

    // In 'db:1433;user=joe@site', what precedes the '@' is no password.
    [GeneratedRegex(@"^\d+[;?][\w.-]+=", RegexOptions.NonBacktracking)]
    private static partial Regex PortAndProperties();

    // mount.cifs writes a comma inside a password as two.
    [GeneratedRegex("^(?:,,|[^,])*", RegexOptions.NonBacktracking)]
    private static partial Regex UpToComma();

    [GeneratedRegex(@"[,;&\s][\w.-]+=|\s-", RegexOptions.NonBacktracking)]
    private static partial Regex NextPart();
}
