using Mainstay.Testing;

namespace Mainstay.Cli.Tests.Transcripts;

/// <summary>Our own command lines, with what Pacemaker's tools answered (README.md in this folder).</summary>
public sealed class TranscriptTests
{
    private static readonly string s_folder = Environment.GetEnvironmentVariable("MAINSTAY_TRANSCRIPTS")
        ?? Path.Combine(Repository.Root, "tests", "Mainstay.Cli.Tests", "Transcripts", "Recorded");

    public static TheoryData<string> Names { get; } =
        [.. Directory.GetFiles(s_folder, "*.txt").Select(path => Path.GetFileName(path)).Order(StringComparer.Ordinal)];

    [Theory]
    [MemberData(nameof(Names))]
    public void The_tools_answer_as_the_reference_did(string name)
    {
        var path = Path.Combine(s_folder, name);
        if (Environment.GetEnvironmentVariable("MAINSTAY_RECORD_WITH") is { } reference)
        {
            File.WriteAllText(path, Transcript.Play(path, call => call.RunFrom(reference)));
        }

        var actual = Transcript.Play(path, call => call.RunHere());
        var kept = Path.Combine(Directory.CreateDirectory(Path.Combine(Repository.Root, "artifacts", "transcripts")).FullName, name);
        File.WriteAllText(kept, actual);
        Assert.True(actual == File.ReadAllText(path), $"The answers differ: diff -u -F '^[$>]' {path} {kept}");
    }

    /// <summary>Recorded times are printed in the zone of the process, so that is the recording's before any test begins.</summary>
    [System.Runtime.CompilerServices.ModuleInitializer]
    internal static void UseUniversalTime()
    {
        Environment.SetEnvironmentVariable("TZ", "UTC");
        TimeZoneInfo.ClearCachedData();
    }
}
