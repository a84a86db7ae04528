namespace Mainstay.Volumes.Drbd;

/// <summary>The text of a volume's file for DRBD. The disk is named by a link, so no path of a user enters it.</summary>
/// <param name="Volume">The volume.</param>
/// <param name="Question">Its parameters.</param>
/// <param name="Node">This node's name in the cluster.</param>
/// <param name="Host">What <c>uname -n</c> prints.</param>
/// <param name="Program">The path of the fence handler.</param>
internal sealed record DrbdConfiguration(LocalVolume Volume, VolumeQuestion Question, string Node, string Host, string Program)
{
    private const int TenthsPerSecond = 10;
    private const int SharesOfRate = 5;

    /// <summary>A peer's disk may hang for this long before the primary goes on without it.</summary>
    private const int PeerDiskSeconds = 30;

    /// <summary>Whether the text is for DRBD 9, which nobody has tested.</summary>
    public bool IsForNine { get; init; }

    /// <summary>Whether the copies are being compared. That is not urgent, so it yields to the service's requests.</summary>
    public bool IsVerifying { get; init; }

    /// <summary>The options of the disk that can change while it is attached.</summary>
    public (string Name, string Value)[] Rates
    {
        get
        {
            var most = Question.Settings.ResyncRate;
            var underLoad = $"{Math.Max(1, most / SharesOfRate)}M";
            return [("c-max-rate", $"{most}M"), ("c-min-rate", IsVerifying ? "250K" : underLoad), ("resync-rate", underLoad)];
        }
    }

    /// <summary>The options of the connection that can change while it exists.</summary>
    public (string Name, string Value)[] Timers
    {
        get
        {
            var seconds = Question.Settings.PeerSeconds;
            var tenths = $"{seconds * TenthsPerSecond}";
            return [("ping-timeout", tenths), ("timeout", tenths), ("ko-count", $"{Math.Max(2, PeerDiskSeconds / seconds)}")];
        }
    }

    public override string ToString()
    {
        const string Fencing = "fencing resource-and-stonith;";
        var settings = Question.Settings;
        return $$"""
            # Mainstay writes this file from the parameters of the resource {{Volume.Name}}. Changes here are lost.
            global { usage-count no; }
            resource "{{Volume.Resource}}" {
                device minor {{settings.Minor}};
                disk "{{Volume.DiskLink}}";
                meta-disk internal;
                options { on-no-data-accessible io-error; {{(IsForNine ? "auto-promote no; quorum off;" : "")}} }
                disk {
                    on-io-error detach;
                    al-extents 6007;
                    c-fill-target 1M;
                    {{Statements(Rates)}}
                    {{(IsForNine ? "" : Fencing)}}
                }
                net {
                    protocol C;
                    ping-int 2;
                    connect-int 2;
                    socket-check-timeout 5;
                    {{Statements(Timers)}}
                    max-buffers 8000;
                    after-sb-0pri disconnect;
                    after-sb-1pri disconnect;
                    after-sb-2pri disconnect;
                    cram-hmac-alg sha256;
                    shared-secret "{{Question.Secret}}";
                    verify-alg crc32c;
                    {{(IsForNine ? Fencing : "")}}
                }
                handlers { fence-peer "'{{Program}}' fence-peer {{Volume.Name}}"; }
                {{Section(settings.First, id: 0)}}
                {{Section(settings.Second, id: 1)}}
                {{(IsForNine ? $"connection-mesh {{ hosts {NameOf(settings.First)} {NameOf(settings.Second)}; }}" : "")}}
            }

            """;
    }

    private static string Statements((string Name, string Value)[] options) =>
        string.Join(' ', options.Select(option => $"{option.Name} {option.Value};"));

    /// <summary>DRBD finds its own section by the host's name. The other name is free.</summary>
    private string NameOf(VolumeCopy copy)
    {
        if (copy.Node != Node) return "\"mainstay-peer\"";
        return $"\"{Host.Replace("\\", "\\\\", StringComparison.Ordinal).Replace("\"", "\\\"", StringComparison.Ordinal)}\"";
    }

    private string Section(VolumeCopy copy, int id)
    {
        var address = copy.Address.Contains(':', StringComparison.Ordinal) ? $"ipv6 [{copy.Address}]" : $"ipv4 {copy.Address}";
        return $"on {NameOf(copy)} {{ {(IsForNine ? $"node-id {id}; " : "")}address {address}:{Question.Settings.Port}; }}";
    }
}
