namespace Mainstay.Databases.Storage;

/// <summary>Finds out before an adoption or a rebuild whether copies can have the layout of a server.</summary>
internal static class LayoutCheck
{
    /// <summary>The variables of a running MariaDB or MySQL that name a folder of its data.</summary>
    private static readonly string[] s_folderVariables =
        ["innodb_data_home_dir", "innodb_log_group_home_dir", "innodb_undo_directory", "innodb_directories", "aria_log_dir_path"];

    /// <summary>A copy takes its places from the settings, so those must name all that the running server uses.</summary>
    public static IEnumerable<Message> OfMySql(LocalDatabase database, IReadOnlyDictionary<string, string> variables)
    {
        var files = new MySqlFiles(database);
        var data = database.Server.DataFolder;
        var known = files.Parts().Select(part => part.Folder).Append(data).Select(FolderFacts.RealPath);
        var used = s_folderVariables.Select(name => Path.GetFullPath(variables.GetValueOrDefault(name, ""), data).TrimEnd('/'));
        return used.Select(FolderFacts.RealPath)
            .Except(known, StringComparer.Ordinal)
            .Concat(files.SystemFiles.Where(file => file.Contains('/', StringComparison.Ordinal)))
            .Select(path => Message.Of(
                "database-files-outside",
                $"a copy would miss {path:path}: move it into the data folder, or into a folder that a setting such as "
                + $"innodb_data_home_dir names"))
            .Concat(new StrayTablespaces(database).Find());
    }

    /// <summary>Checks the places that the source's parts would get on this host.</summary>
    public static void OfStandby(LocalDatabase database, SourceDescription source, bool isReplica, Adoption.ServerAdoption findings)
    {
        var isPostgreSql = database.Server.Engine == DatabaseEngine.PostgreSQL;
        var own = isPostgreSql ? DataParts.Of(database) : OwnMySqlParts(database);
        var claimed = new DataSeal(database).Folders;
        var offered = source.Layout?.Parts ?? [];
        if (isReplica)
        {
            // It keeps its data, but gets the source's settings.
            var missing = offered.Where(part => MayDiffer(part) ? !Directory.Exists(part.Folder) : !own.Exists(part.IsSameAs));
            var differing = isPostgreSql ? [] : missing.Concat(own.Where(part => !MayDiffer(part) && !offered.Any(part.IsSameAs)));
            findings.Obstacles.AddRange(differing.Select(part => part.Folder).Distinct(StringComparer.Ordinal).Select(Differs));
            return;
        }

        var parts = isPostgreSql ? DataParts.ForCopy(database, own, source.Layout) : offered;
        foreach (var folder in parts.GroupBy(part => part.Folder, StringComparer.Ordinal))
        {
            var isOwn = own.Exists(part => part.Folder == folder.Key) || claimed.Contains(folder.Key, StringComparer.Ordinal);
            var needed = source.Bytes == 0 ? 0 : folder.Sum(part => part.Bytes - (isOwn ? part.Size(FolderFacts.Bytes) : 0));
            if (!isOwn && folder.FirstOrDefault(part => part.Entries().Count > 0) is { } occupied)
            {
                findings.Obstacles.Add(DataFolders.IsOccupied(occupied));
            }
            else if (needed > 0 && FolderFacts.FreeBytes(folder.Key) < needed + FolderFacts.ReserveBytes)
            {
                findings.Obstacles.Add(FolderFacts.NoRoom(folder.Key, needed + FolderFacts.ReserveBytes));
            }
            else if (!database.User.Controls(folder.Key))
            {
                findings.Obstacles.Add(DataFolders.IsUnusable(folder.First()));
            }
            else if (!Directory.Exists(folder.Key))
            {
                findings.Warnings.Add(Message.Of(
                    "database-folder-created",
                    $"Mainstay creates {folder.Key:path}: if it belongs on a disk of its own, mount that first"));
            }
            else if (!CanWrite(database, folder.Key))
            {
                findings.Obstacles.Add(Message.Of(
                    "database-folder-not-writable", $"a copy needs {folder.Key:path}: give it to the user {database.Server.User:user}"));
            }
        }
    }

    /// <summary>What the host's present settings say, before it gets those of the source.</summary>
    private static List<DataPart> OwnMySqlParts(LocalDatabase database) =>
        database.Server.Configuration is { } file && !File.Exists(file)
            ? []
            : DataParts.Of(new LocalDatabase(database.Name, database.Server with { BinaryLog = null }, password: ""));

    /// <summary>A server begins a binary log or a relay log anew if it finds none, and no setting names a table's folder.</summary>
    private static bool MayDiffer(DataPart part) =>
        part.IsLinkedTables() || part.Names.Any(name => name.EndsWith(".index", StringComparison.Ordinal));

    private static bool CanWrite(LocalDatabase database, string folder) =>
        KeeperTool.Run(database.User.Script("""[ ! -w "$1" ] || echo yes""", folder)).Length > 0;

    private static Message Differs(string folder) => Message.Of(
        "database-layout-differs", $"only one of this replica and its source keeps files in {folder:path}: give both the same layout");
}
