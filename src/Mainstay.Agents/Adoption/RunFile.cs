using System.Text;
using System.Text.Json;
using Mainstay.Agents.Processes;
using Microsoft.Win32.SafeHandles;

namespace Mainstay.Agents.Adoption;

/// <summary>
/// A file that tells of one run at a time: the record on its first line, then pid and time. What follows is of earlier runs.
/// </summary>
internal sealed class RunFile(string path)
{
    private byte[] _line = [];
    private SafeFileHandle? _handle;

    /// <summary>The run it tells of.</summary>
    public string Run { get; private set; } = string.Empty;

    /// <summary>Notes a run before its agent is started.</summary>
    public void Write(RunRecord record)
    {
        Run = record.Run;
        _line = [.. JsonSerializer.SerializeToUtf8Bytes(record, RunRecordJson.Default.RunRecord), (byte)'\n', (byte)'\n'];
        RandomAccess.Write(Open(), _line, 0);
    }

    /// <summary>Adds that the agent runs, and that it had this pid at this time; called by the thread that started it.</summary>
    public void Started(int pid)
    {
        try
        {
            RandomAccess.Write(Open(), Encoding.ASCII.GetBytes($"{new ProcessIdentity(pid, ProcessTable.Now())}\n"), _line.Length - 1);
        }
        catch (IOException)
        {
            // The disk is full. Where the pid is missing the agent is found by its environment.
        }
    }

    /// <summary>Forgets the run.</summary>
    public void Empty() => RandomAccess.Write(Open(), "\n"u8, 0);

    /// <summary>Gives up the descriptor. The next run opens the file again.</summary>
    public void Close()
    {
        _handle?.Dispose();
        _handle = null;
    }

    private SafeFileHandle Open() =>
        _handle ??= File.OpenHandle(path, FileMode.OpenOrCreate, FileAccess.Write, FileShare.ReadWrite | FileShare.Delete);
}
