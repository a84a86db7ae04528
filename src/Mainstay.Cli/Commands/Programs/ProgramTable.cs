using Mainstay.Cli.Tools.Declarations;

namespace Mainstay.Cli.Commands.Programs;

/// <summary>The declarations of all commands outside the pcs grammar.</summary>
internal static class ProgramTable
{
    /// <summary>The commands of <c>mainstay</c> that pcs does not have.</summary>
    public static IReadOnlyList<CommandTopic> OwnTopics { get; } =
    [
        new("explain", "Explaining, checking and replaying", PlanningDeclarations.All),
        new("apply", "Files and the API", AutomationDeclarations.All),
        new("history", "Past changes and failures", HistoryDeclarations.All),
        new("takeover", "From Pacemaker to Mainstay, and back", TakeoverDeclarations.All),
        new("utilities", "The ring, agents, the demo and other utilities", UtilityDeclarations.All),
    ];

    /// <summary>The tools of Pacemaker and Corosync.</summary>
    public static IReadOnlyList<CommandTopic> ToolTopics { get; } =
    [
        new("tools-configuration", "Pacemaker's tools for the configuration", ConfigurationToolDeclarations.All),
        new("tools-resources", "Pacemaker's tools for resources and status", ResourceToolDeclarations.All),
        new("tools-nodes", "Pacemaker's tools for nodes and fencing", NodeToolDeclarations.All),
        new("tools-ring", "Corosync's tools", RingToolDeclarations.All),
    ];

    /// <summary>The shell of crmsh. Its levels have their own tables.</summary>
    public static CommandTopic Shell { get; } = new("crm", "The crm shell", ShellDeclarations.All);

    /// <summary>Every declaration.</summary>
    public static IEnumerable<CommandDeclaration> All =>
        OwnTopics.Concat(ToolTopics).Append(Shell).SelectMany(topic => topic.Commands());

    /// <summary>Mainstay's own commands that begin with a word.</summary>
    public static IReadOnlyList<CommandDeclaration> Group(string word) =>
        [.. OwnTopics.SelectMany(topic => topic.Commands()).Where(command => command.BeginsWith([word]))];
}
