namespace Mainstay.Databases.Adoption;

/// <summary>Reads and replaces the configuration files of a server, with the rights of their owner.</summary>
internal sealed class SettingsFiles(LocalDatabase database)
{
    private const int BytesMax = 256 << 10;

    private const string ReplaceScript = """
        umask 022
        mkdir -p "$(dirname "$1")"
        file=$(readlink -f "$1")
        [ ! -e "$file" ] || [ -e "$file.before-mainstay" ] || cp -p "$file" "$file.before-mainstay"
        umask 077
        base64 -d >"$file.mainstay-new"
        [ ! -e "$file" ] || chgrp --reference="$file" "$file.mainstay-new" || true
        chmod "$2" "$file.mainstay-new"
        sync "$file.mainstay-new"
        mv "$file.mainstay-new" "$file"
        sync "$(dirname "$file")"
        """;

    /// <summary>Returns null for a file that the server cannot read either.</summary>
    public SettingsFile? Read(string path)
    {
        if (FileStatus.Find(path) is not { IsRegular: true } status) return null;
        if (status.Size > BytesMax)
        {
            throw new KeeperException(Message.Of(
                "database-file-too-large", $"{path:path} has more than {BytesMax >> 10:limit} KiB: split it"));
        }

        var text = KeeperTool.Run(database.User.Script("""if [ -r "$1" ]; then base64 "$1"; echo; fi""", path));
        return text.Length == 0 ? null : new SettingsFile(path, Convert.FromBase64String(text), (int)status.Mode, database.User.Owns(path));
    }

    /// <summary>The files that a copy of the data folder does not carry.</summary>
    public List<SettingsFile> ReadOutsideData(IEnumerable<string> paths) =>
    [
        .. paths.Distinct(StringComparer.Ordinal)
            .Where(path => !FolderFacts.IsBelow(FolderFacts.RealPath(path), FolderFacts.RealPath(database.Server.DataFolder)))
            .Where(path => !FolderFacts.IsBelow(path, LocalDatabase.RunRoot))
            .Select(Read)
            .OfType<SettingsFile>(),
    ];

    public bool Differs(SettingsFile file) => Read(file.Path) is not { } own || !own.Content.AsSpan().SequenceEqual(file.Content);

    /// <summary>Writes a file. Its first version stays beside it.</summary>
    public void Replace(SettingsFile file)
    {
        if (!Differs(file)) return;
        var folder = Path.GetDirectoryName(file.Path)!;
        if (file.BelongsToServer) database.User.CreateFolder(folder, "755");
        string[] command = ["sh", "-ec", ReplaceScript, "sh", file.Path, Convert.ToString(file.Mode & 0b110_110_110, toBase: 8)];
        var isUsers = database.User.Controls(folder);
        KeeperTool.Run(isUsers ? database.User.Prepare(command) : KeeperTool.Prepare(command), Convert.ToBase64String(file.Content));
        if (file.BelongsToServer && !isUsers) database.User.TakeOver(file.Path);
    }
}
