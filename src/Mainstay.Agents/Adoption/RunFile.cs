using System.Text;
using System.Text.Json;
using Mainstay.Agents.Processes;
using Microsoft.Win32.SafeHandles;

namespace Mainstay.Agents.Adoption;

/// <summary>
/// A reusable file that records one agent run. The first line holds the record, and the second holds the pid and the
/// time. Any further content is left over from earlier runs.
/// </summary>
internal sealed class RunFile(string path)
{
    private byte[] _line = [];
    private SafeFileHandle? _handle;

    /// <summary>The id of the recorded run.</summary>
    public string Run { get; private set; } = string.Empty;

    /// <summary>Notes a run before its agent is started.</summary>
    public void Write(RunRecord record)
    {
        Run = record.Run;
        _line = [.. JsonSerializer.SerializeToUtf8Bytes(record, RunRecordJson.Default.RunRecord), (byte)'\n', (byte)'\n'];
        RandomAccess.Write(Open(), _line, 0);
    }

    /// <summary>Records the agent's pid and the current time. The thread that started the agent calls this.</summary>
    public void Started(int pid)
    {
        try
        {
            RandomAccess.Write(Open(), Encoding.ASCII.GetBytes($"{new ProcessIdentity(pid, ProcessTable.Now())}\n"), _line.Length - 1);
        }
        catch (IOException)
        {
            // The disk is full. Without the pid, the next manager finds the agent by its environment.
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
