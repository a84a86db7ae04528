namespace Mainstay.Databases.Servers.MySql;

/// <summary>
/// The variables that a standby has seen persisted on its primary. It drops only what that primary has dropped, because a new one may
/// merely have missed a value. The list is on the disk, so that a standby which was away follows a reset too.
/// </summary>
internal sealed class SeenVariables(LocalDatabase database)
{
    private readonly DataNote _note = new(database, "mainstay-persisted.seen");

    /// <summary>The primary, and then the names.</summary>
    private string[]? _lines;

    private string[] Lines => _lines ??= _note.ReadLines();

    public IReadOnlyList<string> On(string primary) => Lines is [var node, .. var names] && node == primary ? names : [];

    public void Note(string primary, IEnumerable<string> names)
    {
        string[] lines = [primary, .. names.Order(StringComparer.Ordinal)];
        var isKnown = lines.SequenceEqual(Lines, StringComparer.Ordinal) || (lines is [_] && Lines is []);
        if (isKnown || FolderFacts.IsFull(database.Server.DataFolder)) return;
        _note.WriteLines(lines);
        _lines = lines;
    }

    /// <summary>The server is a primary now.</summary>
    public void Forget()
    {
        _note.Delete();
        _lines = null;
    }
}
