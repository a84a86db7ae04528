using Mainstay.Operations.Local;
using CibWriter = Mainstay.Cib.CibWriter;

namespace Mainstay.Cli.Commands.Crm.Levels;

/// <summary><c>cib</c>: shadow copies.</summary>
internal static class CibLevel
{
    private const string Live = "live";

    private static readonly NativeWording s_wording = new("crm_shadow");

    /// <summary>The level.</summary>
    public static CrmCommand Entry => CrmCommand.Level("cib",
        "Prepare changes in a shadow copy of the configuration", () =>
    [
        new("new", "NAME [withstatus] [empty] [--force]",
            "Create a shadow copy of the configuration, and work on it"
            + "\nLater commands change the copy instead of the cluster, until you run 'cib use live'. 'withstatus' "
            + "also copies the status, 'empty' starts with an empty configuration, and --force replaces a copy of "
            + "that name.",
            CrmEffect.ChangesShadow, Example: "new trial", New, 1, 4),
        new("use", "[SHADOW|live]",
            "Choose the shadow copy that later commands change"
            + "\nWith 'live', later commands change the running cluster again.",
            CrmEffect.ChangesSession, Example: "use trial", (shell, args) => Use(shell, args.FirstOrDefault(Live)), 0,
            2),
        new("list", "", "List the shadow copies on this host",
            CrmEffect.Reads, Example: "list", (shell, _) => shell.Screen.Columns(ShadowCopies.Names(shell.Context)), 0,
            0),
        new("diff", "", "Show how the current shadow copy differs from the cluster",
            CrmEffect.Reads, Example: "diff", (shell, _) => ShowDifference(shell), 0, 0),
        new("commit", "[SHADOW]",
            "Replace the cluster's configuration with a shadow copy"
            + "\nChanges that others have made since the copy was created are lost. The cluster stops the resources "
            + "that the copy does not have.",
            CrmEffect.EditsConfiguration, Example: "commit trial", CommitCopy, 0, 1),
        new("reset", "SHADOW",
            "Overwrite a shadow copy with the cluster's configuration"
            + "\nThe changes in the copy are lost.",
            CrmEffect.ChangesShadow, Example: "reset trial", Reset, 1, 1),
        new("delete", "SHADOW",
            "Delete a shadow copy"
            + "\nChanges that you have not committed are lost.",
            CrmEffect.ChangesShadow, Example: "delete trial", Delete, 1, 1),
        new("import", "FILE [NAME]", "Create a shadow copy from a CIB file, and work on it",
            CrmEffect.ChangesShadow, Example: "import saved.xml trial", Import, 1, 2),
    ]);

    /// <summary>Switches to a copy, or to the cluster.</summary>
    public static void Use(CrmShell shell, string name)
    {
        RequireCommitted(shell);
        var copy = name == Live ? null : ExistingName(shell, name);
        shell.Context = ShadowCopies.Using(shell.Context, copy);
        shell.DropDraft();
    }

    /// <summary>Refuses to go on while changes are pending.</summary>
    public static void RequireCommitted(CrmShell shell)
    {
        if (shell.HasChanges)
        {
            throw CommandFailure.Of("crm-changes-pending", "there are changes pending: 'commit' or 'refresh' first");
        }
    }

    /// <summary>The name of a copy that exists: the given one, or else the one in use.</summary>
    public static string ExistingName(CrmShell shell, string? given)
    {
        var name = given ?? ShadowCopies.Active(shell.Context)
            ?? throw CommandFailure.Of("crm-shadow-not-in-use", "no shadow CIB is in use: 'cib use NAME'");
        var known = ShadowCopies.Names(shell.Context);
        if (known.Contains(name)) return name;
        var hint = Suggestion.For(name, known);
        throw CommandFailure.Of("crm-shadow-unknown", $"{name:name}: no such shadow CIB{hint:hint}");
    }

    private static void New(CrmShell shell, string[] args)
    {
        RequireCommitted(shell);
        var names = Array.FindAll(args, word => word is not ("withstatus" or "empty" or "--force" or "force"));
        if (names is not [var name and not Live])
        {
            throw new UsageMistake(Message.Of("crm-expected-shadow-name", "Expected one name, and not 'live'"));
        }

        var isForced = args.Contains("--force") || args.Contains("force") || shell.IsForced;
        var done = Message.Of("crm-shadow-created", $"{name:name} shadow CIB created");
        if (args.Contains("empty")) Change(shell, name, copy => copy.CreateEmpty(isForced), done);
        else Change(shell, name, copy => copy.Create(isForced), done);
        Use(shell, name);
    }

    private static void Import(CrmShell shell, string[] args)
    {
        var file = args[0];
        var name = args.ElementAtOrDefault(1) ?? Path.GetFileNameWithoutExtension(file);
        var cib = CibXml.Load(shell.ReadFile(file), file);
        New(shell, [name, "empty"]);
        shell.Source.Write(shell.Source.Read(), cib);
    }

    private static void ShowDifference(CrmShell shell)
    {
        var name = ExistingName(shell, given: null);
        _ = s_wording.TryRun(shell.Context, output =>
        {
            if (new ShadowCopy(output.Context, name).Difference() is { } patchset)
            {
                output.Text(CibWriter.Print(patchset));
            }
        });
    }

    private static void CommitCopy(CrmShell shell, string[] args)
    {
        RequireCommitted(shell);
        var name = ExistingName(shell, args.FirstOrDefault());
        var done = Message.Of("crm-shadow-committed", $"committed '{name:name}' shadow CIB to the cluster");
        Change(shell, name, copy => copy.Commit(), done);
        shell.AwaitCluster();
    }

    private static void Reset(CrmShell shell, string[] args)
    {
        var name = ExistingName(shell, args[0]);
        Change(shell, name, copy => copy.Reset(), Message.Of("crm-shadow-reset", $"copied live CIB to {name:name}"));
    }

    private static void Delete(CrmShell shell, string[] args)
    {
        var name = args[0];
        if (ShadowCopies.Active(shell.Context) == name)
        {
            throw CommandFailure.Of("crm-shadow-in-use", $"{name:name} is in use: 'cib use live' first");
        }

        var known = ShadowCopies.Names(shell.Context);
        if (!known.Contains(name)) shell.WarnOfNoMatch(name, known);
        Change(shell, name, copy => copy.Delete(), Message.Of("crm-shadow-deleted", $"{name:name} shadow CIB deleted"));
    }

    private static void Change(CrmShell shell, string name, Action<ShadowCopy> change, Message done)
    {
        s_wording.Run(shell.Context, output => change(new ShadowCopy(output.Context, name)));
        shell.DropDraft();
        shell.Reporter.Info(Report.Info("crm-command-result", $"{shell.CommandPath:command}: {done:result}"));
    }
}
