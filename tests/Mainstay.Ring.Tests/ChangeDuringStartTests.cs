using System.Diagnostics;

namespace Mainstay.Ring.Tests;

/// <summary>A file changes after the daemon has read it, and before anybody can ask the daemon for a reload.</summary>
public sealed class ChangeDuringStartTests
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task The_daemon_runs_with_the_new_configuration()
    {
        using var cluster = new DaemonCluster(1);

        await StartAroundAsync(cluster, () => cluster.Configure(totem: "    max_messages: 11\n"));

        await using var ring = await cluster.ConnectAsync(1);
        var key = Assert.Single(await ring.Map.ListAsync("runtime.config.totem.max_messages", Token));
        Assert.Equal("11", key.Value.ToString());
    }

    [Fact]
    public async Task A_new_key_is_read()
    {
        using var cluster = new DaemonCluster(1);
        var key = cluster.WriteKey(1);
        cluster.Configure(totem: $"    crypto_cipher: aes256\n    crypto_hash: sha256\n    keyfile: {key}\n", transport: "knet");

        await StartAroundAsync(cluster, () => File.Move(cluster.WriteKey(2), key, overwrite: true));

        await cluster.UntilLoggedAsync(1, " starts on ");
        Assert.Contains($"{key} has changed during the start", cluster.Log(1));
    }

    /// <summary>The daemon reads its stored votes after its configuration, so a pipe in their place holds it there.</summary>
    private static async Task StartAroundAsync(DaemonCluster cluster, Action change)
    {
        var pipe = Path.Combine(Directory.CreateDirectory(cluster.StateFolder(1)).FullName, "ev_tracking");
        using var maker = Process.Start("mkfifo", [pipe]);
        await maker.WaitForExitAsync(Token);
        cluster.Start(1);

        var opening = Task.Run(() => File.OpenHandle(pipe, FileMode.Open, FileAccess.Write, FileShare.ReadWrite), Token);
        using var writer = await opening.WaitAsync(DaemonCluster.Patience, Token);
        change();
        File.Delete(pipe);
    }
}
