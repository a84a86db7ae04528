using System.Text.RegularExpressions;
using Mainstay.Cli.Tests.Pcs;
using Mainstay.Testing;

namespace Mainstay.Cli.Tests.Transcripts;

/// <summary>Our own command lines, with what crmsh answered (README.md in this folder).</summary>
public sealed partial class CrmRecordingTests
{
    private static readonly string s_folder =
        Path.Combine(Repository.Root, "tests", "Mainstay.Cli.Tests", "Transcripts", "Crm");

    public static TheoryData<string> Names { get; } =
        [.. Directory.GetFiles(s_folder, "*.txt").Select(path => Path.GetFileName(path)).Order(StringComparer.Ordinal)];

    [Theory]
    [MemberData(nameof(Names))]
    public void Crm_answers_as_crmsh_did(string name)
    {
        var path = Path.Combine(s_folder, name);
        if (Environment.GetEnvironmentVariable("MAINSTAY_RECORD_CRM_WITH") is { } crmsh)
        {
            File.WriteAllText(path, Transcript.Play(path, call => WithoutNoise(call.RunFrom(crmsh))));
        }

        var actual = Transcript.Play(path, call => call.RunHere(new PcsConsole.TestAgents()));
        var folder = Directory.CreateDirectory(Path.Combine(Repository.Root, "artifacts", "transcripts", "crm"));
        var kept = Path.Combine(folder.FullName, name);
        File.WriteAllText(kept, actual);
        Assert.True(actual == File.ReadAllText(path), $"The answers differ: diff -u -F '^[$>]' {path} {kept}");
    }

    private static (int ExitCode, string Output) WithoutNoise((int ExitCode, string Output) answer) =>
        (answer.ExitCode, VerifierWarning().Replace(Colour().Replace(answer.Output, ""), ""));

    [GeneratedRegex(@"\e\[[0-9;]*m")]
    private static partial Regex Colour();

    [GeneratedRegex(@"^WARNING: \(\w+\) .*\n", RegexOptions.Multiline)]
    private static partial Regex VerifierWarning();
}
