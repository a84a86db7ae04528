using static Mainstay.Agents.Processes.NativeMethods;

namespace Mainstay.Agents.Processes;

/// <summary>
/// Starts one program with <c>posix_spawn</c>: process group or session, signals at their defaults, only descriptors 0 to 2.
/// </summary>
internal static unsafe class Spawner
{
    /// <summary>Starts the child's program and opens its descriptors. Returns 0 or the errno of the failure.</summary>
    public static int Spawn(ChildProcess child)
    {
        var spec = child.Spec;
        var outlives = spec.OutlivesHost;
        var inFar = -1;
        try
        {
            var error = spec.IsService ? 0 : child.Output.Open(outlives);
            if (error == 0 && !spec.IsService) error = child.Error.Open(outlives);
            if (error == 0 && spec.StandardInput is not null) (inFar, child.InFd, error) = OpenInput();
            if (error == 0) (child.Pid, error) = ChildDefaults.With(() => Spawn(spec, inFar, child.Output.AgentFd, child.Error.AgentFd));
            if (error != 0) return error;
            child.PidFd = (int)syscall(SYS_pidfd_open, child.Pid, 0, 0, 0);
            spec.Started?.Invoke(child.Pid);
            return 0;
        }
        finally
        {
            child.Output.HandedOver(outlives);
            child.Error.HandedOver(outlives);
            if (inFar >= 0) _ = close(inFar);
        }
    }

    private static (int ReadEnd, int WriteEnd, int Error) OpenInput()
    {
        var fds = stackalloc int[2];
        if (pipe2(fds, O_CLOEXEC) != 0) return (-1, -1, System.Runtime.InteropServices.Marshal.GetLastPInvokeError());
        _ = fcntl(fds[1], F_SETFL, O_NONBLOCK);
        return (fds[0], fds[1], 0);
    }

    private static (int Pid, int Error) Spawn(ProcessSpec spec, int stdin, int stdout, int stderr)
    {
        var attributes = stackalloc byte[OpaqueSize];
        var actions = stackalloc byte[OpaqueSize];
        var set = stackalloc byte[OpaqueSize];
        if ((posix_spawnattr_init(attributes) | posix_spawn_file_actions_init(actions)) != 0) return (0, ENOMEM);
        try
        {
            var error = Prepare(attributes, set) | Redirect(actions, stdin, 0) | Redirect(actions, stdout, 1) | Redirect(actions, stderr, 2)
                        | posix_spawnattr_setflags(attributes, Flags(spec))
                        | InheritedDescriptors.CloseInChild(actions);
            return error != 0 ? (0, ENOMEM) : Exec(spec, actions, attributes);
        }
        finally
        {
            _ = posix_spawn_file_actions_destroy(actions);
            _ = posix_spawnattr_destroy(attributes);
        }
    }

    private static short Flags(ProcessSpec spec) => (short)(
        (spec.IsService ? POSIX_SPAWN_SETSID : POSIX_SPAWN_SETPGROUP)
        | POSIX_SPAWN_SETSIGDEF | POSIX_SPAWN_SETSIGMASK | POSIX_SPAWN_SETSCHEDULER);

    private static int Prepare(void* attributes, void* set)
    {
        // SCHED_OTHER, priority 0: agents of a real-time process must not be real-time.
        var priority = 0;
        return posix_spawnattr_setpgroup(attributes, 0)
               | sigfillset(set)
               | posix_spawnattr_setsigdefault(attributes, set)
               | sigemptyset(set)
               | posix_spawnattr_setsigmask(attributes, set)
               | posix_spawnattr_setschedpolicy(attributes, 0)
               | posix_spawnattr_setschedparam(attributes, &priority);
    }

    private static int Redirect(void* actions, int from, int to) => from >= 0
        ? posix_spawn_file_actions_adddup2(actions, from, to)
        : posix_spawn_file_actions_addopen(actions, to, "/dev/null", O_RDWR, 0);

    private static (int Pid, int Error) Exec(ProcessSpec spec, void* actions, void* attributes)
    {
        using var strings = new StringTable(spec);
        int started;
        var error = posix_spawn(&started, strings.Arguments[0], actions, attributes, strings.Arguments, strings.Environment);
        return (error == 0 ? started : 0, error);
    }
}
