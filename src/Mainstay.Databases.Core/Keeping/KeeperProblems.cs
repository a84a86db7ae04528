namespace Mainstay.Databases.Core.Keeping;

/// <summary>The reasons in a keeper's report. Each continues a sentence about the node.</summary>
internal static class KeeperProblems
{
    public static Message Unprepared { get; } = Message.Of("keeper-unprepared", "the host was not prepared for this database");

    public static Message Unmanaged { get; } = Message.Of("keeper-unmanaged", "the resource is unmanaged or in maintenance");

    public static Message Writable { get; } = Message.Of("keeper-writable", "the server accepts writes although it is not the primary");

    public static Message Foreign { get; } = Message.Of("keeper-foreign", "the server was started outside the cluster");

    public static Message NotComplete { get; } = Message.Of("keeper-not-complete", "its copy is not known to have every commit");

    public static Message OlderData { get; } = Message.Of("keeper-older-data", "its data was replaced by older or other data");

    public static Message NoData { get; } = Message.Of("keeper-no-data", "it is the recorded primary, but its data folder has no database");

    public static Message Diverged { get; } = Message.Of("keeper-diverged", "its copy has changes that the primary lacks");

    public static Message NeedsOrder { get; } = Message.Of("keeper-needs-order", "it needs new data, and automatic rebuilding is off");

    public static Message NoPrimary { get; } = Message.Of("keeper-no-primary", "it waits for a primary");

    public static Message Backlog { get; } = Message.Of("keeper-backlog", "it applies the changes that it has received");

    public static Message DiskFull { get; } = Message.Of("keeper-disk-full", "the disk of its data is full");

    public static Message RecordUnknown { get; } = Message.Of("keeper-record-unknown", "it does not know which copy is complete");

    public static Message ForeignReplica { get; } =
        Message.Of("keeper-foreign-replica", "a replica outside the cluster acknowledges its commits");

    public static Message OtherPrimary(string node) => Message.Of("keeper-other-primary", $"{node:node} is the primary");

    public static Message AwaitsVotes(IEnumerable<string> nodes) =>
        Message.Of("keeper-awaits-votes", $"it waits for the commits of {Message.Join(ListStyle.And, nodes):nodes}");

    public static Message Hangs(int seconds) => Message.Of("keeper-server-hangs", $"the server has not answered for {seconds:seconds} s");

    public static Message SlowRecovery(int seconds) =>
        Message.Of("keeper-slow-recovery", $"the server has not recovered from its crash within {seconds:seconds} s");

    public static Message NoAnswer(string error) => Message.Of("keeper-no-answer", $"the server cannot be queried: {Quote(error):reason}");

    public static Message Ended(string error) => Message.Of("keeper-server-ended", $"the server has ended: {Quote(error):reason}");

    public static Message PromotionFailed(Message reason) =>
        Message.Of("keeper-promotion-failed", $"its promotion has failed, and is tried again after a pause: {reason:reason}");

    public static Message CannotApply(string error) =>
        Message.Of("keeper-cannot-apply", $"the server cannot apply a change: {Quote(error):reason}");

    public static Message NotReceiving(string source, string error) =>
        Message.Of("keeper-not-receiving", $"the server receives nothing from {source:node}: {Quote(error):reason}");

    private static Message Quote(string error) =>
        error.Length > 0 ? Message.Verbatim(error) : Message.Of("keeper-see-log", "its log may have the reason");
}
