namespace Mainstay.Agents.Processes;

/// <summary>
/// A started program, or one that an earlier manager has started. Its fields belong to the host's thread; other threads use
/// <see cref="Exited"/> and <see cref="Signal"/>.
/// </summary>
internal sealed class ChildProcess(ProcessHost host, ProcessSpec spec)
{
    private readonly TaskCompletionSource<ProcessExit> _exited = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Completes when the program has been reaped (or could not be started). Never faults.</summary>
    public Task<ProcessExit> Exited => _exited.Task;

    public ProcessSpec Spec { get; } = spec;

    /// <summary>The process's identity if an earlier manager started it. This process is then not its parent.</summary>
    internal ProcessIdentity? Adopted { get; init; }

    /// <summary>The process id. It is 0 before the start and after the process was reaped.</summary>
    internal int Pid { get; set; }

    internal int PidFd { get; set; } = -1;

    internal int InFd { get; set; } = -1;

    internal int InputOffset { get; set; }

    internal OutputPipe Output { get; } = new(spec.OutputLimit);

    internal OutputPipe Error { get; } = new(spec.OutputLimit);

    /// <summary>Sends a signal, to the whole process group or to the program alone. Nothing happens once it was reaped.</summary>
    public void Signal(int signal, bool isAgentOnly) => host.Post(new HostCommand(this, signal, isAgentOnly));

    internal void SetSpawnError(int errno) => _exited.TrySetResult(new ProcessExit(errno, null, 0, string.Empty, string.Empty, 0));

    /// <summary>Reports the exit with the status from <c>waitpid</c>, or with null if the status is unknown.</summary>
    internal void SetEnded(int? waitStatus)
    {
        var signal = waitStatus & 0x7f;
        _exited.TrySetResult(new ProcessExit(
            0,
            signal == 0 ? (waitStatus >> 8) & 0xff : null,
            signal ?? 0,
            Output.ToString(),
            Error.ToString(),
            Output.DroppedBytes + Error.DroppedBytes));
    }
}

/// <summary>A command for the host's thread. It signals a child, or starts or adopts it if the signal is 0.</summary>
internal readonly record struct HostCommand(ChildProcess Child, int Signal, bool IsAgentOnly);
