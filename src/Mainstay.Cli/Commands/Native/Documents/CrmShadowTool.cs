using Mainstay.Cli.Text.Native;

namespace Mainstay.Cli.Commands.Native.Documents;

/// <summary>
/// <c>crm_shadow</c>: private copies of the configuration. Tools work in the copy that <c>CIB_shadow</c> names
/// (spec/cli-crm.md section 8).
/// </summary>
internal sealed class CrmShadowTool : ClusterTool
{
    private static readonly string[] s_commands =
    [
        "which", "display", "edit", "diff", "file", "create", "create-empty", "commit", "delete", "reset", "switch",
    ];

    /// <inheritdoc/>
    protected override string Name => "crm_shadow";

    /// <inheritdoc/>
    protected override string Summary =>
        "Work on a private copy of the configuration (a shadow) instead of the running cluster";

    /// <inheritdoc/>
    protected override IReadOnlyList<Option> Options { get; } =
    [
        new('w', "which", null, "Show the name of the active shadow"),
        new('p', "display", null, "Show the content of the active shadow"),
        new('E', "edit", null, "Edit the active shadow with $EDITOR"),
        new('d', "diff", null, "Show what the active shadow changes"),
        new('F', "file", null, "Show the file of the active shadow"),
        new('c', "create", "NAME", "Create a shadow of the cluster's configuration"),
        new('e', "create-empty", "NAME", "Create a shadow with an empty configuration"),
        new('C', "commit", "NAME", "Replace the cluster's configuration with a shadow"),
        new('D', "delete", "NAME", "Delete a shadow"),
        new('r', "reset", "NAME", "Make a shadow a copy of the cluster's configuration again"),
        new('s', "switch", "NAME", "Switch to a shadow"),
        new('f', "force", null, "Confirm a command that overwrites or deletes a configuration"),
        new('b', "batch", null, "Do not start a shell"),
        new('a', "all", null, "With --commit, upload everything, the status too"),
        new('v', "validate-with", "SCHEMA", "With --create-empty, the schema of the configuration"),
    ];

    /// <inheritdoc/>
    protected override int Execute(ToolContext context, GivenOptions options, NativeOutput output)
    {
        var command = Array.Find(s_commands, options.Has);
        if (command is null)
        {
            return output.Usage(Report.Error("native-command-missing", "A query or command option is required"));
        }

        var runner = new ShadowCommand(context, options, output);
        var namesCopy = command is "create" or "create-empty" or "commit" or "delete" or "reset" or "switch";
        return namesCopy ? runner.RunOnNamed(command, options[command]!) : runner.RunOnActive(command);
    }
}
