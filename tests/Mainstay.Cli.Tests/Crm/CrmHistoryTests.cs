using System.Text;

namespace Mainstay.Cli.Tests.Crm;

/// <summary><c>history</c> on a report of two nodes, which have both recorded the same events.</summary>
public sealed class CrmHistoryTests : IDisposable
{
    private readonly CrmConsole _crm = new();

    public CrmHistoryTests()
    {
        _crm.Do("crm configure", "primitive db Dummy\nprimitive web Dummy\n");
        foreach (var node in (string[])["n1", "n2"])
        {
            var folder = Directory.CreateDirectory(_crm.PathOf($"report/{node}")).FullName;
            File.WriteAllText(Path.Combine(folder, "services.json"), "{}");
            File.Copy(_crm.PathOf("cib.xml"), Path.Combine(folder, "cib.xml"));
            File.WriteAllLines(
                Path.Combine(folder, "steps.jsonl"),
                [
                    Step(node, second: 1, "Transition 7 with 2 actions: start db"),
                    Step(node, second: 2, "db_start_0 on n1: ok"),
                    Step(node, second: 3, "web_start_0 on n2: done"),
                    Step(node, second: 4, "db_start_0 on n1: ok"),
                    "{}",
                ],
                new UTF8Encoding(encoderShouldEmitUTF8Identifier: false));
        }
    }

    public void Dispose() => _crm.Dispose();

    [Fact]
    public void An_event_has_one_line_and_a_repeated_event_has_two()
    {
        Assert.Equal(4, History("events").Length);
        Assert.Equal(["2026-03-01 10:00:01.000 n1,n2  Transition 7 with 2 actions: start db"], History("transitions"));
        Assert.Equal(History("events"), History("transition 7"));
    }

    [Fact]
    public void A_pattern_matches_names_of_resources_and_no_other_words()
    {
        Assert.Equal(3, History("resource db").Length);
        Assert.Equal(History("resource db"), History("resource d*"));
        Assert.Equal(1, _crm.Run($"crm -H {_crm.PathOf("report")} history resource x*"));
    }

    [Fact]
    public void A_transition_is_recognised_by_its_code_in_any_wording()
    {
        const string Coded = """
            {"time":"2026-03-01T11:00:00Z","node":"n1","input":"a message","outputs":["Plan 8"],
            "events":[{"code":"event-transition-begun","arguments":{"id":"8","count":"1"},"text":"Plan 8"}]}
            """;
        File.WriteAllLines(_crm.PathOf("report/n1/steps.jsonl"), [Coded.ReplaceLineEndings(""), "{}"]);
        Assert.Equal(["2026-03-01 11:00:00.000 n1  Plan 8"], History("transition 8"));
    }

    [Fact]
    public void A_session_outlasts_its_source_and_keeps_its_period_and_exclusions()
    {
        _crm.Do($"crm -H {_crm.PathOf("report")} history", "limit 2026-03-01T10:00:03Z\nexclude web\nsession save outage\n");
        Directory.Delete(_crm.PathOf("report"), recursive: true);
        Assert.Equal("outage\n", _crm.Do("crm history session list"));
        Assert.Equal("2026-03-01 10:00:04.000 n1,n2  db_start_0 on n1: ok\n", _crm.Do("crm history", "session load outage\nevents\n"));
        _crm.Do("crm history session delete outage");
        Assert.Equal(1, _crm.Run("crm history session load outage"));
    }

    [Theory]
    [InlineData("-1")]
    [InlineData("pe-input-3.bz2")]
    [InlineData("save 7")]
    public void The_latest_transition_does_not_answer_another_question(string words) =>
        Assert.Equal(1, _crm.Run($"crm -H {_crm.PathOf("report")} history transition {words}"));

    [Fact]
    public void Transitions_are_selected_by_ranges()
    {
        Assert.Single(History("transitions 5:7 v"));
        Assert.Empty(History("transitions 5:6 8"));
    }

    private static string Step(string node, int second, string text) =>
        $$"""{"time":"2026-03-01T10:00:0{{second}}Z","node":"{{node}}","input":"a message","outputs":["{{text}}"]}""";

    private string[] History(string command) =>
        _crm.Do($"crm -H {_crm.PathOf("report")} history {command}").Split('\n', StringSplitOptions.RemoveEmptyEntries);
}
