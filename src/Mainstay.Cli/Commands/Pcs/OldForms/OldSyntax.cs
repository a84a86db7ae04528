using System.Xml.Linq;
using Mainstay.Cib.Secrets;

namespace Mainstay.Cli.Commands.Pcs.OldForms;

/// <summary>
/// Rewrites command lines of pcs 0.9 to 0.11 before the grammar sees them, so that the commands know only today's
/// syntax (docs/reference/old-pcs-syntax.md).
/// </summary>
internal static class OldSyntax
{
    /// <summary>Today's form of an API step, or null if the step has it already.</summary>
    public static TranslatedLine? Translate(IEnumerable<string> words, IReadOnlyDictionary<string, string> options)
    {
        var line = new PcsOptions(words, options);
        Rewrite(line);
        if (NoticeOf(line, "pcs", readCib: null) is not { } notice) return null;
        var today = line.Given.DistinctBy(option => option.Key, StringComparer.Ordinal);
        return new TranslatedLine(line.Words, today.ToDictionary(StringComparer.Ordinal), notice);
    }

    /// <summary>Rewrites the forms that the line alone explains. This decides which permission a line needs.</summary>
    public static void Rewrite(PcsOptions line)
    {
        // Each run of the tool has one line, so only the table of that line's group is built.
        var forms = line.Words.FirstOrDefault() switch
        {
            "resource" => ResourceRewrites.All(),
            "stonith" => StonithRewrites.All(),
            "constraint" => ConstraintRewrites.All(),
            "cluster" => ClusterRewrites.All(),
            _ => SmallGroupRewrites.All(),
        };
        line.IsRewritten |= Apply(forms, line, readCib: null);
    }

    /// <summary>
    /// Rewrites the forms that need a look at the configuration. None of them changes the permission.
    /// </summary>
    public static void Rewrite(PcsOptions line, Func<XDocument> readCib) =>
        line.IsRewritten |= Apply(ConfigurationRewrites.All(), line, readCib);

    /// <summary>The warning that shows today's form of a line, or null if the line was typed in that form.</summary>
    /// <param name="line">The line after <see cref="Rewrite(PcsOptions)"/>.</param>
    /// <param name="program">The name that the tool was called by.</param>
    /// <param name="readCib">Reads the configuration; null if there is none at hand.</param>
    public static Report? NoticeOf(PcsOptions line, string program, Func<XDocument>? readCib)
    {
        var shown = new PcsOptions(line.Words, line.Given);
        var isKept = Apply(KeptForms.All(), shown, readCib: null);
        if (readCib is not null) isKept |= Apply(KeptForms.WithConfiguration(), shown, readCib);
        if (!isKept && !line.IsRewritten) return null;
        return Report.Warning("old-pcs-syntax", $"old pcs syntax; today's form is: {Text(shown, program):command}");
    }

    private static bool Apply(OldForm[] forms, PcsOptions line, Func<XDocument>? readCib)
    {
        var before = new PcsOptions(line.Words, line.Given);
        foreach (var form in forms) form.Apply(line, readCib);
        return !before.Words.SequenceEqual(line.Words, StringComparer.Ordinal)
            || !before.Given.SequenceEqual(line.Given);
    }

    // The line ends up in logs, so it has no secrets. Without -p, the command asks for the password.
    private static string Text(PcsOptions line, string program)
    {
        var words = line.Words.Select(word => WithoutSecret(word, line.Words));
        var options = line.Given.Where(option => option.Key is not ("f" or "p")).SelectMany(Typed);
        string[] start = line.CibFile is { } file ? [program, "-f", file] : [program];
        string[] all = line.Words.Exists(word => word.StartsWith('-'))
            ? [.. start, .. options, "--", .. words]
            : [.. start, .. words, .. options];
        return string.Join(' ', all.Select(ShellScript.Quote));
    }

    private static string[] Typed(KeyValuePair<string, string> option) => option switch
    {
        ([_], var value) => [PcsOptions.Dashed(option.Key), value],
        (_, "") => [PcsOptions.Dashed(option.Key)],
        _ => [$"{PcsOptions.Dashed(option.Key)}={option.Value}"],
    };

    private static string WithoutSecret(string word, List<string> words)
    {
        if (word.Split('=', 2) is not [var name, [_, ..] value] || name.Contains("://", StringComparison.Ordinal))
        {
            return SecretMask.Hide("", word);
        }

        // The totem options that are called "token" are timeouts.
        var isTimeout = name is "token" or "token_coefficient" && words.Contains("totem");
        return isTimeout ? word : $"{name}={SecretMask.Hide(name, value)}";
    }
}
