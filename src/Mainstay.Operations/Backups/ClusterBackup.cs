using System.Text.Json;
using System.Text.Json.Serialization;
using System.Xml.Linq;
using Mainstay.Hosts.Backups;

namespace Mainstay.Operations.Backups;

/// <summary>The content of a backup.</summary>
/// <param name="Created">When it was made.</param>
/// <param name="Release">The release of Mainstay that made it.</param>
/// <param name="Cib">The CIB without run-time state.</param>
/// <param name="Hosts">The images of the nodes that answered. The first is of the node that made the backup.</param>
public sealed record ClusterBackup(DateTimeOffset Created, string Release, string Cib, IReadOnlyList<HostImage> Hosts)
{
    /// <summary>Parses its corosync.conf.</summary>
    public CorosyncConf ReadRing() => Hosts[0].ReadRing();

    /// <summary>Parses its CIB.</summary>
    public XDocument ReadCib() => CibXml.Parse(Cib, "the CIB of the backup");

    /// <summary>The image for a node. A node that was skipped gets the files of the first.</summary>
    internal HostImage ImageFor(string node) => Hosts.FirstOrDefault(host => host.Node == node) ?? Hosts[0].For(node);

    internal static ClusterBackup Parse(byte[] json, string file)
    {
        if (Deserialize(json) is not { Hosts.Count: > 0 } backup)
        {
            throw CommandFailure.Of(
                "backup-content-invalid", $"'{file:file}' was decrypted, but holds no cluster: use another backup");
        }

        backup.ReadRing();
        backup.ReadCib();
        return backup;
    }

    internal byte[] ToJson() => JsonSerializer.SerializeToUtf8Bytes(this, BackupJson.Default.ClusterBackup);

    private static ClusterBackup? Deserialize(byte[] json)
    {
        try
        {
            return JsonSerializer.Deserialize(json, BackupJson.Default.ClusterBackup);
        }
        catch (JsonException)
        {
            return null;
        }
    }
}

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true)]
[JsonSerializable(typeof(ClusterBackup))]
internal sealed partial class BackupJson : JsonSerializerContext;
