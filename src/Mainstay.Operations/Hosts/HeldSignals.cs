using System.Runtime.InteropServices;

namespace Mainstay.Operations.Hosts;

/// <summary>Keeps Ctrl-C, SIGTERM and the loss of the terminal from ending the process, until it is disposed.</summary>
internal sealed class HeldSignals : IDisposable
{
    private readonly Action _warn;
    private readonly PosixSignalRegistration[] _registrations;
    private volatile bool _hasArrived;

    /// <summary>Begins to hold the signals.</summary>
    /// <param name="warn">Tells the user after each signal why the command goes on.</param>
    public HeldSignals(Action warn)
    {
        _warn = warn;
        PosixSignal[] signals = [PosixSignal.SIGINT, PosixSignal.SIGTERM, PosixSignal.SIGHUP];
        _registrations = Array.ConvertAll(signals, signal => PosixSignalRegistration.Create(signal, Hold));
    }

    /// <summary>Whether a signal has arrived.</summary>
    public bool HasArrived => _hasArrived;

    /// <summary>Whether signals are no longer held.</summary>
    public bool IsDisposed { get; private set; }

    /// <inheritdoc/>
    public void Dispose()
    {
        IsDisposed = true;
        foreach (var registration in _registrations) registration.Dispose();
    }

    private void Hold(PosixSignalContext signal)
    {
        signal.Cancel = true;
        _hasArrived = true;
        try
        {
            _warn();
        }
        catch (IOException)
        {
            // The terminal is gone, and the work still has to be finished.
        }
    }
}
