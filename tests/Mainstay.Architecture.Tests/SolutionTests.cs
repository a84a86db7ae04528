using System.Text.RegularExpressions;
using System.Xml.Linq;
using Mainstay.Testing;

namespace Mainstay.Architecture.Tests;

public sealed class SolutionTests
{
    private const int ScreenLines = 25;

    /// <summary>A linked file is a dependency that the list of allowed references does not show.</summary>
    [Fact]
    public void No_project_compiles_the_files_of_another() => Assert.Empty(
        from file in SourceTree.Files
        where Path.GetExtension(file) is ".csproj" or ".proj" or ".props" or ".targets"
        from include in Load(file).Descendants("Compile").Attributes("Include")
        from source in include.Value.Split(';')
        where !source.StartsWith("$(IntermediateOutputPath)", StringComparison.Ordinal)
        select $"{file}: {source}");

    [Fact]
    public void No_source_is_a_symbolic_link() => Assert.DoesNotContain(
        SourceTree.Sources("src", "tests", "bench", "eng", "samples"),
        file => new FileInfo(Path.Combine(Repository.Root, file)).LinkTarget is not null);

    [Fact]
    public void Every_project_is_in_one_solution()
    {
        var listed = Load("Mainstay.slnx").Descendants("Project").Concat(Load("eng/Extras.slnx").Descendants("Project"));
        var present = SourceTree.Files.Where(file => Path.GetExtension(file) == ".csproj");

        Assert.Equal(present.Select(Path.GetFileNameWithoutExtension).Order(), listed.Select(NameOf).Order());
    }

    [Fact]
    public void The_first_screen_of_the_architecture_shows_the_groups_of_the_solution()
    {
        var documented =
            from line in SourceTree.Lines("docs/internals/architecture.md").Take(ScreenLines)
            where line.StartsWith('|')
            let cells = line.Split('|', StringSplitOptions.TrimEntries)
            from project in Regex.Matches(cells[3], "`[^`]+`")
            select $"/{cells[1]}/ Mainstay.{project.Value.Trim('`')}";
        var grouped =
            from project in Load("Mainstay.slnx").Descendants("Project")
            where project.Attribute("Path")!.Value.StartsWith("src/", StringComparison.Ordinal)
            select $"{project.Parent!.Attribute("Name")?.Value} {NameOf(project)}";

        Assert.Equal(grouped.Order(), documented.Order());
    }

    [Fact]
    public void A_published_library_depends_only_on_published_ones()
    {
        var published = SourceTree.PublishedLibraries();
        var needed =
            from library in published
            from reference in Load($"src/{library}/{library}.csproj").Descendants("ProjectReference").Attributes("Include")
            select Path.GetFileNameWithoutExtension(reference.Value);

        Assert.NotEmpty(published);
        Assert.Empty(needed.Except(published));
    }

    private static string NameOf(XElement project) => Path.GetFileNameWithoutExtension(project.Attribute("Path")!.Value);

    private static XDocument Load(string file) => XDocument.Load(Path.Combine(Repository.Root, file));
}
