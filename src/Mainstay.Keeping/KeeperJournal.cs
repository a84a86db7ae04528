using System.Net.Sockets;
using System.Text;

namespace Mainstay.Keeping;

/// <summary>Writes a keeper's lines to the system's log.</summary>
internal class KeeperJournal(string tag, string? password)
{
    private const int DaemonNotice = 29;

    /// <summary>Logs a line. It is dropped if the log is missing or busy, because a keeper must never wait for that.</summary>
    public void Write(string text)
    {
        try
        {
            using var socket = new Socket(AddressFamily.Unix, SocketType.Dgram, ProtocolType.Unspecified) { Blocking = false };
            var line = $"<{DaemonNotice}>{tag}: keeper: {KeeperException.Mask(text, password)}";
            socket.SendTo(Encoding.UTF8.GetBytes(line), new UnixDomainSocketEndPoint("/dev/log"));
        }
        catch (SocketException)
        {
            // The report has the same facts.
        }
    }

    /// <summary>Returns the reason for which some work has failed, or null.</summary>
    public Message? FailureOf(Action work)
    {
        try
        {
            work();
            return null;
        }
        catch (Exception error)
        {
            // A background step that ended without a result would leave the keeper waiting for good.
            if (!KeeperException.IsExpected(error)) Write($"A step has met a defect in Mainstay: {error}");
            return KeeperException.ReasonOf(error, password);
        }
    }
}
