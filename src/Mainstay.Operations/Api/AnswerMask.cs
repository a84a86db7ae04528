using System.Buffers;
using System.Text;
using System.Text.Json;
using Mainstay.Api;
using Mainstay.Cib.Secrets;
using Mainstay.Operations.Local;
using Mainstay.Operations.Sessions;

namespace Mainstay.Operations.Api;

/// <summary>
/// Writes the answers to one request as JSON, and masks the secrets in all their texts. A new view therefore needs no
/// masking of its own.
/// </summary>
public sealed class AnswerMask(ApiSession session, WorkOrder order)
{
    private readonly SecretMask _known = new();
    private TextMasks? _masks;
    private string? _version;

    /// <summary>An answer in one line.</summary>
    public string Write<T>(T answer)
    {
        var json = ContractJson.Write(answer);
        if (IsExempt(answer)) return json;

        // A stream of events outlives changes of the configuration.
        if (answer is ClusterView state && state.Version != _version)
        {
            _version = state.Version;
            _masks = null;
        }

        _masks ??= Learn();
        using var document = JsonDocument.Parse(json);
        var buffer = new ArrayBufferWriter<byte>(json.Length);
        using var writer = new Utf8JsonWriter(buffer);
        Copy(document.RootElement, writer, _masks.HiderOf(document.RootElement));
        writer.Flush();
        return Encoding.UTF8.GetString(buffer.WrittenSpan);
    }

    private static void Copy(JsonElement element, Utf8JsonWriter writer, Func<string, string> hide)
    {
        switch (element.ValueKind)
        {
            case JsonValueKind.Object:
                writer.WriteStartObject();
                foreach (var member in element.EnumerateObject())
                {
                    writer.WritePropertyName(member.Name);
                    Copy(member.Value, writer, hide);
                }

                writer.WriteEndObject();
                break;
            case JsonValueKind.Array:
                writer.WriteStartArray();
                foreach (var item in element.EnumerateArray()) Copy(item, writer, hide);
                writer.WriteEndArray();
                break;
            case JsonValueKind.String:
                writer.WriteStringValue(hide(element.GetString()!));
                break;
            default:
                element.WriteTo(writer);
                break;
        }
    }

    private bool IsExempt(object? answer) => answer switch
    {
        // Clients write definitions back. Those are made from a masked CIB, and only its masks can be restored.
        ConfigurationView or ConfigurationExport or ObjectDefinition or IEnumerable<ObjectDefinition> => true,

        // An archive is masked before it is packed, and help texts say nothing about this cluster.
        ArchiveView or AgentView or IEnumerable<CommandView> or bool => true,

        // An administrator's commands print what they would print on the node, as 'cluster cib' must.
        TaskView or ChangePreview or WriteResult or ApiProblem or ApiReport => session.SeesSecrets,
        _ => false,
    };

    private TextMasks Learn()
    {
        // The copy on the disk is complete under access control lists, and can be read while the manager hangs.
        var cib = session.Source is CibFileSource file ? file.Load().Document?.Xml : session.Stored?.Xml;
        if (cib is not null) _known.Learn(cib);

        // An answer may repeat words of the request. A mask there would confirm a guessed password.
        var request = ContractJson.Write(order with { User = "", Scopes = [] });
        var unnamed = _known.Only(
            value => !request.Contains(JsonEncodedText.Encode(value).Value, StringComparison.Ordinal));
        return TextMasks.Of(unnamed, cib);
    }
}
