using Mainstay.Cib;
using Mainstay.Hosts;

namespace Mainstay.Cli.Commands.Crm;

/// <summary>The preferences, in crmsh's files: <c>/etc/crm/crm.conf</c>, then the user's own.</summary>
internal sealed class CrmSettings(ToolContext context)
{
    private static readonly string[] s_switch = ["yes", "no", "true", "false", "on", "off", "1", "0"];

    /// <summary>Each with its section, its default and the values that it may have; any where there are none.</summary>
    public static readonly (string Section, string Name, string Default, string[] Choices)[] Known =
    [
        ("color", "style", "color", []), ("core", "add_quotes", "yes", s_switch),
        ("core", "check_frequency", "always", ["always", "on-verify", "never"]), ("core", "check_mode", "strict", ["strict", "relaxed"]),
        ("core", "editor", "vi", []), ("core", "force", "false", s_switch), ("core", "ignore_missing_metadata", "no", s_switch),
        ("core", "manage_children", "ask", ["ask", "never", "always"]), ("core", "obscure_pattern", "passw*", []),
        ("core", "pager", "less", []),
        ("core", "skill_level", "expert", ["operator", "administrator", "expert"]), ("core", "sort_elements", "yes", s_switch),
        ("core", "strict", "no", s_switch), ("core", "wait", "false", s_switch),
    ];

    /// <summary>The other preferences of crmsh. Scripts set them, and only <c>report_tool_options</c> has an effect.</summary>
    private static readonly (string Section, string Names)[] s_others =
    [
        ("core", "report_tool_options user debug ptest dotty dot lock_timeout OCF_1_1_SUPPORT"),
        ("color", "error ok warn info help_keyword help_header help_topic help_block keyword identifier"),
        ("color", "attr_name attr_value resource_reference id_reference score ticket"),
        ("path", "sharedir cache crm_config crm_daemon_dir crm_daemon_user ocf_root crm_dtd_dir pe_state_dir"),
        ("path", "heartbeat_dir hb_delnode nagios_plugins"),
        ("report", "from_time compress speed_up collect_extra_logs remove_exist_dest single_node sanitize_rule"),
    ];

    private readonly Dictionary<string, string> _values = new(StringComparer.Ordinal);

    /// <summary>All preferences that can be set.</summary>
    public static IEnumerable<(string Section, string Name, string Default, string[] Choices)> All => Known.Concat(
        from other in s_others
        from name in other.Names.Split(' ')
        select (other.Section, name, "", Array.Empty<string>()));

    /// <summary>The user's file; null without a home.</summary>
    public string? File => context.Environment("CRM_CONFIG_FILE")
        ?? (Folder("XDG_CONFIG_HOME", ".config") is { } folder ? folder + "/crm.conf" : null);

    /// <summary>A value.</summary>
    public string this[string name] => _values.GetValueOrDefault(name) is { } value and not ['$', ..] ? value
        : (name is "editor" or "pager" ? context.Environment(name.ToUpperInvariant()) : null)
            ?? All.First(setting => setting.Name == name).Default;

    /// <summary>Whether a word names a preference. The section may be left out, and a dash may stand for an underscore.</summary>
    public static bool Names(string word, string section, string name)
    {
        var path = word.Replace('-', '_');
        return path == name || path == $"{section}.{name}";
    }

    /// <summary>The folder of crm below one of the user's; null without a home.</summary>
    public string? Folder(string variable, string usual) =>
        (context.Environment(variable) ?? (context.Environment("HOME") is { } home ? Path.Combine(home, usual) : null)) is { } folder
            ? Path.Combine(folder, "crm")
            : null;

    /// <summary>Whether a switch is on.</summary>
    public bool IsOn(string name) => CibBoolean.IsTrue(this[name]);

    /// <summary>Whether a file has set it.</summary>
    public bool IsSet(string name) => _values.ContainsKey(name);

    /// <summary>Reads the files.</summary>
    public void Load()
    {
        _values.Clear();
        var section = "";
        foreach (var line in Lines("/etc/crm/crm.conf").Concat(Lines(File)).Select(line => line.Trim()))
        {
            if (line is ['[', .. var name, ']']) section = name;
            else if (line.Split('=', 2, StringSplitOptions.TrimEntries) is [var key, var value]
                && section is "core" or "color" or "path" or "report") _values[key] = value;
        }
    }

    /// <summary>Writes a value into the user's file, whose other lines stay.</summary>
    public void Set(string path, string value)
    {
        var (section, name, _, choices) = All.FirstOrDefault(setting => Names(path, setting.Section, setting.Name));
        if (name is null)
        {
            throw CommandFailure.Of(
                "crm-preference-unknown",
                $"unknown option {path:option}"
                + $"{Suggestion.For(path, Known.Select(setting => $"{setting.Section}.{setting.Name}")):hint}");
        }

        if (value.Any(char.IsControl) || (choices.Length > 0 && !choices.Contains(value)))
        {
            throw CommandFailure.Of(
                "crm-preference-invalid",
                $"{path:option} cannot be '{value:value}'{Suggestion.For(value, choices):hint}: use "
                + $"{string.Join(", ", choices.DefaultIfEmpty("one line")):allowed}");
        }

        var lines = Lines(File).FindAll(line => line.Split('=')[0].Trim() != name);
        if (!lines.Contains($"[{section}]")) lines.Add($"[{section}]");
        lines.Insert(lines.IndexOf($"[{section}]") + 1, $"{name} = {value}");
        if (File is not null) HostFile.Write(File, string.Concat(lines.Select(line => line + "\n")));
        _values[name] = value;
    }

    private static List<string> Lines(string? file) => file is not null && HostFile.Read(file) is { } content
        ? [.. InputFile.Lines(new StringReader(InputFile.Decode(content, file).TrimEnd()))]
        : [];
}
