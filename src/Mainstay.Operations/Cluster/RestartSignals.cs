using System.Runtime.InteropServices;

namespace Mainstay.Operations.Cluster;

/// <summary>Keeps signals from ending a restart between its stop and its start.</summary>
public sealed class RestartSignals : IDisposable
{
    private readonly Action<Report> _emit;
    private readonly PosixSignalRegistration[] _registrations;
    private volatile bool _hasArrived;

    /// <summary>Holds Ctrl-C, SIGTERM and the loss of the terminal back until it is disposed.</summary>
    public RestartSignals(Action<Report> emit)
    {
        _emit = emit;
        PosixSignal[] signals = [PosixSignal.SIGINT, PosixSignal.SIGTERM, PosixSignal.SIGHUP];
        _registrations = Array.ConvertAll(signals, signal => PosixSignalRegistration.Create(signal, Hold));
    }

    /// <summary>Whether a signal has arrived.</summary>
    public bool HasArrived => _hasArrived;

    /// <summary>Fails after a signal, so that a script does not go on to the next node.</summary>
    public void ThrowIfArrived()
    {
        if (!_hasArrived) return;
        throw CommandFailure.Of(
            "cluster-restart-interrupted",
            "the restart was interrupted, but has started the nodes again: 'mainstay status' shows whether they "
            + "have joined");
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        foreach (var registration in _registrations) registration.Dispose();
    }

    private void Hold(PosixSignalContext signal)
    {
        signal.Cancel = true;
        _hasArrived = true;
        try
        {
            _emit(Report.Warning(
                "cluster-restart-goes-on",
                "the restart goes on until the nodes are started again. If you kill it, start them with "
                + "'crm cluster start'"));
        }
        catch (IOException)
        {
            // The terminal is gone, and the nodes still have to start.
        }
    }
}
