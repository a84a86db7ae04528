using System.Text.RegularExpressions;
using Mainstay.Cli.Api;
using Mainstay.Testing;

namespace Mainstay.Web.Tests;

/// <summary>The cluster's own sentences in Chinese.</summary>
public sealed class PhraseBookTests
{
    private static readonly string s_folder = Path.Combine(Repository.Root, "src", "Mainstay.Web", "Language");

    [Theory]
    [InlineData("web will move from n1 to n2.", "web 将从 n1 迁移到 n2。")]
    [InlineData("Not on n1, n2 and n3: location constraint ban keeps web away from n1 (score -INFINITY).", "不在 n1、n2 和 n3 上：位置约束 ban 使 web 避开 n1（分数 -INFINITY）。")]
    [InlineData("Result of start operation for stop on ok: not running (no such {a} file)", "在 ok 上启动 stop 的结果：未运行（no such {a} file）")]
    [InlineData("Unable to find resource 'a b' (did you mean 'ab'?)", "找不到资源“a b”（您是指“ab”吗？）")]
    [InlineData("web will move from n1 to n2 and back.", null)]
    [InlineData("", null)]
    public void A_sentence_is_translated_whole_or_not_at_all_and_names_stay(string english, string? chinese) =>
        Assert.Equal(chinese, PhraseBook.Chinese.Translate(english));

    [Fact]
    public void A_text_that_could_be_read_in_very_many_ways_is_given_up() =>
        Assert.Null(PhraseBook.Chinese.Translate(string.Concat(Enumerable.Repeat("a: b is offline; c, d and e. ", 130)) + "and so on"));

    [Fact]
    public void Every_phrase_has_only_holes_that_can_be_filled()
    {
        var lines = Directory.GetFiles(s_folder, "*.zh.txt").SelectMany(File.ReadLines).ToList();
        var kinds = lines.Where(line => line.StartsWith('[')).Select(line => line[1..^1]).Concat(["text", "any", ""]).ToHashSet();
        Assert.All(lines.Where(line => line is not ("" or ['#' or '[', ..])).Select(line => line.Split(" => ")), halves =>
        {
            Assert.Equal(2, halves.Length);
            Assert.Superset(Holes(halves[1], 1), Holes(halves[0], 1));
            Assert.Superset(Holes(halves[0], 2), kinds);
        });

        static HashSet<string> Holes(string text, int part) => [.. Regex.Matches(text, @"\{(\w)(?::(\w+))?\}").Select(hole => hole.Groups[part].Value)];
    }

    [Theory]
    [InlineData("resource create a ocf:mainstay:Dummy")]
    [InlineData("resource create 1st ocf:mainstay:Dummy")]
    [InlineData("resource create c ocf:mainstay:Dumy")]
    [InlineData("resource create c ocf:mainstay:Dummy fak=1")]
    [InlineData("resource move gg n1")]
    [InlineData("resource ban a n9")]
    [InlineData("resource group add g power")]
    [InlineData("constraint location g prefers n1=much")]
    [InlineData("constraint location g rule score=1 #uname eqq n1")]
    [InlineData("constraint order a then b")]
    [InlineData("constraint delete hom")]
    [InlineData("node standby n9")]
    [InlineData("property set no-quorum-policy=panic")]
    [InlineData("stonith create second fence_mainstay_process")]
    [InlineData("stonith level add 0 n1 power")]
    [InlineData("acl user create ann nothing")]
    [InlineData("primitive c ocf:mainstay:Dummy params fak=1")]
    [InlineData("location l nothing 5: n1")]
    public async Task The_usual_mistakes_are_told_in_chinese(string line)
    {
        using var cluster = new FileCluster();
        var change = line.Split(' ') is ["primitive" or "location", ..] ? new ChangeRequest { Text = line } : RemoteTools.Change(line.Split(' ')) with { Version = null };
        var refusal = await Assert.ThrowsAsync<ApiException>(() => cluster.Client.PreviewAsync(change));
        Assert.All(refusal.Problem.Reports.Select(report => report.Message.Split('\n')[0]), said => Assert.True(PhraseBook.Chinese.Translate(said) is not null, said));
    }

    // Whoever rewords a message is told here that its translation is lost.
    [Theory]
    [InlineData("Events.zh.txt")]
    [InlineData("Refusals.zh.txt")]
    public void Every_phrase_is_one_that_the_programs_still_say(string file)
    {
        var sources = string.Concat(Directory.GetFiles(Path.Combine(Repository.Root, "src"), "*.cs", SearchOption.AllDirectories).Select(File.ReadAllText));
        sources = Regex.Replace(sources, "\"\\s*\\+\\s*\\$?\"", "").Replace("\\\"", "\"").Replace(@"\\", @"\").ToLowerInvariant();
        var longest = File.ReadLines(Path.Combine(s_folder, file)).Where(line => line.Contains(" => "))
            .Select(line => Regex.Split(line.Split(" => ")[0], @"\{[\w:]+\}").Select(words => words.Trim(" ';:,()<>".ToCharArray())).MaxBy(words => words.Length)!);
        Assert.Empty(longest.AsParallel().Where(words => !sources.Contains(words.ToLowerInvariant(), StringComparison.Ordinal)));
    }
}
