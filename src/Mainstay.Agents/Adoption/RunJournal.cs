using System.Globalization;
using System.Text.Json;
using Mainstay.Agents.Processes;
using Mainstay.Agents.Queueing;

namespace Mainstay.Agents.Adoption;

/// <summary>
/// The agents that run, one file each in the run directory, so that a manager that is killed leaves no agent behind that the next one does
/// not know of.
/// </summary>
/// <remarks>
/// The first line is written before the agent is started, the second (its pid) right after. An agent whose manager was killed between the
/// two is found by <see cref="Variable"/> in its environment. A first line cut short means that nothing was started. Files are used again:
/// three small writes a run, some microseconds beside the milliseconds of the fastest agent.
/// </remarks>
internal sealed class RunJournal(string? folder, Action<string> warn)
{
    /// <summary>Environment variable of agents: <c>RUN ACTION RESOURCE</c>. What they start inherits it.</summary>
    public const string Variable = "MAINSTAY_ACTION";

    /// <summary>
    /// Unused files that stay open. The kernel copies and closes every descriptor for each new agent, so those of a past
    /// burst of probes would slow all later agents.
    /// </summary>
    private const int OpenFilesMax = 16;

    private const string BootIdFile = "/proc/sys/kernel/random/boot_id";

    private readonly Dictionary<int, RunFile> _files = [];
    private readonly Stack<RunFile> _free = [];
    private readonly Stack<RunFile> _closed = [];
    private readonly string _boot = File.Exists(BootIdFile) ? File.ReadAllText(BootIdFile).Trim() : string.Empty;

    // No two managers of a boot have the same: the monotonic clock goes on.
    private readonly string _manager = System.Diagnostics.Stopwatch.GetTimestamp().ToString("x", CultureInfo.InvariantCulture);

    private int _lastFile;

    /// <summary>Notes a run about to begin. Null where nothing is noted.</summary>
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

        // The agent had that pid at that time. Whoever has it now is the agent, unless it was started later.
        return ProcessTable.Identify(noted.Pid) is { } found && found.StartTime <= noted.StartTime ? found : null;
    }

    /// <summary>The agent itself is the one whose command line ends with program and argument; what it started is younger.</summary>
    private static ProcessIdentity? Search(RunRecord record) => FindAll(record)
        .Where(pid => ProcessTable.CommandLine(pid).TakeLast(2).SequenceEqual(record.Command, StringComparer.Ordinal))
        .Select(ProcessTable.Identify).OfType<ProcessIdentity>()
        .OrderBy(static process => process.StartTime).Select(static process => (ProcessIdentity?)process).FirstOrDefault();

    /// <summary>The agent and what it has started, by their environment.</summary>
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
/// <param name="Process">The agent's process; null: it has ended.</param>
internal sealed record LeftRun(RunRecord Record, RunFile File, ProcessIdentity? Process);
