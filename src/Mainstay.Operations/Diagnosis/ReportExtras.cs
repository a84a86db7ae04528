using System.Text;
using System.Text.RegularExpressions;
using Mainstay.Cib.Secrets;
using ArchiveFile = System.Collections.Generic.KeyValuePair<string, byte[]>;

namespace Mainstay.Operations.Diagnosis;

/// <summary>
/// What the options of <c>crm_report</c> and <c>crm report</c> add to a report. The collecting host does this work, so it also covers
/// nodes of earlier releases.
/// </summary>
/// <param name="LogFiles">The paths of further logs on each host.</param>
/// <param name="SecretNames">Matches the names of further secrets.</param>
/// <param name="SoughtLines">Matches the log lines for <c>analysis.txt</c>.</param>
public sealed partial record ReportExtras(IReadOnlyList<string> LogFiles, Regex? SecretNames, Regex? SoughtLines)
{
    /// <summary>Reads the values of the options.</summary>
    /// <exception cref="CommandFailure">A pattern is no regular expression.</exception>
    public static ReportExtras Of(IEnumerable<string> logFiles, IEnumerable<string> secretNames, IEnumerable<string> soughtLines) => new(
        [.. logFiles.Where(file => file.Length > 0).Select(file => Path.GetFullPath(file)).Distinct(StringComparer.Ordinal)],
        AnyOf(secretNames.SelectMany(patterns => patterns.Split(' '))),
        AnyOf(soughtLines));

    /// <summary>Masks the further secrets in the files of a report, and adds the analysis.</summary>
    public List<ArchiveFile> ApplyTo(List<ArchiveFile> files)
    {
        if (SecretNames is not null) files = WithoutSecrets(files, SecretNames);
        if (SoughtLines is null) return files;
        var found =
            from file in files
            where file.Key.EndsWith(".log", StringComparison.Ordinal)
            from line in Encoding.UTF8.GetString(file.Value).Split('\n')
            where SoughtLines.IsMatch(line)
            select $"{file.Key}: {line}\n";
        return [.. files, ClusterReport.TextFile("analysis.txt", string.Concat(found))];
    }

    private static Regex? AnyOf(IEnumerable<string> patterns)
    {
        var joined = string.Join('|', patterns.Where(pattern => pattern.Length > 0));
        return joined.Length == 0 ? null : TypedPattern.Parse(joined);
    }

    // The mask learns the values from all configurations before it meets the first log.
    private static List<ArchiveFile> WithoutSecrets(List<ArchiveFile> files, Regex names)
    {
        var mask = new SecretMask();
        var learnt = files.ConvertAll(file => IsCib(file) ? MaskPairs(file, names, mask) : file);
        return learnt.ConvertAll(file => MaskText(file, names, mask));
    }

    private static bool IsCib(ArchiveFile file) => file.Key.EndsWith(".xml", StringComparison.Ordinal);

    private static ArchiveFile MaskPairs(ArchiveFile file, Regex names, SecretMask mask)
    {
        if (Cib.CibDocument.Parse(file.Value, file.Key).Document?.Xml is not { } cib) return file;
        var ids = Cib.IdIndex.OnDemand(cib.Root!);
        foreach (var entry in cib.Descendants("nvpair").Where(pair => names.IsMatch(pair.Text("name") ?? "")))
        {
            if (ids.Resolve(entry)?.Attribute("value") is not { } value) continue;
            mask.LearnValue(value.Value);
            value.Value = SecretMask.Mask;
        }

        return ClusterReport.TextFile(file.Key, CibXml.Print(cib));
    }

    private static ArchiveFile MaskText(ArchiveFile file, Regex names, SecretMask mask)
    {
        // A recording is binary, and is only there if the user has asked for the secrets.
        if (file.Key.EndsWith(".flight", StringComparison.Ordinal)) return file;
        var text = mask.Apply(Encoding.UTF8.GetString(file.Value));
        return ClusterReport.TextFile(file.Key, Assignment().Replace(text, Hide));

        string Hide(Match assignment)
        {
            var name = assignment.Groups["name"].Value;
            return names.IsMatch(name) ? $"{name}={SecretMask.Mask}" : assignment.Value;
        }
    }

    [GeneratedRegex("""(?<name>[\w.-]+)=[^\s"'<>&\\]+""", RegexOptions.NonBacktracking)]
    private static partial Regex Assignment();
}
