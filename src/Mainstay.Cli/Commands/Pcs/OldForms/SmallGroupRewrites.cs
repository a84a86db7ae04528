namespace Mainstay.Cli.Commands.Pcs.OldForms;

/// <summary>The old forms of the groups that have only a few.</summary>
internal static class SmallGroupRewrites
{
    /// <summary>The forms, in the order in which they are applied.</summary>
    public static OldForm[] All() =>
    [
        OldForm.Renamed("acl show", "acl config"),
        OldForm.Renamed("alert show", "alert config"),
        OldForm.Renamed("tag list", "tag config"),
        OldForm.Renamed("status groups", "resource group list"),
        new("alert recipient add", NameRecipient),
        new("property set|unset|list|show", NodeAttributes),
        OldForm.Renamed("property list", "property config"),
        new("property show", ShowDefaults),
        new("pcsd clear-auth", ClearAuthentication),
    ];

    private static void NameRecipient(OldLine line)
    {
        if (line.Arguments is not [var alert, var value, .. var rest]) return;
        if (value is "options" or "meta" || PcsArguments.IsPair(value)) return;
        line.Arguments = [alert, "value=" + value, .. rest];
    }

    private static void NodeAttributes(OldLine line)
    {
        if (line.Options.Take("node") is not [var node]) return;
        var verb = line.Command[1];
        line.Rename("node attribute");
        if (verb == "unset") line.ChangeArguments(name => name + "=");
        if (verb is "list" or "show" && line.Arguments is [var attribute])
        {
            line.Options.Set("name", attribute);
            line.Arguments = [];
        }

        line.Arguments = [node, .. line.Arguments];
    }

    // Without these options, "property show" keeps its own output (KeptForms).
    private static void ShowDefaults(OldLine line)
    {
        if (line.Options.Has("all") || line.Options.Has("defaults")) line.Rename("property config");
    }

    // Without exactly one of the two options the line stands for two commands (PcsRemovedCommands).
    private static void ClearAuthentication(OldLine line)
    {
        if (line.Options.Has("local") == line.Options.Has("remote")) return;
        line.Rename(line.Options.Has("local") ? "host deauth" : "pcsd deauth");
        line.Options.Remove("local");
        line.Options.Remove("remote");
    }
}
