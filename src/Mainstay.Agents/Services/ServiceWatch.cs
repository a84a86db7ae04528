using System.Collections.Concurrent;
using System.Runtime.InteropServices;
using Mainstay.Agents.Processes;
using static Mainstay.Agents.Processes.NativeMethods;

namespace Mainstay.Agents.Services;

/// <summary>
/// Detects at once that a service started by an agent has died. This process is a child subreaper, so it becomes the
/// parent of the processes that agents leave behind, and reaps them.
/// </summary>
/// <remarks>
/// The watch uses one thread. Orphans become children of the main thread, which starts no programs, so no other
/// children are reaped. An orphan's environment names its resource. Some daemons overwrite the environment with their
/// title. Such a daemon is assigned to every agent that was running when it started, because an extra monitor is
/// harmless. A file lets the next manager continue watching.
/// </remarks>
internal sealed unsafe class ServiceWatch : IDisposable
{
    private const int ReapPollMs = 5;

    private readonly ServiceFile _file;
    private readonly Action<ServiceProcess> _ended;
    private readonly ConcurrentQueue<Action> _commands = new();
    private readonly List<ServiceProcess> _services = [];
    private readonly PosixSignalRegistration _childSignal;
    private readonly int _wakeFd = eventfd(0, EFD_FLAGS);
    private readonly Task<Thread> _thread;
    private volatile bool _isEnding;
    private volatile bool _isDisposed;

    /// <summary>Begins to watch.</summary>
    /// <param name="path">File that remembers what is watched.</param>
    /// <param name="ended">Gets a process that has ended, on the watch's thread.</param>
    /// <param name="warn">Logs a warning.</param>
    public ServiceWatch(string path, Action<ServiceProcess> ended, Action<string> warn)
    {
        _file = new ServiceFile(path, warn);
        _ended = ended;
        if (ProcessTable.ChildrenOfMainThread() is null || prctl(PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0) != 0)
        {
            warn("this kernel does not report which processes an agent leaves running, "
                + "so only a monitor can detect that a service has died");
        }

        _childSignal = PosixSignalRegistration.Create(PosixSignal.SIGCHLD, _ => Wake());
        _thread = Shortage.StartThreadAsync("services", Run);
    }

    /// <summary>
    /// Assigns to a resource the processes without a known owner that started while its agent was running.
    /// </summary>
    /// <param name="resource">The resource.</param>
    /// <param name="period">The time in which the agent has run.</param>
    public void Claim(string resource, RunPeriod period)
    {
        Post(() =>
        {
            Find();
            foreach (var service in _services)
            {
                if (!service.IsCertain && period.Contains(service.Identity.StartTime)) service.Resources.Add(resource);
            }
        });
    }

    /// <summary>Watches a service that this process has started itself and reaps elsewhere.</summary>
    public void Add(string resource, ProcessIdentity identity) => Post(() => Watch(identity, resource, isBuiltIn: true));

    /// <summary>Ends the thread; the services run on.</summary>
    public void Dispose()
    {
        _isEnding = true;
        _childSignal.Dispose();
        Post(() => _isDisposed = true);
        if (_thread.IsCompletedSuccessfully) _thread.Result.Join();
        _ = close(_wakeFd);
        _ = prctl(PR_SET_CHILD_SUBREAPER, 0, 0, 0, 0);
    }

    private void Post(Action command)
    {
        _commands.Enqueue(command);
        Wake();
    }

    private void Wake()
    {
        var one = 1L;
        if (!_isDisposed) _ = write(_wakeFd, (byte*)&one, sizeof(long));
    }

    private void Run()
    {
        RetryOnShortage(Find);
        foreach (var (identity, resource) in _file.Load()) RetryOnShortage(() => Watch(identity, resource, isBuiltIn: false));
        while (true)
        {
            while (_commands.TryDequeue(out var command)) RetryOnShortage(command);
            if (_isDisposed) break;
            RetryOnShortage(Find);
            RetryOnShortage(ReapExitedServices);
            _file.Save(_services);
            Wait();
        }

        foreach (var service in _services) _ = close(service.PidFd);
    }

    /// <summary>Repeats a step that a shortage keeps from reading /proc.</summary>
    private void RetryOnShortage(Action step)
    {
        while (true)
        {
            try
            {
                step();
                return;
            }
            catch (IOException error) when (Shortage.Is(error))
            {
                if (_isEnding) return;
                _ = poll(null, 0, Shortage.PauseMs);
            }
        }
    }

    /// <summary>Adds the orphans that were reparented to this process since the last scan.</summary>
    private void Find()
    {
        foreach (var pid in ProcessTable.ChildrenOfMainThread() ?? [])
        {
            if (_services.Exists(s => s.Identity.Pid == pid) || ProcessTable.Read(pid) is not { } status) continue;
            var service = Open(status.Identity, isOurs: true);
            service.HasEnded = status.IsZombie;
            _services.Add(service);
            service.ReadResource();
        }
    }

    private void Watch(ProcessIdentity identity, string resource, bool isBuiltIn)
    {
        var service = _services.Find(s => s.Identity == identity);
        if (service is null)
        {
            service = Open(identity, isOurs: false);
            if (service.PidFd < 0) return;
            _services.Add(service);
            service.HasEnded = !ProcessTable.IsAlive(identity);
        }

        service.IsBuiltIn |= isBuiltIn;
        service.Resources.Add(resource);
    }

    private static ServiceProcess Open(ProcessIdentity identity, bool isOurs) =>
        new(identity, isOurs) { PidFd = (int)syscall(SYS_pidfd_open, identity.Pid, 0, 0, 0) };

    /// <summary>
    /// Reports exited services once they are reaped. An agent's <c>kill -0</c> would find a zombie alive.
    /// </summary>
    private void ReapExitedServices()
    {
        for (var i = _services.Count - 1; i >= 0; i--)
        {
            var service = _services[i];

            // A child without a descriptor announces its end only by SIGCHLD.
            var mayHaveEnded = service.HasEnded || service.PidFd < 0;
            if (!mayHaveEnded || !IsGone(service)) continue;
            _services.RemoveAt(i);
            if (service.PidFd >= 0) _ = close(service.PidFd);
            _ended(service);
        }
    }

    private static bool IsGone(ServiceProcess service)
    {
        if (service.IsOurs)
        {
            int status;
            var reaped = waitpid(service.Identity.Pid, &status, WNOHANG);
            if (reaped > 0) service.WaitStatus = status;
            return reaped != 0;
        }

        if (ForeignExit.TryRead(service.Identity, service.PidFd, out var foreignStatus)) service.WaitStatus ??= foreignStatus;
        return ProcessTable.Read(service.Identity.Pid)?.Identity != service.Identity;
    }

    private void Wait()
    {
        var fds = new PollFd[_services.Count + 1];
        fds[0] = new PollFd { Fd = _wakeFd, Events = POLLIN };
        for (var i = 0; i < _services.Count; i++)
        {
            // poll passes over negative descriptors.
            fds[i + 1] = new PollFd { Fd = _services[i].HasEnded ? -1 : _services[i].PidFd, Events = POLLIN };
        }

        fixed (PollFd* first = fds) _ = poll(first, (nuint)fds.Length, _services.Exists(static s => s.HasEnded) ? ReapPollMs : -1);
        long value;
        if (fds[0].Revents != 0) _ = read(_wakeFd, (byte*)&value, sizeof(long));
        for (var i = 0; i < _services.Count; i++) _services[i].HasEnded |= fds[i + 1].Revents != 0;
    }
}
