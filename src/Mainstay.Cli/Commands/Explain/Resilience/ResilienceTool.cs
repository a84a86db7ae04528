using Mainstay.Cli.Text.Resilience;
using Mainstay.Operations.Explain.Resilience;

namespace Mainstay.Cli.Commands.Explain.Resilience;

/// <summary><c>mainstay check resilience</c>: which services would the loss of a node stop?</summary>
internal sealed class ResilienceTool : ITool
{
    private const string Usage = """
        Usage: mainstay check resilience [OPTIONS]

        Simulates the loss of each cluster, remote and guest node, with its fencing and recovery. The report names the
        services that would stay down, and the reasons.

          -f, --file FILE           a CIB file instead of the running cluster
              --pairs               every pair of nodes too
              --lose NODE[,NODE...] only this loss; may be given several times
              --quorum majority|kept|lost
                                    whether the nodes that are left keep quorum: by the votes that the running
                                    cluster has now (for a file: by majority of the nodes, and of two nodes one
                                    is enough), always, or never
              --full                also show the details of harmless losses
              --output-format text|json

        Exit status: 0 every service survives every loss, 1 some do not, a node or fence device is overtaxed, or the
        outcome is unknown,
        64 wrong arguments, 65 not well-formed or no node is online, 66 no such file, 78 the configuration is not valid,
        102 the cluster does not answer.

        """;

    /// <inheritdoc/>
    public int Run(ToolContext context, IReadOnlyList<string> args)
    {
        if (args is ["--help" or "-h"])
        {
            context.Out.Write(Usage);
            return 0;
        }

        if (args is not ["resilience", ..])
        {
            return Refuse(context, Message.Of("check-subject-missing", "say what to check: mainstay check resilience"));
        }

        if (ResilienceOptions.Parse([.. args.Skip(1)], out var problem) is not { } options)
        {
            return Refuse(context, problem!);
        }

        if (options.Help)
        {
            context.Out.Write(Usage);
            return 0;
        }

        try
        {
            return Check(context, options);
        }
        catch (CommandFailure failure)
        {
            foreach (var report in failure.Reports) context.Emit(report);
            return failure.ExitCode;
        }
    }

    private static int Refuse(ToolContext context, Message problem)
    {
        context.Emit(new Report(ReportSeverity.Error, problem, ReportCategory.Usage));
        context.Error.Write(Usage);
        return NativeExit.Usage;
    }

    private static int Check(ToolContext context, ResilienceOptions options)
    {
        var report = ClusterResilience.Check(context, options.Request);
        context.Out.Write(options.IsJson ? ResilienceJson.Print(report) : ResilienceText.Print(report, options.Full));
        return report.IsSafe ? NativeExit.Ok : NativeExit.Error;
    }
}
