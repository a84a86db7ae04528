using System.Net;

namespace Mainstay.Ring.Links;

/// <summary>
/// The kernel forgets its neighbours when an interface loses its carrier, and then asks for them only once a second. That would
/// lengthen each loss by up to a second. If the unanswered entry is deleted, the next packet makes the kernel ask at once.
/// </summary>
internal static class NeighbourSearches
{
    private const ushort NewNeighbour = 28;
    private const ushort DeleteNeighbour = 29;
    private const ushort GetNeighbours = 30;
    private const ushort StateIncomplete = 1;
    private const ushort AttributeDestination = 1;

    // An entry has a header (16 bytes), an ndmsg (12), and then its address as the first attribute.
    private const int HeaderSize = 16;
    private const int StateOffset = 24;
    private const int AttributeOffset = 28;
    private const int AddressOffset = 32;

    /// <summary>Restarts the unanswered searches for some hosts. Without <c>CAP_NET_ADMIN</c> nothing happens.</summary>
    public static void Restart(IReadOnlyList<IPAddress> hosts)
    {
        var descriptor = RouteSocket.Open();
        if (descriptor < 0) return;
        var buffer = new byte[RouteSocket.ReadSize];
        var deletions = new List<byte[]>();
        RouteSocket.AskForAll(descriptor, GetNeighbours);
        while (RouteSocket.Receive(descriptor, buffer) is > 0 and var size)
        {
            deletions.AddRange(Deletions(buffer.AsSpan(0, size), hosts));
        }

        foreach (var deletion in deletions) RouteSocket.Send(descriptor, deletion);
        _ = Native.Close(descriptor);
    }

    /// <summary>The requests that delete the unanswered entries of some hosts from a part of the kernel's table.</summary>
    public static List<byte[]> Deletions(ReadOnlySpan<byte> entries, IReadOnlyList<IPAddress> hosts)
    {
        var deletions = new List<byte[]>();
        while (entries.Length >= HeaderSize)
        {
            var length = BitConverter.ToInt32(entries);
            if (length < HeaderSize || length > entries.Length) break;
            var address = SearchedAddress(entries[..length]).ToArray();
            if (hosts.Any(host => host.GetAddressBytes().SequenceEqual(address)))
            {
                deletions.Add(DeletionOf(entries[..(AddressOffset + address.Length)]));
            }

            entries = entries[length..];
        }

        return deletions;
    }

    private static ReadOnlySpan<byte> SearchedAddress(ReadOnlySpan<byte> entry)
    {
        if (entry.Length < AddressOffset || BitConverter.ToUInt16(entry[4..]) != NewNeighbour) return [];
        if (BitConverter.ToUInt16(entry[StateOffset..]) != StateIncomplete) return [];
        if (BitConverter.ToUInt16(entry[(AttributeOffset + 2)..]) != AttributeDestination) return [];
        var end = AttributeOffset + BitConverter.ToUInt16(entry[AttributeOffset..]);
        return end > AddressOffset && end <= entry.Length ? entry[AddressOffset..end] : [];
    }

    private static byte[] DeletionOf(ReadOnlySpan<byte> entry)
    {
        var request = entry.ToArray();
        BitConverter.TryWriteBytes(request, request.Length);
        BitConverter.TryWriteBytes(request.AsSpan(4), DeleteNeighbour);
        BitConverter.TryWriteBytes(request.AsSpan(6), RouteSocket.RequestFlag);
        return request;
    }
}
