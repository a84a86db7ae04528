namespace Mainstay.Manager.Core;

/// <summary>
/// The binary form of the two commands that come by the thousand: actions to run, and their results. Every member reads
/// each of them, and JSON would take ten times the bytes and the time.
/// </summary>
/// <remarks>
/// The values have no names, so a member cannot skip one that it does not know. A new value needs a new protocol.
/// </remarks>
internal static class PackedCommands
{
    private const int DispatchKind = 1;
    private const int ResultsKind = 2;

    /// <summary>A dispatch with actions for remote nodes, since protocol 4. Each action is followed by its router.</summary>
    private const int RoutedDispatchKind = 3;

    /// <summary>Whether a command has a packed form. That form has no room for a user or a mark.</summary>
    public static bool CanPack(Command command) => command is DispatchCommand { User: null, FollowsReferences: null } or ResultsCommand;

    public static byte[] Pack(Command command)
    {
        CoreInvariant.Check(CanPack(command), "the command has a packed form");
        var writer = new PackedWriter();
        if (command is DispatchCommand dispatch) WriteDispatch(writer, dispatch);
        if (command is ResultsCommand results) WriteResults(writer, results);
        return writer.ToArray();
    }

    /// <exception cref="FormatException">The bytes are no packed command.</exception>
    public static Command Unpack(ReadOnlySpan<byte> bytes)
    {
        var reader = new PackedReader(bytes);
        Command command = reader.Number() switch
        {
            DispatchKind => ReadDispatch(ref reader, isRouted: false),
            RoutedDispatchKind => ReadDispatch(ref reader, isRouted: true),
            ResultsKind => ReadResults(ref reader),
            _ => throw new FormatException("the kind of the command is unknown"),
        };
        return reader.IsAtEnd ? command : throw new FormatException("bytes follow the command");
    }

    private static void WriteDispatch(PackedWriter writer, DispatchCommand dispatch)
    {
        var isRouted = dispatch.Actions.Exists(action => action.RouterId is not null);
        writer.Number(isRouted ? RoutedDispatchKind : DispatchKind);
        writer.Number(dispatch.Time);
        writer.Text(dispatch.Lineage);
        writer.Number(dispatch.Actions.Count);
        foreach (var action in dispatch.Actions)
        {
            WriteAction(writer, action);
            if (isRouted) writer.Number(action.RouterId ?? 0);
        }
    }

    private static DispatchCommand ReadDispatch(ref PackedReader reader, bool isRouted)
    {
        var dispatch = new DispatchCommand([]) { Time = reader.Number(), Lineage = reader.OptionalText() };
        for (var left = reader.Count(); left > 0; left--)
        {
            var action = ReadAction(ref reader);
            var router = isRouted ? reader.NodeId() : 0;
            dispatch.Actions.Add(router == 0 ? action : action with { RouterId = router });
        }

        return dispatch;
    }

    private static void WriteAction(PackedWriter writer, InFlightAction action)
    {
        writer.TransitionKey(action.TransitionKey);
        writer.Number(action.NodeId);
        writer.Text(action.Key);
        writer.Text(action.ResourceId);
        writer.Text(action.Class);
        writer.Text(action.Provider);
        writer.Text(action.Type);
        writer.Text(action.Task);
        writer.Number(action.IntervalMs);
        writer.Number(action.TimeoutMs);
        writer.Number(action.StartDelayMs);
        writer.OptionalNumber(action.ShutdownLock);
        writer.Number(action.Since);
        WriteAttributes(writer, action.Attributes);
    }

    private static InFlightAction ReadAction(ref PackedReader reader) => new()
    {
        TransitionKey = reader.TransitionKey(),
        NodeId = reader.NodeId(),
        Key = reader.Text(),
        ResourceId = reader.Text(),
        Class = reader.OptionalText(),
        Provider = reader.OptionalText(),
        Type = reader.OptionalText(),
        Task = reader.Text(),
        IntervalMs = reader.Number(),
        TimeoutMs = reader.Number(),
        StartDelayMs = reader.Number(),
        ShutdownLock = reader.OptionalNumber(),
        Since = reader.Number(),
        Attributes = ReadAttributes(ref reader),
    };

    private static void WriteAttributes(PackedWriter writer, SmallMap<string> attributes)
    {
        writer.Number(attributes.Count);
        foreach (var (name, value) in attributes)
        {
            writer.Text(name);
            writer.Text(value);
        }
    }

    private static SmallMap<string> ReadAttributes(ref PackedReader reader)
    {
        var count = reader.Count();
        var attributes = new SmallMap<string>(count);
        for (var index = 0; index < count; index++)
        {
            var name = reader.Text();
            attributes[name] = reader.Text();
        }

        return attributes;
    }

    private static void WriteResults(PackedWriter writer, ResultsCommand batch)
    {
        writer.Number(ResultsKind);
        writer.Number(batch.Results.Count);
        foreach (var result in batch.Results) WriteResult(writer, result);
    }

    private static ResultsCommand ReadResults(ref PackedReader reader)
    {
        var batch = new ResultsCommand([]);
        for (var left = reader.Count(); left > 0; left--) batch.Results.Add(ReadResult(ref reader));
        return batch;
    }

    private static void WriteResult(PackedWriter writer, ResultCommand result)
    {
        writer.Number(result.Time);
        writer.Text(result.Lineage);
        writer.OptionalFlag(result.HasOldParameters);
        writer.Number(result.NodeId);
        writer.Text(result.ResourceId);
        writer.Text(result.Class);
        writer.Text(result.Provider);
        writer.Text(result.Type);
        writer.Text(result.OnFail);
        writer.Flag(result.IsCancelled);
        writer.Flag(result.IsLost);
        writer.OptionalNumber(result.ShutdownLock);
        WriteRecord(writer, result.Record);
    }

    private static ResultCommand ReadResult(ref PackedReader reader) => new()
    {
        Time = reader.Number(),
        Lineage = reader.OptionalText(),
        HasOldParameters = reader.OptionalFlag(),
        NodeId = reader.NodeId(),
        ResourceId = reader.Text(),
        Class = reader.OptionalText(),
        Provider = reader.OptionalText(),
        Type = reader.OptionalText(),
        OnFail = reader.Text(),
        IsCancelled = reader.Flag(),
        IsLost = reader.Flag(),
        ShutdownLock = reader.OptionalNumber(),
        Record = ReadRecord(ref reader),
    };

    private static void WriteRecord(PackedWriter writer, OperationRecord record)
    {
        writer.Text(record.Id);
        writer.Text(record.Key);
        writer.Text(record.Operation);
        writer.Number(record.IntervalMs);
        writer.TransitionKey(record.TransitionKey);
        writer.Number(record.CallId);
        writer.Number(record.ExitCode);
        writer.Number(record.Status);
        writer.Text(record.ExitReason);
        writer.Text(record.Node);
        writer.Number(record.LastChange);
        writer.Number(record.ExecTimeMs);
        writer.Number(record.QueueTimeMs);
        writer.Text(record.MigrateSource);
        writer.Text(record.MigrateTarget);
        writer.Text(record.Digest);
        writer.Text(record.ForceRestart);
        writer.Text(record.RestartDigest);
        writer.Text(record.SecureParameters);
        writer.Text(record.SecureDigest);
    }

    private static OperationRecord ReadRecord(ref PackedReader reader) => new()
    {
        Id = reader.Text(),
        Key = reader.Text(),
        Operation = reader.Text(),
        IntervalMs = reader.Number(),
        TransitionKey = reader.TransitionKey(),
        CallId = reader.Int32(),
        ExitCode = reader.Int32(),
        Status = reader.Int32(),
        ExitReason = reader.Text(),
        Node = reader.Text(),
        LastChange = reader.Number(),
        ExecTimeMs = reader.Int32(),
        QueueTimeMs = reader.Int32(),
        MigrateSource = reader.OptionalText(),
        MigrateTarget = reader.OptionalText(),
        Digest = reader.OptionalText(),
        ForceRestart = reader.OptionalText(),
        RestartDigest = reader.OptionalText(),
        SecureParameters = reader.OptionalText(),
        SecureDigest = reader.OptionalText(),
    };
}
