using System.Xml.Linq;
using Mainstay.Api;
using Mainstay.Operations.Definitions;
using Mainstay.Operations.Sessions;

namespace Mainstay.Operations.Changes;

/// <summary>
/// The commands that a change consists of. The command line implements this interface, because it owns their
/// declarations and parsers. So a step of the API cannot differ from the command that a person types.
/// </summary>
public interface IChangeCommands
{
    /// <summary>The commands that the API offers.</summary>
    IReadOnlyList<CommandView> All { get; }

    /// <summary>Finds the command of a step, and checks its options.</summary>
    /// <exception cref="ApiException">The API has no such command, or the command lacks an option.</exception>
    CheckedStep Resolve(ChangeStep step, bool isForced = false);

    /// <summary>The edit that a move or a restart makes first and undoes afterwards.</summary>
    CheckedStep InterimEdit(CheckedStep step);

    /// <summary>The step that waits for the cluster after an edit; null if the edit asks for no wait.</summary>
    CheckedStep? WaitFor(CheckedStep edit);

    /// <summary>Runs a step on the CIB of a context, which is a draft or the cluster's.</summary>
    ToolResult Run(OperationContext context, CheckedStep step);

    /// <summary>
    /// Has a command parse a step into its request, and changes nothing. A refusal is the same as that of its run, but one that
    /// an option overrides is only a warning.
    /// </summary>
    /// <param name="context">The context with the draft.</param>
    /// <param name="step">A step that has a request.</param>
    /// <param name="asksCluster">Whether the guards run too, which ask the manager and the hosts about their present state.</param>
    ToolResult ReadRequest(OperationContext context, CheckedStep step, bool asksCluster);

    /// <summary>The file for <c>mainstay apply</c> that sets up a cluster as the steps do; null if they set up none.</summary>
    string? SetupFile(IEnumerable<CheckedStep> steps);

    /// <summary>Creates or replaces the objects that a text defines, in the CIB of a context.</summary>
    /// <param name="context">The context with the draft.</param>
    /// <param name="text">Definitions in the language of crm, or XML.</param>
    /// <param name="isForced">Whether problems that can be overridden are only warnings.</param>
    ToolResult LoadDefinitions(OperationContext context, string text, bool isForced);

    /// <summary>The objects that a text defines, in the forms that they would have in a CIB.</summary>
    /// <exception cref="CommandFailure">The text cannot be parsed.</exception>
    List<XElement> ParseDefinitions(KnownAgents agents, string text, XDocument cib);

    /// <summary>A step as a person types it.</summary>
    /// <param name="step">The step.</param>
    /// <param name="program">The program for a command of the pcs grammar.</param>
    /// <param name="masksSecrets">Whether the line is for a log.</param>
    string CommandLine(CheckedStep step, string program, bool masksSecrets);

    /// <summary>The lines of crm that do what a step does; null if crm has no such command.</summary>
    string? CrmScript(CheckedStep step);

    /// <summary>The commands of pcs that create a configuration in an empty cluster.</summary>
    IReadOnlyList<ShellStatement> PcsStatements(OperationContext context, XDocument cib);
}
