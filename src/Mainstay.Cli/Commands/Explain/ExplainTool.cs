using Mainstay.Operations.Explain;

namespace Mainstay.Cli.Commands.Explain;

/// <summary><c>mainstay explain</c>: why is it there, why is it not running, what would have to change?</summary>
internal sealed class ExplainTool : ITool
{
    private const string Usage = """
        Usage: mainstay explain RESOURCE [on NODE] [OPTIONS]
               mainstay explain action ACTION [OPTIONS]
               mainstay explain node NODE [OPTIONS]

        Says in a few sentences, with numbers, why the cluster does what it does:

          mainstay explain web                 why web runs where it runs, or does not run
          mainstay explain web on node2        why (not) there, and what would have to change
          mainstay explain node node2          why a node is fenced, or runs nothing
          mainstay explain action "stop web on node1"
          mainstay explain action web_stop_0   why an action is done, or not

          -f, --file FILE           a CIB file instead of the running cluster (so does CIB_file)
          -t, --set-datetime DATE   take DATE as the present time
              --no-suggestions, --no-changes
                                    do not work out what would have to change (faster on large clusters)
              --output-format text|json

        Exit status: 0 answered, 4 this host may not read enough, 64 wrong arguments, 65 not well-formed, 66 no such file,
        78 the configuration is not valid, 102 the cluster does not answer, 105 no such resource, node or action.

        """;

    /// <inheritdoc/>
    public int Run(ToolContext context, IReadOnlyList<string> args)
    {
        if (ExplainOptions.Parse(args, out var problem) is not { } options)
        {
            context.Emit(new Report(ReportSeverity.Error, problem!, ReportCategory.Usage));
            context.Error.Write(Usage);
            return NativeExit.Usage;
        }

        if (options.Help)
        {
            context.Out.Write(Usage);
            return NativeExit.Ok;
        }

        try
        {
            context.DeferCollections();
            var answer = Explanations.Ask(context, options.Request);
            context.Out.Write(options.IsJson ? AnswerJson.Print(answer) : AnswerText.Print(answer));
            return NativeExit.Ok;
        }
        catch (CommandFailure failure)
        {
            foreach (var report in failure.Reports) context.Emit(report);
            return failure.ExitCode;
        }
    }
}
