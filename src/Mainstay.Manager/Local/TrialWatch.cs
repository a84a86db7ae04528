using System.ComponentModel;
using System.Diagnostics;
using Mainstay.Cib;
using Mainstay.Client;
using Mainstay.Manager.Core;
using Microsoft.Extensions.Logging;

namespace Mainstay.Manager.Local;

/// <summary>
/// Runs the command line to roll back a commit-confirm change (a trial) that was not confirmed in time. Every member of
/// a quorate partition checks, because the coordinator may lack the revisions, and the node agent may be disabled.
/// </summary>
internal sealed class TrialWatch(ManagerLoop loop, string socketPath, ILogger logger)
{
    private static readonly TimeSpan s_pauseAfterFailure = TimeSpan.FromSeconds(30);

    // The rollback of each trial may wait half an hour for its resources to stop.
    private static readonly TimeSpan s_rollbackLimit = TimeSpan.FromHours(2);

    /// <summary>Watches until the manager ends.</summary>
    public async Task RunAsync(CancellationToken stopping)
    {
        while (true)
        {
            await PollTick.NextAsync(stopping).ConfigureAwait(false);
            if (!await loop.QueryAsync(IsRollbackDue).WaitAsync(stopping).ConfigureAwait(false)) continue;
            if (await TryRollBackAsync(stopping).ConfigureAwait(false)) continue;
            await Task.Delay(s_pauseAfterFailure, stopping).ConfigureAwait(false);
        }
    }

    private static bool IsRollbackDue(IManagerViews views)
    {
        var now = DateTimeOffset.UtcNow.ToUnixTimeMilliseconds();
        return views.GetConfiguration() is { } configuration
            && TrialRecord.All(configuration.Root).Any(record => record.IsOverdue(now))
            && views.GetStatus() is { Mode: ReplicaMode.Member, IsQuorate: true };
    }

    private async Task<bool> TryRollBackAsync(CancellationToken stopping)
    {
        var program = Path.Combine(AppContext.BaseDirectory, "mainstay");
        var start = new ProcessStartInfo(File.Exists(program) ? program : "mainstay", ["api", "roll-back-trials"])
        {
            UseShellExecute = false,
            RedirectStandardError = true,
        };
        start.Environment[ManagerClient.SocketVariable] = socketPath;
        foreach (var name in new[] { "CIB_file", "CIB_shadow", "CIB_user" }) start.Environment.Remove(name);
        try
        {
            // A rollback that has begun is not killed when the manager ends.
            var rollback = new ProcessRunner(start, s_rollbackLimit).RunAsync(CancellationToken.None);
            var exit = await rollback.WaitAsync(stopping).ConfigureAwait(false);
            if (exit.ExitCode != 0) logger.Broken("trial", exit.Error.Trim());
            else if (exit.Error.Length > 0) logger.Degraded("trial", exit.Error.Trim());
            return exit.ExitCode == 0;
        }
        catch (TimeoutException)
        {
            logger.Broken("trial", $"the rollback was killed after {s_rollbackLimit.TotalMinutes} minutes, and will be repeated");
            return false;
        }
        catch (Exception error) when (error is Win32Exception or IOException)
        {
            logger.Broken("trial", error.Message);
            return false;
        }
    }
}
