using System.Text.Json.Nodes;
using Mainstay.Api;
using Mainstay.Hosts.Backups;
using Mainstay.Hosts.Trust;

namespace Mainstay.Hosts.Calls;

/// <summary>The fields in which the requests of <see cref="OwnCalls"/> travel.</summary>
internal static class RequestFormats
{
    public static RequestFormat<NoData> None => new(_ => [], _ => NoData.Value);

    public static RequestFormat<ProbeRequest> Probe => new(
        request => [Data(new() { ["own"] = request.Own, ["peers"] = request.Peers.ToJson() })],
        call => new(call.Data.TextAt("own") ?? "", call.Data.TextsAt("peers")));

    public static RequestFormat<PortProbeRequest> PortProbe => new(
        request =>
        [
            .. IfGiven("host", request.Host), ("port", $"{request.Port}"), ("callers", $"{request.Callers}"),
            .. IfGiven("shares", request.SharesPort ? "1" : null),
        ],
        call => new(call["host"], CountOf(call, "port"), CountOf(call, "callers")) { SharesPort = call["shares"] is not null });

    public static RequestFormat<InspectionRequest> Inspection => new(
        request => [("devices", request.Devices), ("agents", string.Join('\n', request.Agents)), .. IfGiven("spared", request.Spared)],
        call => new(call["devices"] ?? "none", (call["agents"] ?? "").Split('\n', StringSplitOptions.RemoveEmptyEntries))
        {
            Spared = call["spared"],
        });

    public static RequestFormat<HostCheckRequest> Needs => new(
        request => [("request", ContractJson.Write(request))],
        call => ContractJson.Read<HostCheckRequest>(call.Required("request")));

    public static RequestFormat<LogSearch> Log => new(
        log => [("search", log.Words), .. Limits(log).Where(limit => limit.Value.Length > 0)],
        call => new(call["search"] ?? "", NumberOf(call["from"]), NumberOf(call["to"]), call["severity"]));

    public static RequestFormat<ReportPartRequest> ReportPart => new(
        request => [("from", request.From), ("to", request.To), ("secrets", request.KeepsSecrets ? "1" : "")],
        call => new(call.Required("from"), call.Required("to"), KeepsSecrets: call["secrets"] is not null));

    public static RequestFormat<FileUpload> Upload => new(
        file => [("path", file.Path), ("mode", $"{(int)file.Mode}"), ("data", Convert.ToBase64String(file.Content))],
        call => new(call.Required("path"), ModeOf(call["mode"]), call["data"] is null ? [] : call.Bytes("data")));

    public static RequestFormat<JoinRequest> Join => new(
        request => [("invitation", request.Invitation), ("name", request.Guest.Name), Data(request.Guest.ToEntry(withFingerprint: true))],
        call => new(call.Required("invitation"), KnownHost.Of(call.Required("name"), call.Data)));

    public static RequestFormat<AccessOffer> Access => new(
        offer => [Data(new() { ["cluster"] = offer.Cluster, ["book"] = offer.Book?.DeepClone() })],
        call => new(call.Data.TextAt("cluster"), call.Data.At("book") as JsonObject));

    public static RequestFormat<ImageRequest> ImageContent => new(
        request => [Data(new() { ["programs"] = request.Programs.ToJson(), ["included"] = request.Included.ToJson() })],
        call => new(call.Data.TextsAt("programs"), call.Data.TextsAt("included")));

    public static RequestFormat<HostImage> Image => new(
        image => [("image", image.ToJson())],
        call => HostImage.Parse(call.Required("image")));

    public static RequestFormat<RestoredFiles> Restore => new(
        files => [.. Image.Write(files.Image), ("cib", files.Cib ?? "")],
        call => new(Image.Read(call), call["cib"]));

    public static RequestFormat<T> Json<T>()
        where T : class => new(
        request => [("request", AnswerFormats.Json<T>().Write(request).ToJsonString())],
        call => AnswerFormats.Json<T>().Read(call.Required("request")));

    public static RequestFormat<string> Required(string name) => new(value => [(name, value)], call => call.Required(name));

    public static RequestFormat<string> Optional(string name) => new(value => [(name, value)], call => call[name] ?? "");

    public static RequestFormat<bool> Switch(string name) => new(isOn => [(name, isOn ? "1" : "")], call => call[name] == "1");

    public static RequestFormat<IReadOnlyList<string>> List(string name) => new(
        items => [Data(new() { [name] = items.ToJson() })],
        call => call.Data.TextsAt(name));

    private static (string Name, string Value)[] IfGiven(string name, string? value) => value is null ? [] : [(name, value)];

    private static (string Name, string Value) Data(JsonObject data) => ("data_json", data.ToJsonString());

    private static (string Name, string Value)[] Limits(LogSearch log) =>
        [("from", $"{log.From}"), ("to", $"{log.To}"), ("severity", log.Severity ?? "")];

    private static int CountOf(HostCall call, string name) => ushort.TryParse(call.Required(name), out var count)
        ? count
        : throw new HostException(Message.Of("call-number-invalid", $"'{name:name}' must be a number up to 65535"));

    private static long? NumberOf(string? text) => long.TryParse(text, out var number) ? number : null;

    private static UnixFileMode ModeOf(string? text) =>
        ushort.TryParse(text, out var mode) && mode < 1 << 12 ? (UnixFileMode)mode : HostFile.Private;
}
