using Mainstay.Cib;
using Mainstay.Cli.Text.Native;
using Mainstay.Operations.Local;
using Mainstay.Operations.Resources;

namespace Mainstay.Cli.Commands.Native.Resources;

/// <summary>Turns the options of a <c>crm_resource</c> command into an operation, and prints its result.</summary>
internal sealed class ResourceCommand(GivenOptions options, NativeOutput output)
{
    private bool IsForced => options.Has("force");

    /// <summary>Runs a command that changes the cluster or waits for it; any other is a query.</summary>
    /// <exception cref="CommandFailure">The command has failed.</exception>
    public void Run(GivenOption command)
    {
        switch (command.Name)
        {
            case "cleanup" or "refresh":
                CleanUp(isRefresh: command.Name == "refresh");
                break;
            case "wait":
                ClusterSettling.Wait(output.Context, Timeout() ?? ClusterSettling.DefaultTimeout);
                break;
            case "move" or "ban":
                Move(isBan: command.Name == "ban");
                break;
            case "clear":
                Clear();
                break;
            case "set-parameter":
                ParameterCommands.Set(options.Has("recursive") ? Select() : SelectAlone(), options, output, command.Value);
                break;
            case "delete-parameter":
                ParameterCommands.Delete(SelectAlone(), options, command.Value);
                break;
            case "delete":
                Delete();
                break;
            case "restart":
                ResourceRestart.Run(Select(), Timeout() ?? ClusterSettling.DefaultTimeout);
                break;
            case "fail":
                SimulatedFailure.Record(Select());
                break;
            case "validate" or "force-check" or "force-start" or "force-stop" or "force-promote" or "force-demote":
                AgentActionCommand.Run(options, output, command, Timeout());
                break;
            default:
                Query(command);
                break;
        }
    }

    private void Query(GivenOption command)
    {
        switch (command.Name)
        {
            case "get-parameter":
                ParameterCommands.Get(SelectAlone(), options, output, command.Value);
                break;
            case "locate":
                QueryCommands.Locate(SelectAlone(), output, options.Has("quiet"));
                break;
            case "query-xml" or "query-xml-raw":
                QueryCommands.PrintXml(Select(), output, isRaw: command.Name == "query-xml-raw");
                break;
            case "constraints" or "stack":
                var isRecursive = command.Name == "stack" || options.Has("recursive");
                ResourceConstraintText.Print(output, Select(), isRecursive, IsForced);
                break;
            case "list-raw":
                QueryCommands.ListPrimitives(SelectOptional().State, output);
                break;
            case "list-operations" or "list-all-operations":
                OperationHistoryText.Print(output, SelectOptional(), options.Has("list-all-operations"));
                break;
            case "why":
                WhyCommand.Run(SelectOptional(), output);
                break;
            case "digests":
                DigestListing.Run(Select(), output, options.Rest);
                break;
            case "list" or null:
                ResourceListText.Print(output, SelectOptional().Snapshot);
                break;
            default:
                throw new InvalidOperationException($"--{command.Name} is a command without code");
        }
    }

    private void CleanUp(bool isRefresh)
    {
        var scope = new CleanupScope
        {
            Resource = options["resource"],
            Node = options["node"],
            Operation = options["operation"],
            IntervalMs = options.Has("operation") ? FailureInterval.Parse(options["interval"]) : null,
            IsRefresh = isRefresh,
        };
        CleanupText.Print(output, ResourceCleanup.Run(output.Context, scope, IsForced));
    }

    private void Move(bool isBan)
    {
        var move = new MoveOptions
        {
            IsBan = isBan,
            IsPromoted = options.Has("promoted"),
            Lifetime = options["lifetime"],
            IsForced = IsForced,
        };
        if (options.Has("quiet")) ResourceMoves.Move(Select(), move);
        else ResourceMoves.Move(Select(), move, created => MoveText.Print(output, created));
    }

    private void Clear()
    {
        var expiredOnly = options.Has("expired");
        var selection = expiredOnly ? SelectOptional() : Select();
        foreach (var id in ResourceMoves.Clear(selection, expiredOnly)) output.Line($"Removing constraint: {id}");
    }

    private void Delete()
    {
        if (options["resource-type"] is not { } type || !CibElements.IsName(type))
        {
            throw ExplainedFailure.Of(
                NativeExit.Usage,
                Report.Error("native-resource-type-missing", "You need to specify a resource type with -t"),
                Message.Of("native-resource-types", "primitive, group or clone"));
        }

        var id = ResourceSelection.RequireId(options["resource"]);
        CibEditor.Open(output.Context).Delete("resources", type, id);
    }

    private ResourceSelection Select() => ResourceSelection.Open(output.Context, options["resource"], options["node"]);

    private ResourceSelection SelectAlone() => ResourceSelection.OpenAlone(output.Context, options["resource"], options["node"]);

    private ResourceSelection SelectOptional() =>
        ResourceSelection.OpenOptional(output.Context, options["resource"], options["node"]);

    private TimeSpan? Timeout()
    {
        if (options["timeout"] is not { } text) return null;
        if (Interval.TryParse(text, out var milliseconds)) return TimeSpan.FromMilliseconds(milliseconds);
        throw CommandFailure.Of(
            "native-timeout-invalid", $"'{text:value}' is not a valid time for --timeout", exitCode: NativeExit.Usage);
    }
}
