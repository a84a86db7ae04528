namespace Mainstay.Manager.Core;

/// <summary>Writes and reads the events of a recording, with their codes and arguments.</summary>
internal static class FlightEvents
{
    private const int DepthMax = 64;

    public static void Write(BinaryWriter writer, Trace trace)
    {
        writer.Write((byte)trace.Kind);
        writer.Write((byte)trace.Level);
        writer.Write(trace.IsRoutine);
        WriteOptional(writer, trace.Node);
        WriteOptional(writer, trace.Subject);
        WriteMessage(writer, trace.Detail);
    }

    public static Trace Read(BinaryReader reader)
    {
        var kind = (TraceTopic)reader.ReadByte();
        var level = (TraceLevel)reader.ReadByte();
        var isRoutine = reader.ReadBoolean();
        var node = ReadOptional(reader);
        var subject = ReadOptional(reader);
        return new Trace(kind, ReadMessage(reader, depth: 0), node, subject) { Level = level, IsRoutine = isRoutine };
    }

    /// <summary>Whether two events mean the same, however they are worded.</summary>
    public static bool AreEquivalent(Trace one, Trace other) =>
        (one.Kind, one.Level, one.Node, one.Subject) == (other.Kind, other.Level, other.Node, other.Subject)
        && AreEquivalent(one.Detail, other.Detail);

    private static bool AreEquivalent(Message one, Message other)
    {
        if (one.Code != other.Code || one.Arguments.Count != other.Arguments.Count) return false;
        if (one.Code == Message.VerbatimCode) return HaveSameFirstLine(one.Text, other.Text);
        return ByName(one).Zip(ByName(other)).All(pair => AreEquivalent(pair.First, pair.Second));
    }

    private static bool AreEquivalent(MessageArgument one, MessageArgument other)
    {
        if (one.Name != other.Name) return false;
        if (one.Message is null || other.Message is null) return HaveSameFirstLine(one.Value, other.Value);
        return AreEquivalent(one.Message, other.Message);
    }

    // A new wording may name the arguments in another order.
    private static IOrderedEnumerable<MessageArgument> ByName(Message message) =>
        message.Arguments.OrderBy(argument => argument.Name, StringComparer.Ordinal);

    // Compares only the first lines, because an error includes a stack trace, which depends on the build.
    private static bool HaveSameFirstLine(string one, string other) => OutputDigest.FirstLine(one) == OutputDigest.FirstLine(other);

    private static void WriteMessage(BinaryWriter writer, Message message)
    {
        writer.Write(message.Code);
        writer.Write(message.Text);
        writer.Write7BitEncodedInt(message.Arguments.Count);
        foreach (var argument in message.Arguments)
        {
            writer.Write(argument.Name);
            writer.Write(argument.Message is not null);
            if (argument.Message is { } inner) WriteMessage(writer, inner);
            else writer.Write(argument.Value);
        }
    }

    private static Message ReadMessage(BinaryReader reader, int depth)
    {
        if (depth > DepthMax) throw new FormatException("an event is nested too deeply");
        var code = reader.ReadString();
        var text = reader.ReadString();
        var arguments = new List<MessageArgument>();
        for (var left = reader.Read7BitEncodedInt(); left > 0; left--)
        {
            var name = reader.ReadString();
            var inner = reader.ReadBoolean() ? ReadMessage(reader, depth + 1) : null;
            arguments.Add(new MessageArgument(name, inner?.Text ?? reader.ReadString(), inner));
        }

        return new Message(code, text, arguments);
    }

    private static void WriteOptional(BinaryWriter writer, string? text)
    {
        writer.Write(text is not null);
        if (text is not null) writer.Write(text);
    }

    private static string? ReadOptional(BinaryReader reader) => reader.ReadBoolean() ? reader.ReadString() : null;
}
