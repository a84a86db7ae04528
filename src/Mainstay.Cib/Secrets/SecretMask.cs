using System.Buffers;
using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;
using System.Xml;
using System.Xml.Linq;

namespace Mainstay.Cib.Secrets;

/// <summary>Takes secrets out of configurations, by their names, and then out of any text, by their values.</summary>
public sealed partial class SecretMask
{
    /// <summary>What stands for a secret.</summary>
    public const string Mask = "******";

    private const int ValueLengthMin = 4;

    // The cluster names these attributes after resources, which may be called keydb or keycloak.
    private static readonly string[] s_ownAttributes = ["master-", "fail-count-", "last-failure-"];
    private readonly HashSet<string> _values = new(StringComparer.Ordinal);
    private SearchValues<string>? _search;

    /// <summary>Whether a pair is named like a secret, and is no switch.</summary>
    /// <remarks>With an empty value, it says whether the name alone makes a secret. <c>auth</c> may also name a method.</remarks>
    public static bool IsSecret(string name, string value) => SecretNames.Holds(name, value);

    /// <summary>A value as it may be shown: a mask for a secret, else without the secrets inside it.</summary>
    public static string Hide(string name, string value) => IsSecret(name, value) ? Mask : EmbeddedSecrets.Hide(value);

    /// <summary>The value of a node attribute as it may be shown.</summary>
    public static string HideAttribute(string name, string value) => IsOwnAttribute(name, value) ? value : Hide(name, value);

    /// <summary>A copy of a CIB whose node attributes and exit reasons show no secrets.</summary>
    public static XDocument WithoutSecretAttributes(XDocument cib)
    {
        var copy = new XDocument(cib);
        HideInExitReasons(copy);
        var owners = copy.Descendants("nodes").Concat(copy.Descendants("transient_attributes"));
        var ids = IdIndex.OnDemand(copy.Root!);
        foreach (var (pair, name) in owners.SelectMany(owner => NamedValues(owner, ids)))
        {
            if (pair.Value("value") is not { } value) continue;
            pair.SetAttributeValue("value", HideAttribute(name, value));
        }

        return copy;
    }

    /// <summary>The attributes that may have a secret inside: of pairs, alert recipients and containers.</summary>
    public static IEnumerable<XAttribute> FreeTexts(XContainer part) => part.Descendants().Attributes()
        .Where(attribute => attribute.Name.LocalName is "value" or "options" or "run-command" or "description");

    /// <summary>Masks a CIB, and notes what it had.</summary>
    public XDocument Apply(XDocument cib)
    {
        Learn(cib);
        var ids = IdIndex.OnDemand(cib.Root!);
        foreach (var entry in cib.Descendants("nvpair"))
        {
            // A reference can make a password of a value that has a harmless name.
            if (ids.Resolve(entry) is not { } pair) continue;
            var name = entry.Value("name") ?? "";
            var value = pair.Value("value") ?? "";
            if (name.StartsWith("#digests", StringComparison.Ordinal)) pair.SetAttributeValue("value", Mask);
            if (IsSecret(name, value)) pair.SetAttributeValue("value", Mask);
        }

        foreach (var attribute in FreeTexts(cib))
        {
            var isRecipient = attribute.Name == "value" && attribute.Parent!.Is("recipient");
            var shown = isRecipient ? RecipientUrl.Hide(attribute.Value) : EmbeddedSecrets.Hide(attribute.Value);
            if (shown != attribute.Value) attribute.Value = shown;
        }

        // A digest of parameters lets a password be guessed at leisure.
        cib.Descendants("lrm_rsc_op").Attributes().Where(one => one.Name.LocalName is "op-digest" or "op-restart-digest").Remove();
        return cib;
    }

    /// <summary>
    /// A text without the noted values, the passwords of URLs, and values after words such as <c>password=</c>. The
    /// quotes and brackets around a secret stay, so XML and JSON keep their form.
    /// </summary>
    public string Apply(string text)
    {
        text = WithoutNotedValues(text);
        if (text.Contains('@', StringComparison.Ordinal)) text = Login().Replace(text, "${user}" + Mask + "@");
        return text.Contains('=', StringComparison.Ordinal) ? Assignment().Replace(text, HideAssignment) : text;
    }

    /// <summary>Masks a sentence of an agent. It has no form to keep, so each value with a secret name goes.</summary>
    public string ApplyToReason(string reason) => EmbeddedSecrets.HideInSentence(Apply(reason));

    /// <summary>Notes the secrets of a CIB, which is not changed.</summary>
    public void Learn(XDocument cib)
    {
        var ids = IdIndex.OnDemand(cib.Root!);
        foreach (var entry in cib.Descendants("nvpair"))
        {
            var name = entry.Value("name") ?? "";
            var value = ids.Resolve(entry)?.Value("value") ?? "";
            var isOwn = IsOwnAttribute(name, value) && !entry.Ancestors("resources").Any();
            if (IsSecret(name, value) && !isOwn) Note(name, value);
        }

        foreach (var text in FreeTexts(cib)) Learn(name: "", text.Value);
        foreach (var recipient in cib.Descendants("recipient").Attributes("value")) LearnRecipient(recipient.Value);
    }

    /// <summary>Notes the secrets of one parameter.</summary>
    public void Learn(string name, string value)
    {
        if (IsSecret(name, value)) Note(name, value);
        foreach (var secret in EmbeddedSecrets.Find(value)) Note(secret.Label, secret.Text);
    }

    /// <summary>Notes a value that the user has declared secret.</summary>
    public void LearnValue(string value)
    {
        if (CibBoolean.Parse(value) is null) Note(value);
    }

    /// <summary>Notes the path of a recipient's URL. A plain word such as <c>alert</c> is left in texts.</summary>
    public void LearnRecipient(string recipient)
    {
        var path = RecipientUrl.SecretPart(recipient);
        if (!path.All(char.IsAsciiLetterLower)) Note(path);
    }

    /// <summary>A mask that knows only some of the noted values.</summary>
    public SecretMask Only(Func<string, bool> isKept)
    {
        var mask = new SecretMask();
        mask._values.UnionWith(_values.Where(isKept));
        return mask;
    }

    private static bool IsOwnAttribute(string name, string value) =>
        Array.Exists(s_ownAttributes, prefix => name.StartsWith(prefix, StringComparison.Ordinal))
        && Score.TryParse(value, out _);

    // Pacemaker and earlier releases have recorded an agent's words as they were.
    private static void HideInExitReasons(XDocument cib)
    {
        var reasons = cib.Descendants("lrm_rsc_op").Attributes("exit-reason")
            .Where(reason => reason.Value.Length > 0)
            .ToList();
        if (reasons.Count == 0) return;
        var mask = new SecretMask();
        mask.Learn(cib);
        foreach (var reason in reasons) reason.Value = mask.ApplyToReason(reason.Value);
    }

    // Advice and usage lines write a word in capitals where the reader is to put a value.
    private static string HideAssignment(Match assignment)
    {
        var value = assignment.Groups["value"].Value;
        var isHarmless = value is "PASSWORD" or "SECRET" or "VALUE" || CibBoolean.Parse(value) is not null;
        var isMasked = value.StartsWith("***", StringComparison.Ordinal);
        return isHarmless || isMasked ? assignment.Value : assignment.Value[..^value.Length] + Mask;
    }

    internal static bool IsFilePath(string value) =>
        value.Split('/', 3) is ["", { Length: >= 3 } folder, _]
        && folder.All(char.IsAsciiLetterLower)
        && !value.Contains(' ', StringComparison.Ordinal);

    // A value that is reached by a reference is returned under both of its names.
    private static IEnumerable<(XElement Pair, string Name)> NamedValues(XElement owner, IdIndex ids) =>
        from entry in owner.Descendants().Where(part => !part.Is("nvpair")).Select(ids.Resolve).Elements("nvpair")
        let pair = ids.Resolve(entry) ?? entry
        from named in new[] { entry, pair }.Distinct()
        select (pair, named.Value("name") ?? "");

    private string WithoutNotedValues(string text)
    {
        if (_values.Count == 0) return text;
        _search ??= SearchValues.Create([.. _values], StringComparison.Ordinal);
        StringBuilder? masked = null;
        var position = 0;
        while (text.AsSpan(position).IndexOfAny(_search) is >= 0 and var distance)
        {
            masked ??= new StringBuilder();
            masked.Append(text, position, distance);
            var start = position + distance;
            var found = _values.Where(value => text.AsSpan(start).StartsWith(value, StringComparison.Ordinal));
            position = start + found.Max(value => value.Length);

            // A mask in 'postgresql' would betray the password 'postgres'.
            var beginsLongerWord = position < text.Length && !text.AsSpan(start..(position + 1)).ContainsAnyExceptInRange('a', 'z');
            masked.Append(beginsLongerWord ? text.AsSpan(start..position) : Mask);
        }

        return masked?.Append(text.AsSpan(position)).ToString() ?? text;
    }

    private void Note(string name, string value)
    {
        Note(value);
        if (SecretNames.PasswordOf(name, value) is { } password) Note(password);
    }

    private void Note(string value)
    {
        // Shorter ones would be found everywhere.
        if (value.Length < ValueLengthMin) return;

        // A parameter such as 'key_file' names a file, and an error about that file is useless without the name.
        if (IsFilePath(value)) return;
        _search = null;
        _values.Add(value);

        // A secret from a file may hold characters that XML and JSON cannot encode.
        if (value.EnumerateRunes().All(IsEncodable))
        {
            _values.UnionWith([JsonEncodedText.Encode(value).Value, new XAttribute("v", value).ToString()[3..^1]]);
        }

        static bool IsEncodable(Rune rune) =>
            rune != Rune.ReplacementChar && (!rune.IsBmp || XmlConvert.IsXmlChar((char)rune.Value));
    }

    [GeneratedRegex("""(?<user>://[^\s/:@"]*:)[^\s/"]+@""", RegexOptions.NonBacktracking)]
    private static partial Regex Login();

    // The names are fewer than those of parameters, because 'op_key=' and the ring's 'token=' are no secrets.
    [GeneratedRegex(
        """
        (pass(word|wd|phrase)|pwd?|secret|api_?key|[?&_]token)=
        (('|&quot;|\\")?(?<value>[^\s"'<>&\\]+) | "(?<value>\w[^\s"]*))
        """,
        RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture | RegexOptions.IgnorePatternWhitespace,
        matchTimeoutMilliseconds: -1)]
    private static partial Regex Assignment();
}
