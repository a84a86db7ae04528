namespace Mainstay.Databases.Servers.MySql;

/// <summary>
/// A clone of MySQL has the tables of other engines without their rows. A later conversion to InnoDB does not bring those, so a file
/// in the data folder remembers the tables for as long as this copy lasts.
/// </summary>
internal sealed class UncopiedTables(LocalDatabase database)
{
    private const int NamesMax = 100;

    private readonly DataNote _note = new(database, "mainstay-uncopied-tables");

    /// <summary>Notes those tables of a new clone that keep their rows in the server.</summary>
    public void Note(IEnumerable<UnsafeTable> tables)
    {
        var names = tables.Where(table => table.IsLeftOutOfClone).Take(NamesMax).Select(table => $"{table.Schema}.{table.Name}").ToList();
        if (names.Count > 0) _note.WriteLines(names);
    }

    /// <summary>The concern of a standby, or null.</summary>
    public ServerConcern? Concern()
    {
        if (_note.ReadLines() is not [_, ..] tables) return null;
        var names = ServerChecks.Some(tables);
        return new ServerConcern(ConcernKind.UnsafeTables, Message.Of(
            "mysql-rows-uncopied",
            $"the copy lacks the rows that {names:tables} had when it was made: convert them to InnoDB, and then rebuild this node"));
    }

    /// <summary>The data of a primary is the measure for all others.</summary>
    public void Forget()
    {
        if (Concern() is not { } concern) return;
        new DatabaseJournal(database).Write($"This node has become the primary, although {concern.Text}");
        _note.Delete();
    }
}
