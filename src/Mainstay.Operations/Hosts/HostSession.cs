using Mainstay.Operations.Local;

namespace Mainstay.Operations.Hosts;

/// <summary>
/// What one operation on hosts works with. Disposing it releases the hosts that the operation has claimed.
/// </summary>
/// <param name="context">The caller, who receives the reports.</param>
/// <param name="options">The caller's choices.</param>
public sealed class HostSession(OperationContext context, HostOptions options) : IReportReceiver, IDisposable
{
    private const int RingFileSizeMax = 16 << 20;

    private Peers? _peers;
    private RunningRoutineGuard? _routineGuard;
    private HeldSignals? _signals;
    private HeldSignals? _deferral;

    /// <summary>The caller's environment, clock and cancellation. It has no cancellation during <see cref="DeferInterruption"/>.</summary>
    public OperationContext Context => _deferral is { IsDisposed: false } ? Uncancelled : context;

    /// <summary>The cluster of this host.</summary>
    public LocalCluster Cluster { get; } = new(context);

    /// <summary>The caller's choices.</summary>
    public HostOptions Options => options;

    /// <inheritdoc/>
    public bool IsForced => Options.Force;

    /// <summary>The files of this host.</summary>
    public HostPaths Paths => field ??= HostPaths.Of(context.Environment);

    /// <summary>This host and the others.</summary>
    public Peers Peers => LazyInitializer.EnsureInitialized(ref _peers, () => new Peers(this));

    /// <summary>Whether the operation changes a named corosync.conf instead of the cluster's.</summary>
    public bool UsesRingFile => Options.RingFile is not null;

    /// <summary>The corosync.conf that the operation works on.</summary>
    public string RingFile => Options.RingFile ?? Paths.CorosyncConf;

    private OperationContext Uncancelled => field ??= context.WithoutCancellation();

    /// <inheritdoc/>
    public void Emit(Report report)
    {
        try
        {
            context.Emit(report);
        }
        catch (IOException) when (_signals is { IsDisposed: false })
        {
            // The loss of the terminal must not end the change through a failed write either.
        }
    }

    /// <summary>Keeps signals from ending the command while its change is half made, until the result is disposed.</summary>
    /// <returns>Null if an enclosing step holds the signals already.</returns>
    public IDisposable? HoldSignals()
    {
        if (_signals is { IsDisposed: false }) return null;
        _signals = new HeldSignals(() => Emit(Report.Warning(
            "host-change-goes-on",
            "the command goes on, because it has begun to change the nodes. If you kill it, run 'cluster sync' here")));
        return _signals;
    }

    /// <summary>
    /// Like <see cref="HoldSignals"/>, for work that also waits for the cluster, and could leave a service stopped. That work has to take
    /// its <see cref="Context"/> after this call. Ctrl-C and SIGTERM take effect once the result is disposed.
    /// </summary>
    /// <returns>Null if an enclosing step holds the signals already.</returns>
    public IDisposable? DeferInterruption()
    {
        if (_signals is { IsDisposed: false }) return null;
        context.Cancellation.ThrowIfCancellationRequested();
        _deferral = new HeldSignals(() => Emit(Report.Warning(
            "host-change-deferred",
            "the command finishes this step first, because a service could stay stopped or unmanaged. If you kill it, run it again")));
        _signals = _deferral;
        return _deferral;
    }

    /// <summary>Ends the operation with an error, or only warns of it if the operation is forced.</summary>
    public void Overridable(Report error)
    {
        if (!IsForced) throw new CommandFailure(error.AsForceable());
        Emit(error.AsWarning());
    }

    /// <summary>Ends the operation while rolling work or a drill runs, unless it is forced. Claiming hosts includes this check.</summary>
    public void RefuseDuringRoutine()
    {
        _routineGuard ??= new RunningRoutineGuard(this);
        _routineGuard.Check();
    }

    /// <summary>Reads <see cref="RingFile"/>.</summary>
    /// <exception cref="CommandFailure">It cannot be read.</exception>
    public CorosyncConf ReadRing()
    {
        var content = ReadRingFile();
        return ParseRing(content, RingFile);
    }

    /// <summary>The bytes of <see cref="RingFile"/>.</summary>
    /// <exception cref="CommandFailure">It cannot be read.</exception>
    public byte[] ReadRingFile()
    {
        try
        {
            return InputFile.Read(RingFile, RingFileSizeMax);
        }
        catch (InputRefusedException)
        {
            // The other refusal is of a device that gives nothing but zeros, which has no end either.
            throw CommandFailure.Of(
                "ring-configuration-too-large",
                $"'{RingFile:file}' is larger than {RingFileSizeMax >> 20:limit} MiB: check that it is a "
                + $"corosync.conf");
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            throw CommandFailure.Of(
                "ring-configuration-unreadable", $"Unable to read '{RingFile:file}': {error.Message:reason}");
        }
    }

    /// <summary>Parses a corosync.conf, and warns of what is doubtful in it.</summary>
    public CorosyncConf ParseRing(byte[] content, string source) => CorosyncConf.Parse(
        content, source, doubt => Emit(Report.Warning("ring-configuration-doubt", $"{doubt:problem}")));

    /// <inheritdoc/>
    public void Dispose()
    {
        _peers?.Dispose();
        _signals?.Dispose();
    }
}
