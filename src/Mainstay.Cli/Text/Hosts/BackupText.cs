using Mainstay.Operations.Backups;

namespace Mainstay.Cli.Text.Hosts;

/// <summary>The table of contents of a backup. It shows neither the content nor the size of a file.</summary>
internal static class BackupText
{
    /// <summary>A summary of each node, and its files if they are asked for.</summary>
    public static IEnumerable<string> Lines(ClusterBackup backup, bool listsFiles)
    {
        yield return $"Backup of cluster '{backup.ReadRing().ClusterName}', made on {backup.Hosts[0].Node} at "
            + $"{backup.Created:yyyy-MM-dd HH:mm:ss zzz} by Mainstay {backup.Release}";
        yield return $"  Resources and fence devices: {backup.ReadCib().Descendants("primitive").Count()}";
        var packages = backup.Hosts.SelectMany(host => host.Packaged.Values).Distinct(StringComparer.Ordinal);
        yield return $"  Packages of its agents: {List(packages)}";
        foreach (var host in backup.Hosts)
        {
            var files = host.Files.Where(file => !file.IsFolder).Prepend(host.RingConfiguration).ToList();
            yield return $"  {host.Node}: {files.Count} files; at boot: {List(host.Enabled)}";
            if (!listsFiles) continue;
            foreach (var file in files)
            {
                yield return $"    {Convert.ToString((int)file.Mode, toBase: 8)} {file.User}:{file.Group} {file.Path}";
            }
        }
    }

    private static string List(IEnumerable<string> names) =>
        string.Join(", ", names.Order(StringComparer.Ordinal).DefaultIfEmpty("none"));
}
