using System.Text.RegularExpressions;
using Mainstay.Testing;

namespace Mainstay.Cli.Tests.Reference;

/// <summary>
/// Fills a template of a reference page. A template is Markdown with placeholders of the form <c>{{KIND:NAME}}</c>. The
/// template has the descriptions, and the product supplies the names, types and values.
/// </summary>
internal sealed partial class PageTemplate
{
    private readonly Dictionary<string, Func<string, string?>> _kinds = new(StringComparer.Ordinal);
    private readonly HashSet<string> _required = new(StringComparer.Ordinal);

    /// <summary>Adds a kind of placeholder. The function returns null for a name that the product does not have.</summary>
    public PageTemplate Value(string kind, Func<string, string?> text)
    {
        _kinds.Add(kind, text);
        return this;
    }

    /// <summary>Adds declarations, each of which the template has to name.</summary>
    public PageTemplate Declarations(string kind, IEnumerable<(string Name, string Text)> declared)
    {
        var texts = declared.ToDictionary(StringComparer.Ordinal);
        _required.UnionWith(texts.Keys.Select(name => $"{kind}:{name}"));
        return Value(kind, name => texts.GetValueOrDefault(name));
    }

    /// <summary>Returns the text, and all disagreements between the template and the product.</summary>
    public (string Text, List<string> Problems) Fill(string template)
    {
        List<string> problems = [];
        var missing = new SortedSet<string>(_required, StringComparer.Ordinal);
        var text = Placeholder().Replace(template, match =>
        {
            var kind = match.Groups["kind"].Value;
            var name = match.Groups["name"].Value;
            missing.Remove($"{kind}:{name}");
            var value = _kinds.GetValueOrDefault(kind)?.Invoke(name);
            if (value is null) problems.Add($"The product does not declare {kind}:{name}.");
            return value ?? match.Value;
        });
        problems.AddRange(missing.Select(name => $"The template does not describe {name}."));
        problems.AddRange(EmptyLastCell().Matches(template).Select(row => $"The description is empty: {row.Value}"));
        return (text, problems);
    }

    /// <summary>Returns a page of <c>docs/reference</c>, and fails if its template disagrees with the product.</summary>
    public string Render(string page)
    {
        var file = $"tests/Mainstay.Cli.Tests/Reference/Templates/{page}.txt";
        var (text, problems) = Fill(File.ReadAllText(Path.Combine(Repository.Root, file)));
        Assert.True(problems.Count == 0, $"{file}:\n{string.Join('\n', problems)}");
        return $"<!-- Generated from {file}. Do not edit. -->\n{text}";
    }

    [GeneratedRegex(@"\{\{(?<kind>[a-z-]+):(?<name>[^}]*)\}\}")]
    private static partial Regex Placeholder();

    [GeneratedRegex(@"^\| .*\{\{.*\| *\|$", RegexOptions.Multiline)]
    private static partial Regex EmptyLastCell();
}
