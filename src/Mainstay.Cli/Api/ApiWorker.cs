using Mainstay.Api;
using Mainstay.Cli.Commands.Pcs;
using Mainstay.Cli.Commands.Pcs.Metrics;
using Mainstay.Hosts;
using Mainstay.Hosts.Trust;
using Mainstay.Operations.Api;
using Mainstay.Operations.Guided;
using Mainstay.Operations.History;
using Mainstay.Operations.Local;
using Mainstay.Operations.Sessions;

namespace Mainstay.Cli.Api;

/// <summary>
/// <c>mainstay api serve</c>: reads requests of the node agent, and prints each answer as a word and JSON. So the
/// daemon that listens on the network holds neither the scheduler nor the configuration.
/// </summary>
internal sealed class ApiWorker(TextWriter output) : IAnswerSink
{
    // A command may report from several threads, and their lines must not mix.
    private readonly Lock _gate = new();
    private AnswerMask? _mask;
    private bool _hasTaskBegun;

    /// <summary>Reads the orders and prints the answers. Each order has a new session, and reads the cluster again.</summary>
    public static int Run(ToolContext context, Toolbox toolbox)
    {
        context = context.With(context.Environment, new RecordedEvents());
        var line = context.In.ReadLine() ?? "";
        while (true)
        {
            var worker = new ApiWorker(context.Out);
            try
            {
                var order = ContractJson.Read<WorkOrder>(line);
                worker.Serve(context, toolbox, order);
                if (!order.KeepsWorker) return 0;
            }
            catch (Exception error) when (error is ApiException or CommandFailure or HostException)
            {
                worker.WriteLine("problem", ToolReports.Of(error).Problem);
                return 1;
            }

            // Nothing survives a collection between two orders. It is therefore cheap, and the nursery stays small.
            GC.Collect(generation: 1);
            if (context.In.ReadLine() is not { } next) return 0;
            context.Out.Write($"{WorkOrder.Accepted} true\n");
            line = next;
        }
    }

    /// <inheritdoc/>
    public void SendResult<T>(T value) => WriteLine("result", value);

    /// <inheritdoc/>
    public void SendTask(TaskView task, bool onlyReads)
    {
        _hasTaskBegun = true;
        WriteLine(onlyReads ? WorkOrder.Reading : "task", task);
    }

    /// <inheritdoc/>
    public void SendState(ClusterView state) => WriteLine("state", state);

    /// <inheritdoc/>
    public void SendEvent(EventView item) => WriteLine("event", item);

    /// <inheritdoc/>
    public void SendAftermath(ApiReport report) => WriteLine(WorkOrder.Aftermath, report);

    // The metrics name a source that has failed, so its warning would only fill the node agent's log.
    private static string ReadMetrics(ToolContext context)
    {
        using var text = new StringWriter();
        var quiet = context.WithName("mainstay", text).WithoutCancellation().ReportingTo([]);
        using var session = new PcsSession(quiet, new PcsOptions(words: [], options: []));
        new Scrape(session).Run();
        return text.ToString();
    }

    private void Serve(ToolContext context, Toolbox toolbox, WorkOrder order)
    {
        if (order.Operation == WorkOrder.Metrics)
        {
            SendResult(ReadMetrics(context));
            return;
        }

        var author = new ChangeAuthor(RevisionView.ApiClientPrefix + (order.Caller ?? order.User))
        {
            DefaultUser = HostPermissions.Superuser,
        };
        var authored = context.With(name => name == StopNote.CallerVariable ? order.Caller : context.Environment(name), author);
        if (order is { Operation: "start", Change.Interactive: true })
        {
            authored = authored.With(authored.Environment, new TaskDialogue(question => Ask(question, context.In)));
        }

        var commands = new ChangeCommands(toolbox, order.WantsProgress ? SendProgress : null);
        var session = new ApiSession(authored, commands, order.User, order.Scopes);
        _mask = new AnswerMask(session, order);
        new OrderHandler(session, order, context, this).Serve();
    }

    // If the node agent is gone, the command ends as after a cancellation.
    private string? Ask(TaskQuestion question, TextReader input)
    {
        try
        {
            WriteLine(WorkOrder.Question, question);
            return input.ReadLine() is { } line ? ContractJson.Read<TaskAnswer>(line).Value : null;
        }
        catch (IOException)
        {
            return null;
        }
    }

    private void SendProgress(TaskView news)
    {
        // Until then, the request can still be refused.
        if (!_hasTaskBegun) return;
        try
        {
            WriteLine(WorkOrder.Progress, news);
        }
        catch (IOException)
        {
            // The node agent is gone. The command still has to complete its work.
        }
    }

    // The refusal of an unreadable order has no mask, and the metrics hide their secrets themselves.
    private void WriteLine<T>(string word, T value)
    {
        lock (_gate) output.Write($"{word} {_mask?.Write(value) ?? ContractJson.Write(value)}\n");
    }
}
