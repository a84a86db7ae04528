namespace Mainstay.Cli.Commands.Agents;

/// <summary>
/// <c>fence_watchdog</c>: describes the device that names the nodes which may fence themselves
/// (spec/fencing.md section 6). Only the manager knows when a watchdog has reset a node, so the program refuses every
/// other action.
/// </summary>
internal sealed class WatchdogFenceTool : ITool
{
    private const string Metadata = """
        <?xml version="1.0"?>
        <resource-agent name="fence_watchdog" shortdesc="Self-fencing by the watchdogs of the nodes">
          <longdesc>With the id "watchdog", this device limits self-fencing to its pcmk_host_list.</longdesc>
          <parameters>
            <parameter name="action">
              <content type="string"/>
              <shortdesc lang="en">The action; only metadata works outside the cluster</shortdesc>
            </parameter>
            <parameter name="nodename">
              <content type="string"/>
              <shortdesc lang="en">Has no effect</shortdesc>
            </parameter>
            <parameter name="plug">
              <content type="string"/>
              <shortdesc lang="en">Has no effect</shortdesc>
            </parameter>
          </parameters>
          <actions>
            <action name="on"/>
            <action name="off"/>
            <action name="reboot"/>
            <action name="monitor"/>
            <action name="list"/>
            <action name="metadata"/>
          </actions>
        </resource-agent>
        """;

    private static readonly Option[] s_options =
    [
        Option.Valued("action", 'o'),
        Option.Valued("nodename", 'N'),
        Option.Valued("plug", 'n'),
        Option.Flag("version", 'V'),
        Option.Flag("help", 'h'),
    ];

    /// <inheritdoc/>
    public int Run(ToolContext context, IReadOnlyList<string> args)
    {
        var options = OptionReader.Read(s_options, args, new OptionDialect());
        if (options.Error is not null) return Refuse(context, options.Error);
        if (options.Has("help")) return Print(context, "usage: fence_watchdog -o metadata");
        if (options.Has("version")) return Print(context, $"Mainstay {ProductVersion.Text}");
        var action = args.Count > 0 ? options["action"] : ReadAction(context.In);

        // Other fence agents reboot where no action is named, so success would be taken for that.
        action ??= "reboot";
        return action is "metadata"
            ? Print(context, Metadata)
            : Refuse(context, $"only the cluster can do '{action}'; to fence, run 'mainstay stonith fence NODE'");
    }

    private static string? ReadAction(TextReader input)
    {
        string? action = null;
        while (input.ReadLine() is { } line)
        {
            if (line.Split('=', 2, StringSplitOptions.TrimEntries) is ["action", var value]) action = value;
        }

        return action;
    }

    private static int Print(ToolContext context, string text)
    {
        context.Out.WriteLine(text);
        return NativeExit.Ok;
    }

    private static int Refuse(ToolContext context, string reason)
    {
        context.Error.WriteLine($"fence_watchdog: {reason}");
        return NativeExit.Error;
    }
}
