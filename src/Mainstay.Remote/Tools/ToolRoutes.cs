using System.Globalization;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using System.Xml.Linq;
using Mainstay.Client;
using Mainstay.RemoteProtocol;

namespace Mainstay.Remote.Tools;

/// <summary>
/// Answers the manager's routes with calls to the cluster. Routes without such a call work only on a member.
/// </summary>
internal sealed class ToolRoutes(ClusterCalls cluster)
{
    private const int FenceTimeoutFactor = 10;

    private static readonly TimeSpan s_requestLimit = TimeSpan.FromSeconds(120);
    private static readonly TimeSpan s_idlePoll = TimeSpan.FromMilliseconds(250);

    private readonly AttributeRoutes _attributes = new(cluster);
    private readonly CleanupRoutes _cleanups = new(cluster);

    public async Task AnswerAsync(ToolCall call, ToolReply reply, CancellationToken gone)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(gone);
        limit.CancelAfter(s_requestLimit);
        var json = ApiJson.Default;
        var token = limit.Token;
        await ((call.Method, call.Path) switch
        {
            ("GET", ["v1", "cib"]) => reply.SendAsync($"{await cluster.QueryAsync(call.Parameter("scope"), default, token)}\n"),
            ("POST", ["v1", "cib", "operations"]) =>
                reply.SendAsync(await ChangeAsync(Read(call, json.CibOperationRequest), token), json.CibOperationResult),
            ("GET", ["v1", "status"]) => reply.SendAsync(await ReadStatusAsync(token), json.ManagerStatus),
            ("GET", ["v1", "idle"]) => reply.SendAsync(await AwaitIdleAsync(call.Parameter("timeout"), gone), json.IdleResult),
            ("GET", ["v1", "attributes"]) => reply.SendAsync(await _attributes.ReadAsync(call, token), json.IReadOnlyListAttributeValue),
            ("POST", ["v1", "attributes"]) => AcceptAsync(_attributes.SetAsync(Read(call, json.AttributeUpdate), token), reply),
            ("POST", ["v1", "attributes", "write"]) => AcceptAsync(cluster.CallAttributesAsync("refresh", [], token), reply),
            ("POST", ["v1", "resources", "cleanup" or "refresh"]) => reply.SendAsync(
                await _cleanups.CleanAsync(Read(call, json.CleanupRequest), isRefresh: call.Path[2] == "refresh", token),
                json.CleanupResult),
            ("POST", ["v1", "nodes", var node, "fence"]) =>
                reply.SendAsync(await FenceAsync(node, Read(call, json.FenceRequest), gone), json.FencingEvent),
            ("GET", ["v1", "fencing", "history"]) =>
                reply.SendAsync(await cluster.ReadFencingHistoryAsync(node: null, token), json.IReadOnlyListFencingEvent),
            ("GET", ["v1", "events"]) => FollowAsync(reply, gone),
            _ => throw ToolErrors.NeedsMember(),
        });
    }

    private static T Read<T>(ToolCall call, JsonTypeInfo<T> type) =>
        JsonSerializer.Deserialize(call.Body, type) ?? throw new JsonException("it is empty");

    private static async Task AcceptAsync(Task work, ToolReply reply)
    {
        await work;
        await reply.SendAsync("");
    }

    private static string VersionOf(XElement cib) => $"{cib.Count("admin_epoch")}.{cib.Count("epoch")}.{cib.Count("num_updates")}";

    private static string ConfigurationOf(string version) => version[..Math.Max(0, version.LastIndexOf('.'))];

    private Task<XElement> ReadRootAsync(CancellationToken token) => cluster.QueryAsync(section: null, CibCallOptions.NoChildren, token);

    private async Task<CibOperationResult> ChangeAsync(CibOperationRequest request, CancellationToken token)
    {
        // Pacemaker has no conditional updates, so the version is checked here too. Only Mainstay checks it atomically
        // with the change.
        var before = VersionOf(await ReadRootAsync(token));
        if (request.IfVersion is { } expected && ConfigurationOf(expected) != ConfigurationOf(before)) throw ToolErrors.Stale();

        var options = (request.XPath is null ? default : CibCallOptions.XPath)
            | (request.All ? CibCallOptions.AllMatches : default)
            | (request.AllowCreate ? CibCallOptions.MayCreate : default)
            | (request.DryRun ? CibCallOptions.DryRun : default);
        var operation = request.Operation == CibOperation.Patch ? "apply_diff" : request.Operation.ToString().ToLowerInvariant();
        var call = new XElement(
            "cib_command",
            new XAttribute("cib_op", "cib_" + operation),
            WireXml.Optional("cib_section", request.XPath ?? request.Scope),
            WireXml.Optional(CallResults.IfVersionName, request.IfVersion),
            new XAttribute("cib_callopt", (int)options),
            string.IsNullOrEmpty(request.Xml) ? null : new XElement("cib_calldata", XElement.Parse(request.Xml)));
        await cluster.CallCibAsync(call, request.Client, token);
        var after = VersionOf(await ReadRootAsync(token));
        return new CibOperationResult(after, Changed: after != before);
    }

    private async Task<ManagerStatus> ReadStatusAsync(CancellationToken token)
    {
        var self = await cluster.AskControllerAsync("node-info", token);
        var members = (await cluster.AskControllerAsync("list-nodes", token)).Elements("node");
        XElement? root = null;
        try
        {
            root = await ReadRootAsync(token);
        }
        catch (ManagerException)
        {
            // The access control lists may hide the CIB. An agent must be able to learn the name of its node all the same.
        }

        var nodes = members.Select(node => new NodeStatus
        {
            Id = (uint)(node.Number("id") ?? 0),
            Name = node.Text("uname") ?? "",
            Online = node.Text("in_ccm") == "member",
            IsCoordinator = node.Text("id") == root?.Text("dc-uuid"),
        }).ToList();
        return new ManagerStatus
        {
            Node = self.Text("uname") ?? "",
            Replica = "member",
            HaveQuorum = self.Text("have-quorum") is "true" or "1",
            Coordinator = nodes.Find(node => node.IsCoordinator)?.Name,
            CibVersion = root is null ? "" : VersionOf(root),
            Nodes = nodes,
        };
    }

    private async Task<IdleResult> AwaitIdleAsync(string? timeout, CancellationToken gone)
    {
        var seconds = double.TryParse(timeout, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var given) ? given : 60;
        var end = Environment.TickCount64 + (seconds * 1000);
        while (true)
        {
            using var limit = CancellationTokenSource.CreateLinkedTokenSource(gone);
            limit.CancelAfter(s_requestLimit);
            var coordinator = (await ReadStatusAsync(limit.Token)).Coordinator;
            var ping = coordinator is null ? null : await cluster.AskControllerAsync("ping", limit.Token, coordinator);
            var isIdle = ping?.Text("crmd_state") == "S_IDLE";
            if (isIdle || Environment.TickCount64 >= end) return new IdleResult(isIdle, TransitionId: -1);
            await Task.Delay(s_idlePoll, gone);
        }
    }

    private async Task<FencingEvent> FenceAsync(string node, FenceRequest request, CancellationToken gone)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(gone);
        var timeoutMs = Math.Clamp(request.TimeoutMs, 0, int.MaxValue / FenceTimeoutFactor);
        limit.CancelAfter(s_requestLimit + TimeSpan.FromMilliseconds(timeoutMs * FenceTimeoutFactor));
        var order = new XElement(
            "st_fence",
            new XAttribute("st_target", node),
            new XAttribute("st_device_action", request.Action),
            new XAttribute("st_timeout", timeoutMs / 1000),
            new XAttribute("st_tolerance", request.ToleranceMs / 1000),
            new XAttribute("st_delay", request.DelayMs < 0 ? -1 : request.DelayMs / 1000));
        await cluster.CallFencerAsync("st_fence", order, timeoutMs / 1000, limit.Token);
        var history = await cluster.ReadFencingHistoryAsync(node, limit.Token);
        var recorded = history.Where(entry => entry.State == "success").MaxBy(entry => entry.Completed);
        return recorded ?? new FencingEvent
        {
            Id = "",
            Target = node,
            Action = request.Action,
            Origin = "",
            Client = request.Client,
            State = "success",
        };
    }

    /// <summary>The cluster says only that its CIB has changed, which is enough for a tool that shows the status.</summary>
    private async Task FollowAsync(ToolReply reply, CancellationToken gone)
    {
        using var session = await cluster.FollowCibAsync(gone);
        await reply.StreamAsync("");
        while (true)
        {
            await session.ReadEventAsync(gone);
            var change = new ManagerEvent("cib", DateTimeOffset.UtcNow.ToUnixTimeMilliseconds(), "The CIB has changed", null, null);
            await reply.StreamAsync($"data: {JsonSerializer.Serialize(change, ApiJson.Default.ManagerEvent)}\n\n");
        }
    }
}
