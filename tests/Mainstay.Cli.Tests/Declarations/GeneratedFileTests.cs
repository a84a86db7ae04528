using Mainstay.Cli.Api;
using Mainstay.Cli.Tests.Baselines;
using Mainstay.Cli.Tests.Reference;
using Mainstay.Testing;

namespace Mainstay.Cli.Tests.Declarations;

/// <summary>Files that follow the declarations. <c>MAINSTAY_UPDATE=1</c> rewrites them.</summary>
public sealed class GeneratedFileTests
{
    private const int LinesMax = 500;

    private static bool Updates => Environment.GetEnvironmentVariable("MAINSTAY_UPDATE") == "1";

    [Fact]
    public void No_command_changes_its_permission_or_options_unless_that_is_approved()
    {
        var path = Path.Combine(Repository.Root, "tests", "Mainstay.Cli.Tests", "Declarations", "approved-catalog.txt");
        var lines = CommandCatalog.All.OrderBy(command => command.Command, StringComparer.Ordinal).Select(command =>
        {
            var options = string.Join(' ', command.Options.Order(StringComparer.Ordinal));
            var kind = command.IsEdit ? "edit" : "no edit";
            return $"{command.Command} | {command.Scope} | {kind} | {options}".TrimEnd(' ', '|');
        }).ToList();
        if (Updates) File.WriteAllLines(path, lines);

        Assert.Equal(File.ReadAllLines(path), lines);
    }

    [Fact]
    public void The_command_reference_is_up_to_date()
    {
        var folder = Path.Combine(Repository.Root, "docs", "reference", "commands");
        var pages = ManualFiles.Reference();
        if (Updates)
        {
            Directory.CreateDirectory(folder);
            foreach (var file in Directory.GetFiles(folder, "*.md")) File.Delete(file);
            foreach (var (name, text) in pages) File.WriteAllText(Path.Combine(folder, name), text);
        }

        var stored = Directory.GetFiles(folder).ToDictionary(file => Path.GetFileName(file), File.ReadAllText);
        var stale = pages.Keys.Union(stored.Keys)
            .Where(name => pages.GetValueOrDefault(name) != stored.GetValueOrDefault(name))
            .ToList();
        Assert.True(stale.Count == 0, $"Run this test with MAINSTAY_UPDATE=1. Stale pages: {string.Join(", ", stale)}");
        Assert.Empty(pages.Where(page => page.Value.Count('\n') > LinesMax).Select(page => page.Key));
    }

    [Theory]
    [InlineData("api-routes")]
    [InlineData("corosync-conf")]
    [InlineData("files")]
    [InlineData("limits")]
    [InlineData("meta-attributes")]
    [InlineData("metrics")]
    [InlineData("properties")]
    public void A_page_of_the_reference_is_up_to_date(string page)
    {
        var path = Path.Combine(Repository.Root, "docs", "reference", page + ".md");
        var text = ReferencePages.Of(page).Render(page);
        if (Updates) File.WriteAllText(path, text);

        Assert.True(File.Exists(path) && File.ReadAllText(path) == text, $"Run this test with MAINSTAY_UPDATE=1. Stale page: {page}.md");
    }

    [Fact]
    public void No_command_or_option_is_removed() => AssertBaseline("commands", [.. CommandPromises.All()]);

    [Fact]
    public void Nothing_is_removed_from_the_OpenAPI_document() => AssertBaseline("openapi", [.. OpenApiPromises.All()]);

    [Fact]
    public void No_metric_or_label_is_removed() => AssertBaseline("metrics", [.. MetricPromises.All()]);

    [Fact]
    public void Every_program_of_the_package_has_a_man_page_of_its_own()
    {
        var tools = File.ReadAllLines(Path.Combine(Repository.Root, "src", "Mainstay.Cli", "native-tools.txt"));
        var pages = ManualFiles.ManPages();

        Assert.Equal(
            tools.Concat(["corosync", "mainstay", "pacemakerd"]).Select(tool => tool + ".8")
                .Order(StringComparer.Ordinal),
            pages.Keys.Order(StringComparer.Ordinal));
        Assert.Contains(".SS \"stonith confirm\"\n.PP\n\\fBpcs stonith confirm NODE [\\-\\-yes]\\fR\n", pages["pcs.8"]);
        Assert.Contains(".SS \"api token create\"", pages["mainstay.8"]);
        Assert.Contains(".SS \"configure primitive\"", pages["crm.8"]);
        Assert.Contains("\\-\\-one\\-shot", pages["crm_mon.8"].Split(".SH \"EXAMPLES\"")[0]);
    }

    private static void AssertBaseline(string name, IReadOnlyList<Promise> present)
    {
        var file = $"tests/Baselines/{name}.txt";
        var baseline = new Baseline(Path.Combine(Repository.Root, file));
        if (Updates) baseline.Add(present);

        Declared.AssertNone(baseline.MissingFrom(present).Select(
            promise => $"{file} promises this, so bring it back: {promise.Subject} {promise.Detail}"));
        Declared.AssertNone(present.Except(baseline.Read()).Select(
            promise => $"Run this test with MAINSTAY_UPDATE=1 to add to {file}: {promise.Subject} {promise.Detail}"));
    }
}
