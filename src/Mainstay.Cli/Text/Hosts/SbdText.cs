using System.Text;
using Mainstay.Operations.Fencing;

namespace Mainstay.Cli.Text.Hosts;

/// <summary>Prints the state and the settings of sbd.</summary>
internal static class SbdText
{
    /// <summary>Prints each part as soon as it is read, so that a failing disk does not hide the nodes.</summary>
    public static void PrintStatus(ToolContext context, SbdInspection sbd, bool showsHeaders)
    {
        context.Out.Write("SBD STATUS\n<node name>: <installed> | <enabled> | <running>\n");
        foreach (var answer in sbd.ReadDaemonStates())
        {
            var state = answer.Value;
            context.Out.Write(
                $"{answer.Name}: {Word(state?.IsInstalled)} | {Word(state?.IsEnabled)} | {Word(state?.IsRunning)}\n");
        }

        if (sbd.UsesOwnWatchdog())
        {
            context.Emit(Report.Info(
                "sbd-not-needed", "The managers feed the watchdogs themselves, and need no sbd for it."));
        }

        foreach (var disk in sbd.ReadOwnDisks())
        {
            context.Out.Write($"\nMessages list on device '{disk}':\n");
            context.Out.Write(SbdProgram.ListMessages(disk));
            if (showsHeaders) context.Out.Write(SbdProgram.ReadHeader(disk));
        }
    }

    /// <summary>Returns the common settings as the first node has them, and then the devices of each node.</summary>
    public static string Settings(IReadOnlyList<SbdNodeSettings> nodes)
    {
        var text = new StringBuilder();
        foreach (var (name, value) in nodes.Take(1).SelectMany(node => node.Values))
        {
            if (name is not ("SBD_WATCHDOG_DEV" or "SBD_DEVICE" or "SBD_OPTS")) text.Append($"{name}={value}\n");
        }

        text.Append(SettingOfEach(nodes, "Watchdogs", "SBD_WATCHDOG_DEV"));
        text.Append(SettingOfEach(nodes, "Devices", "SBD_DEVICE"));
        return text.ToString();
    }

    private static string SettingOfEach(IReadOnlyList<SbdNodeSettings> nodes, string heading, string name)
    {
        var lines = string.Concat(
            from node in nodes
            from setting in node.Values
            where setting.Key == name
            select $"  {node.Node}: {setting.Value}\n");
        return lines.Length == 0 ? "" : $"\n{heading}:\n{lines}";
    }

    private static string Word(bool? fact) => fact switch
    {
        true => "YES",
        false => " NO",
        null => "N/A",
    };
}
