namespace Mainstay.Manager.Core;

/// <summary>Why a partition stores or acknowledges no change, and what the administrator can do about it.</summary>
internal static class ChangeRefusals
{
    public static Refused NoQuorum { get; } = new(AnswerCodes.NoQuorum, Message.Of(
        "change-without-quorum",
        "The partition has no quorum: configuration changes are refused. Start more nodes with 'mainstay cluster start --all'. "
        + "'mainstay health' names the cause and the other ways out."));

    public static Refused TooFewManagers { get; } = new(AnswerCodes.NoQuorum, Message.Of(
        "change-lacks-managers",
        "Too few managers are present to store the change, although the ring has quorum; "
        + "start them on its other nodes with 'mainstay cluster start --all'."));

    public static Refused NotConfirmed { get; } = new(AnswerCodes.Disconnected, Message.Of(
        "change-not-confirmed",
        "The change is in force here, but quorum, managers or disks are missing to confirm it, so its outcome is unknown. "
        + "Check the configuration when the other nodes are back."));

    public static Refused PartitionChanged { get; } = new(AnswerCodes.Disconnected, Message.Of(
        "request-partition-changed",
        "The node joined another partition meanwhile; whether the request took effect is not known."));

    public static Refused LostRevisions(IEnumerable<string> nodes) => new(AnswerCodes.NoQuorum, Message.Of(
        "change-lacks-sound-disk",
        $"The newest revisions on {Message.Join(ListStyle.And, nodes):nodes} are damaged, and an absent node may have a later "
        + $"configuration. Start the other nodes with 'mainstay cluster start --all'. If they are lost, delete "
        + $"/var/lib/mainstay/cib/*.damaged and restart the manager to go on with the present configuration."));
}
