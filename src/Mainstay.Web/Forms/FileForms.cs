namespace Mainstay.Web.Forms;

/// <summary>The forms for the files and the data of a service. The command finds the differences, and shows them.</summary>
public sealed class FileForms(Words words, ClusterView state) : FormKit(words, state)
{
    /// <summary>The services that have files: the groups and primitives with a unit of systemd, unless they are cloned.</summary>
    public List<string> Services
    {
        get
        {
            var holders = State.Resources
                .Where(resource => resource.Agent?.StartsWith("systemd:", StringComparison.Ordinal) == true)
                .Select(unit => unit.Parent ?? unit.Id)
                .ToHashSet(StringComparer.Ordinal);
            var tops = State.Resources.Where(resource => resource is { Parent: null, Kind: "primitive" or "group" });
            return [.. tops.Select(top => top.Id).Where(holders.Contains)];
        }
    }

    /// <summary>The fields that add to the files that the cluster learns.</summary>
    public FormField[] PathFields =>
    [
        Paths("file", T("Further files and folders")),
        Paths("node-file", T("Files that differ on each node")),
    ];

    /// <summary>Gives a step the paths of some fields, as the options of the same names.</summary>
    public static ChangeStep WithPaths(ChangeStep step, FormValues values, params string[] names) => names
        .Where(name => values.Lines(name).Length > 0)
        .Aggregate(step, (sofar, name) => sofar.With(name, string.Join(',', values.Lines(name))));

    /// <summary><c>sync</c>.</summary>
    /// <param name="service">The service that is chosen at first, or null.</param>
    /// <param name="asksForPaths">Whether the fields for paths are the purpose, and so are not folded away.</param>
    public ChangeForm Sync(string? service = null, bool asksForPaths = false)
    {
        var services = Services;
        IEnumerable<FormField> Fields(FormValues values)
        {
            yield return new("service", T("Service"), IsRequired: true) { Choices = services };
            yield return new("act", T("What to do")) { Choices = ["copy", "rollback"], Named = NameOfAct };
            if (!IsRollback(values))
            {
                yield return SourceField;
                foreach (var paths in PathFields) yield return paths with { IsAdvanced = !asksForPaths };
                yield return Paths("forget", T("Paths to withdraw from both lists")) with { IsAdvanced = true };
            }

            yield return new("reload", T("The running service")) { Choices = ["", "restart", "no-reload"], Named = NameOfReload };
            yield return YesOrNo("test", T("Let the server test the files first")) with { Choices = ["true", "false"], IsAdvanced = true };
        }

        var form = new ChangeForm(T("Sync the files"), Fields, values => ChangeForm.Steps(SyncStep(values)))
        {
            IsGuided = true,
            Scope = ApiScopes.Hosts,
            Introduction = T("Gives all nodes the same configuration and certificates of a service. You see the differences first."),
            Act = T("Change the files"),
        };
        return form.With(("service", service ?? (services is [var only] ? only : null)), ("act", "copy"), ("test", "true"));
    }

    /// <summary><c>sync --list</c>.</summary>
    public ChangeForm List(string service) =>
        ChangeForm.Of($"{T("Show the files")}: {service}", ChangeStep.Of("sync", service).With("list")) with { RunsAtOnce = true };

    /// <summary>Lets a failover leave the data of a service behind.</summary>
    public ChangeForm AllowLocalData(string service) =>
        ChangeForm.Of($"{T("Allow local data")}: {service}", ChangeStep.Of("resource meta", service, "mainstay-local-data=true")) with
        {
            Warning = T(
                "After a failover, {0} will lack the data of its earlier node. The wizard Protect a service can mirror it.", service),
        };

    private FormField SourceField => new("from", T("Node whose files all nodes get"))
    {
        Choices = Members.Select(node => node.Name).Prepend(""),
        Named = node => node.Length == 0 ? T("the one on which they have changed") : node,
    };

    private static bool IsRollback(FormValues values) => values.Word("act") == "rollback";

    private static ChangeStep SyncStep(FormValues values)
    {
        var step = ChangeStep.Of("sync", values.Word("service"));
        step = IsRollback(values)
            ? step.With("rollback")
            : WithPaths(WithOptions(step, values, "from"), values, "file", "node-file", "forget");
        if (values.Optional("reload") is { } reload) step = step.With(reload);
        return values.Flag("test") == false ? step.With("force") : step;
    }

    private FormField Paths(string name, string label) =>
        new(name, label, Help: T("One absolute path on each line."), Kind: FieldKind.Lines);

    private string NameOfAct(string act) => act == "copy" ? T("copy the changed files") : T("undo the last sync");

    private string NameOfReload(string choice) => choice switch
    {
        "restart" => T("restart it"),
        "no-reload" => T("leave it alone"),
        _ => T("reload it, or restart it if that is needed"),
    };
}
