using System.Buffers;
using System.Text.Encodings.Web;
using System.Text.Json;
using Mainstay.Manager.Core;

namespace Mainstay.Simulator.Manager.Checkers;

/// <summary>REP-1: replicas of one history at one position are equal.</summary>
internal sealed class ReplicaChecker(SimCluster cluster)
{
    /// <summary>Escaping the configuration's XML would take much of the time.</summary>
    private static readonly JsonWriterOptions s_options =
        new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping, SkipValidation = true };

    private readonly ArrayBufferWriter<byte> _expected = new();
    private readonly ArrayBufferWriter<byte> _actual = new();

    /// <summary>Compares all replicas as they are now.</summary>
    public void Compare()
    {
        var members = cluster.Nodes.Where(node => node.IsRunning && node.Core is { Mode: ReplicaMode.Member, State: not null });
        foreach (var peers in members.GroupBy(PlaceOf).Where(peers => peers.Count() > 1))
        {
            var first = peers.First();
            var expected = Serialize(first, _expected);
            foreach (var node in peers.Skip(1))
            {
                if (Serialize(node, _actual).SequenceEqual(expected)) continue;
                cluster.Violate("REP-1", $"{node.Name} and {first.Name} differ at {peers.Key}");
            }
        }
    }

    /// <summary>Two partitions of one history may reach the same position with different commands. The members tell them apart.</summary>
    private static (string Lineage, string Members, long Position) PlaceOf(SimNode node)
    {
        var data = node.Core.State!.Data;
        return (data.Lineage, string.Join(' ', data.MemberOrder), data.Position);
    }

    private static ReadOnlySpan<byte> Serialize(SimNode node, ArrayBufferWriter<byte> buffer)
    {
        buffer.ResetWrittenCount();
        using var writer = new Utf8JsonWriter(buffer, s_options);
        JsonSerializer.Serialize(writer, node.Core.State!.Data, CommandJson.Default.StateSnapshot);
        writer.Flush();
        return buffer.WrittenSpan;
    }
}
