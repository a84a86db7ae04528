using System.Globalization;
using System.Text.Json;
using Mainstay.Agents.Processes;
using Mainstay.Agents.Queueing;

namespace Mainstay.Agents.Adoption;

/// <summary>
/// Records each running agent in a file in the run directory. If the manager is killed, the next manager finds the
/// agents through these files.
/// </summary>
/// <remarks>
/// The first line is written before the agent starts, and the second line (its pid) right after. If the manager is
/// killed in between, the agent is found by <see cref="Variable"/> in its environment. A truncated first line means
/// that no agent was started. Files are reused, so a run costs three small writes. They take microseconds, while the
/// fastest agent takes milliseconds.
/// </remarks>
internal sealed class RunJournal(string? folder, Action<string> warn)
{
    /// <summary>
    /// The environment variable that holds <c>RUN ACTION RESOURCE</c>. An agent's children inherit it.
    /// </summary>
    public const string Variable = "MAINSTAY_ACTION";

    /// <summary>
    /// Unused files that stay open. The kernel copies and closes every descriptor for each new agent, so those of a past
    /// burst of probes would slow all later agents.
    /// </summary>
    private const int OpenFilesMax = 16;

    private readonly Dictionary<int, RunFile> _files = [];
    private readonly Stack<RunFile> _free = [];
    private readonly Stack<RunFile> _closed = [];
    private readonly string _boot = HostBoot.ReadKernelId() ?? string.Empty;

    // The monotonic clock makes this id unique among the managers of one boot.
    private readonly string _manager = System.Diagnostics.Stopwatch.GetTimestamp().ToString("x", CultureInfo.InvariantCulture);

    private int _lastFile;

    /// <summary>Records a run that is about to begin. Returns null if the run is not recorded.</summary>
    public RunFile? Begin(BeginRun begin, string program, string argument)
    {
        if (folder is null) return null;
        if (!_free.TryPop(out var file) && !_closed.TryPop(out file))
        {
            file = new RunFile(Path.Combine(folder, $"{_manager}-{++_lastFile}"));
        }

        try
        {
            file.Write(RunRecord.Of(begin, $"{_manager}-{begin.RunId}", [program, argument], _boot));
            _files[begin.RunId] = file;
            return file;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            _free.Push(file);
            warn($"cannot record that {begin.Action.Key} is running, so a restarted manager would not know it: {e.Message}");
            return null;
        }
    }

    /// <summary>Forgets a run that has ended and whose consequences are saved.</summary>
    public void End(int runId)
    {
        if (_files.Remove(runId, out var file)) Reuse(file);
    }

    /// <summary>Forgets a run that had ended before.</summary>
    public void Forget(LeftRun left) => Reuse(left.File);

    /// <summary>Keeps the file of an adopted run until its end.</summary>
    public void Keep(int runId, LeftRun left) => _files[runId] = left.File;

    /// <summary>The runs that earlier managers of this boot did not see end, in the order of their beginning.</summary>
    public IReadOnlyList<LeftRun> Load()
    {
        if (folder is null) return [];
        try
        {
            Directory.CreateDirectory(folder, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
            return [.. Directory.GetFiles(folder).Select(Read).OfType<LeftRun>().OrderBy(static run => run.Record.StartedElapsed)];
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            warn($"agents that an earlier manager has left running cannot be found: {e.Message}");
            return [];
        }
    }

    private void Reuse(RunFile file)
    {
        try
        {
            file.Empty();
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            warn($"cannot record that an agent has ended, so a restarted manager would check its result again: {e.Message}");
        }

        if (_free.Count < OpenFilesMax)
        {
            _free.Push(file);
            return;
        }

        file.Close();
        _closed.Push(file);
    }

    private LeftRun? Read(string path)
    {
        var file = new RunFile(path);
        var lines = File.ReadAllLines(path);
        RunRecord? record = null;
        try
        {
            if (lines is [{ Length: > 0 }, ..]) record = JsonSerializer.Deserialize(lines[0], RunRecordJson.Default.RunRecord);
        }
        catch (JsonException)
        {
            // The manager was killed while it wrote, so before it started anything.
        }

        if (record is null || record.Boot != _boot)
        {
            File.Delete(path);
            return null;
        }

        var process = Find(record, lines);
        if (process is null)
        {
            foreach (var service in FindAll(record)) OutputPipe.Release(service);
        }

        return new LeftRun(record, file, process);
    }

    private static ProcessIdentity? Find(RunRecord record, string[] lines)
    {
        if (lines.Length < 2 || !ProcessIdentity.TryParse(lines[1], out var noted)) return Search(record);

        // The agent had this pid at the recorded time. A process that started later has only reused the pid.
        return ProcessTable.Identify(noted.Pid) is { } found && found.StartTime <= noted.StartTime ? found : null;
    }

    /// <summary>
    /// Finds the agent, which is the oldest process of the run whose command line ends with the program and its
    /// argument.
    /// </summary>
    private static ProcessIdentity? Search(RunRecord record) => FindAll(record)
        .Where(pid => ProcessTable.CommandLine(pid).TakeLast(2).SequenceEqual(record.Command, StringComparer.Ordinal))
        .Select(ProcessTable.Identify).OfType<ProcessIdentity>()
        .OrderBy(static process => process.StartTime).Select(static process => (ProcessIdentity?)process).FirstOrDefault();

    /// <summary>Finds the agent and its descendants by their environment.</summary>
    private static IEnumerable<int> FindAll(RunRecord record)
    {
        var mark = $"{Variable}={record.Run} ";
        return ProcessTable.List().Where(pid =>
            Array.Exists(ProcessTable.StartEnvironment(pid), v => v.StartsWith(mark, StringComparison.Ordinal)));
    }
}

/// <summary>A run whose end no manager saw.</summary>
/// <param name="Record">What was run.</param>
/// <param name="File">Its file, still there.</param>
/// <param name="Process">The agent's process, or null if it has exited.</param>
internal sealed record LeftRun(RunRecord Record, RunFile File, ProcessIdentity? Process);
