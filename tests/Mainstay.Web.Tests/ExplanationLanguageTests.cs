using System.Text.RegularExpressions;
using Mainstay.Cli.Api;
using Mainstay.Cli.Tools;
using Mainstay.Operations.Changes;
using Mainstay.Operations.Explain;
using Mainstay.Operations.Local;
using Mainstay.Operations.Sessions;
using Mainstay.Scheduler;
using Mainstay.Testing;

namespace Mainstay.Web.Tests;

/// <summary>Explanations consist of messages with codes. English in a plain value would never be translated.</summary>
public sealed class ExplanationLanguageTests
{
    // These arguments hold an agent's own words, a command line and a list of names.
    private static readonly string[] s_freeTexts = ["exitReason", "command", "nodes"];

    [Fact]
    [Suite(Suite.Recorded)]
    public void No_english_is_left_in_the_explanations_of_the_schedulers_cases()
    {
        var files = Directory.GetFiles(Repository.SharedPath("cases", "scheduler", "xml"))
            .Where(file => new FileInfo(file).Length < 40_000);
        var messages = files.AsParallel().SelectMany(Explanations).Distinct().ToList();
        Assert.InRange(messages.Count, 5000, int.MaxValue);
        Assert.Empty(messages.SelectMany(English).Distinct());
    }

    [Fact]
    public async Task The_api_sends_each_sentence_as_text_and_as_message()
    {
        using var cluster = new FileCluster();
        var why = await cluster.Client.GetAsync<WhyView>("/resources/a/why");
        Assert.Equal(["a runs on n2 and stays there."], why.Summary);
        Assert.Equal(["a 在 n2 上运行，并将留在该节点。"], why.SummaryDetail.Select(MessageTranslator.Chinese.Translate));
        Assert.NotEmpty(why.Why);
        Assert.Equal(why.Why, why.WhyDetail.Select(sentence => sentence.Text));
        Assert.Equal(why.Changes, why.ChangesDetail.Select(sentence => sentence.Text));
        Assert.Contains(
            "位置约束 home",
            why.Scores.SelectMany(score => score.Parts)
                .Select(part => MessageTranslator.Chinese.Translate(part.Detail!)));

        var loss = await cluster.Client.GetAsync<ChangePreview>("/nodes/n2/what-if");
        var fencing = Assert.Single(loss.Moves, move => move.Action == "fence");
        Assert.Equal(["peer is no longer part of the cluster"], fencing.Why);
        Assert.Equal(["节点已不在集群中"], fencing.WhyDetail.Select(MessageTranslator.Chinese.Translate));
    }

    private static IEnumerable<string> English(Message message)
    {
        if (message.Code == Message.VerbatimCode) return HasWords(message.Text) ? [message.Text] : [];
        var values = message.Arguments
            .Where(argument => argument.Message is null && !s_freeTexts.Contains(argument.Name))
            .Select(argument => argument.Value);
        var nested = message.Arguments.Select(argument => argument.Message).OfType<Message>();
        return values.Where(HasWords).Concat(nested.SelectMany(English));
    }

    // Names and numbers have no blank next to a letter. The kind of a reason is shown only if the reason has no text.
    private static bool HasWords(string text) =>
        Regex.IsMatch(text, "[A-Za-z] | [a-z]")
            || text is nameof(ReasonKind.Unattributed) or nameof(ReasonKind.Connection);

    private static List<Message> Explanations(string file)
    {
        var context = new ToolContext(
            "mainstay", TextWriter.Null, TextWriter.Null, TextReader.Null,
                name => name == "CIB_file" ? file : null, TerminalFacts.Plain)
        {
            Clock = RecordingTime.Clock,
        };
        try
        {
            var input = PlanningInput.Load(context, file, null);
            var cluster = new PlannedCluster(input.Document, input.Options, showsLines: false);
            return
            [
                .. Answers(cluster).SelectMany(MessagesOf),
                .. cluster.State.Nodes.Take(1).SelectMany(node => LossOf(context, node.Name)),
                .. cluster.Plan.PlannedChanges.Resources.Select(change => change.Cause).OfType<Message>(),
            ];
        }
        catch (CommandFailure)
        {
            // Some cases are not valid, on purpose.
            return [];
        }
    }

    private static IEnumerable<Answer> Answers(PlannedCluster cluster)
    {
        var nodes = cluster.State.Nodes.Take(3).ToList();
        foreach (var node in nodes) yield return new NodeAnswers(cluster).Explain(node, triesChanges: true);
        foreach (var (index, resource) in cluster.ResourceNames.Take(12).Index())
        {
            var triesChanges = index < 3;
            yield return Operations.Explain.Explanations.Resource(cluster, resource, onNode: null, triesChanges);
            yield return Operations.Explain.Explanations.Resource(
                cluster, resource, nodes.ElementAtOrDefault(index % 3)?.Name, triesChanges);
        }

        foreach (var action in cluster.Explanation.Actions().Where(action => !action.Key.Contains(' ')).Take(3))
        {
            yield return new ActionAnswers(cluster).Explain(action.Key);
        }
    }

    private static IEnumerable<Message> MessagesOf(Answer answer)
    {
        var nodes = answer.Scores.SelectMany(table => table.Nodes).ToList();
        return
        [
            .. answer.SummaryDetail,
            .. answer.WhyDetail,
            .. answer.ChangesDetail,
            .. nodes.Select(node => node.Unavailable).OfType<Message>(),
            .. nodes.SelectMany(node => node.Contributions).SelectMany(part => new[] { part.Change, part.Reason.Text }),
        ];
    }

    private static IEnumerable<Message> LossOf(ToolContext context, string node)
    {
        var session = new ApiSession(context, new ChangeCommands(Cli.ToolRegistry.Toolbox), user: null, ApiScopes.All);
        var preview = ChangePrediction.Make(session, new ChangeRequest { Assumptions = [new("node-fails", node)] });
        return
        [
            .. preview.Moves.SelectMany(move => move.WhyDetail),
            .. preview.Reports.Select(report => report.Detail ?? Message.Verbatim(report.Message)),
        ];
    }
}
