using System.Xml.Linq;
using Mainstay.Cli.Tests.Transcripts;
using Mainstay.Testing;

namespace Mainstay.Cli.Tests.Plans;

/// <summary>Our own small clusters, with what Pacemaker planned for them (README.md in this folder).</summary>
public sealed class RecordedPlanTests : IDisposable
{
    private static readonly string s_folder = Path.Combine(Repository.Root, "tests", "Mainstay.Cli.Tests", "Plans", "Recorded");

    private readonly string _work = Directory.CreateTempSubdirectory("mainstay-plan-").FullName;

    public static TheoryData<string, string> Cases() =>
    [
        .. from path in Directory.GetFiles(s_folder).Order(StringComparer.Ordinal)
           from lines in Read(path)
           select (Path.GetFileName(path), lines[0][2..]),
    ];

    [Theory]
    [MemberData(nameof(Cases))]
    public void The_plan_is_that_of_the_reference(string file, string name)
    {
        var path = Path.Combine(s_folder, file);
        var cases = Read(path);
        var lines = cases.Single(lines => lines[0][2..] == name);
        var cib = ClusterSketch.ToCib(lines.Skip(1).Where(line => !IsAnswer(line)));
        if (Environment.GetEnvironmentVariable("MAINSTAY_RECORD_WITH") is { } reference)
        {
            lines.RemoveAll(IsAnswer);
            lines.AddRange(Plan(cib, call => call.RunFrom(reference)));
            File.WriteAllText(path, string.Join("\n\n", cases.Select(one => string.Join('\n', one))) + "\n");
        }

        Assert.Equal(string.Join('\n', lines.Where(IsAnswer)), string.Join('\n', Plan(cib, call => call.RunHere())));
    }

    public void Dispose() => Directory.Delete(_work, recursive: true);

    private static bool IsAnswer(string line) => line.StartsWith('|');

    private static List<List<string>> Read(string path) => [.. File.ReadAllText(path).Trim().Split("\n\n").Select(one => one.Split('\n').ToList())];

    private IEnumerable<string> Plan(XElement cib, Func<ToolCall, (int ExitCode, string Output)> run)
    {
        var (input, graph) = (Path.Combine(_work, "cib.xml"), Path.Combine(_work, "graph.xml"));
        File.WriteAllText(input, cib.ToString());
        File.Delete(graph);
        var (exitCode, output) = run(new ToolCall(
            $"crm_simulate -x '{input}' -R -G '{graph}'", new(StringComparer.Ordinal) { ["CIB_shadow_dir"] = _work, ["TZ"] = "UTC" }));
        Assert.Equal(0, exitCode);
        var summary = output.Split('\n').SkipWhile(line => line != "Transition Summary:").Skip(1).TakeWhile(line => line.Length > 0)
            .Select(line => string.Join(' ', line.Split(' ', StringSplitOptions.RemoveEmptyEntries).Skip(1)));
        var actions = XElement.Load(graph).Elements("synapse")
            .Select(synapse => $"{Names(synapse.Elements("action_set"))} < {Names(synapse.Descendants("trigger"))}".TrimEnd(' ', '<'));
        return summary.Concat(actions.Order(StringComparer.Ordinal)).DefaultIfEmpty("nothing").Select(line => $"| {line}");
    }

    private static string Names(IEnumerable<XElement> holders) => string.Join(' ', holders.Elements()
        .Select(action => (action.Attribute("operation")?.Value == "cancel" ? "cancel:" : "")
            + $"{action.Attribute("operation_key")?.Value}@{action.Attribute("on_node")?.Value}".TrimEnd('@'))
        .Order(StringComparer.Ordinal));
}
