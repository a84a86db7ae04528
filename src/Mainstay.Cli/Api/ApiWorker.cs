using Mainstay.Api;
using Mainstay.Hosts;
using Mainstay.Hosts.Trust;
using Mainstay.Operations.Api;
using Mainstay.Operations.Local;
using Mainstay.Operations.Sessions;

namespace Mainstay.Cli.Api;

/// <summary>
/// <c>mainstay api serve</c>: reads one request of the node agent, and prints each answer as a word and JSON. So the
/// daemon that listens on the network holds neither the scheduler nor the configuration.
/// </summary>
internal sealed class ApiWorker(TextWriter output) : IAnswerSink
{
    // A command may report from several threads, and their lines must not mix.
    private readonly Lock _gate = new();
    private AnswerMask? _mask;
    private bool _hasTaskBegun;

    /// <summary>Reads the order and prints the answers.</summary>
    public static int Run(ToolContext context, Toolbox toolbox)
    {
        var worker = new ApiWorker(context.Out);
        try
        {
            var order = ContractJson.Read<WorkOrder>(context.In.ReadLine() ?? "");
            var author = new ChangeAuthor(RevisionView.ApiClientPrefix + (order.Caller ?? order.User))
            {
                DefaultUser = HostPermissions.Superuser,
            };
            var authored = context.With(name => name == StopNote.CallerVariable ? order.Caller : context.Environment(name), author);
            var commands = new ChangeCommands(toolbox, order.WantsProgress ? worker.SendProgress : null);
            var session = new ApiSession(authored, commands, order.User, order.Scopes);
            worker._mask = new AnswerMask(session, order);
            new OrderHandler(session, order, context, worker).Serve();
            return 0;
        }
        catch (Exception error) when (error is ApiException or CommandFailure or HostException)
        {
            worker.WriteLine("problem", ToolReports.Of(error).Problem);
            return 1;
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

    // Only the refusal of an unreadable order has no mask.
    private void WriteLine<T>(string word, T value)
    {
        lock (_gate) output.Write($"{word} {_mask?.Write(value) ?? ContractJson.Write(value)}\n");
    }
}
