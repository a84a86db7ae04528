using Mainstay.Client;
using Mainstay.Manager.Core;

namespace Mainstay.Manager;

/// <summary>Keeps the <see cref="LeftServices"/> of one manager, from which <c>cluster stop</c> learns whether it is done.</summary>
internal sealed class ServicesNote(string runDirectory, LeftServices? inherited)
{
    private const int FencedExitCode = 100;

    /// <summary>Notes that services may run from now on.</summary>
    public static ServicesNote Begin(string runDirectory)
    {
        var inherited = LeftServices.Read(runDirectory);
        LeftServices.Write(runDirectory, LeftServices.Unfinished);
        return new ServicesNote(runDirectory, inherited);
    }

    /// <summary>
    /// Records the services that the exiting manager leaves running. If the core does not respond, the stop stays
    /// marked as unfinished.
    /// </summary>
    public async Task EndAsync(ManagerLoop loop, int exitCode)
    {
        if (exitCode == ExitCodes.Failed) return;
        var progress = loop.QueryAsync(static views => views.GetShutdownProgress());
        await ((Task)progress).WaitAsync(TimeSpan.FromSeconds(5)).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (!progress.IsCompleted) return;
        LeftServices.Write(runDirectory, Judge(await progress.ConfigureAwait(false), exitCode));
    }

    /// <summary>The record to write at the exit, or null if no service runs.</summary>
    public LeftServices? Judge(ShutdownProgress progress, int exitCode)
    {
        // The cluster lets a node leave only after its probes. Before that, services of an earlier manager may be unknown.
        var knowsAll = progress.IsPermitted || inherited is null;
        if (knowsAll && progress.Active.Count == 0) return null;
        var cause = progress switch
        {
            _ when exitCode == FencedExitCode => LeftServicesCause.Fenced,
            { HasFailedStop: true } => LeftServicesCause.Blocked,
            { IsPermitted: true } => LeftServicesCause.Unmanaged,
            _ => LeftServicesCause.Unfinished,
        };
        return new LeftServices(cause, progress.Active);
    }
}
