using System.Net;
using System.Text;
using System.Text.Json.Nodes;
using Mainstay.Api;
using Mainstay.Hosts.Trust;

namespace Mainstay.Hosts;

/// <summary>A request to a host (spec/pcsd-protocol.md section 3.1).</summary>
/// <param name="Name">What follows <c>/remote/</c>, or a whole path.</param>
/// <param name="Fields">Its parameters; bytes, because an archive is one.</param>
public sealed record HostCall(string Name, IReadOnlyDictionary<string, byte[]> Fields)
{
    /// <summary>The header that carries <see cref="Origin"/>.</summary>
    public const string OriginHeader = "Mainstay-Origin";

    /// <summary>What the answer to a refused caller begins with.</summary>
    public const string Denied = "Permission denied: ";

    /// <summary>The host whose command has claimed this one, or null.</summary>
    public string? Origin { get; init; }

    /// <summary>Who asks; null for a stranger.</summary>
    public Principal? Caller { get; init; }

    /// <summary>Whether the caller knows only pcsd's protocol, and so gets no <see cref="HostReason"/>.</summary>
    public bool IsPlain { get; init; }

    /// <summary>The parameter <c>data_json</c>.</summary>
    public JsonNode? Data => Json("data_json");

    /// <summary>A parameter; null where it is missing or empty.</summary>
    public string? this[string name] => Fields.GetValueOrDefault(name) is { Length: > 0 } value ? Encoding.UTF8.GetString(value) : null;

    /// <summary>A call with texts.</summary>
    public static HostCall Of(string name, params (string Name, string Value)[] fields) =>
        new(name, fields.ToDictionary(field => field.Name, field => Encoding.UTF8.GetBytes(field.Value), StringComparer.Ordinal));

    /// <summary>A call with <c>data_json</c>.</summary>
    public static HostCall Of(string name, JsonObject data) => Of(name, ("data_json", data.ToJsonString()));

    /// <summary>Reads a form or a query.</summary>
    public static HostCall FromForm(string name, byte[] form)
    {
        const int FieldsMax = 1000;
        var fields = new Dictionary<string, byte[]>(StringComparer.Ordinal);
        foreach (var range in new ReadOnlySpan<byte>(form).Split((byte)'&'))
        {
            var (start, length) = range.GetOffsetAndLength(form.Length);
            if (form.AsSpan(range).IndexOf((byte)'=') is not (> 0 and var equals)) continue;
            if (fields.Count == FieldsMax)
            {
                throw new HostException(Message.Of(
                    "call-parameters-too-many", $"more than {FieldsMax:limit} parameters"));
            }

            var key = Encoding.UTF8.GetString(WebUtility.UrlDecodeToBytes(form, start, equals));
            fields[key] = WebUtility.UrlDecodeToBytes(form, start + equals + 1, length - equals - 1);
        }

        return new HostCall(name, fields);
    }

    /// <summary>Decodes base64, with or without line breaks.</summary>
    public static byte[] Decode(string? base64, string what) =>
        base64?.Trim() is { Length: > 0 } && System.Buffers.Text.Base64.IsValid(base64)
        ? Convert.FromBase64String(base64)
        : throw new HostException(Message.Of("call-data-malformed", $"{what:what} is empty, or not in base64"));

    /// <summary>A parameter that must be there.</summary>
    public string Required(string name) => this[name] ?? throw new HostException(Message.Of(
        "call-parameter-missing", $"the parameter '{name:parameter}' is missing"));

    /// <summary>A parameter in JSON.</summary>
    public JsonNode? Json(string name) => JsonReading.ParseRequest(Required(name), $"the parameter '{name}'");

    /// <summary>A parameter in base64.</summary>
    public byte[] Bytes(string name) => Decode(this[name], $"the parameter '{name}'");

    /// <summary>Refuses a caller who lacks rights.</summary>
    public void Demand(RoutePermission needed)
    {
        if (AccessDecision.Refuse(Caller, needed, "this") is not { } refusal) return;
        throw Denial(refusal);
    }

    /// <summary>The failure of a call whose caller is refused.</summary>
    public static HostException Denial(ApiReport refusal)
    {
        var reason = refusal.Detail ?? Message.Verbatim(refusal.Message);
        var denial = Message.Of("host-caller-denied", $"{Denied:_}{reason:reason}");
        return new HostException(denial, HostLayer.Permission) { Code = refusal.Code };
    }

    /// <summary>The parameters as a form.</summary>
    public string ToForm() => string.Join(
        '&',
        Fields.Select(field => $"{field.Key}={Encoding.ASCII.GetString(WebUtility.UrlEncodeToBytes(field.Value, 0, field.Value.Length))}"));
}
