using Mainstay.Scheduler;

namespace Mainstay.Operations.Explain;

/// <summary>Answers about actions: why one is done, or is not.</summary>
public sealed class ActionAnswers(PlannedCluster cluster)
{
    private const int FoundMax = 10;
    private const int InputsMax = 12;

    private readonly ReasonText _text = cluster.Text;

    /// <summary>Explains the actions that a key (<c>web_stop_0</c>) or a phrase (<c>stop web on n1</c>) means.</summary>
    public Answer Explain(string question)
    {
        var all = cluster.Explanation.AllActions();
        var found = Find(all, question);
        if (found.Count == 0)
        {
            var hint = Suggestion.For(question, all.Select(a => a.Key));
            var unknown = Message.Of(
                "explain-action-not-found",
                $"no action is known as '{question:action}'{hint:hint}: the scheduler has neither planned nor considered such an action");
            throw new CommandFailure(new Report(ReportSeverity.Error, unknown), NativeExit.NoSuchObject);
        }

        var answer = new Answer { Subject = "action", Name = found[0].Key };
        foreach (var action in found.Take(FoundMax)) Explain(action, all, answer);
        if (found.Count > FoundMax)
        {
            answer.SummaryDetail.Add(Message.Of(
                "why-more-actions", $"... and {found.Count - FoundMax:count} more: name the node."));
        }

        return answer;
    }

    private static List<ActionExplanation> Find(IReadOnlyList<ActionExplanation> all, string question)
    {
        var words = question.Split(' ', StringSplitOptions.RemoveEmptyEntries);
        string? node = words is [.., "on", var last] && words.Length >= 3 ? last : null;
        if (node is not null) words = words[..^2];
        bool OnNode(ActionExplanation a) => node is null || string.Equals(a.Node?.Name, node, StringComparison.OrdinalIgnoreCase);
        IEnumerable<ActionExplanation> found = words switch
        {
            [var key] => all.Where(a => a.Key == key && OnNode(a)),
            ["fence", var name] =>
                all.Where(a => a.Task == "stonith" && !a.Key.EndsWith("-on", StringComparison.Ordinal) && Named(a.Node, name)),
            ["unfence", var name] =>
                all.Where(a => a.Task == "stonith" && a.Key.EndsWith("-on", StringComparison.Ordinal) && Named(a.Node, name)),
            ["shutdown", var name] => all.Where(a => a.Task == "do_shutdown" && Named(a.Node, name)),
            [var task, var resource] => all.Where(a => a.Task == Task(task) && a.Resource is { } r
                && (r.Id == resource || Alternative.PlainName(r.Id) == resource) && OnNode(a) && (task != "probe" || a.IntervalMs == 0)),
            _ => [],
        };
        var list = found.ToList();
        var relevant = list.FindAll(a => a.IsInGraph || a.IsRequired);
        return relevant.Count > 0 ? relevant : list;
    }

    private static bool Named(ClusterNode? node, string name) => string.Equals(node?.Name, name, StringComparison.OrdinalIgnoreCase);

    private static string Task(string word) => word switch
    {
        "probe" => "monitor",
        "migrate" => "migrate_to",
        "reload" => "reload-agent",
        _ => word,
    };

    private void Explain(ActionExplanation action, IReadOnlyList<ActionExplanation> all, Answer answer)
    {
        answer.SummaryDetail.Add(Summary(action));
        foreach (var reason in action.Reasons) Add(answer, cluster.Sentence(reason), reason);
        foreach (var reason in action.Obstacles)
        {
            var sentence = action.IsInGraph
                ? cluster.Sentence(reason)
                : Message.Of("why-action-impossible", $"It cannot be done: {_text.Fact(reason):reason}.");
            Add(answer, sentence, reason);
        }

        if (action is { IsInGraph: false, IsRequired: false }) AddUnneeded(action, answer);
        if (!action.IsInGraph || action.Inputs.Count == 0) return;
        var inputs = all.Where(input => action.Inputs.Contains(input.Id)).ToList();
        var shown = Message.Join(ListStyle.Commas, inputs.Take(InputsMax).Select(Name));
        if (inputs.Count > InputsMax) shown = PrimitiveAnswers.AndMore(shown, inputs.Count - InputsMax);
        answer.WhyDetail.Add(Message.Of("why-action-inputs", $"It waits for: {shown:actions}."));
    }

    private static Message Name(ActionExplanation action) => action.Node is { } node
        ? Message.Of("why-action-on-node", $"{action.Key:action} on {node:node}")
        : Message.Verbatim(action.Key);

    private static Message Summary(ActionExplanation action) => action switch
    {
        { IsInGraph: true, IsPseudo: true } => Message.Of(
            "why-action-pseudo",
            $"{Name(action):action} is part of the transition (a pseudo-action: it only orders other actions)."),
        { IsInGraph: true } =>
            Message.Of("why-action-executed", $"{Name(action):action} is part of the transition (executed)."),
        { IsRequired: true } =>
            Message.Of("why-action-blocked", $"{Name(action):action} would be needed, but cannot be done."),
        { IsRunnable: true } => Message.Of("why-action-unneeded", $"{Name(action):action} is not needed."),
        _ => Message.Of("why-action-unneeded-blocked", $"{Name(action):action} is not needed, and could not be done."),
    };

    private static void AddUnneeded(ActionExplanation action, Answer answer)
    {
        if (action.Resource is not { Variant: ResourceVariant.Primitive } resource) return;
        if (Plan.WillRunOn(resource) is { } node) answer.WhyDetail.Add(PrimitiveAnswers.Runs(resource, node));
    }

    private void Add(Answer answer, Message sentence, Reason reason)
    {
        if (answer.AddWhyOnce(sentence)) answer.Reasons.Add(_text.Structured(reason));
    }
}
