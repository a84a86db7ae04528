using System.Text.Json;

namespace Mainstay.Databases.Agent;

/// <summary>
/// The parameters with which the resource was started. The manager compares parameters only after a start or a promotion, so it misses
/// a change for a server that it has demoted. That includes a primary on the way to its restart, if the plan changes in between.
/// </summary>
internal sealed class StartedSettings(KeeperFiles files)
{
    /// <summary>Marks the resource as started.</summary>
    public void Write(ServerInstallation server) => File.WriteAllText(files.Started, TextOf(server));

    /// <summary>Returns the parameters of the start if they differ from the present ones. Release 0.4.0 has noted none.</summary>
    public ServerInstallation? Outdated(ServerInstallation present) =>
        KeeperJson.TryRead(File.ReadAllText(files.Started), LocalJson.Default.ServerInstallation) is { } started
        && TextOf(started) != TextOf(present)
            ? started
            : null;

    private static string TextOf(ServerInstallation server) => JsonSerializer.Serialize(server, LocalJson.Default.ServerInstallation);
}
