using Mainstay.Operations.Definitions;
using Mainstay.Operations.Diagnosis;

namespace Mainstay.Cli.Commands.Crm.Cluster;

/// <summary><c>report</c>, with crmsh's options.</summary>
internal static class CrmReportCommand
{
    private static readonly Option[] s_options =
    [
        new('f', "from", "TIME", "Begin at this time, or this long ago. The default is 12H"),
        new('t', "to", "TIME", "End at this time. The default is now"),
        new('n', "nodes", "NODE", "Collect only from these nodes"),
        new('S', "single", Help: "Collect only from this node"),
        new('Z', "overwrite", Help: "Replace the archive if it exists"),
        new('\0', "show-secrets", Help: "Keep the passwords, and include the complete flight recordings"),
        new('d', "directory", Help: "Write a new folder instead of an archive"),
        new('E', "extra-log", "FILE", "Also collect this log from each node"),
        new('l', "", "FILE", AliasOf: "extra-log"),
        new('p', "mask", "PATTERN", "Also hide the values whose names match this regular expression"),
        new('L', "analyze", "PATTERN", "List the log lines that match this regular expression in analysis.txt"),

        // Mainstay always hides secrets, and needs neither ssh nor an editor.
        new('s', "sanitize"),
        new('Q', "quick"),
        new('v', "verbose"),
        new('u', "", "USER"),
        new('X', "", "OPTIONS"),
        new('e', "", "EDITOR"),
        new('M', ""),
        new('D', ""),
        new('A', ""),
    ];

    /// <summary>The command. The options from the user's preferences come before the typed ones.</summary>
    public static CrmCommand Entry
    {
        get
        {
            var command = ClusterLevel.WithOptions("report", "[ARCHIVE]",
                "Collect recordings, configurations, logs and status of all nodes into one archive",
                CrmEffect.Reads, example: "report --from 2H outage", s_options, Write);
            return command with
            {
                Run = (shell, args) => command.Run(shell, [.. ScriptText.Words(shell.Settings["report_tool_options"]), .. args]),
            };
        }
    }

    private static void Write(CrmShell shell, GivenOptions given) => shell.OnHosts("cluster report", hosts =>
    {
        var now = shell.Context.Now;
        var scope = ReportScope.OfPeriod(given["from"], given["to"], now) with
        {
            Hosts = given.Has("single") ? [shell.Paths.Name] : [.. Listed(given, "nodes")],
            KeepsSecrets = given.Has("show-secrets"),
            Extras = ReportExtras.Of(Listed(given, "extra-log"), given.All("mask"), given.All("analyze")),
        };
        var name = given.Rest.FirstOrDefault($"crm_report-{now:ddd-dd-MMM-yyyy}");
        var isFolder = given.Has("directory");
        var result = isFolder ? name : ClusterReport.FileName(name, ClusterReport.Bzip2Ending);
        if (isFolder) new ClusterReport(hosts).WriteFolder(result, scope);
        else new ClusterReport(hosts).Write(result, scope, overwrites: given.Has("overwrite"));
        hosts.Emit(ClusterReport.Written(result, scope));
    });

    private static IEnumerable<string> Listed(GivenOptions given, string option) =>
        given.All(option).SelectMany(names => names.Split(' ', StringSplitOptions.RemoveEmptyEntries));
}
