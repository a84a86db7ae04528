namespace Mainstay.Qnetd.Wire;

/// <summary>Texts for the protocol's codes. Tool output matches Corosync's tools, and log texts add advice.</summary>
public static class QnetWords
{
    /// <summary>
    /// Formats a line of tool output, with tabs that align the value at a column. Returns an empty string if the value
    /// is null.
    /// </summary>
    public static string Line(string label, int column, object? value) =>
        value is null ? "" : $"{label}:{new string('\t', Math.Max(1, (column - label.Length + 6) / 8))}{value}\n";

    /// <summary>The display name of an algorithm.</summary>
    public static string Of(QnetAlgorithm algorithm) =>
        algorithm switch
        {
            QnetAlgorithm.FiftyFifty => "Fifty-Fifty split",
            QnetAlgorithm.TwoNodeLms => "2 Node LMS",
            QnetAlgorithm.Lms => "LMS",
            _ => "Test",
        };

    /// <summary>The display name of a vote.</summary>
    public static string Of(QnetVote vote) => vote switch
    {
        QnetVote.Ack => "ACK",
        QnetVote.Nack => "NACK",
        QnetVote.AskLater => "Ask later",
        QnetVote.WaitForReply => "Wait for reply",
        _ => "No change",
    };

    /// <summary>The explanation of a refusal.</summary>
    public static string Of(QnetError error) => error switch
    {
        QnetError.TieBreakerDiffers =>
            "other nodes of the cluster use another tie breaker: give all nodes the same corosync.conf, and restart their devices",
        QnetError.AlgorithmDiffers =>
            "other nodes of the cluster use another algorithm: give all nodes the same corosync.conf, and restart their devices",
        QnetError.DuplicateNodeId =>
            "the node id is connected already: an old connection is still open, or two clusters have the same name",
        QnetError.InvalidHeartbeat => "the heartbeat (0.8 of quorum.device.timeout) is outside of the arbiter's limits",
        QnetError.UnsupportedAlgorithm => "the algorithm is unknown, or is 2nodelms without exactly two nodes",
        _ => $"error {(int)error} ({error})",
    };
}
