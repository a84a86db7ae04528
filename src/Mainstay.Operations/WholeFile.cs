using System.Text;

namespace Mainstay.Operations;

/// <summary>Writing of configuration files: a crash leaves the old one or the new one, never half of it.</summary>
public static class WholeFile
{
    /// <summary>Replaces the content. A link stays a link, and a file that others may not read stays so.</summary>
    public static void Write(string path, string text)
    {
        var target = Path.GetFullPath(path);
        if (File.Exists(target)) target = File.ResolveLinkTarget(target, returnFinalTarget: true)?.FullName ?? target;
        var temporary = target + ".mainstay-" + Environment.ProcessId;
        using var stream = new FileStream(temporary, FileMode.Create, FileAccess.Write, FileShare.ReadWrite, bufferSize: 0);
        try
        {
            if (!OperatingSystem.IsWindows() && File.Exists(target)) File.SetUnixFileMode(temporary, File.GetUnixFileMode(target));
            stream.Write(Encoding.UTF8.GetBytes(text));
            DurableFile.Flush(stream);
            File.Move(temporary, target, overwrite: true);
            HostFile.FlushName(target);
        }
        finally
        {
            File.Delete(temporary);
        }
    }
}
