using Mainstay.Databases.Adoption;

namespace Mainstay.Databases.Servers.MySql;

/// <summary>
/// A clone of MySQL has the tables of other engines without their rows. A later conversion to InnoDB does not bring those, so a file
/// in the data folder remembers the tables for as long as this copy lasts.
/// </summary>
internal sealed class UncopiedTables(LocalDatabase database)
{
    private const string FileName = "mainstay-uncopied-tables";
    private const int NamesMax = 100;

    private string Path => database.InData(FileName);

    /// <summary>Notes those tables of a new clone that keep their rows in the server.</summary>
    public void Note(IEnumerable<UnsafeTable> tables)
    {
        var names = tables.Where(table => table.IsLeftOutOfClone).Take(NamesMax).Select(table => $"{table.Schema}.{table.Name}").ToList();
        if (names.Count == 0) return;
        ServerTool.Run(database.User.Script("""cat >"$1"; sync "$1" """, Path), string.Join('\n', names));
    }

    /// <summary>The concern of a standby, or null.</summary>
    public ServerConcern? Concern()
    {
        if (new SettingsFiles(database).Read(Path) is not { } file) return null;
        var names = ServerChecks.Some(System.Text.Encoding.UTF8.GetString(file.Content).Split('\n'));
        return new ServerConcern(ConcernKind.UnsafeTables, Message.Of(
            "mysql-rows-uncopied",
            $"the copy lacks the rows that {names:tables} had when it was made: convert them to InnoDB, and then rebuild this node"));
    }

    /// <summary>The data of a primary is the measure for all others.</summary>
    public void Forget()
    {
        if (Concern() is not { } concern) return;
        new DatabaseJournal(database).Write($"This node has become the primary, although {concern.Text}");
        ServerTool.Run(database.User.Prepare("rm", "-f", Path));
    }
}
