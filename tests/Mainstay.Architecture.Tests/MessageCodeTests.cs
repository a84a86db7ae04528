using System.Text.RegularExpressions;
using System.Xml.Linq;
using Mainstay.Testing;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Mainstay.Architecture.Tests;

/// <summary>Compares the messages in the source code with their translations (CONTRIBUTING.md, "Messages").</summary>
[Suite(Suite.Long)]
public sealed class MessageCodeTests
{
    private const string Translations = "src/Mainstay.Web/Language/Messages/";

    private static readonly string[] s_factories =
        ["Message.Of", "Report.Error", "Report.Warning", "Report.Info", "CommandFailure.Of"];

    private static readonly List<Use> s_uses = [.. SourceTree.Sources("src").SelectMany(UsesIn)];

    private static readonly List<Translation> s_chinese =
    [
        .. from file in SourceTree.Files
           where file.StartsWith(Translations, StringComparison.Ordinal) && file.EndsWith(".zh.resx", StringComparison.Ordinal)
           from entry in XDocument.Load(Path.Combine(Repository.Root, file)).Root!.Elements("data")
           select new Translation(file, (string)entry.Attribute("name")!, entry.Element("value")!.Value),
    ];

    [Fact]
    public void Every_code_has_a_chinese_text()
    {
        Assert.NotEmpty(s_uses);
        var translated = s_chinese.Select(translation => translation.Code).ToHashSet();
        ProductCode.AssertNone(
            from use in s_uses
            where !translated.Contains(use.Code)
            select $"{use.Place}: '{use.Code}' has no text in {Translations}");
    }

    [Fact]
    public void Every_chinese_text_belongs_to_one_code_that_is_used()
    {
        var used = s_uses.Select(use => use.Code).ToHashSet();
        ProductCode.AssertNone(
            from translation in s_chinese
            group translation by translation.Code into texts
            where texts.Count() > 1 || !(used.Contains(texts.Key) || IsList(texts.Key))
            select $"'{texts.Key}' in {string.Join(" and ", texts.Select(text => text.File))} is unused or stands twice");
    }

    [Fact]
    public void A_chinese_text_names_only_arguments_that_the_message_has() => ProductCode.AssertNone(
        from use in s_uses
        join translation in s_chinese on use.Code equals translation.Code
        from placeholder in Regex.Matches(translation.Text, @"\{(\w+)\}")
        where !use.Arguments.Contains(placeholder.Groups[1].Value)
        select $"{use.Place}: '{use.Code}' has no argument {placeholder.Value}, which {translation.File} names");

    [Fact]
    public void A_code_is_a_literal_and_every_value_in_its_text_has_a_name() => ProductCode.AssertNone(
        from use in s_uses
        where !Regex.IsMatch(use.Code, "^[a-z][a-z0-9]*(-[a-z0-9]+)*$")
            || !use.Arguments.All(name => Regex.IsMatch(name, "^(_|[a-z][a-zA-Z]+)$"))
        select $"{use.Place}: write a code like \"node-lost\" and a text like $\"node {{name:node}} is lost\"");

    private static bool IsList(string code) => code == "list" || code.StartsWith("list-", StringComparison.Ordinal);

    private static IEnumerable<Use> UsesIn(string file)
    {
        var source = File.ReadAllText(Path.Combine(Repository.Root, file));
        if (!s_factories.Any(source.Contains)) return [];
        return
            from call in CSharpSyntaxTree.ParseText(source, path: file).GetRoot().DescendantNodes().OfType<InvocationExpressionSyntax>()
            where s_factories.Contains(call.Expression.ToString().Replace("Mainstay.Reports.", ""))
            let code = call.ArgumentList.Arguments[0].Expression as LiteralExpressionSyntax
            let text = call.ArgumentList.Arguments[1].Expression
            select new Use(ProductCode.Place(call), code?.Token.ValueText ?? "", [.. ArgumentNames(text)]);
    }

    // A part that is not interpolated turns the whole text into a plain string. An empty name stands for that mistake.
    private static IEnumerable<string> ArgumentNames(ExpressionSyntax text) => text switch
    {
        InterpolatedStringExpressionSyntax interpolated => interpolated.Contents.OfType<InterpolationSyntax>()
            .Select(hole => hole.FormatClause?.FormatStringToken.ValueText ?? ""),
        BinaryExpressionSyntax sum when IsInterpolated(sum) => ArgumentNames(sum.Left).Concat(ArgumentNames(sum.Right)),
        _ when IsLiteral(text) => [],
        _ => [""],
    };

    private static bool IsInterpolated(ExpressionSyntax text) => text is InterpolatedStringExpressionSyntax
        || (text is BinaryExpressionSyntax sum && IsInterpolated(sum.Left) && IsInterpolated(sum.Right));

    private static bool IsLiteral(ExpressionSyntax text) => text is LiteralExpressionSyntax
        || (text is BinaryExpressionSyntax sum && IsLiteral(sum.Left) && IsLiteral(sum.Right));

    private sealed record Use(string Place, string Code, string[] Arguments);

    private sealed record Translation(string File, string Code, string Text);
}
