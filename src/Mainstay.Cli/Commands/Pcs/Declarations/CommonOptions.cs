using Mainstay.Cli.Tools.Declarations;
using static Mainstay.Cli.Tools.Declarations.CommandOption;

namespace Mainstay.Cli.Commands.Pcs.Declarations;

/// <summary>Options that mean the same for several commands of the pcs grammar.</summary>
internal static class CommonOptions
{
    /// <summary>The options that every command accepts.</summary>
    public static IReadOnlyList<CommandOption> Everywhere =>
    [
        Local(Valued("f", "FILE", "Work on this CIB file instead of the running cluster.")),
        CorosyncConf,
        Flag("force", "Go on in spite of problems that can be overridden."),
        Flag("full", "Show more detail."),
        Yes,
        SkipOffline,
        Valued("request-timeout", "SECONDS", "How long to wait for the answer of another host."),
        Local(Flag("debug", "Show the requests that go to other hosts.")),
        Local(Flag("version", "Print the version.")),
        Local(Flag("help", "Explain the command instead of running it.")) with { Letter = 'h' },
    ];

    /// <summary><c>--dry-run</c>.</summary>
    public static CommandOption DryRun =>
        Local(Flag("dry-run", "Print the change of the configuration instead of making it."));

    /// <summary><c>--wait</c>.</summary>
    public static CommandOption Wait => WaitFor("Wait until the cluster has settled. The default limit is one hour.");

    /// <summary><c>--wait</c>.</summary>
    public static CommandOption WaitForNode =>
        WaitFor("With --start, wait until the node has joined. The default limit is 15 minutes.");

    /// <summary><c>--yes</c>.</summary>
    public static CommandOption Yes => Flag("yes", "Do not ask for confirmation.");

    /// <summary><c>--skip-offline</c>.</summary>
    public static CommandOption SkipOffline =>
        Flag("skip-offline", "Leave out the nodes that do not answer. They keep their old files.");

    /// <summary><c>--corosync_conf</c>.</summary>
    public static CommandOption CorosyncConf =>
        Local(Valued("corosync_conf", "FILE", "Work on this file instead of the cluster's corosync.conf."));

    /// <summary><c>--output-format</c>.</summary>
    public static CommandOption OutputFormat =>
        Valued("output-format", "text|json|cmd", "List as text, as JSON, or as the commands that create the same.");

    /// <summary><c>--output-format</c>.</summary>
    public static CommandOption TextOrJson =>
        Valued("output-format", "text|json", "Print text for people or JSON for programs.");

    /// <summary><c>-u</c>.</summary>
    public static CommandOption User =>
        Valued("u", "USER", "The user to log in as. The command asks if you leave it out.");

    /// <summary><c>-p</c>.</summary>
    public static CommandOption Password =>
        Valued("p", "PASSWORD", "The password. Leave it out to be asked, because other users can see a command line.");

    /// <summary><c>--token</c>.</summary>
    public static CommandOption Token => Valued(
        "token",
        "FILE",
        "For named hosts, use the token in this file instead of a password (see `pcsd accept-token`).");

    /// <summary><c>--enable</c>.</summary>
    public static CommandOption EnableNode => Flag("enable", "Start the cluster on the new node whenever it boots.");

    /// <summary><c>--start</c>.</summary>
    public static CommandOption StartNode => Flag("start", "Start the cluster on the new node now.");

    /// <summary><c>--no-watchdog-validation</c>.</summary>
    public static CommandOption NoWatchdogValidation =>
        Flag("no-watchdog-validation", "Do not check that the watchdog device exists.");

    /// <summary><c>--config</c>.</summary>
    public static CommandOption ConfigurationOnly =>
        Flag("config", "The same as `scope=configuration`: everything but the status.");

    /// <summary><c>--hide-inactive</c>.</summary>
    public static CommandOption HideInactive => Flag("hide-inactive", "Leave out the resources that do not run.");

    /// <summary><c>--watch</c>.</summary>
    public static CommandOption Watch => Local(Flag("watch", "Keep the status on the screen and update it."));

    /// <summary><c>--nodesc</c>.</summary>
    public static CommandOption NoDescriptions => Flag("nodesc", "Print only the names, which is faster.");

    /// <summary><c>--show-secrets</c>.</summary>
    public static CommandOption ShowSecrets =>
        Flag("show-secrets", "Also show the values that `cibsecret` keeps outside the configuration.") with
        {
            Access = OptionAccess.HostsPermission,
        };

    /// <summary><c>--show-as</c>.</summary>
    public static CommandOption ShowAs =>
        Valued("show-as", "pcs|crm", "Print the configuration as commands of pcs or of crm.");

    /// <summary><c>--all</c>.</summary>
    public static CommandOption WithExpired => Flag("all", "Also list the constraints whose rules have expired.");

    /// <summary><c>--name</c>.</summary>
    public static CommandOption BoothName => Valued("name", "NAME", "The booth instance. The default is booth.");

    /// <summary><c>--booth-conf</c>.</summary>
    public static CommandOption BoothConf =>
        Valued("booth-conf", "FILE", "Use this configuration file. It needs --booth-key.");

    /// <summary><c>--booth-key</c>.</summary>
    public static CommandOption BoothKey => Valued("booth-key", "FILE", "Use this key file. It needs --booth-conf.");

    /// <summary><c>--no-stop</c>.</summary>
    public static CommandOption NoStop => Flag("no-stop", "Delete at once, without waiting for the resources to stop.");

    /// <summary><c>--disabled</c>.</summary>
    public static CommandOption Disabled => Flag("disabled", "Keep it stopped until you enable it.");

    /// <summary><c>--no-default-ops</c>.</summary>
    public static CommandOption NoDefaultOperations =>
        Flag("no-default-ops", "Of the operations that the agent advises, add only the monitors.");

    /// <summary><c>--agent-validation</c>.</summary>
    public static CommandOption AgentValidation =>
        Local(Flag("agent-validation", "Let the agent on this host check the parameters too."));

    /// <summary><c>--simulate</c>.</summary>
    public static CommandOption Simulate => Flag("simulate", "Show what the cluster would do, and change nothing.");

    /// <summary><c>--brief</c>.</summary>
    public static CommandOption Brief =>
        Flag("brief", "In a simulation or a refusal, name only the other resources that are affected.");

    /// <summary><c>--no-strict</c>.</summary>
    public static CommandOption NoStrict =>
        Flag("no-strict", "Refuse only if another resource would end up stopped or demoted.");

    /// <summary><c>--promoted</c>.</summary>
    public static CommandOption Promoted => Flag("promoted", "Act only on the promoted role of a promotable clone.");

    /// <summary><c>--master</c>.</summary>
    public static CommandOption Master => Flag("master", "The older name of --promoted.");

    /// <summary><c>--strict</c>.</summary>
    public static CommandOption OnlyNamed =>
        Flag("strict", "Act only on the named resource, not on the whole group or clone that holds it.");

    /// <summary><c>--wait</c> with a meaning of the command's own.</summary>
    public static CommandOption WaitFor(string description) =>
        Valued("wait", "SECONDS", description) with { IsValueOptional = true };

    private static CommandOption Local(CommandOption option) => option with { Access = OptionAccess.LocalOnly };
}
