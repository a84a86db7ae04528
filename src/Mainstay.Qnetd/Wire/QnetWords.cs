namespace Mainstay.Qnetd.Wire;

/// <summary>Codes in words: for the tools as the reference's print them, for the log with what to do.</summary>
public static class QnetWords
{
    /// <summary>A line of a tool: the value stands at a column that tabulators reach. None without a value.</summary>
    public static string Line(string label, int column, object? value) =>
        value is null ? "" : $"{label}:{new string('\t', Math.Max(1, (column - label.Length + 6) / 8))}{value}\n";

    /// <summary>An algorithm.</summary>
    public static string Of(QnetAlgorithm algorithm) =>
        algorithm switch
        {
            QnetAlgorithm.FiftyFifty => "Fifty-Fifty split",
            QnetAlgorithm.TwoNodeLms => "2 Node LMS",
            QnetAlgorithm.Lms => "LMS",
            _ => "Test",
        };

    /// <summary>A vote.</summary>
    public static string Of(QnetVote vote) => vote switch
    {
        QnetVote.Ack => "ACK",
        QnetVote.Nack => "NACK",
        QnetVote.AskLater => "Ask later",
        QnetVote.WaitForReply => "Wait for reply",
        _ => "No change",
    };

    /// <summary>A refusal.</summary>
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
