using System.Xml.Linq;
using Mainstay.Client;
using Mainstay.RemoteProtocol;
using Mainstay.Reports;

namespace Mainstay.Remote.Tools;

/// <summary>Refusals in the form that Mainstay's tools expect of a manager.</summary>
internal static class ToolErrors
{
    public const int Usage = 64;
    public const int NoSuch = 105;
    private const int Unimplemented = 3;
    private const int Old = 103;

    public static ManagerException Of(int exitCode, Message reason) => new(ManagerError.Of(exitCode, reason));

    public static ManagerException NeedsMember() => Of(Unimplemented, Message.Of(
        "remote-needs-member", "This host is a remote node, which cannot do that. Run the command on a member of the cluster."));

    public static ManagerException Stale() => Of(Old, Message.Of(
        "remote-change-stale", "The configuration has changed meanwhile. Read it again and repeat."));

    public static ManagerException TooLarge() => Of(Usage, Message.Of(
        "remote-request-too-large", "The request is larger than the 20 MiB that a remote node can send. Run the command on a member."));

    /// <summary>Throws if an answer is a refusal. Mainstay gives its exit code and its reason, and Pacemaker only a result.</summary>
    /// <param name="answer">The answer.</param>
    /// <param name="result">The result of the call; 0 for success.</param>
    public static void Check(XElement answer, long result)
    {
        if (answer.Number(CallResults.ExitCodeName) is { } exitCode)
        {
            throw Of((int)exitCode, Message.Verbatim(answer.Text(CallResults.ReasonName) ?? ""));
        }

        if (result >= 0) return;
        var (code, text) = CallResults.Explain(result);
        throw Of(code, Message.Verbatim(answer.Text("exit-reason") ?? text));
    }
}
