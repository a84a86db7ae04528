using Mainstay.Cli.Tests.Transcripts;
using Mainstay.Testing;

namespace Mainstay.Cli.Tests.Pcs;

/// <summary>
/// Command lines of pcs on files, with Mainstay's own answers (Transcripts/README.md in this folder).
/// </summary>
public sealed class PcsTranscriptTests
{
    private static readonly string s_folder =
        Path.Combine(Repository.Root, "tests", "Mainstay.Cli.Tests", "Pcs", "Transcripts");

    public static TheoryData<string> Names { get; } =
        [.. Directory.GetFiles(s_folder, "*.txt").Select(path => Path.GetFileName(path)).Order(StringComparer.Ordinal)];

    [Theory]
    [MemberData(nameof(Names))]
    public void Pcs_answers_as_recorded(string name)
    {
        var path = Path.Combine(s_folder, name);

        var actual = Transcript.Play(path, call => call.RunWithErrors(new PcsConsole.TestAgents()));

        var kept = Path.Combine(
            Directory.CreateDirectory(Path.Combine(Repository.Root, "artifacts", "transcripts", "pcs")).FullName, name);
        File.WriteAllText(kept, actual);
        Assert.True(actual == File.ReadAllText(path), $"The answers differ: diff -u -F '^[$>]' {path} {kept}");
    }
}
