using System.Buffers;
using System.Text;
using static Mainstay.Agents.Processes.NativeMethods;

namespace Mainstay.Agents.Processes;

/// <summary>
/// One output stream of a program: a pipe, and the first bytes that came through it.
/// </summary>
/// <remarks>
/// <para>An agent that must outlive this process gets its end of the pipe open for both reading and writing. The pipe
/// then always has a reader, so the manager's death cannot kill the agent with SIGPIPE during a start. The kernel
/// buffers 64 KiB of output, after which the agent blocks. The next manager reads that output through the agent's
/// descriptor (<see cref="Adopt"/>). When the agent exits, its descriptor becomes non-blocking (<see cref="Close"/>). A
/// service that inherited it then gets an error from a full pipe instead of blocking.</para> <para>This costs two more
/// system calls than a plain pipe. A file or memfd would lose its content when an agent reopens <c>/dev/stderr</c>, and
/// has no size limit that only drops the excess. A relay program would cost another process for each call.</para>
/// </remarks>
internal sealed unsafe class OutputPipe(int limit)
{
    private const int AccessMode = 3;

    private readonly ArrayBufferWriter<byte> _kept = new();
    private int _agentFd = -1;

    /// <summary>This process's non-blocking end of the pipe, or -1 if it is closed.</summary>
    public int Fd { get; private set; } = -1;

    /// <summary>The end of the pipe to pass to the program, or -1 if it is closed.</summary>
    public int AgentFd => _agentFd;

    /// <summary>Bytes that came after the limit.</summary>
    public long DroppedBytes { get; private set; }

    /// <summary>Makes the pipe. Returns 0 or the errno of the failure.</summary>
    public int Open(bool mustOutliveReader)
    {
        var fds = stackalloc int[2];
        if (pipe2(fds, O_CLOEXEC | O_NONBLOCK) != 0) return System.Runtime.InteropServices.Marshal.GetLastPInvokeError();
        (Fd, _agentFd) = (fds[0], fds[1]);
        var both = mustOutliveReader ? open($"/proc/self/fd/{_agentFd}", O_RDWR | O_CLOEXEC) : -1;
        if (both >= 0)
        {
            _ = close(_agentFd);
            _agentFd = both;
        }
        else
        {
            _ = fcntl(_agentFd, F_SETFL, 0);
        }

        return 0;
    }

    /// <summary>
    /// Closes this process's copy of the program's descriptor, unless it is needed when the program exits.
    /// </summary>
    public void HandedOver(bool mustOutliveReader)
    {
        if (!mustOutliveReader) CloseAgentEnd();
    }

    /// <summary>Takes over the pipe that a program of an earlier manager writes to, if it still does.</summary>
    public void Adopt(int pidFd, int number)
    {
        var taken = (int)syscall(SYS_pidfd_getfd, pidFd, number, 0, 0);
        if (taken < 0) return;
        if (!IsOurs(taken))
        {
            _ = close(taken);
            return;
        }

        _agentFd = taken;
        Fd = open($"/proc/self/fd/{taken}", O_NONBLOCK | O_CLOEXEC);
    }

    /// <summary>Reads what is there, at most <paramref name="reads"/> times; closes this end at the end of the stream.</summary>
    public void Pump(byte[] buffer, int reads)
    {
        if (Fd < 0) return;
        fixed (byte* bytes = buffer)
        {
            for (var i = 0; i < reads; i++)
            {
                var got = read(Fd, bytes, (nuint)buffer.Length);
                if (got == 0) CloseOwnEnd();
                if (got <= 0) return;
                Append(new ReadOnlySpan<byte>(bytes, (int)got));
            }
        }
    }

    /// <summary>Closes the pipe, and ensures that a process which still writes to it never blocks.</summary>
    public void Close()
    {
        if (_agentFd >= 0)
        {
            _ = fcntl(_agentFd, F_SETFL, O_RDWR | O_NONBLOCK);
            WakeWriters();
        }

        Leave();
    }

    /// <summary>Closes this process's descriptors, but leaves the pipe intact for the next manager.</summary>
    public void Leave()
    {
        CloseAgentEnd();
        CloseOwnEnd();
    }

    /// <summary>Closes the pipes that a process has inherited from an agent which ended while no manager ran.</summary>
    public static void Release(int pid)
    {
        var pidFd = (int)syscall(SYS_pidfd_open, pid, 0, 0, 0);
        if (pidFd < 0) return;
        foreach (var number in (ReadOnlySpan<int>)[1, 2])
        {
            var pipe = new OutputPipe(0);
            pipe.Adopt(pidFd, number);
            pipe.Close();
        }

        _ = close(pidFd);
    }

    /// <summary>The text kept, invalid UTF-8 replaced.</summary>
    public override string ToString() => Encoding.UTF8.GetString(_kept.WrittenSpan);

    /// <summary>
    /// Whether the descriptor is an anonymous pipe in read-write mode. Only <see cref="Open"/> creates such pipes.
    /// </summary>
    private static bool IsOurs(int fd)
    {
        var name = stackalloc byte[8];
        return (fcntl(fd, F_GETFL, 0) & AccessMode) == O_RDWR
               && readlink($"/proc/self/fd/{fd}", name, 5) == 5
               && new ReadOnlySpan<byte>(name, 5).SequenceEqual("pipe:"u8);
    }

    /// <summary>Frees space in the pipe, so that blocked writers wake up and see the non-blocking flag.</summary>
    private void WakeWriters()
    {
        const int size = 64 * 1024;
        var bytes = stackalloc byte[size];
        if (Fd >= 0 && read(Fd, bytes, size) is > 0 and var got) Append(new ReadOnlySpan<byte>(bytes, (int)got));
    }

    private void Append(ReadOnlySpan<byte> bytes)
    {
        var kept = Math.Min(limit - _kept.WrittenCount, bytes.Length);
        _kept.Write(bytes[..kept]);
        DroppedBytes += bytes.Length - kept;
    }

    private void CloseAgentEnd()
    {
        if (_agentFd >= 0) _ = close(_agentFd);
        _agentFd = -1;
    }

    private void CloseOwnEnd()
    {
        if (Fd >= 0) _ = close(Fd);
        Fd = -1;
    }
}
