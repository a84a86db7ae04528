using System.Text;
using System.Text.RegularExpressions;
using Mainstay.Databases.Servers.MySql;

namespace Mainstay.Databases.Adoption;

/// <summary>What MariaDB or MySQL needs from a host beside its data and its option files.</summary>
internal static partial class MySqlHostNeeds
{
    private const string Profiles = "/etc/apparmor.d";

    private static readonly string[] s_files =
        ["ssl_ca", "ssl_cert", "ssl_key", "init_file", "file_key_management_filename", "file_key_management_filekey"];

    private static readonly string[] s_keyrings = ["keyring_file_data", "keyring_encrypted_file_data"];
    private static readonly string[] s_logs = ["log_error", "relay_log", "relay_log_index", "log_bin", "log_bin_index"];
    private static readonly string[] s_folders = ["tmpdir", "secure_file_priv"];

    [GeneratedRegex(@"""path""\s*:\s*""(?<path>[^""]+)""")]
    private static partial Regex KeyringPath { get; }

    [GeneratedRegex(@"^plugin-dir +(?<path>/.*)$", RegexOptions.Multiline)]
    private static partial Regex PluginFolder { get; }

    /// <summary>The files with which MySQL loads a keyring. They lie beside the program and its plug-ins.</summary>
    public static IEnumerable<string> KeyringSettings(ServerInstallation server, string pluginFolder) =>
        server.Engine == DatabaseEngine.MySQL && Directory.Exists(pluginFolder)
            ? [$"{server.Program}.my", .. Directory.GetFiles(pluginFolder, "component_keyring*.cnf")]
            : [];

    /// <summary>A copy replaces the data folder, and carries only data.</summary>
    public static IEnumerable<Message> OfSource(LocalDatabase database, SourceDescription source)
    {
        var data = database.Server.DataFolder;
        string[] manifests = [database.InData("mysqld.my"), database.InData("component_keyring_file.cnf")];
        return OptionsOf(source).Where(option => s_files.Contains(option.Name) || s_keyrings.Contains(option.Name))
            .Select(option => PathIn(option, data)).Concat(manifests)
            .Where(path => File.Exists(path) && FolderFacts.IsBelow(path, data))
            .Distinct(StringComparer.Ordinal)
            .Select(path => Message.Of(
                "mysql-key-in-data", $"the server needs {path:path}, which a copy lacks: move it out of the data folder"));
    }

    /// <summary>Mainstay copies no keys, and the server would not start without them.</summary>
    public static IEnumerable<Message> OfStandby(LocalDatabase database, SourceDescription source)
    {
        var server = source.Server;
        var options = OptionsOf(source);
        var paths = options.Select(option => option.Name switch
        {
            _ when option.Value?.StartsWith('/') != true && option.Value?.StartsWith("FILE:", StringComparison.Ordinal) != true => null,
            var name when s_files.Contains(name) => PathIn(option, server.DataFolder),
            var name when s_folders.Contains(name) => option.Value.Split(':')[0],
            var name when s_logs.Contains(name) || s_keyrings.Contains(name) => Path.GetDirectoryName(option.Value),
            _ => null,
        });
        var missing = paths.OfType<string>().Concat(Libraries(database, options)).Distinct(StringComparer.Ordinal)
            .Where(path => !Path.Exists(path) && !FolderFacts.IsBelow(path, server.DataFolder))
            .Where(path => path != Path.GetDirectoryName(server.Socket));
        return missing.Select(ServerAdoption.MissingPath);
    }

    /// <summary>MySQL's own program receives a copy, and AppArmor goes by its path. Returns null if nothing stands in the way.</summary>
    public static Message? AppArmorRule(
        LocalDatabase database, string loaded = "/sys/kernel/security/apparmor/profiles", string folder = Profiles)
    {
        var program = database.Server.Program;
        var isConfined = database.Server.Engine == DatabaseEngine.MySQL && File.Exists(loaded) && File.ReadLines(loaded).Any(
            line => line == $"{program} (enforce)" || line == $"{Path.GetFileName(program)} (enforce)");
        if (!isConfined) return null;
        var name = program.TrimStart('/').Replace('/', '.');
        var (profile, local, spare) = (Path.Join(folder, name), Path.Join(folder, "local", name), database.SpareFolder);
        var rules = new[] { profile, local }.Where(File.Exists).SelectMany(File.ReadLines).Select(line => line.Replace('"', ' '));
        var trees = rules.SelectMany(rule => rule.Split('#')[0].Split(' ')).Where(word => word is ['/', .., '*', '*']);
        if (trees.Any(tree => $"{spare}/".StartsWith(tree[..^2], StringComparison.Ordinal))) return null;
        var wanted = $"{spare}/ r, {spare}/** rwk,";
        return Message.Of(
            "mysql-apparmor",
            $"AppArmor forbids a copy: on each node, add '{wanted:rule}' to {local:path}, and run 'apparmor_parser -r {profile:profile}'");
    }

    /// <summary>The place of the keyring component's file counts as an option too.</summary>
    private static List<ServerOption> OptionsOf(SourceDescription source)
    {
        var texts = source.Files.Select(file => Encoding.UTF8.GetString(file.Content)).ToList();
        var keyrings = texts.Where(text => text.TrimStart().StartsWith('{')).SelectMany(text => KeyringPath.Matches(text));
        return
        [
            .. texts.SelectMany(text => ServerOptions.In(text.Split('\n'), source.Server, source.Version)),
            .. (source.Server.Options ?? []).Select(ServerOption.Parse),
            .. keyrings.Select(match => new ServerOption("keyring_file_data", match.Groups["path"].Value)),
        ];
    }

    /// <summary>The libraries of the plug-ins that the options load. Distributions have many in packages of their own.</summary>
    private static IEnumerable<string> Libraries(LocalDatabase database, List<ServerOption> options)
    {
        var names = options.Where(option => option.Name is "plugin_load" or "plugin_load_add" or "early_plugin_load")
            .SelectMany(option => (option.Value ?? "").Split([';', ':'], StringSplitOptions.RemoveEmptyEntries))
            .Select(entry => Path.ChangeExtension(entry.Split('=')[^1].Trim(), "so"))
            .ToList();
        if (names.Count == 0) return [];
        var folder = options.FindLast(option => option.Name == "plugin_dir")?.Value ?? UsualPluginFolder(database);
        return folder is ['/', ..] ? names.Select(name => Path.Join(folder, name)) : [];
    }

    private static string UsualPluginFolder(LocalDatabase database)
    {
        var help = database.User.Prepare(database.Server.Program, "--no-defaults", "--help", "--verbose", "--datadir=/nonexistent");
        return PluginFolder.Match(KeeperTool.Run(help)).Groups["path"].Value;
    }

    private static string PathIn(ServerOption option, string data)
    {
        var value = option.Value ?? "";
        return Path.GetFullPath(value.StartsWith("FILE:", StringComparison.Ordinal) ? value["FILE:".Length..] : value, data);
    }
}
