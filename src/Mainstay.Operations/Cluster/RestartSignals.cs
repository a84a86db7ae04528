using Mainstay.Operations.Hosts;

namespace Mainstay.Operations.Cluster;

/// <summary>Keeps signals from ending a restart between its stop and its start.</summary>
public sealed class RestartSignals(Action<Report> emit) : IDisposable
{
    private readonly HeldSignals _signals = new(() => emit(Report.Warning(
        "cluster-restart-goes-on",
        "the restart goes on until the nodes are started again. If you kill it, start them with 'crm cluster start'")));

    /// <summary>Whether a signal has arrived.</summary>
    public bool HasArrived => _signals.HasArrived;

    /// <summary>Fails after a signal, so that a script does not go on to the next node.</summary>
    public void ThrowIfArrived()
    {
        if (!HasArrived) return;
        throw CommandFailure.Of(
            "cluster-restart-interrupted",
            "the restart was interrupted, but has started the nodes again: 'mainstay status' shows whether they "
            + "have joined");
    }

    /// <inheritdoc/>
    public void Dispose() => _signals.Dispose();
}
