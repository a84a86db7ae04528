using Mainstay.Agents.Processes;

namespace Mainstay.Databases.Storage;

/// <summary>Finds the tablespaces that replicate, but that would make a new copy fail. MariaDB's all come with its backup.</summary>
internal sealed class StrayTablespaces(LocalDatabase database)
{
    private (ProcessIdentity? Server, List<string> Folders)? _allowed;

    public IEnumerable<Message> Find() => database.Server.Engine switch
    {
        DatabaseEngine.PostgreSQL => OfPostgreSql(),
        DatabaseEngine.MySQL => OfMySql(),
        _ => [],
    };

    /// <summary>A tablespace in the data folder would be copied twice, and moved with it.</summary>
    private IEnumerable<Message> OfPostgreSql() =>
        from link in DataParts.TablespacesOf(database.Server.DataFolder)
        where FolderFacts.IsBelow(FolderFacts.RealPath(link.Folder), FolderFacts.RealPath(database.Server.DataFolder))
        select Message.Of(
            "database-tablespace-in-data", $"the tablespace {link.Folder:path} lies in the data folder, which no copy allows: move it out");

    /// <summary>A clone writes such a file to the same path, where the old data still has it.</summary>
    private IEnumerable<Message> OfMySql()
    {
        var server = database.Process.Main;
        if (_allowed is null || _allowed.Value.Server != server) _allowed = (server, new MySqlFiles(database).TablespaceFolders());
        var data = FolderFacts.RealPath(database.Server.DataFolder);
        return _allowed.Value.Folders.Select(FolderFacts.RealPath)
            .Where(folder => !FolderFacts.IsBelow(folder, data))
            .SelectMany(folder => TablesIn(folder, data))
            .Take(1)
            .Select(file => Message.Of(
                "database-table-outside",
                $"a new copy would fail, because {file:path} lies outside the data folder: move its tables there"));
    }

    /// <summary>A table lies at most in the folder of its schema. The data folder or its spare folder may lie there too.</summary>
    private IEnumerable<string> TablesIn(string folder, string data) => Directory.Exists(folder)
        ? Directory.GetDirectories(folder)
            .Where(schema => schema != data && schema != database.SpareFolder)
            .Prepend(folder)
            .SelectMany(place => Directory.EnumerateFiles(place, "*.ibd"))
            .Order(StringComparer.Ordinal)
        : [];
}
