using System.Text;

namespace Mainstay.Cli.Commands.Pcs;

/// <summary>What <c>mainstay --help</c> prints: the first step, and one command for each common job.</summary>
internal static class TaskHelp
{
    /// <summary>The commands by task, in the order in which a new user needs them.</summary>
    public static IReadOnlyList<(string Title, (string Line, string Job)[] Commands)> Tasks { get; } =
    [
        ("Set up",
        [
            ("cluster create NAME NODE...", "Make a cluster of these hosts"),
            ("fencing setup", "Let the cluster switch off a failed host"),
            ("protect UNIT... --address IP", "Make a systemd service fail over"),
            ("sync SERVICE", "Copy its changed files to the other nodes"),
            ("notify add KIND ...", "Hear of failures by mail or chat"),
            ("unprotect SERVICE", "Give the service back to systemd"),
        ]),
        ("Watch",
        [
            ("status", "Show what runs where"),
            ("health", "Say whether the cluster would survive a failure"),
            ("logs [RESOURCE] [--follow]", "Show the logs of all nodes"),
            ("explain RESOURCE", "Say why it runs where it does, or does not run"),
        ]),
        ("Operate",
        [
            ("resource move RESOURCE [NODE]", "Move a service to another node"),
            ("node standby|unstandby NODE", "Empty a node for maintenance, or use it again"),
            ("cluster add NODE", "Add a host, with its fencing and files"),
            ("drill", "Prove that fencing works, by resetting a node"),
        ]),
        ("Recover",
        [
            ("history|undo", "List or revert changes of the configuration"),
            ("backup create|restore FILE", "Save the whole cluster, or bring it back"),
        ]),
    ];

    /// <summary>The whole text.</summary>
    public static string Text(string program)
    {
        var text = new StringBuilder($"Usage: {program} COMMAND [ARGUMENT...]\n\n");
        text.Append("Mainstay keeps services running when a host fails. The first step is:\n");
        text.Append($"  {program} cluster create shop node1 node2 node3\n");
        foreach (var (title, commands) in Tasks)
        {
            text.Append($"\n{title}:\n");
            foreach (var (line, job) in commands) text.Append($"  {line,-31}{job}\n");
        }

        text.Append("\nAdd --preview to a command to see what it would change.\n");
        text.Append($"'{program} help COMMAND' explains a command. '{program} help all' lists the rest.\n");
        return text.ToString();
    }
}
