namespace Mainstay.Web.Forms;

/// <summary>The wizard and the actions of replicated databases.</summary>
public sealed class DatabaseForms(Words words, ClusterView state) : FormKit(words, state)
{
    private static readonly string[] s_options = ["from", "address", "read-address", "replication", "data", "login-file", "replace"];

    public ChangeForm Create() => new ChangeForm(
        T("Replicated database"),
        _ =>
        [
            Name(),
            new("from", T("Node with the running server"), IsRequired: true) { Choices = Members.Select(node => node.Name) },
            Choice("replication", T("Replication"), "synchronous", "strict", "asynchronous") with
            {
                Help = T("Strict replication blocks writes while no standby runs. Asynchronous replication can lose the last commits."),
            },
            new("data", T("Data folder"), Help: T("Leave it empty unless the node runs several servers.")),
            new("login-file", T("Login file"), Help: T("MySQL and MariaDB need an option file on that node if root has a password.")),
            new("replace", T("Standbys whose own tables may be moved aside")),
            .. In(
                1,
                new FormField("address", T("Address of the primary"), IsRequired: true),
                new("read-address", T("Address for readers"))),
        ],
        values => ChangeForm.Steps(WithOptions(ChangeStep.Of("database create", values.Word("id")).With("yes"), values, s_options)))
    {
        Introduction = T(
            "A running PostgreSQL, MariaDB or MySQL server gets standbys and an address. It then fails over and heals by itself."),
        Sections = [new(T("Database")), new(T("Addresses"))],
        IsWizard = true,
        Act = T("Adopt the server"),
        Outline = values => new(T("The server on {0} will restart once, and the other nodes will copy its data.", values["from"])),
    }.With(("id", "db"), ("from", State.Node), ("replication", "synchronous"));

    public ChangeForm Switchover(DatabaseView database, string node) =>
        ChangeForm.Of(T("Switch over"), ChangeStep.Of("database switchover", database.Name, node)) with
        {
            Warning = T("All clients will have to connect again."),
            Outline = _ => new(T("The primary of {0} will move to {1}. No commit will be lost.", database.Name, node)),
        };

    public ChangeForm Reload(DatabaseView database) =>
        ChangeForm.Of(T("Reload the servers"), ChangeStep.Of("database reload", database.Name));

    public ChangeForm Restart(DatabaseView database) =>
        ChangeForm.Of(T("Restart the servers"), ChangeStep.Of("database restart", database.Name).With("yes")) with
        {
            Warning = T("All clients will have to connect again."),
            Outline = _ => new(T("The standbys of {0} will restart one after the other, and the primary will then move.", database.Name)),
        };

    public ChangeForm Rebuild(DatabaseView database, string node) =>
        ChangeForm.Dangerous(T("Rebuild"), ChangeStep.Of("database rebuild", database.Name, node).With("yes")) with
        {
            Act = T("Replace the data"),
            Warning = T("Commits that only {0} has will be missing in its new copy. It cannot take over until it has caught up.", node),
            NamesToType = _ => [node],
            Outline = _ => new(
                T("{1} will get a new copy of {0}. Its old data will be moved aside.", database.Name, node), DescribeCopy(database, node)),
        };

    public ChangeForm Promote(DatabaseView database, string node) => ChangeForm.Dangerous(
        T("Promote and accept the loss"), ChangeStep.Of("database promote", database.Name, node).With("accept-data-loss").With("yes")) with
    {
        Warning = T("Do this only if no complete copy will return."),
        NamesToType = _ => [database.Name],
        Outline = _ => new(
            T("{1} will become the primary of {0}. The commits that it lacks will be lost.", database.Name, node),
            [Words.Of(database.Verdict), .. DescribeCopy(database, node)]),
    };

    public ChangeForm Release(DatabaseView database) =>
        ChangeForm.Dangerous(T("Release the database"), ChangeStep.Of("database release", database.Name).With("yes")) with
        {
            Warning = T("The addresses will be removed, and the database will no longer fail over."),
            Outline = _ => new(T("The primary of {0} will restart as a plain server, and its standbys will stop.", database.Name)),
        };

    // Only a running primary measures the lag of a standby.
    private List<string> DescribeCopy(DatabaseView database, string node)
    {
        var copy = database.Copies.FirstOrDefault(one => one.Node == node);
        var age = copy?.LagSeconds switch
        {
            null => T("It is unknown how old the copy on {0} is, because it does not replicate now.", node),
            0 => T("The copy on {0} is less than 3 s old.", node),
            var seconds => T("The copy on {0} is at least {1} old.", node, Words.Duration(seconds.Value * 1000L)),
        };
        return copy?.Problem is { } problem ? [age, $"{node}: {Words.Of(problem)}"] : [age];
    }
}
