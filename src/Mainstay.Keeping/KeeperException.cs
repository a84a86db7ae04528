using System.ComponentModel;
using System.Data.Common;
using System.Net.Sockets;
using System.Security.Authentication;
using Mainstay.Cib.Secrets;
using Mainstay.Client;

namespace Mainstay.Keeping;

/// <summary>A step has failed for a reason that an administrator can read.</summary>
internal sealed class KeeperException(Message reason) : Exception(reason.Text)
{
    public Message Reason => reason;

    /// <summary>Whether an exception comes from the host, a server or the cluster, and not from a defect of this program.</summary>
    public static bool IsExpected(Exception error) => error
        is KeeperException or DbException or ManagerException or IOException or UnauthorizedAccessException or SocketException
        or Win32Exception or TimeoutException or OperationCanceledException or AuthenticationException;

    /// <summary>The reason in an exception. Every viewer can read it, so it has no password.</summary>
    public static Message ReasonOf(Exception error, string? password) =>
        (error as KeeperException)?.Reason ?? Reports.Message.Verbatim(Mask(ErrorText.Of(error), password));

    public static string Mask(string text, string? password) => EmbeddedSecrets.HideInSentence(
        string.IsNullOrEmpty(password) ? text : text.Replace(password, SecretMask.Mask, StringComparison.Ordinal));
}
