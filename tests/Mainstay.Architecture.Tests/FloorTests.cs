using Mainstay.Testing;

namespace Mainstay.Architecture.Tests;

/// <summary>docs/internals/architecture.md, "Inside the command line".</summary>
[Suite(Suite.Long)]
public sealed class FloorTests
{
    private const string Root = "src/Mainstay.Cli/";

    private static readonly string[] s_floors = ["Tools", "Text", "Commands", "Api", ""];

    [Fact]
    public void A_floor_uses_only_those_below_and_no_family_of_commands_another()
    {
        var uses = (
            from mention in ProductCode.Mentions(Root)
            let declared = mention.Symbol.Locations[0].SourceTree!.FilePath
            where declared.StartsWith(Root, StringComparison.Ordinal)
            select (mention.Name, User: Room(mention.Name.SyntaxTree.FilePath), Used: Room(declared))).Where(use => use.User != use.Used).ToList();

        Assert.NotEmpty(uses);
        ProductCode.AssertNone(uses.Where(use => use.Used.Floor >= use.User.Floor).Select(use => $"{ProductCode.Place(use.Name)} uses {use.Name}"));
    }

    [Fact]
    public void Every_file_is_on_a_floor_and_in_the_namespace_of_its_folder() => ProductCode.AssertNone(
        from file in SourceTree.Sources(Root[..^1]).Except([Root + "Program.cs"])
        let name = Path.GetDirectoryName(file)!["src/".Length..].Replace('/', '.')
        where Room(file).Floor < 0 || !SourceTree.Lines(file).Contains($"namespace {name};")
        select file);

    /// <summary>The demo talks to managers of its own.</summary>
    [Fact]
    public void The_configuration_has_one_door() => ProductCode.AssertNone(
        from file in SourceTree.Sources(Root[..^1]).Concat(SourceTree.Sources("src/Mainstay.Operations"))
        where !file.StartsWith(Root + "Commands/Demo/", StringComparison.Ordinal)
        where !file.StartsWith("src/Mainstay.Operations/Local/", StringComparison.Ordinal)
        from word in (string[])["(\"CIB_file\")", "(\"CIB_shadow\")", ".GetCibAsync(", ".ApplyAsync("]
        where SourceTree.Lines(file).Any(line => line.Contains(word, StringComparison.Ordinal))
        select $"{file} has {word}: use CibSource");

    [Theory]
    [InlineData("src/Mainstay.Operations")]
    [InlineData("src/Mainstay.Configuration")]
    public void The_layers_below_the_command_line_do_not_print_or_read_options(string project)
    {
        var files = SourceTree.Sources(project).ToList();

        Assert.NotEmpty(files);
        ProductCode.AssertNone(
            from file in files
            from word in (string[])["Console.", "TextWriter", "OptionReader", "Environment.GetCommandLineArgs"]
            where SourceTree.Lines(file).Any(line => line.Contains(word, StringComparison.Ordinal))
            select $"{file} has {word}: return values and emit reports instead");
    }

    private static (int Floor, string Family) Room(string file)
    {
        var folders = Path.GetDirectoryName(file[Root.Length..])!.Split('/');
        return (Array.IndexOf(s_floors, folders[0]), folders is ["Commands", var family, ..] ? family : "");
    }
}
