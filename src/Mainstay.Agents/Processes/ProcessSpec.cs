namespace Mainstay.Agents.Processes;

/// <summary>A program to run.</summary>
internal sealed record ProcessSpec
{
    /// <summary>Full path; also argument 0.</summary>
    public required string Path { get; init; }

    /// <summary>Arguments after the path.</summary>
    public IReadOnlyList<string> Arguments { get; init; } = [];

    /// <summary>The whole environment; names and values with NUL or names with <c>=</c> are left out.</summary>
    public required IReadOnlyDictionary<string, string> Environment { get; init; }

    /// <summary>The complete standard input. If it is null, the program reads <c>/dev/null</c>.</summary>
    public byte[]? StandardInput { get; init; }

    /// <summary>Bytes kept of each output stream; what is beyond is read and dropped.</summary>
    public int OutputLimit { get; init; } = 10 * 1024 * 1024;

    /// <summary>
    /// Whether the program is a service that outlives this process. It gets its own session, and its output goes to
    /// <c>/dev/null</c>. <see cref="ChildProcess.Exited"/> still reports its exit while this process runs.
    /// </summary>
    public bool IsService { get; init; }

    /// <summary>The program can go on writing when this process has died (<see cref="OutputPipe"/>).</summary>
    public bool OutlivesHost { get; init; }

    /// <summary>The program is killed when its host is disposed, because nobody would enforce its timeout afterwards.</summary>
    public bool EndsWithHost { get; init; }

    /// <summary>
    /// Other programs start first. On an overloaded host, the time of a stop could otherwise run out behind waiting probes.
    /// </summary>
    public bool Yields { get; init; }

    /// <summary>Called on the host's thread with the program's pid as soon as it runs, before it can be reaped.</summary>
    public Action<int>? Started { get; init; }
}

/// <summary>How a program ended.</summary>
/// <param name="SpawnError">errno when it could not be started; 0 otherwise.</param>
/// <param name="ExitStatus">0 to 255 when it ended by itself; null otherwise.</param>
/// <param name="Signal">
/// The signal that ended the program, or 0. Without a signal or an exit status, the outcome is unknown.
/// </param>
/// <param name="StandardOutput">Captured output.</param>
/// <param name="StandardError">Captured errors.</param>
/// <param name="DroppedBytes">Output beyond the limit.</param>
internal sealed record ProcessExit(
    int SpawnError, int? ExitStatus, int Signal, string StandardOutput, string StandardError, long DroppedBytes);
