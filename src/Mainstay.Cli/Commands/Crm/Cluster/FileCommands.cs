using Mainstay.Cli.Text.Hosts;
using Mainstay.Operations.Hosts;

namespace Mainstay.Cli.Commands.Crm.Cluster;

/// <summary>The commands that crmsh carries out over ssh: running a command, copying and comparing a file.</summary>
internal static class FileCommands
{
    /// <summary>Runs a shell command on nodes, or on all members.</summary>
    public static void Run(CrmShell shell, string command, IReadOnlyList<string> nodes) => shell.OnHosts(
        "cluster run", hosts => HostShellText.PrintRun(shell.Context, new HostShell(hosts).Run(command, nodes)));

    /// <summary>Copies a file to nodes, or to all other members.</summary>
    public static void Copy(CrmShell shell, string file, IReadOnlyList<string> nodes, HostOptions options) =>
        shell.OnHosts(options, hosts => HostShellText.PrintCopy(shell.Context, new HostShell(hosts).Copy(file, nodes)));

    /// <summary><c>diff FILE [--checksum] [NODE...]</c>.</summary>
    public static void Compare(CrmShell shell, string[] args)
    {
        var arguments = new HostArguments(args, Option.Flag("checksum"));
        if (arguments.Given.Rest is not [var file, .. var nodes])
        {
            throw new UsageMistake(Message.Of(
                "crm-arguments-too-few", $"Expected at least {1:least} argument(s), {0:count} given"));
        }

        shell.OnHosts(arguments.ToHostOptions(), hosts =>
        {
            var files = new HostShell(hosts).ReadForComparison(file, nodes);
            HostShellText.PrintComparison(shell.Context, files, arguments.Given.Has("checksum"));
        });
    }
}
