using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using System.Text.RegularExpressions;

namespace Mainstay.Hosts.Backups;

/// <summary>What a cluster keeps on one host, apart from the CIB.</summary>
public sealed record HostImage
{
    /// <summary>The node that it was taken from.</summary>
    public required string Node { get; init; }

    /// <summary>The state directory there. The paths fit only a host that has the same.</summary>
    public required string StateDir { get; init; }

    /// <summary>corosync.conf. It is written last, because it makes a host a member.</summary>
    public required SavedFile RingConfiguration { get; init; }

    /// <summary>All other files. A folder comes before its content.</summary>
    public required IReadOnlyList<SavedFile> Files { get; init; }

    /// <summary>The paths that no other node may get. It is null in an image of an older release.</summary>
    public IReadOnlyList<string>? IdentityFiles { get; init; }

    /// <summary>The needed files that come from packages, each with the name of its package.</summary>
    public required IReadOnlyDictionary<string, string> Packaged { get; init; }

    /// <summary>The units that start at boot.</summary>
    public required IReadOnlyList<string> Enabled { get; init; }

    /// <summary>The entries of the API's access book, without sessions.</summary>
    public required JsonObject Access { get; init; }

    /// <summary>Reads what <see cref="ToJson"/> has written.</summary>
    public static HostImage Parse(string json)
    {
        try
        {
            return JsonSerializer.Deserialize(json, HostImageJson.Default.HostImage) ?? throw new JsonException();
        }
        catch (JsonException)
        {
            // The parser's own message could quote a secret.
            throw new HostException(Message.Of(
                "host-image-unreadable", "the list of files is unreadable: install the same release on all hosts"));
        }
    }

    /// <summary>The form in which hosts exchange it.</summary>
    public string ToJson() => JsonSerializer.Serialize(this, HostImageJson.Default.HostImage);

    /// <summary>Parses its corosync.conf.</summary>
    public CorosyncConf ReadRing() =>
        CorosyncConf.Parse(RingConfiguration.Content, RingConfiguration.Path, static _ => { });

    /// <summary>The content of a file, or null.</summary>
    public byte[]? ContentOf(string path) => Files.FirstOrDefault(file => file.Path == path)?.Content;

    /// <summary>The same files for another node of the cluster.</summary>
    public HostImage For(string node)
    {
        var shared = Files.ExceptBy(IdentityFiles ?? [], file => file.Path, StringComparer.Ordinal);
        return this with { Node = node, Files = [.. shared.Select(file => WithSbdSlotOf(node, file))] };
    }

    // Two nodes with the same slot on sbd's disk would take each other's fencing orders.
    private static SavedFile WithSbdSlotOf(string node, SavedFile file)
    {
        var isSbdSettings = file.Path.EndsWith("/default/sbd", StringComparison.Ordinal)
            || file.Path.EndsWith("/sysconfig/sbd", StringComparison.Ordinal);
        if (!isSbdSettings) return file;
        var text = Regex.Replace(
            Encoding.UTF8.GetString(file.Content),
            """(?<before>SBD_OPTS=(?:.*["' ])?-n *)[^\s"']+""",
            match => match.Groups["before"].Value + node,
            RegexOptions.ExplicitCapture,
            TimeSpan.FromSeconds(10));
        return file with { Content = Encoding.UTF8.GetBytes(text) };
    }
}

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true)]
[JsonSerializable(typeof(HostImage))]
internal sealed partial class HostImageJson : JsonSerializerContext;
