using System.Text;
using System.Text.RegularExpressions;
using System.Xml;
using System.Xml.Linq;

namespace Mainstay.Cli.Tests.Transcripts;

/// <summary>Plays the command lines of a transcript and writes it anew, with the answers of this run.</summary>
internal static partial class Transcript
{
    public static string Play(string path, Func<ToolCall, (int ExitCode, string Output)> run)
    {
        var folder = Path.GetDirectoryName(path)!;
        var work = Directory.CreateTempSubdirectory("mainstay-transcript-").FullName;
        var cib = Path.Combine(work, "cib.xml");
        var (text, start) = (new StringBuilder(), "");
        try
        {
            foreach (var line in File.ReadAllLines(path).Where(line => line is ['#' or '@' or '$' or '>', ' ', ..]))
            {
                text.Append(line).Append('\n');
                if (line[0] == '@') start = File.ReadAllText(Path.Combine(folder, line[2..]));
                if (line[0] is '#' or '@') continue;
                if (line[0] == '$') File.WriteAllText(cib, start);
                var before = File.ReadAllText(cib);
                var (exitCode, output) = run(new ToolCall(
                    line[2..].Replace("{here}", folder, StringComparison.Ordinal).Replace("{tmp}", work, StringComparison.Ordinal),
                    new(StringComparer.Ordinal) { ["CIB_file"] = cib, ["CIB_shadow_dir"] = work, ["CIB_user"] = "root", ["TZ"] = "UTC", ["LC_ALL"] = "C" }));
                output = output.Replace(folder, "{here}", StringComparison.Ordinal).Replace(work, "{tmp}", StringComparison.Ordinal);
                foreach (var printed in Lines(output)) text.Append($"| {printed}".TrimEnd()).Append('\n');
                foreach (var change in Changes(before, File.ReadAllText(cib))) text.Append(change).Append('\n');
                if (exitCode != 0) text.Append("exit ").Append(exitCode).Append('\n');
            }

            return text.ToString();
        }
        finally
        {
            Directory.Delete(work, recursive: true);
        }
    }

    private static string[] Lines(string output)
    {
        var text = Volatile().Replace(output, "").Trim();
        try
        {
            if (text.StartsWith('<')) text = Canonical(XElement.Parse(text)).ToString();
        }
        catch (XmlException)
        {
            // Several elements, or HTML: compared as text.
        }

        return text.Length == 0 ? [] : text.Split('\n');
    }

    private static XElement Canonical(XElement element) => new(
        element.Name,
        element.Attributes().OrderBy(attribute => attribute.Name.LocalName, StringComparer.Ordinal),
        element.Nodes().Select(node => node switch { XElement child => Canonical(child), XText text => new XText(text.Value.Trim()), _ => node }));

    /// <summary>Elements that went and came, each with its parent and the sibling before it: the order counts.</summary>
    private static IEnumerable<string> Changes(string before, string after)
    {
        if (before == after) return [];
        var (old, now) = (Elements(before), Elements(after));
        return old.Except(now).Select(line => $"- {line}").Concat(now.Except(old).Select(line => $"+ {line}"));
    }

    private static List<string> Elements(string cib)
    {
        static string? Name(XElement? element) => element?.Attribute("id")?.Value ?? element?.Name.LocalName;

        return [.. Canonical(XElement.Parse(Counters().Replace(cib, "$1"))).DescendantsAndSelf().Select(element =>
            $"{new XElement(element.Name, element.Attributes())} in {Name(element.Parent) ?? "/"}"
            + (element.ElementsBeforeSelf().LastOrDefault() is { } sibling ? $" after {Name(sibling)}" : ""))];
    }

    [GeneratedRegex(""" (?:api-version|request|crm_feature_set|cib-last-written)="[^"]*"|(?<=\( ) +|(?<=Last updated:|take effect until:).*|(?<=<last_update time=")[^"]*""")]
    private static partial Regex Volatile();

    [GeneratedRegex(""" (?:epoch|num_updates|update-[a-z]+|crm_feature_set|cib-last-written)="[^"]*"|(<date_expression id="cli-[^>]* end=")[^"]*""")]
    private static partial Regex Counters();
}
