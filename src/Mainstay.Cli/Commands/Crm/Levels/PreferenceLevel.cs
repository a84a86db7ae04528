using Mainstay.Hosts;
using Mainstay.Operations.Definitions;

namespace Mainstay.Cli.Commands.Crm.Levels;

/// <summary><c>crm options</c> shows and sets the preferences of the user.</summary>
internal static class PreferenceLevel
{
    /// <summary>The commands of the level. Each preference also has a command of its own.</summary>
    public static CrmCommand[] All() =>
    [
        new("show", "[all|OPTION]",
            "Print your preferences"
            + "\nWithout arguments, the command prints those that you have set. 'all' includes the defaults.",
            CrmEffect.Reads, Example: "show all", Show, 0, 1),
        new("set", "OPTION VALUE",
            "Set a preference, such as core.editor"
            + "\ncrm stores your preferences in ~/.config/crm/crm.conf.",
            CrmEffect.ChangesPreferences, Example: "set core.editor nano",
            Set, 2, 2),
        new("reset", "",
            "Reset your preferences to their defaults"
            + "\nThe command deletes your crm.conf.",
            CrmEffect.ChangesPreferences, Example: "reset", Reset, 0, 0),
        new("save", "", "Do nothing, because crm saves each preference when you set it",
            CrmEffect.Reads, Example: "save", (_, _) => { }, 0, 0),
        .. Setters(),
    ];

    private static IEnumerable<CrmCommand> Setters()
    {
        foreach (var setting in CrmSettings.Known)
        {
            var path = $"{setting.Section}.{setting.Name}";
            var isStyle = setting.Name == "style";
            var word = isStyle ? "output" : setting.Name.Replace('_', '-');
            var choices = string.Join('|', setting.Choices.DefaultIfEmpty("VALUE"));
            var usage = isStyle ? "plain|color|color-always" : choices;
            var help = $"{SummaryOf(setting.Name)}\n"
                + $"The command sets {path}. The default is {ScriptText.Word(setting.Default)}.";
            var value = setting.Default.Contains('*') ? $"'{setting.Default}'" : setting.Default;
            yield return new CrmCommand(
                word, usage, help, CrmEffect.ChangesPreferences, Example: $"{word} {value}",
                (shell, args) => shell.Settings.Set(path, args[0]), 1, 1);
        }
    }

    private static string SummaryOf(string preference) => preference switch
    {
        "style" => "Choose whether the output has colours",
        "add_quotes" or "skill_level" => "Store a preference of crmsh that has no effect in Mainstay",
        "check_frequency" => "Choose when crm checks the configuration; with 'never', a commit only warns",
        "check_mode" => "Choose whether a failed check stops a commit; with 'relaxed', it does not",
        "editor" => "Choose the editor",
        "force" => "Act as if every command had the option --force",
        "ignore_missing_metadata" => "Choose whether crm accepts an agent whose description it cannot read",
        "manage_children" => "Choose whether crm removes conflicting meta attributes from members of a group or clone",
        "obscure_pattern" => "Choose the names of the parameters whose values 'configure show' hides",
        "pager" => "Choose the program that shows long output",
        "sort_elements" => "Choose whether 'configure show' sorts the objects",
        "strict" => "Choose whether a script ends at its first error",
        "wait" => "Act as if every command had the option --wait",
        _ => throw new ArgumentOutOfRangeException(nameof(preference)),
    };

    private static void Set(CrmShell shell, string[] args)
    {
        var path = args[0];
        shell.Settings.Set(path, args[1]);
        var isRead = CrmSettings.Names(path, "core", "report_tool_options")
            || CrmSettings.Known.Any(setting => CrmSettings.Names(path, setting.Section, setting.Name));
        if (isRead) return;
        shell.Reporter.Remark(Report.Warning("crm-preference-unused", $"{path:option} is stored, but has no effect in Mainstay"));
    }

    private static void Show(CrmShell shell, string[] args)
    {
        var selected = args switch
        {
            ["all"] => CrmSettings.Known,
            [var path] => CrmSettings.All.Where(setting => CrmSettings.Names(path, setting.Section, setting.Name)),
            _ => CrmSettings.All.Where(setting => shell.Settings.IsSet(setting.Name)),
        };
        var lines = selected
            .Select(setting => $"{setting.Section}.{setting.Name} = {shell.Settings[setting.Name]}")
            .ToList();
        if (lines.Count == 0 && args.Length > 0)
        {
            throw new UsageMistake(Message.Of("crm-preference-not-found", $"Unknown option {args[0]:option}"));
        }

        foreach (var line in lines) shell.Context.Out.WriteLine(line);
    }

    private static void Reset(CrmShell shell, string[] args)
    {
        if (shell.Settings.File is { } file) HostFile.Delete(file);
        shell.Settings.Load();
    }
}
