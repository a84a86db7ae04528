using System.Text.RegularExpressions;
using Mainstay.Cli.Tests.Crm;
using Mainstay.Testing;

namespace Mainstay.Cli.Tests.Declarations;

/// <summary>Every example runs on a file or in the lab, or stands in a list of exceptions under its reason.</summary>
public sealed class ExampleCoverageTests
{
    private const string LabScript = "tests/Mainstay.Lab.Tests/Hosts/Scripts/examples.part";
    private const string Exceptions = "tests/Mainstay.Cli.Tests/Declarations/examples-not-run.txt";

    [Fact]
    public void A_test_runs_every_example_that_is_not_a_listed_exception()
    {
        var onFiles = ExampleTests.OnCibFile.Concat(ExampleTests.OnRingFile).Select(command => command.Name).ToHashSet();
        var forHosts =
            from command in Declared.All
            where !onFiles.Contains(command.Name)
            from example in command.Examples
            select command.Prefix("mainstay") + example.Line;
        var script = string.Join('\n', Lines(LabScript));
        var notRun = forHosts.Concat(CrmDeclarationTests.ExamplesForHosts).Where(line => !IsTyped(line, script)).ToList();
        var exceptions = Lines(Exceptions).ToList();

        Declared.AssertNone(notRun.Except(exceptions).Select(line => $"Add to {LabScript}: {line}"));
        Declared.AssertNone(exceptions.Except(notRun).Select(line => $"Remove from {Exceptions}: {line}"));
    }

    // The example has to be a whole command of the script, not the beginning of a longer one.
    private static bool IsTyped(string example, string script) =>
        Regex.IsMatch(script, $@"(^|[:;|] |=\S+ | do |-qec ') *{Regex.Escape(example)}($|[;']| [|&<>])", RegexOptions.Multiline);

    private static IEnumerable<string> Lines(string file) =>
        File.ReadLines(Path.Combine(Repository.Root, file)).Where(line => line is [not '#', ..]);
}
