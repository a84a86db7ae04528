using System.Collections.Concurrent;
using static Mainstay.Agents.Processes.NativeMethods;

namespace Mainstay.Agents.Processes;

/// <summary>
/// Starts programs, reads their output, and reaps them, all on one thread of its own. The thread has a private umask and working
/// directory (<c>unshare(CLONE_FS)</c>), which the programs inherit (spec/agents.md section 4). The runtime's own
/// <c>Process</c> class cannot make
/// process groups and waits for end-of-file, which a daemon started by an agent never sends.
/// </summary>
/// <remarks>
/// Children are waited for only by their pid, so this class and the runtime never reap each other's children. If
/// SIGCHLD was inherited as ignored, the kernel would reap them itself, so the default action is restored first.
/// </remarks>
internal sealed unsafe class ProcessHost : IDisposable
{
    private const uint AgentUmask = 0b000_010_110;
    private const int ReadChunk = 65536;
    private const int DrainReadsMax = 256;
    private const int FallbackPollMs = 10;
    private const int BusyAttemptsMax = 20;
    private const int BusyPauseMs = 5;
    private const int EndWaitMs = 1000;

    /// <summary>
    /// Programs that have ended are reaped between so many starts. Each start has to close the descriptors of all programs that
    /// are not reaped yet, so a long queue would otherwise take quadratic time.
    /// </summary>
    private const int CommandsPerTurnMax = 8;

    private readonly string _workingDirectory;
    private readonly Action<string> _warn;
    private readonly ConcurrentQueue<HostCommand> _commands = new();
    private readonly ConcurrentQueue<HostCommand> _yieldingCommands = new();
    private readonly List<ChildProcess> _children = [];
    private readonly List<HostCommand> _postponed = [];
    private readonly byte[] _buffer = new byte[ReadChunk];
    private readonly int _wakeFd;
    private readonly Lock _startGate = new();
    private Task<Thread>? _thread;
    private long _retryAtMs;
    private volatile bool _isDisposed;

    public ProcessHost(string workingDirectory, Action<string> warn)
    {
        _workingDirectory = workingDirectory;
        _warn = warn;
        _wakeFd = eventfd(0, EFD_FLAGS);
        if (_wakeFd < 0) throw new IOException($"cannot create an event descriptor: errno {LastError}");
    }

    /// <summary>Starts a child's program, and returns 0 or an errno.</summary>
    internal Func<ChildProcess, int> Spawn { get; set; } = Spawner.Spawn;

    private static int LastError => System.Runtime.InteropServices.Marshal.GetLastPInvokeError();

    /// <summary>Starts a program. Failures to start come out of <see cref="ChildProcess.Exited"/> too.</summary>
    public ChildProcess Start(ProcessSpec spec)
    {
        EnsureThread();
        var child = new ChildProcess(this, spec);
        Post(new HostCommand(child, 0, false));
        return child;
    }

    /// <summary>
    /// Adopts a program that an earlier manager started, reads its further output and detects its exit. The exit status
    /// is reliably available from Linux 6.15 on. On older kernels it depends on timing.
    /// </summary>
    public ChildProcess Adopt(ProcessIdentity identity, ProcessSpec spec)
    {
        EnsureThread();
        var child = new ChildProcess(this, spec) { Adopted = identity };
        Post(new HostCommand(child, 0, false));
        return child;
    }

    /// <summary>Ends the thread. Programs still running are left alone, unless they end with their host.</summary>
    public void Dispose()
    {
        if (_isDisposed) return;
        _isDisposed = true;
        Wake();
        if (_thread is null) _ = close(_wakeFd);
        else if (_thread.IsCompletedSuccessfully) _thread.Result.Join(EndWaitMs);
    }

    internal void Post(HostCommand command)
    {
        // The wake descriptor's number may belong to something else by then.
        if (_isDisposed) return;

        // All commands for one program take the same queue, so a signal cannot overtake the start.
        (command.Child.Spec.Yields ? _yieldingCommands : _commands).Enqueue(command);
        Wake();
    }

    private void Wake()
    {
        var one = 1L;
        _ = write(_wakeFd, (byte*)&one, sizeof(long));
    }

    private void EnsureThread()
    {
        lock (_startGate)
        {
            ObjectDisposedException.ThrowIf(_isDisposed, this);
            _thread ??= Shortage.StartThreadAsync("agents", Run);
        }
    }

    private void Run()
    {
        PrepareThread();
        while (!_isDisposed)
        {
            RetryPostponed();
            for (var count = 0; count < CommandsPerTurnMax && TryTakeCommand(out var command); count++) Take(command);
            WaitForEvents();
        }

        foreach (var child in _children)
        {
            if (child.Spec.EndsWithHost) SendSignal(new HostCommand(child, SIGKILL, IsAgentOnly: false));
            child.Output.Leave();
            child.Error.Leave();
            CloseAll(child);
        }

        _ = close(_wakeFd);
    }

    private bool TryTakeCommand(out HostCommand command) => _commands.TryDequeue(out command) || _yieldingCommands.TryDequeue(out command);

    private void PrepareThread()
    {
        var old = stackalloc byte[OpaqueSize];
        if (sigaction(SIGCHLD, null, old) == 0 && *(nint*)old == 1) signal(SIGCHLD, 0);
        if (unshare(CLONE_FS) != 0)
        {
            _warn($"agents inherit this process's umask and working directory: unshare failed with errno {LastError}");
            return;
        }

        _ = umask(AgentUmask);
        MakeWorkingDirectory();
        if (chdir(_workingDirectory) != 0 && chdir("/") != 0) _warn($"cannot change into / for agents: errno {LastError}");
    }

    private void MakeWorkingDirectory()
    {
        try
        {
            Directory.CreateDirectory(_workingDirectory);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            _warn($"{_workingDirectory} cannot be made, agents work in /: {e.Message}");
        }
    }

    private void Take(HostCommand command)
    {
        var child = command.Child;
        if (command.Signal != 0 && child.Adopted is null && _postponed.RemoveAll(waiting => waiting.Child == child) > 0)
        {
            // The program's time is over before it could begin, so it must never begin.
            child.SetEnded(command.Signal);
            return;
        }

        if (TryExecute(command)) return;
        if (_postponed.Count == 0) _warn($"{child.Spec.Path} has to wait, because the host lacks processes, descriptors or memory");
        _postponed.Add(command);
    }

    private void RetryPostponed()
    {
        if (Environment.TickCount64 < _retryAtMs) return;
        while (_postponed.Count > 0 && TryExecute(_postponed[0])) _postponed.RemoveAt(0);
        _retryAtMs = Environment.TickCount64 + Shortage.PauseMs;
    }

    /// <summary>Returns false if a shortage keeps the command from being carried out.</summary>
    private bool TryExecute(HostCommand command)
    {
        var child = command.Child;
        try
        {
            if (command.Signal != 0) SendSignal(command);
            else if (child.Adopted is { } identity) TakeOver(child, identity);
            else return TrySpawn(child);
            return true;
        }
        catch (IOException error) when (Shortage.Is(error))
        {
            if (command.Signal == 0) CloseAll(child);
            return false;
        }
    }

    private static void SendSignal(HostCommand command)
    {
        var child = command.Child;

        // The program is not reaped yet, so the pid is still its own. Its process group may already be gone.
        if (child.Pid > 0 && (child.Adopted is not { } adopted || ProcessTable.IsAlive(adopted)))
        {
            _ = kill(command.IsAgentOnly ? child.Pid : -child.Pid, command.Signal);
        }
    }

    private bool TrySpawn(ChildProcess child)
    {
        var error = Spawn(child);
        for (var attempt = 1; error == ETXTBSY && attempt < BusyAttemptsMax; attempt++)
        {
            // Somebody still has the agent open for writing: an upgrade, or a thread of ours between fork and exec.
            CloseAll(child);
            _ = poll(null, 0, BusyPauseMs);
            error = Spawn(child);
        }

        if (error != 0)
        {
            CloseAll(child);
            if (Shortage.Is(error)) return false;
            child.SetSpawnError(error);
            return true;
        }

        _children.Add(child);
        return true;
    }

    private void TakeOver(ChildProcess child, ProcessIdentity identity)
    {
        // Open the pidfd before checking the identity, because a pidfd cannot later refer to another process.
        child.PidFd = (int)syscall(SYS_pidfd_open, identity.Pid, 0, 0, 0);
        if (ProcessTable.Read(identity.Pid)?.Identity != identity)
        {
            CloseAll(child);
            child.SetEnded(null);
            return;
        }

        child.Pid = identity.Pid;
        child.Output.Adopt(child.PidFd, 1);
        child.Error.Adopt(child.PidFd, 2);
        _children.Add(child);
    }

    private void WaitForEvents()
    {
        var capacity = 1 + (_children.Count * 4);
        var fds = new PollFd[capacity];
        fds[0] = new PollFd { Fd = _wakeFd, Events = POLLIN };
        var count = 1;
        var isPidFdMissing = false;
        foreach (var child in _children)
        {
            isPidFdMissing |= child.PidFd < 0;
            if (child.PidFd >= 0) fds[count++] = new PollFd { Fd = child.PidFd, Events = POLLIN };
            if (child.Output.Fd >= 0) fds[count++] = new PollFd { Fd = child.Output.Fd, Events = POLLIN };
            if (child.Error.Fd >= 0) fds[count++] = new PollFd { Fd = child.Error.Fd, Events = POLLIN };
            if (child.InFd >= 0) fds[count++] = new PollFd { Fd = child.InFd, Events = POLLOUT };
        }

        var timeoutMs = isPidFdMissing || _postponed.Count > 0 ? FallbackPollMs : -1;
        if (!_commands.IsEmpty || !_yieldingCommands.IsEmpty) timeoutMs = 0;
        int ready;
        fixed (PollFd* first = fds) ready = poll(first, (nuint)count, timeoutMs);
        if (ready < 0)
        {
            // The kernel lacks memory, or the limit of descriptors was lowered. The pause keeps this thread from spinning.
            if (LastError != EINTR) _ = poll(null, 0, FallbackPollMs);
            return;
        }

        if (fds[0].Revents != 0) ReadWake();
        var next = 1;
        for (var index = 0; index < _children.Count; index++)
        {
            var child = _children[index];
            var hasPidFd = child.PidFd >= 0;
            var hasEnded = hasPidFd ? fds[next++].Revents != 0 : isPidFdMissing;
            if (child.Output.Fd >= 0 && fds[next++].Revents != 0) child.Output.Pump(_buffer, 1);
            if (child.Error.Fd >= 0 && fds[next++].Revents != 0) child.Error.Pump(_buffer, 1);
            if (child.InFd >= 0 && fds[next++].Revents != 0) Feed(child);
            if (hasEnded) TryReap(child);
        }

        _children.RemoveAll(static child => child.Pid <= 0);
    }

    private void ReadWake()
    {
        long value;
        _ = read(_wakeFd, (byte*)&value, sizeof(long));
    }

    private static void Feed(ChildProcess child)
    {
        var input = child.Spec.StandardInput ?? [];
        fixed (byte* bytes = input)
        {
            while (child.InputOffset < input.Length)
            {
                var written = write(child.InFd, bytes + child.InputOffset, (nuint)(input.Length - child.InputOffset));
                if (written < 0)
                {
                    if (LastError is EAGAIN or EINTR) return;
                    break;
                }

                child.InputOffset += (int)written;
            }
        }

        child.InFd = CloseFd(child.InFd);
    }

    private void TryReap(ChildProcess child)
    {
        int? status;
        if (child.Adopted is { } adopted)
        {
            if (!ForeignExit.TryRead(adopted, child.PidFd, out status)) return;
        }
        else
        {
            int waited;
            var reaped = waitpid(child.Pid, &waited, WNOHANG);
            if (reaped == 0 || (reaped < 0 && LastError == EINTR)) return;
            if (reaped < 0) _warn($"the exit status of {child.Spec.Path} was lost: waitpid failed with errno {LastError}");
            status = reaped < 0 ? null : waited;
        }

        // The program has ended; a daemon it left behind may hold the pipes open, so end-of-file is not waited for.
        child.Output.Pump(_buffer, DrainReadsMax);
        child.Error.Pump(_buffer, DrainReadsMax);
        CloseAll(child);
        child.Pid = 0;
        child.SetEnded(status);
    }

    private static void CloseAll(ChildProcess child)
    {
        child.PidFd = CloseFd(child.PidFd);
        child.InFd = CloseFd(child.InFd);
        child.Output.Close();
        child.Error.Close();
    }

    private static int CloseFd(int fd)
    {
        if (fd >= 0) _ = close(fd);
        return -1;
    }
}
