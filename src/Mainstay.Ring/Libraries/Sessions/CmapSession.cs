using Mainstay.Ring.Core.Configuration;
using Mainstay.Ring.Core.Map;
using Mainstay.Totem;

namespace Mainstay.Ring.Libraries.Sessions;

/// <summary>A client of libcmap (spec/client-libraries.md section 6).</summary>
internal sealed class CmapSession(LibraryContext context, IClientChannel client) : LibrarySession(context, client)
{
    private const uint TracksPrefix = 8;
    private const MapChangeKinds AddAndDelete = MapChangeKinds.Add | MapChangeKinds.Delete;

    private readonly OpenLists<string> _lists = new();

    // The map knows a tracker by this session's number of it, and the client by its own token.
    private readonly Dictionary<uint, ulong> _tokens = [];
    private uint _lastTracker;
    private bool _usesStatistics;

    private enum Call
    {
        Set,
        Delete,
        Get,
        Add,
        BeginList,
        NextKey,
        EndList,
        Track,
        StopTracking,
        ChooseMap,
    }

    protected override int[] RequestSizes { get; } = [296, 280, 288, 288, 280, 24, 24, 296, 24, 24];

    /// <summary>Tells the client of a change that it tracks.</summary>
    public void Tell(in MapNotification change)
    {
        if (!_tokens.TryGetValue(change.Track, out var token)) return;
        var newSize = LibraryValues.SizeOf(change.New);
        var oldSize = LibraryValues.SizeOf(change.Old);
        Packet.Begin(9, 336 + newSize + oldSize).UInt64(24, token).Key(32, change.Key).UInt32(296, (uint)change.Kind);
        Packet.Byte(304, (byte)change.New.Type).Count(320, newSize).Value(336, change.New);
        Packet.Byte(312, (byte)change.Old.Type).Count(328, oldSize).Value(336 + newSize, change.Old);
        Client.Notify(Packet.Bytes);
    }

    protected override bool TryServe(Instant now, LibraryRequest request) => (Call)request.Id switch
    {
        Call.Set => request.TryTail(296, request.UInt64(280), out var value)
            ? Respond(0, Set(now, request.Key(16), (CmapValueType)request.Byte(288), value))
            : Reject(),
        Call.Delete => Respond(1, Delete(now, request.Key(16))),
        Call.Get => RespondWithValue(Map(now), request.Key(16), room: request.UInt64(280)),
        Call.Add => Respond(3, Add(now, request.Key(16), step: (int)request.UInt32(280))),
        Call.BeginList => BeginList(Map(now), request.Key(16)),
        Call.NextKey => RespondWithKey(Map(now), request.UInt64(16)),
        Call.EndList => Respond(6, _lists.Close(request.UInt64(16)) ? LibraryError.Ok : LibraryError.BadHandle),
        Call.Track => Track(Map(now), request.Key(16), flags: request.UInt32(280), token: request.UInt64(288)),
        Call.StopTracking => StopTracking(Map(now), request.UInt64(16)),
        _ => Respond(10, ChooseMap(request.UInt32(16))),
    };

    private static LibraryError ErrorOf(MapResult result) => result switch
    {
        MapResult.Done => LibraryError.Ok,
        MapResult.BadName => LibraryError.NameTooLong,
        MapResult.ReadOnly => LibraryError.Access,
        MapResult.Full => LibraryError.NoResources,
        _ => LibraryError.NotExist,
    };

    private KeyMap Map(Instant now)
    {
        if (_usesStatistics) return Context.Daemon.RecentStatistics(now).Keys;
        Node.RefreshMap();
        return Node.Map;
    }

    private LibraryError Set(Instant now, string key, CmapValueType type, ReadOnlySpan<byte> bytes)
    {
        if (_usesStatistics)
        {
            return Context.Daemon.RecentStatistics(now).TryClear(key) ? LibraryError.Ok : LibraryError.Access;
        }

        if (Node.Map.IsReadOnly(key)) return LibraryError.Access;
        if (!LibraryValues.TryRead(type, bytes, out var value)) return LibraryError.InvalidParameter;
        return Changed(now, key, Node.Map.Set(key, value));
    }

    private LibraryError Delete(Instant now, string key) => Changed(now, key, Map(now).Delete(key));

    private LibraryError Add(Instant now, string key, int step)
    {
        var map = Map(now);
        if (map.IsReadOnly(key)) return LibraryError.Access;
        if (!map.TryGet(key, out var value)) return LibraryError.NotExist;
        return LibraryValues.TryAdd(value, step, out var sum)
            ? Changed(now, key, map.Set(key, sum))
            : LibraryError.InvalidParameter;
    }

    private LibraryError Changed(Instant now, string key, MapResult result)
    {
        if (result == MapResult.Done) Context.Daemon.HandleKeyChange(now, key);
        return ErrorOf(result);
    }

    private bool RespondWithValue(KeyMap map, string key, ulong room)
    {
        if (!map.TryGet(key, out var value)) return Respond(Packet.Begin(2, 40, LibraryError.NotExist));
        var size = LibraryValues.SizeOf(value);

        // Without any room, the client asks only for the type and the size.
        if (room == 0) Packet.Begin(2, 40);
        else if (room >= (ulong)size) Packet.Begin(2, 40 + size).Value(40, value);
        else return Respond(Packet.Begin(2, 40, LibraryError.InvalidParameter));
        return Respond(Packet.Count(24, size).Byte(32, (byte)value.Type));
    }

    private bool BeginList(KeyMap map, string prefix)
    {
        var handle = _lists.Open(map.List(prefix).Select(entry => entry.Key));
        return Respond(
            Packet.Begin(4, 32, handle == 0 ? LibraryError.NoResources : LibraryError.Ok).UInt64(24, handle));
    }

    private bool RespondWithKey(KeyMap map, ulong handle)
    {
        if (!_lists.TryFind(handle, out var keys)) return Respond(Packet.Begin(5, 304, LibraryError.BadHandle));
        while (keys.TryDequeue(out var key))
        {
            if (!map.TryGet(key, out var value)) continue;
            return Respond(
                Packet.Begin(5, 304).Key(24, key).Count(288, LibraryValues.SizeOf(value)).Byte(296, (byte)value.Type));
        }

        return Respond(Packet.Begin(5, 304, LibraryError.NoSections));
    }

    private bool Track(KeyMap map, string key, uint flags, ulong token)
    {
        if ((flags & ~TracksPrefix) > (uint)MapChangeKinds.All)
        {
            return Respond(Packet.Begin(7, 32, LibraryError.InvalidParameter));
        }

        var kinds = (MapChangeKinds)(flags & ~TracksPrefix);
        var isPrefix = (flags & TracksPrefix) != 0;
        if (_usesStatistics && isPrefix)
        {
            // Most statistics change all the time, so a prefix reports only the keys that come and go.
            if (!kinds.HasFlag(AddAndDelete)) return Respond(Packet.Begin(7, 32, LibraryError.NotSupported));
            kinds = AddAndDelete;
        }

        var error = ErrorOf(map.Track(Client.Number, ++_lastTracker, key, isPrefix, kinds));
        if (error == LibraryError.Ok) _tokens[_lastTracker] = token;
        return Respond(Packet.Begin(7, 32, error).UInt64(24, _lastTracker));
    }

    private bool StopTracking(KeyMap map, ulong handle)
    {
        if (handle > uint.MaxValue || !_tokens.Remove((uint)handle, out var token))
        {
            return Respond(Packet.Begin(8, 32, LibraryError.BadHandle));
        }

        map.Untrack(Client.Number, (uint)handle);
        return Respond(Packet.Begin(8, 32).UInt64(24, token));
    }

    private LibraryError ChooseMap(uint number)
    {
        if (number > 1) return LibraryError.NotExist;
        if (_lists.Count + _tokens.Count > 0) return LibraryError.Busy;
        _usesStatistics = number == 1;
        return LibraryError.Ok;
    }
}
