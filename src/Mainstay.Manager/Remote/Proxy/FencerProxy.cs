using System.Xml.Linq;
using Mainstay.Manager.Core;
using Mainstay.RemoteProtocol;
using Mainstay.Scheduler;

namespace Mainstay.Manager.Remote.Proxy;

/// <summary>The service <c>stonith-ng</c>: the fencing history, the devices, and requests to fence (spec/remote.md section 10).</summary>
internal sealed class FencerProxy(ProxyContext context) : IToolService
{
    private const int ErrorStatus = 4;
    private const int Unimplemented = 3;
    private const int QueryTimeoutMs = 20_000;
    private const int DefaultTimeoutSeconds = 120;
    private const int SecondsMax = int.MaxValue / 1000;

    private string _client = "remote";

    /// <inheritdoc/>
    public async Task ServeAsync(ToolRequest request, CancellationToken ended)
    {
        var call = request.Content;
        var details = call.Element("st_calldata")?.Elements().FirstOrDefault() ?? new XElement("none");
        switch (call.Text("st_op"))
        {
            case "register":
                _client = call.Text("st_clientname") is { Length: > 0 and < 64 } name ? name : _client;
                request.Answer(new XElement("reply", call.Attribute("st_op"), new XAttribute("st_clientid", context.Node)));
                break;
            case "st_notify":
                break;
            case "st_fence_history":
                request.Answer(Reply(call, refused: null, await ListHistoryAsync(details.Text("st_target")).ConfigureAwait(false)));
                break;
            case "st_query":
                request.Answer(Reply(call, refused: null, await ListDevicesAsync(details.Text("st_target"), ended).ConfigureAwait(false)));
                break;
            case "st_fence":
                request.Answer(Reply(call, await FenceAsync(call, details, ended).ConfigureAwait(false), data: null));
                break;
            default:
                request.Answer(Reply(call, new Refused(Unimplemented, "Run this command on a member of the cluster.", []), data: null));
                break;
        }
    }

    private static XElement Reply(XElement call, Refused? refused, XElement? data) => new(
        "st-reply",
        new XAttribute("t", "stonith-ng"),
        call.Attribute("st_op"),
        call.Attribute("st_callid"),
        call.Attribute("st_callopt"),
        new XAttribute("st_rc", CallResults.OfExitCode(refused?.Code ?? 0)),
        Outcome(refused?.Message, refused?.Code ?? 0),
        ToolRequest.Explain(refused),
        data is null ? null : new XElement("st_calldata", data));

    private static XAttribute?[] Outcome(string? problem, int exitCode) =>
    [
        new XAttribute("rc-code", exitCode),
        new XAttribute("op-status", exitCode == 0 ? 0 : ErrorStatus),
        WireXml.Optional("exit-reason", problem is null ? null : WireXml.Clean(problem)),
    ];

    private static XElement Describe(FencingEntry entry) => new(
        "st_op",
        new XAttribute("st_target", entry.Target),
        new XAttribute("st_device_action", entry.Action),
        new XAttribute("st_origin", entry.Origin),
        new XAttribute("st_clientname", entry.Client),
        WireXml.Optional("st_delegate", entry.Delegate),
        new XAttribute("st_state", FencingStates.Number(entry.State)),
        new XAttribute("st_date", entry.Completed),
        Outcome(entry.Reason, entry.State == "failed" ? 1 : 0));

    private static int Milliseconds(long? seconds) => (int)Math.Clamp(seconds ?? 0, 0, SecondsMax) * 1000;

    private async Task<XElement> ListHistoryAsync(string? target)
    {
        var history = await context.Loop.QueryAsync(static core => core.GetFencingHistory()).ConfigureAwait(false);
        var wanted = history.Where(entry => target is null || entry.Target.Equals(target, StringComparison.OrdinalIgnoreCase)).ToList();
        if (wanted.Count == 0) return new XElement("st_history");

        // A node may always know of its own fencing: its watchdog depends on that. The reasons quote fence agents.
        var view = await context.ViewNodesAsync().ConfigureAwait(false);
        var isLimited = await context.IsLimitedAsync().ConfigureAwait(false);
        var shown = wanted
            .Select(entry => view.Filter(entry) ?? (context.IsOwnName(entry.Target) ? entry with { Reason = null } : null))
            .OfType<FencingEntry>()
            .Select(entry => isLimited ? entry with { Reason = null } : entry);
        return new XElement("st_history", shown.Select(Describe));
    }

    private async Task<XElement> ListDevicesAsync(string? target, CancellationToken ended)
    {
        var fencer = context.Services.Fencer;
        var view = await context.ViewNodesAsync().ConfigureAwait(false);
        IEnumerable<string> devices = fencer.Devices;
        if (await context.IsLimitedAsync().ConfigureAwait(false))
        {
            // The search runs fence agents, which is more than reading the status.
            devices = [];
        }
        else if (target is not null)
        {
            var offers = await fencer.FindAsync(target, "off", QueryTimeoutMs, false, ended).ConfigureAwait(false);
            devices = offers.Select(offer => offer.DeviceId);
        }

        // Pacemaker's tools find the devices in the answer by their agents.
        var ids = devices.Where(view.ShowsResource).ToHashSet(StringComparer.Ordinal);
        var configuration = await context.Loop.QueryAsync(static core => core.GetConfiguration()?.Clone()).ConfigureAwait(false);
        var known = configuration is null ? [] : DeviceCatalog.For(configuration, context.Owner, DateTimeOffset.UtcNow.ToUnixTimeSeconds());
        var shown = known
            .Where(device => ids.Contains(device.Id))
            .Select(device => new XElement("st_device_id", new XAttribute("id", device.Id), new XAttribute("agent", device.Agent)))
            .ToList();
        return new XElement("devices", WireXml.Optional("st_target", target), new XAttribute("st-available-devices", shown.Count), shown);
    }

    private async Task<Refused?> FenceAsync(XElement call, XElement details, CancellationToken ended)
    {
        if (await context.IsLimitedAsync().ConfigureAwait(false)) return ProxyContext.Forbidden;
        var timeoutMs = Milliseconds(details.Number("st_timeout") ?? call.Number("st_timeout") ?? DefaultTimeoutSeconds);
        var delayMs = details.Number("st_delay") < 0 ? -1 : Milliseconds(details.Number("st_delay"));
        return await context.AskAsync(Fence, ended).ConfigureAwait(false) switch
        {
            FencingEnded { Entry.State: "success" } => null,
            FencingEnded failed => new Refused(AnswerCodes.Error, failed.Entry.Reason ?? "The fencing has failed.", []),
            var other => other as Refused,
        };

        Request Fence(long id) => new FenceNode(
            id,
            details.Text("st_target") ?? "",
            details.Text("st_device_action") ?? "",
            timeoutMs,
            Milliseconds(details.Number("st_tolerance")),
            delayMs,
            $"{_client} on {context.Node}");
    }
}
