namespace Mainstay.Manager.Core;

/// <summary>A result that the owner of a connection generates itself.</summary>
/// <param name="ExitCode">The OCF exit code.</param>
/// <param name="Status">The number of <c>op-status</c>.</param>
/// <param name="Reason">The exit reason.</param>
internal sealed record RemoteResult(int ExitCode, int Status, string Reason = "");

/// <summary>The generated results, with Pacemaker's codes (spec/remote.md section 5).</summary>
internal static class RemoteResults
{
    public const int FailedPromoted = 9;

    private const int Failed = 1;
    private const int InvalidParameter = 2;
    private const int Done = 0;
    private const int TimedOut = 2;
    private const int Error = 4;
    public const int NoConnection = 8;

    public static RemoteResult Success { get; } = new(0, Done);

    public static RemoteResult Cancelled { get; } = new(0, Status: 1);

    public static RemoteResult Inactive { get; } = new(7, Done);

    public static RemoteResult Unimplemented { get; } = new(3, Done);

    public static RemoteResult Silent { get; } = new(Failed, TimedOut, "Remote executor did not respond");

    public static RemoteResult Fenced { get; } = new(Failed, Error, "The remote node was fenced");

    public static RemoteResult Dropped { get; } = new(Failed, NoConnection, "Action was pending when executor connection was dropped");

    public static RemoteResult NotConnected { get; } = new(Failed, NoConnection, "Not connected to remote executor");

    public static RemoteResult AsError(RemoteResult result) => result with { Status = Error };

    public static RemoteResult Lost(string cause) => new(Failed, Error, $"Lost connection to remote executor: {cause}");

    public static RemoteResult Refused(string cause) => new(InvalidParameter, Error, $"Cannot connect: {cause}");

    public static RemoteResult Unreachable(RemoteLink link) => new(Failed, TimedOut, $"Cannot connect to {link.Server}: {link.Problem}");
}
