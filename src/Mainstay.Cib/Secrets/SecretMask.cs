using System.Text.Json;
using System.Text.RegularExpressions;
using System.Xml.Linq;

namespace Mainstay.Cib.Secrets;

/// <summary>Takes secrets out of configurations, by their names, and then out of any text, by their values.</summary>
public sealed partial class SecretMask
{
    /// <summary>What stands for a secret.</summary>
    public const string Mask = "******";

    private const int ValueLengthMin = 4;
    private static readonly string[] s_names = ["pass", "secret", "token", "key", "community", "credential", "pwd"];

    // The cluster names these attributes after resources, which may be called keydb or keycloak.
    private static readonly string[] s_ownAttributes = ["master-", "fail-count-", "last-failure-"];
    private readonly HashSet<string> _values = new(StringComparer.Ordinal);

    /// <summary>Whether a pair is named like a secret, and is no switch.</summary>
    public static bool IsSecret(string name, string value) =>
        Array.Exists(s_names, part => name.Contains(part, StringComparison.OrdinalIgnoreCase)) && CibBoolean.Parse(value) is null;

    /// <summary>A value as it may be shown: a mask for a secret, else without the secrets inside it.</summary>
    public static string Hide(string name, string value) => IsSecret(name, value) ? Mask : EmbeddedSecrets.Hide(value);

    /// <summary>A copy of a CIB whose node attributes show no secrets.</summary>
    public static XDocument WithoutSecretAttributes(XDocument cib)
    {
        var copy = new XDocument(cib);
        var owners = copy.Descendants("nodes").Concat(copy.Descendants("transient_attributes"));
        var ids = IdIndex.OnDemand(copy.Root!);
        foreach (var (pair, name) in owners.SelectMany(owner => NamedValues(owner, ids)))
        {
            if (Array.Exists(s_ownAttributes, prefix => name.StartsWith(prefix, StringComparison.Ordinal))) continue;
            if (pair.Value("value") is { } value) pair.SetAttributeValue("value", Hide(name, value));
        }

        return copy;
    }

    /// <summary>The attributes that may have a secret inside: of pairs, alert recipients and containers.</summary>
    public static IEnumerable<XAttribute> FreeTexts(XContainer part) => part.Descendants().Attributes()
        .Where(attribute => attribute.Name.LocalName is "value" or "options" or "run-command" or "description");

    /// <summary>Masks a CIB, and notes what it had.</summary>
    public XDocument Apply(XDocument cib)
    {
        var ids = IdIndex.OnDemand(cib.Root!);
        foreach (var entry in cib.Descendants("nvpair"))
        {
            // A reference can make a password of a value that has a harmless name.
            if (ids.Resolve(entry) is not { } pair) continue;
            var name = entry.Value("name") ?? "";
            var value = pair.Value("value") ?? "";
            if (name.StartsWith("#digests", StringComparison.Ordinal)) pair.SetAttributeValue("value", Mask);
            if (!IsSecret(name, value)) continue;
            pair.SetAttributeValue("value", Mask);
            Note(value);
        }

        foreach (var attribute in FreeTexts(cib))
        {
            if (EmbeddedSecrets.Find(attribute.Value) is not [_, ..] secrets) continue;
            secrets.ForEach(secret => Note(secret.Text));
            attribute.Value = EmbeddedSecrets.Hide(attribute.Value);
        }

        // A digest of parameters lets a password be guessed at leisure.
        cib.Descendants("lrm_rsc_op").Attributes().Where(one => one.Name.LocalName is "op-digest" or "op-restart-digest").Remove();
        return cib;
    }

    /// <summary>A text without the values that were noted, and without the passwords of URLs.</summary>
    public string Apply(string text) => _values.OrderByDescending(value => value.Length)
        .Aggregate(Login().Replace(text, "${user}" + Mask + "@"), (masked, value) => masked.Replace(value, Mask, StringComparison.Ordinal));

    // A value that is reached by a reference is returned under both of its names.
    private static IEnumerable<(XElement Pair, string Name)> NamedValues(XElement owner, IdIndex ids) =>
        from entry in owner.Descendants().Where(part => !part.Is("nvpair")).Select(ids.Resolve).Elements("nvpair")
        let pair = ids.Resolve(entry) ?? entry
        from named in new[] { entry, pair }.Distinct()
        select (pair, named.Value("name") ?? "");

    private void Note(string value)
    {
        // Shorter ones would be found everywhere.
        if (value.Length < ValueLengthMin) return;
        _values.UnionWith([value, JsonEncodedText.Encode(value).Value, new XAttribute("v", value).ToString()[3..^1]]);
    }

    [GeneratedRegex("""(?<user>://[^\s/:@"]*:)[^\s/"]+@""", RegexOptions.NonBacktracking)]
    private static partial Regex Login();
}
