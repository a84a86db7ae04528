using System.Globalization;

namespace Mainstay.Cli.Commands.Pcs.Cluster;

/// <summary>
/// What a host keeps of the cluster that it belonged to. A new cluster must not inherit it: it would fence the old members, which it
/// never sees.
/// </summary>
internal static class EarlierCluster
{
    /// <summary>Whether a manager has stored a configuration here.</summary>
    public static bool HasLeftState(ClusterPaths paths) =>
        Directory.Exists(Revisions(paths)) && Directory.EnumerateFiles(Revisions(paths)).Any();

    /// <summary>Stops the daemons, and puts the stored configuration where no manager looks, with the ring's files.</summary>
    public static void SetAside(PcsSession session, ClusterPaths paths, string keyFile)
    {
        ClusterServices.StopDaemons(session, paths);
        var time = session.Context.Now.ToString("yyyyMMdd-HHmmss.fff", CultureInfo.InvariantCulture);
        var kept = Path.Combine(paths.StateDir, "earlier-" + time);
        try
        {
            Directory.Move(Revisions(paths), kept);
            foreach (var file in new[] { paths.CorosyncConf, keyFile }.Where(File.Exists))
            {
                File.Copy(file, Path.Combine(kept, Path.GetFileName(file)));
            }
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new CommandFailure($"Unable to move the earlier cluster's configuration to '{kept}': {e.Message}");
        }

        session.Info($"The earlier cluster's configuration is kept in {kept}.");
        session.Info("Run 'cluster destroy' on its other nodes before they join the new one, or they bring it back.");
    }

    private static string Revisions(ClusterPaths paths) => Path.Combine(paths.StateDir, "cib");
}
