using System.Text;
using System.Text.RegularExpressions;

namespace Mainstay.Databases.Servers.MySql;

/// <summary>
/// The options of the empty MySQL server that receives a clone. It must not read the administrator's files. They can have options of
/// components that it lacks, and paths that lead into the real data.
/// </summary>
internal static partial class CloneRecipient
{
    /// <summary>The variables in which a recipient must agree with its donor.</summary>
    private static readonly string[] s_matching =
        ["character_set_server", "collation_server", "character_set_filesystem", "innodb_page_size", "lower_case_table_names"];

    /// <summary>The options that say where the server's parts and keys are, and how it may use the disk and the network.</summary>
    [GeneratedRegex(
        "^(basedir|plugin_dir|lc_messages_dir|character_sets_dir|tmpdir|innodb_use_native_aio|early_plugin_load|keyring_.*|clone_.*)$",
        RegexOptions.ExplicitCapture)]
    private static partial Regex Inherited { get; }

    /// <summary>Returns the words for each start, and those that load the donor's plug-ins, which a recipient must have too.</summary>
    /// <remarks>Secret options go into a file in the folder of the job, where AppArmor lets the server read.</remarks>
    public static (List<string> Settings, List<string> Plugins) OptionsFor(
        SqlSession donor, MySqlDialect dialect, LocalDatabase database, string workFolder)
    {
        var server = database.Server;
        var variables = ServerVariables.Read(donor, dialect);
        var inherited = ServerOptions.Read(server, variables["version"]).Concat((server.Options ?? []).Select(ServerOption.Parse))
            .Where(option => Inherited.IsMatch(option.Name))
            .Select(option => option with { IsLoose = true })
            .ToLookup(option => option.IsSecret);
        var secrets = string.Concat(inherited[true].Select(option => $"loose-{option.Name}={MySqlDialect.Quote(option.Value ?? "")}\n"));
        var file = secrets.Length == 0 ? null : Path.Join(workFolder, "clone.cnf");
        if (file is not null) database.User.WriteFile(file, Encoding.UTF8.GetBytes($"[mysqld]\n{secrets}"));
        var libraries = donor.Rows("""
            SELECT DISTINCT PLUGIN_LIBRARY AS name FROM information_schema.PLUGINS
            WHERE PLUGIN_STATUS = 'ACTIVE' AND PLUGIN_LIBRARY IS NOT NULL AND PLUGIN_TYPE <> 'KEYRING'
            """);
        List<string> settings =
        [
            file is null ? "--no-defaults" : $"--defaults-file={file}",
            .. inherited[false].Select(option => option.ToWord()), .. s_matching.Select(name => $"--{name}={variables[name]}"),
            $"--innodb-data-file-path={string.Join(';', variables["innodb_data_file_path"].Split(';').Select(Path.GetFileName))}",
        ];
        return (settings, libraries.ConvertAll(row => $"--plugin-load-add={row["name"]}"));
    }
}
