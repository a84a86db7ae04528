using System.Text.RegularExpressions;

namespace Mainstay.Architecture.Tests;

/// <summary>
/// Code that sets or removes a value goes through <c>NvSetEditor.Set</c>, or notes a <c>ValueWish</c> itself. The checks then read
/// the value back (docs/internals/architecture.md, "Reading a resource").
/// </summary>
public sealed partial class ValueWriterTests
{
    private static readonly string[] s_folders = ["src/Mainstay.Cli", "src/Mainstay.Configuration", "src/Mainstay.Operations"];

    private static readonly string[] s_exceptions =
    [
        // These are the means of the edits that note their wishes.
        "NvPair", "SharedSettings", "Definitions", "CloneMapping",

        // These make new objects, or replace whole definitions, which say what they mean.
        "ContainerMembers", "PairSyntax", "Pruning", "RuleSyntax", "RuleWriter", "SchemaForms", "ObscuredValues",

        // These write values of their own, and watch the cluster for the effect.
        "RestartHold", "RoutineEdits", "ScsiDiskUpdate", "TakeoverCib", "VolumeResources",

        // These change XML that is only printed or simulated.
        "Alternative", "AssumedEvents", "ChangeWords", "SwitchoverForecast", "ListedResources", "LocalCluster", "NeedlessMoves",
        "ObjectSyntax", "ParameterCommands", "RepeatedValues", "Reversal", "ResourceConfigText", "SecretValues", "WhatIfEditor",
    ];

    [GeneratedRegex(
        """SetAttributeValue\("value"|(new|Element)\(\s*"nvpair"|Delete\([^)]*"nvpair"|"nvpair"\)[^;]*\.Remove\(\);"""
        + """|NvSetEditor\.(Pair|Write)\(|SharedSettings\.(TrySet|RemoveExclusive)\("""
        + """|PairSets\.SetValue\(|Pairs\.Make\(|\.To(Resource|Merge)\(""")]
    private static partial Regex Write { get; }

    [GeneratedRegex(@"new ValueWish\(")]
    private static partial Regex Wish { get; }

    [Fact]
    public void Exactly_the_listed_files_write_a_value_without_a_wish()
    {
        var found = from file in SourceTree.Sources(s_folders)
                    let text = string.Join('\n', SourceTree.Lines(file))
                    where Write.IsMatch(text) && !Wish.IsMatch(text)
                    select Path.GetFileNameWithoutExtension(file);

        Assert.Equal(string.Join(' ', s_exceptions.Order(StringComparer.Ordinal)), string.Join(' ', found.Order(StringComparer.Ordinal)));
    }
}
