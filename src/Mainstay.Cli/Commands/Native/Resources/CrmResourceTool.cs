using Mainstay.Cib;

namespace Mainstay.Cli.Commands.Native.Resources;

/// <summary><c>crm_resource</c>: queries and controls resources (spec/cli-crm.md section 5).</summary>
internal sealed class CrmResourceTool : ClusterTool
{
    private static readonly HashSet<string> s_commands = new(StringComparer.Ordinal)
    {
        "list", "list-raw", "list-operations", "list-all-operations", "list-standards", "list-ocf-providers", "list-agents",
        "list-ocf-alternatives",
        "show-metadata", "list-options", "query-xml", "query-xml-raw", "get-parameter", "locate", "constraints", "stack", "why",
        "validate", "cleanup",
        "refresh", "set-parameter", "delete-parameter", "move", "ban", "clear", "delete", "fail", "restart", "wait", "digests",
        "force-demote",
        "force-stop", "force-start", "force-promote", "force-check",
    };

    /// <inheritdoc/>
    protected override string Name => "crm_resource";

    /// <inheritdoc/>
    protected override string Summary => "Query and control resources";

    /// <inheritdoc/>
    protected override IReadOnlyList<Option> Options { get; } = CrmResourceOptions.All;

    /// <inheritdoc/>
    protected override int Execute(ToolContext context, GivenOptions options, NativeOutput output)
    {
        if (options.Rest.Count > 0 && !options.Has("digests"))
        {
            var words = options.Rest.Select((word, index) => $"\n[{index + 1} of {options.Rest.Count}] {word}");
            return output.Usage(
                Report.Error("native-arguments-unexpected", $"non-option ARGV-elements:{string.Concat(words):words}"));
        }

        var command = options.Given.LastOrDefault(option => s_commands.Contains(option.Name));
        if (AgentProblem(options, command.Name ?? "list") is { } problem) return output.Usage(problem);
        return command.Name switch
        {
            "list-options" => OptionListing.Print(output, Name, command.Value, ["primitive", "fencing"], options.Has("all")),
            "list-standards" or "list-ocf-providers" or "list-agents" or "list-ocf-alternatives" or "show-metadata" =>
                AgentQueries.Run(context, output, command.Name, command.Value),
            "cleanup" or "refresh" => ResourceUpkeepCommands.Forget(context, options, output, command.Name == "refresh"),
            "wait" => ResourceUpkeepCommands.Wait(context, output, Timeout(options)),
            "move" or "ban" => MoveCommands.Move(ResourceCall.Open(context, options, output), command.Name == "ban"),
            "clear" => MoveCommands.Clear(ResourceCall.Open(context, options, output, needsResource: !options.Has("expired"))),
            "set-parameter" => ParameterCommands.Set(ResourceCall.Open(context, options, output), command.Value),
            "delete-parameter" => ParameterCommands.Delete(ResourceCall.Open(context, options, output), command.Value),
            "get-parameter" => ParameterCommands.Get(ResourceCall.Open(context, options, output), command.Value),
            "delete" => ResourceEdits.Delete(context, options, output),
            "restart" => ResourceEdits.Restart(ResourceCall.Open(context, options, output), Timeout(options)),
            "locate" => QueryCommands.Locate(ResourceCall.Open(context, options, output)),
            "query-xml" or "query-xml-raw" => QueryCommands.Xml(ResourceCall.Open(context, options, output)),
            "constraints" or "stack" => ConstraintQuery.Print(
                ResourceCall.Open(context, options, output), command.Name == "stack" || options.Has("recursive")),
            "list-raw" => QueryCommands.Raw(ResourceCall.Open(context, options, output, needsResource: false)),
            "list-operations" or "list-all-operations" => OperationListing.Print(
                ResourceCall.Open(context, options, output, needsResource: false)),
            "validate" or "force-check" or "force-start" or "force-stop" or "force-promote" or "force-demote" =>
                AgentActionCommand.Run(
                    context, options, output, command, options.Has("timeout") ? (int)Timeout(options).TotalMilliseconds : 0),
            "fail" => FailCommand.Run(ResourceCall.Open(context, options, output)),
            "why" => WhyCommand.Run(ResourceCall.Open(context, options, output, needsResource: false)),
            "digests" => DigestListing.Run(ResourceCall.Open(context, options, output)),
            "list" or null => QueryCommands.List(ResourceCall.Open(context, options, output, needsResource: false)),
            _ => throw new InvalidOperationException($"--{command.Name} is a command without code"),
        };
    }

    private static Report? AgentProblem(GivenOptions options, string command)
    {
        if (!options.Has("class") && !options.Has("agent") && !options.Has("provider")) return null;
        if (options.Has("resource"))
        {
            return Report.Error(
                "native-agent-with-resource", "--class, --agent, and --provider cannot be used with -r/--resource");
        }

        if (command != "validate" && !command.StartsWith("force-", StringComparison.Ordinal))
        {
            return Report.Error(
                "native-agent-with-command",
                "--class, --agent, and --provider can only be used with --validate and --force-*");
        }

        return options.Has("provider") && options["class"] is not (null or "ocf")
            ? Report.Error("native-provider-needs-ocf", "--provider is supported only with --class=ocf")
            : null;
    }

    private static TimeSpan Timeout(GivenOptions options) => options["timeout"] is not { } text ? TimeSpan.FromHours(1)
        : Interval.TryParse(text, out var milliseconds) ? TimeSpan.FromMilliseconds(milliseconds)
        : throw CommandFailure.Of(
            "native-timeout-invalid", $"'{text:value}' is no time for --timeout", exitCode: NativeExit.Usage);
}
