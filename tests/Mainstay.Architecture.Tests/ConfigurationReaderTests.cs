using System.Text.RegularExpressions;

namespace Mainstay.Architecture.Tests;

/// <summary>
/// A second reader of the configuration misses rules, templates or references (docs/internals/architecture.md, "Reading a resource").
/// New code uses <c>EffectiveResource</c> or the scheduler's state, or asks the manager.
/// </summary>
public sealed partial class ConfigurationReaderTests
{
    private static readonly string[] s_model = ["Cib", "Scheduler", "Simulator"];

    /// <summary>These print and edit definitions as they are written.</summary>
    private static readonly string[] s_editors = ["Cli", "Configuration", "Operations"];

    private static readonly string[] s_filesWithPairs =
    [
        "AlertBook", "AttributeRoutes", "BootstrapChanges", "CallerView", "CleanupRoutes", "ConfigurationExcerpt",
        "FencingSetup", "FileUpkeep", "IncidentCollector", "LimitedAccess", "ManagedResources", "ManagerCore.Views",
        "MixedClusterCopies", "PermanentAttributes", "ReplicatedState.Access", "SelfFencing", "StartState", "StatusReader",
        "StatusView", "TwoNodeDelay", "UnsupportedResources",
    ];

    private static readonly string[] s_filesWithManagement =
    [
        "AwaitedState", "CloneRewrites", "ContainerMembers", "FencingRights", "HoldSwitches", "ManagedResources", "OptionHelp",
        "PropertyRewrites", "ResourceDelete", "ResourceHolds", "ResourceStateEdits", "ResourceSwitches", "ScsiDiskUpdate",
        "UnitGuardWatch", "WishChecks",
    ];

    [GeneratedRegex("\"(nvpair|meta_attributes)\"")]
    private static partial Regex Pair { get; }

    [GeneratedRegex("\"is-managed\"")]
    private static partial Regex Management { get; }

    [GeneratedRegex(@"System\.Xml|GetCib\w*Async|Get\w+CibAsync")]
    private static partial Regex Xml { get; }

    [Fact]
    public void Only_the_listed_files_of_the_daemons_handle_raw_pairs() =>
        Assert.Empty(FilesWith(Pair, [.. s_model, .. s_editors]).Except(s_filesWithPairs, StringComparer.Ordinal));

    [Fact]
    public void Only_the_listed_files_name_the_setting_that_unmanages_a_resource() =>
        Assert.Empty(FilesWith(Management, s_model).Except(s_filesWithManagement, StringComparer.Ordinal));

    [Fact]
    public void The_keeper_reads_no_xml() =>
        Assert.DoesNotContain(SourceTree.Sources("src/Mainstay.Databases", "src/Mainstay.Databases.Core"), file => Has(file, Xml));

    private static bool Has(string file, Regex pattern) => SourceTree.Lines(file).Any(line => pattern.IsMatch(line));

    private static IEnumerable<string> FilesWith(Regex pattern, string[] exemptProjects) =>
        from file in SourceTree.Sources("src")
        where !exemptProjects.Any(project => file.StartsWith($"src/Mainstay.{project}/", StringComparison.Ordinal)) && Has(file, pattern)
        select Path.GetFileNameWithoutExtension(file);
}
