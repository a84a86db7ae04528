namespace Mainstay.Operations.Takeover;

/// <summary>How far a takeover has come.</summary>
/// <param name="Record">The newest record on the nodes that answer.</param>
/// <param name="IsRunning">Whether a command is at work.</param>
/// <param name="Unknown">Why nodes could not be asked.</param>
public sealed record TakeoverProgress(TakeoverRecord? Record, bool IsRunning, IReadOnlyList<Message> Unknown)
{
    /// <summary>The state in words.</summary>
    public Message Summary => Record switch
    {
        null or { Step: TakeoverStep.Done } when IsRunning =>
            Message.Of("takeover-checking", "A takeover command is checking the cluster."),
        null => Message.Of("takeover-none", "No node that answers knows of a takeover."),
        { Step: TakeoverStep.Done } => Message.Of(
            "takeover-finished", $"The change to {Record.Target:stack} is finished."),
        _ when IsRunning => Message.Of(
            "takeover-running", $"The change to {Record.Target:stack} is at step {Title(Record.Step):step}."),
        _ => Stopped(Record),
    };

    /// <summary>Asks all nodes.</summary>
    public static TakeoverProgress Read(ITakeoverHosts hosts)
    {
        var records = new List<TakeoverRecord>();
        var unknown = new List<Message>();
        var isRunning = false;
        foreach (var node in hosts.Nodes)
        {
            try
            {
                if (hosts.ReadRecord(node) is { } record) records.Add(record);
                isRunning |= hosts.IsClaimed(node);
            }
            catch (CommandFailure failure)
            {
                unknown.Add(failure.Reason);
            }
        }

        return new TakeoverProgress(records.MaxBy(record => record.Sequence), isRunning, unknown);
    }

    internal static string CommandFor(ClusterStack target) =>
        $"{TakeoverFiles.Programs}/mainstay takeover{(target == ClusterStack.Pacemaker ? " --to-pacemaker" : "")}";

    internal static Message Stopped(TakeoverRecord record) => Message.Of(
        "takeover-stopped",
        $"The change to {record.Target:stack} has stopped at step {Title(record.Step):step}.\n"
        + $"Until it is finished, do not count on the cluster to recover a service.\n"
        + $"To go on, run '{CommandToResume(record):command}' on any node.");

    internal static Message Title(TakeoverStep step) => Message.Of(
        "takeover-step-title", $"{(int)step:number} of {(int)TakeoverStep.Release:count}: {Work(step):work}");

    internal static string CommandToResume(TakeoverRecord record) =>
        CommandFor(record.Target) + string.Concat(record.LeftOut.Select(node => $" --exclude-node {node}"));

    private static Message Work(TakeoverStep step) => step switch
    {
        TakeoverStep.Freeze => Message.Of("takeover-step-freeze", "switch maintenance mode on and save the CIB"),
        TakeoverStep.StopManagers => Message.Of("takeover-step-stop", "stop the resource managers"),
        TakeoverStep.ChangePackages => Message.Of("takeover-step-packages", "change the packages and the ring"),
        TakeoverStep.StartManagers => Message.Of("takeover-step-start", "start the new resource managers"),
        TakeoverStep.Load => Message.Of("takeover-step-load", "load attributes, tickets and configuration"),
        TakeoverStep.Verify => Message.Of("takeover-step-verify", "check that no service would be touched"),
        _ => Message.Of("takeover-step-release", "restore maintenance mode and the start at boot"),
    };
}
