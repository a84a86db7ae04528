namespace Mainstay.Cli.Commands.Pcs.Resources;

/// <summary>The constraints by which a command moves resources. A failure that may leave them behind names them.</summary>
internal sealed class TemporaryConstraints(PcsSession session, IReadOnlyList<string> ids)
{
    /// <summary>Writes the session's configuration, which has the constraints.</summary>
    public void Place() => NameOnFailure(() => session.Push());

    /// <summary>Waits until the cluster has followed the constraints.</summary>
    public void AwaitEffect(TimeSpan timeout) => NameOnFailure(() => ClusterWait.UntilMoved(session, timeout));

    /// <summary>
    /// Writes the configuration without the constraints, also after a signal. The command cannot start again if another
    /// writer was quicker, so only this write is repeated.
    /// </summary>
    public void Remove()
    {
        var context = session.Context.WithoutCancellation();
        NameOnFailure(() => PcsTool.RunOnPresentCib(
            context,
            () => new PcsSession(context, session.Options),
            (fresh, _) =>
            {
                MoveConstraints.Remove(fresh.Cib, ids);
                fresh.Write();
                return 0;
            }));
    }

    private void NameOnFailure(Action work)
    {
        try
        {
            work();
        }
        catch (CommandFailure failure) when (session.MayHaveWritten(failure))
        {
            var remainder = Report.Error(
                "move-may-have-left-constraints",
                $"this move may have left its constraints: 'constraint location' shows whether it has, "
                + $"and 'constraint delete {string.Join(' ', ids):constraints}' removes them");
            throw new CommandFailure([.. failure.Reports, remainder], failure.ExitCode);
        }
    }
}
