namespace Mainstay.Databases.Servers.PostgreSql;

/// <summary>Finds the files of shared_preload_libraries. The server's own test of its settings does not look for them.</summary>
internal static class PreloadedLibraries
{
    /// <summary>The folder of the server's libraries.</summary>
    public const string FolderQuery = "SELECT setting FROM pg_config WHERE name = 'PKGLIBDIR'";

    /// <summary>Each library of the setting, with its file. That is null if this host has none.</summary>
    public static IEnumerable<(string Name, string? File)> In(string setting, string folder) =>
        from word in setting.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries)
        let name = word.Trim('"')
        let path = Path.Combine(folder, name.Replace("$libdir", folder, StringComparison.Ordinal))
        select (name, Array.Find([path, $"{path}.so"], File.Exists));

    /// <summary>The libraries that the next start would lack. Nothing is known if the server looks in other places too.</summary>
    public static List<string> Missing(SqlSession session)
    {
        var rows = session.Rows($"""
            SELECT entry.setting, ({FolderQuery}) AS folder FROM pg_file_settings AS entry JOIN pg_settings USING (name)
            WHERE name = 'shared_preload_libraries' AND source <> 'command line'
                AND NOT EXISTS (SELECT FROM pg_file_settings WHERE name = 'dynamic_library_path')
                AND current_setting('dynamic_library_path') = '$libdir'
            ORDER BY seqno DESC LIMIT 1
            """);
        return
        [
            .. from row in rows
               from library in In(row["setting"], row["folder"])
               where library.File is null && library.Name is not ("" or ['.', ..])
               select library.Name,
        ];
    }
}
