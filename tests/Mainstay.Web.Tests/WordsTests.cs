using System.Text.RegularExpressions;
using Mainstay.Testing;

namespace Mainstay.Web.Tests;

public sealed class WordsTests
{
    private static readonly List<string> s_sources =
    [
        .. Directory.GetFiles(Path.Combine(Repository.Root, "src", "Mainstay.Web"), "*", SearchOption.AllDirectories)
            .Where(file => Path.GetExtension(file) is ".cs" or ".razor").Select(File.ReadAllText),
    ];

    [Fact]
    public async Task Every_text_and_every_help_has_its_chinese_with_the_same_values()
    {
        using var cluster = new FileCluster();
        var options = await cluster.Client.GetAsync<OptionsView>("/options");
        var texts = s_sources.SelectMany(source => Regex.Matches(source, "\\bT\\(\\s*\"([^\"]+)\"")).Select(match => match.Groups[1].Value)
            .Concat(options.Properties.Concat(options.ResourceDefaults).Concat(options.OperationDefaults).Select(option => option.Help)).ToHashSet();
        var chinese = new Words("zh");
        Assert.InRange(texts.Count, 250, int.MaxValue);
        Assert.Empty(texts.Where(text => chinese.T(text) == text || !Places(text).SetEquals(Places(chinese.T(text)))));

        static HashSet<string> Places(string text) => [.. Regex.Matches(text, @"\{\d\}").Select(match => match.Value)];
    }

    [Fact]
    public void No_component_writes_markup_that_it_has_not_made() =>
        Assert.Empty(s_sources.Where(source => Regex.IsMatch(source, "MarkupString|AddMarkupContent|RadzenHtml|RadzenMarkdown")));
}
