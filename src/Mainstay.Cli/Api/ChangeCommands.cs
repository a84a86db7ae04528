using System.Xml.Linq;
using Mainstay.Api;
using Mainstay.Cli.Commands.Crm.Configure;
using Mainstay.Cli.Commands.Pcs;
using Mainstay.Cli.Text.Scripts;
using Mainstay.Operations.Changes;
using Mainstay.Operations.Definitions;
using Mainstay.Operations.Local;
using Mainstay.Operations.Sessions;

namespace Mainstay.Cli.Api;

/// <summary>Gives the API the commands of this executable.</summary>
/// <param name="toolbox">Runs the commands.</param>
/// <param name="sendProgress">Receives what a command says while it works on the cluster.</param>
internal sealed class ChangeCommands(Toolbox toolbox, Action<TaskView>? sendProgress = null) : IChangeCommands
{
    private static readonly string[] s_overrides = ["force", "yes", "skip-offline"];

    /// <inheritdoc/>
    public IReadOnlyList<CommandView> All => CommandCatalog.All;

    /// <inheritdoc/>
    public CheckedStep Resolve(ChangeStep step, bool isForced = false)
    {
        var resolved = CommandCatalog.Resolve(step);
        return isForced ? WithFlag(resolved, "force", isGiven: true) : resolved;
    }

    /// <inheritdoc/>
    public CheckedStep InterimEdit(CheckedStep step)
    {
        if (CommandCatalog.DeclarationOf(step) is not PcsCommand { InterimEdit: { } edit })
        {
            throw new InvalidOperationException($"The declaration of '{step.Name}' names no interim edit.");
        }

        return Substitute(step, edit, step.Arguments);
    }

    /// <inheritdoc/>
    public CheckedStep? WaitFor(CheckedStep edit)
    {
        if (!edit.Options.TryGetValue("wait", out var seconds)) return null;
        string[] timeout = seconds.Length > 0 ? [seconds] : [];
        return Substitute(edit, "status wait", timeout);
    }

    /// <inheritdoc/>
    public ToolResult Run(OperationContext context, CheckedStep step)
    {
        if (step.HasRequest) return CallForRequest(context, step, RequestUse.Run);

        // A draft has no cluster to wait for. The task waits after it has written the draft.
        var command = context.StandIn<DraftCib>() is null ? step : WithFlag(step, "wait", isGiven: false);
        return Call(context, tool => toolbox.Run(tool, StepLines.Words(command)));
    }

    /// <inheritdoc/>
    public ToolResult ReadRequest(OperationContext context, CheckedStep step, bool asksCluster)
    {
        var use = asksCluster ? RequestUse.Rehearse : RequestUse.Read;
        var result = CallForRequest(context, step, use);
        var objections = result.Reports.Where(report => report.CanForce || report.OverrideHint.Length > 0).ToList();
        if (result.ExitCode == 0 || objections.Count == 0) return result;

        // People ask for a forecast in order to decide whether to override a guard, so the guard must not withhold it.
        foreach (var option in s_overrides) step = WithFlag(step, option, isGiven: true);
        var overridden = CallForRequest(context, step, use);
        if (overridden.ExitCode != 0) return result;
        var further = overridden.Reports.Where(report => !objections.Exists(objection => objection.Code == report.Code));
        return overridden with { Reports = [.. objections.Select(WarnOfRefusal), .. further] };
    }

    /// <inheritdoc/>
    public string? SetupFile(IEnumerable<CheckedStep> steps) => SetupLine.Of(steps);

    /// <inheritdoc/>
    public ToolResult LoadDefinitions(OperationContext context, string text, bool isForced) =>
        Call(context, tool => DefinitionUpdate.TryLoad(tool, text, NamedObjects.IsXml(text), isForced) ? 0 : 1);

    /// <inheritdoc/>
    public List<XElement> ParseDefinitions(KnownAgents agents, string text, XDocument cib) =>
        NamedObjects.Of(agents, text, cib);

    /// <inheritdoc/>
    public string CommandLine(CheckedStep step, string program, bool masksSecrets) =>
        StepLines.Text(step, program, masksSecrets);

    /// <inheritdoc/>
    public string? CrmScript(CheckedStep step) =>
        (CommandCatalog.DeclarationOf(step) as PcsCommand)?.Crm?.Script(step.Arguments, step.Options);

    /// <inheritdoc/>
    public IReadOnlyList<ShellStatement> PcsStatements(OperationContext context, XDocument cib) =>
        ConfigurationScript.Statements(context, cib);

    /// <summary>A step with another command. It keeps the options that this command has too.</summary>
    private static CheckedStep Substitute(CheckedStep step, string command, IEnumerable<string> arguments)
    {
        var other = CommandCatalog.Resolve(ChangeStep.Of(command, arguments));
        var known = step.Options.Where(option => other.Command.Options.Contains(option.Key, StringComparer.Ordinal));
        return other with { Options = known.ToDictionary(StringComparer.Ordinal) };
    }

    private static Report WarnOfRefusal(Report error) => error with
    {
        Severity = ReportSeverity.Warning,
        Message = Message.Of("preview-needs-override", $"The task will refuse this step: {error.Message:reason}"),
    };

    private static CheckedStep WithFlag(CheckedStep step, string option, bool isGiven)
    {
        var options = step.Options.Where(given => given.Key != option).ToDictionary(StringComparer.Ordinal);
        if (isGiven) options[option] = "";
        return step with { Options = options };
    }

    private ToolResult CallForRequest(OperationContext caller, CheckedStep step, RequestUse use)
    {
        var pcs = new PcsTool(toolbox.Words) { Use = use };
        var result = Call(caller, tool => pcs.Run(tool, StepLines.Words(step)));
        return result with { Request = pcs.Request };
    }

    private ToolResult Call(OperationContext caller, Func<ToolContext, int> run)
    {
        // What a command says about a draft has not happened yet, and may never happen.
        using var output = new CommandTranscript(caller.StandIn<DraftCib>() is null ? sendProgress : null);
        using var error = new StringWriter();
        using var reader = new StringReader("");
        var context = new ToolContext("mainstay", output, error, reader, caller.Environment, TerminalFacts.Plain)
        {
            StandIns = caller.StandIns,
            Clock = caller.Clock,
            ReportSink = output.Reports,
            HidesSecrets = caller.HidesSecrets,
        };
        var exitCode = run(context);
        return new ToolResult(exitCode, output.ToString(), error.ToString()) { Reports = output.Reports };
    }
}
