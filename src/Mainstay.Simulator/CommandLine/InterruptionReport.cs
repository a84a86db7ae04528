using System.Buffers;
using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;
using Mainstay.Simulator.Excusing;
using Mainstay.Simulator.Interruptions;

namespace Mainstay.Simulator.CommandLine;

/// <summary>The counts of an enumeration for each dimension, and its failures in groups.</summary>
internal sealed class InterruptionReport(int selected, List<CaseResult> results, EnumerationSettings settings)
{
    private const int ExamplesMax = 3;

    public List<CaseResult> Failures { get; } = results.FindAll(result => result.Violation is not null);

    public void WriteText(TextWriter output)
    {
        foreach (var (dimension, counts) in CountByDimension())
        {
            output.WriteLine($"{dimension}: {string.Join(", ", counts.Select(count => count.ToString()))}");
        }

        output.WriteLine($"right waits: {string.Join(", ", CountWaits().Select(wait => $"{wait.Key} {wait.Value}").DefaultIfEmpty("0"))}");
        output.WriteLine(CountExcuses());
        foreach (var group in Failures.GroupBy(WithoutTime, StringComparer.Ordinal).OrderBy(group => group.Key, StringComparer.Ordinal))
        {
            output.WriteLine($"FAILED {group.Count()} times: {group.Key}");
            var examples = group.DistinctBy(result => result.Case.Words[^1], StringComparer.Ordinal).Take(ExamplesMax);
            foreach (var example in examples) output.WriteLine($"  {example.Case.Name}");
        }

        var protocol = settings.Protocol is { } number ? $" --protocol={number}" : "";
        var repeat = $"mainstay-sim interruptions --seed={settings.Seed}{protocol} --trace --only=CASE";
        if (Failures.Count > 0) output.WriteLine($"Repeat one with: {repeat}");
        output.WriteLine($"seed {settings.Seed}: {results.Count} runs of {selected} cases, {Failures.Count} with violations");
    }

    public void WriteJson(TextWriter output)
    {
        var buffer = new ArrayBufferWriter<byte>();
        var options = new JsonWriterOptions { Indented = true, Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };
        using (var writer = new Utf8JsonWriter(buffer, options))
        {
            writer.WriteStartObject();
            writer.WriteNumber("seed", settings.Seed);
            writer.WriteNumber("cases", selected);
            writer.WriteNumber("runs", results.Count);
            foreach (var (dimension, counts) in CountByDimension())
            {
                WriteCounts(writer, dimension, counts.Select(count => KeyValuePair.Create(count.Word, count.Runs)));
            }

            WriteCounts(writer, "waits", CountWaits());
            CountExcuses().WriteJson(writer);
            writer.WriteStartObject("violations");
            foreach (var failure in Failures) writer.WriteString(failure.Case.Name, failure.Violation);
            writer.WriteEndObject();
            writer.WriteEndObject();
        }

        output.WriteLine(Encoding.UTF8.GetString(buffer.WrittenSpan));
    }

    private static void WriteCounts(Utf8JsonWriter writer, string name, IEnumerable<KeyValuePair<string, int>> counts)
    {
        writer.WriteStartObject(name);
        foreach (var (word, count) in counts) writer.WriteNumber(word, count);
        writer.WriteEndObject();
    }

    private static string WithoutTime(CaseResult failure)
    {
        var text = failure.Violation!;
        return text[..text.LastIndexOf(" at ", StringComparison.Ordinal)];
    }

    /// <summary>The numbers of moments and the hosts of interruptions are left out. A pair counts for both of its kinds.</summary>
    private static IEnumerable<string> KindsIn(string word) => word.Split('+').Select(part => part.Split('@', '.')[0]);

    private IEnumerable<(string Dimension, List<Tally> Counts)> CountByDimension()
    {
        var named = results.ConvertAll(result => (result.Case.Words, HasFailed: result.Violation is not null));
        foreach (var (index, dimension) in CaseWords.Dimensions.Index())
        {
            var groups = named
                .SelectMany(run => KindsIn(run.Words[index]).Select(word => (Word: word, run.HasFailed)))
                .GroupBy(run => run.Word, StringComparer.Ordinal);
            yield return (dimension, [.. groups.Select(group => new Tally(group.Key, group.Count(), group.Count(run => run.HasFailed)))]);
        }
    }

    private IEnumerable<KeyValuePair<string, int>> CountWaits() =>
        results.Select(result => result.Wait).OfType<RightWait>().Order().CountBy(CaseWords.Of, StringComparer.Ordinal);

    private ExcuseCounts CountExcuses()
    {
        var counts = new ExcuseCounts();
        foreach (var result in results) counts.Add(result.Excused);
        return counts;
    }

    private sealed record Tally(string Word, int Runs, int Failures)
    {
        public override string ToString() => Failures == 0 ? $"{Word} {Runs}" : $"{Word} {Runs} ({Failures} failed)";
    }
}
