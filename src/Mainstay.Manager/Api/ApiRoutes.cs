using System.Globalization;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using Mainstay.Cib;
using Mainstay.Client;
using Mainstay.Manager.Core;
using Mainstay.Manager.Storage;
using Mainstay.Reports;
using Microsoft.AspNetCore.Http;

namespace Mainstay.Manager.Api;

/// <summary>The API's routes. Every refusal is a <see cref="ManagerError"/>.</summary>
internal sealed class ApiRoutes(ManagerDaemon daemon, PeerAccess access)
{
    private static readonly TimeSpan RequestLimit = TimeSpan.FromSeconds(120);

    private readonly SecretRoutes _secrets = new(daemon);
    private readonly RecordRoutes _records = new(daemon);

    public async Task HandleAsync(HttpContext context)
    {
        try
        {
            await IdentifyAsync(context).ConfigureAwait(false);
            await RouteAsync(context).ConfigureAwait(false);
        }
        catch (RequestRefusedException refused)
        {
            await RefuseAsync(context, refused.Status, refused.Error).ConfigureAwait(false);
        }
        catch (JsonException exception)
        {
            var error = ManagerError.Of(AnswerCodes.Usage, Message.Of(
                "manager-request-malformed", $"The request cannot be parsed: {exception.Message:reason}"));
            await RefuseAsync(context, 400, error).ConfigureAwait(false);
        }
        catch (OperationCanceledException) when (!context.RequestAborted.IsCancellationRequested)
        {
            var error = ManagerError.Of(AnswerCodes.Timeout, Message.Of(
                "manager-request-timed-out",
                "The cluster did not answer in time; whether the request took effect is not known."));
            await RefuseAsync(context, 504, error).ConfigureAwait(false);
        }
        catch (OperationCanceledException)
        {
            // The caller went away.
        }
    }

    /// <summary>Determines the request's user. A privileged caller may name another user to act as.</summary>
    private async Task IdentifyAsync(HttpContext context)
    {
        var named = context.Request.Headers[ManagerClient.UserHeader].ToString();
        if (named.Length == 0 || !Caller(context).IsPrivileged) return;
        await ActAsAsync(context, Uri.UnescapeDataString(named)).ConfigureAwait(false);
    }

    private async Task ActAsAsync(HttpContext context, string user)
    {
        try
        {
            context.Features.Set(await access.ActAsAsync(user, context.RequestAborted).ConfigureAwait(false));
        }
        catch (IOException failure)
        {
            throw new RequestRefusedException(503, AnswerCodes.Error, Message.Of(
                "caller-rights-unknown", $"The rights of user '{user:user}' are not known: {failure.Message:reason}."));
        }
    }

    public static ApiCaller Caller(HttpContext context) => context.Features.Get<ApiCaller>()
        ?? throw new RequestRefusedException(403, AnswerCodes.Permission, Message.Of(
            "caller-unknown", "Permission denied: the caller is not known."));

    private Task RouteAsync(HttpContext context)
    {
        var path = context.Request.Path.Value ?? "";
        var parts = path.Split('/', StringSplitOptions.RemoveEmptyEntries);
        return (context.Request.Method, parts) switch
        {
            ("GET", ["v1", "cib"]) => GetCibAsync(context),
            ("POST", ["v1", "cib", "operations"]) => ChangeCibAsync(context),
            ("GET", ["v1", "status"]) => GetStatusAsync(context),
            ("GET", ["v1", "idle"]) => GetIdleAsync(context),
            ("GET", ["v1", "attributes"]) => GetAttributesAsync(context),
            ("POST", ["v1", "attributes"]) => SetAttributeAsync(context),
            ("POST", ["v1", "attributes", "write"]) => AskAsync<Accepted>(context, id => new WriteAttributes(id)),
            ("POST", ["v1", "resources", "cleanup"]) => CleanUpAsync(context, isRefresh: false),
            ("POST", ["v1", "resources", "refresh"]) => CleanUpAsync(context, isRefresh: true),
            ("POST", ["v1", "nodes", var node, "fence"]) => FenceAsync(context, node),
            ("POST", ["v1", "nodes", var node, "confirm"]) => ConfirmAsync(context, node),
            ("GET", ["v1", "fencing", "history"]) => GetFencingHistoryAsync(context),
            ("DELETE", ["v1", "fencing", "history"]) => ForgetFencingAsync(context),
            ("GET", ["v1", "history"]) => GetHistoryAsync(context),
            ("GET", ["v1", "history", var number]) => GetRevisionAsync(context, number),
            ("DELETE", ["v1", "forks", var name]) => SettleForkAsync(context, name),
            ("GET", ["v1", "secrets", var resource, var parameter]) =>
                _secrets.GetAsync(context, Uri.UnescapeDataString(resource), Uri.UnescapeDataString(parameter)),
            ("POST", ["v1", "secrets"]) => _secrets.SetAsync(context),
            ("POST", ["v1", "secrets", "sync"]) => _secrets.SyncAsync(context),
            ("GET", ["v1", "management"]) => ManagementRoute.GetAsync(context, daemon),
            ("GET", ["v1", "records"]) => _records.GetAsync(context),
            ("POST", ["v1", "records"]) => _records.SetAsync(context),
            ("POST", ["v1", "records", "force"]) => _records.ForceAsync(context),
            ("GET", ["v1", "events"]) => StreamEventsAsync(context),
            ("POST", ["v1", "shutdown"]) => ShutDownAsync(context),
            _ => throw new RequestRefusedException(404, AnswerCodes.Usage, Message.Of(
                "manager-route-unknown", $"There is no {context.Request.Method:method} {path:path}.")),
        };
    }

    private async Task GetCibAsync(HttpContext context)
    {
        var view = await CallerView.OfAsync(daemon.Loop, Caller(context), ReaderFor(context.Request.Query)).ConfigureAwait(false);
        var document = Readable(view.Cib, context);
        var scope = context.Request.Query["scope"].ToString();
        if (scope.Length == 0)
        {
            await WriteXmlAsync(context, document.ToXml()).ConfigureAwait(false);
            return;
        }

        var section = document.Section(scope)
            ?? throw new RequestRefusedException(404, AnswerCodes.NoSuch, Message.Of(
                "manager-section-missing", $"The CIB has no section '{scope:id}'."));
        await WriteXmlAsync(context, CibWriter.Print(section)).ConfigureAwait(false);
    }

    private static Func<IManagerViews, CibDocument> ReaderFor(IQueryCollection query)
    {
        if (query.TryGetValue("excerpt", out var given))
        {
            var resource = given.ToString();
            return core => core.GetCibExcerpt(resource.Length > 0 ? resource : null);
        }

        if (query.ContainsKey("prediction")) return static core => core.GetPredictionCib();
        return query.ContainsKey("brief") ? static core => core.GetBriefCib() : static core => core.GetCib();
    }

    private async Task ChangeCibAsync(HttpContext context)
    {
        var request = await ReadAsync(context, ApiJson.Default.CibOperationRequest).ConfigureAwait(false);
        if (request.User is { Length: > 0 } named && Caller(context).IsPrivileged) await ActAsAsync(context, named).ConfigureAwait(false);
        var change = new CibChange
        {
            Operation = request.Operation.ToString().ToLowerInvariant(),
            Scope = request.Scope,
            XPath = request.XPath,
            Xml = request.Xml,
            User = Caller(context).Name,
            Client = request.Client,
            IfVersion = request.IfVersion,
            AllowCreate = request.AllowCreate,
            All = request.All,
        };
        var before = await ConfigurationAsync(context).ConfigureAwait(false);
        var changed = await AskAsync<CibChanged>(context, id => new ChangeCib(id, change, request.DryRun) { IsUrgent = request.IsUrgent })
            .ConfigureAwait(false);
        var after = await ConfigurationAsync(context).ConfigureAwait(false);
        var ignored = ReferenceEquals(before, after) ? [] : IneffectiveSettings.Added(before?.Root, after?.Root);
        var warnings = (changed.Warnings ?? [])
            .Concat(ignored.Select(RequestProblem.OfIneffective))
            .Select(ApiViews.Problem)
            .ToList();
        var result = new CibOperationResult(changed.Version, changed.Changed) { Warnings = warnings.Count > 0 ? warnings : null };
        await WriteAsync(context, result, ApiJson.Default.CibOperationResult).ConfigureAwait(false);
    }

    /// <summary>The configuration, as far as the caller may read it.</summary>
    private async Task<CibDocument?> ConfigurationAsync(HttpContext context) => Caller(context).User is null
        ? await daemon.Loop.QueryAsync(core => core.GetConfiguration()).ConfigureAwait(false)
        : (await CallerView.OfAsync(daemon.Loop, Caller(context), static core => core.GetBriefCib()).ConfigureAwait(false)).Cib;

    private async Task GetStatusAsync(HttpContext context)
    {
        var status = await ReadStatusAsync(context).ConfigureAwait(false);
        await WriteAsync(context, status, ApiJson.Default.ManagerStatus).ConfigureAwait(false);
    }

    private async Task<ManagerStatus> ReadStatusAsync(HttpContext context)
    {
        var (status, notices) = await daemon.Loop.QueryAsync(core => (core.GetStatus(), StorageNotices.Read(core))).ConfigureAwait(false);
        if (Caller(context).User is not null) status = (await ViewAsync(context).ConfigureAwait(false)).Filter(status);
        var view = daemon.AddMeasurements(ApiViews.Status(status, daemon.Identity), showsAlerts: Caller(context).User is null);
        return StorageNotices.AddTo(view, notices, daemon.Store.Forks.All);
    }

    private async Task SettleForkAsync(HttpContext context, string name)
    {
        var status = await ReadStatusAsync(context).ConfigureAwait(false);
        var forks = status.Forks?.Where(fork => fork.Name == name).ToList() ?? [];
        if (forks.Count == 0)
        {
            throw new RequestRefusedException(404, AnswerCodes.NoSuch, Message.Of(
                "fork-unknown", $"No member reports a fork '{name:id}': give one that 'mainstay history' lists."));
        }

        var attribute = StorageNotices.Prefix + name;
        foreach (var fork in forks.Where(fork => !fork.IsSettled))
        {
            _ = await AskAsync<Accepted>(context, id => StorageNotices.Set(id, fork.Node, attribute, StorageNotices.Settled))
                .ConfigureAwait(false);
        }
    }

    private async Task GetIdleAsync(HttpContext context)
    {
        var seconds = decimal.TryParse(
            context.Request.Query["timeout"], NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var given) ? given : 60;
        var milliseconds = (int)(Math.Min(seconds, int.MaxValue / 1000) * 1000);
        var answer = await daemon.Loop.RequestAsync(id => new WaitIdle(id, milliseconds), context.RequestAborted).ConfigureAwait(false);
        var idle = answer as IdleState ?? new IdleState(IsIdle: false, -1);
        await WriteAsync(context, new IdleResult(idle.IsIdle, idle.TransitionId), ApiJson.Default.IdleResult).ConfigureAwait(false);
    }

    private async Task GetAttributesAsync(HttpContext context)
    {
        var query = context.Request.Query;
        var lifetime = Enum.TryParse<AttributeLifetime>(
            query["lifetime"], ignoreCase: true, out var kind) ? kind : (AttributeLifetime?)null;
        var transient = await daemon.Loop.QueryAsync(core => core.GetAttributes()).ConfigureAwait(false);
        var view = await ViewAsync(context, withPrivate: true).ConfigureAwait(false);
        IEnumerable<AttributeValue> values = lifetime == AttributeLifetime.Permanent
            ? view.Cib is { } document ? PermanentAttributes.Read(document) : []
            : transient.Where(attribute => view.ShowsAttribute(attribute.Node, attribute.Name)).Select(attribute => new AttributeValue(
                attribute.Name,
                attribute.Node,
                attribute.Value,
                attribute.IsPrivate ? AttributeLifetime.Private : AttributeLifetime.Transient)
            {
                IsUtilization = attribute.IsUtilization,
            });
        if (lifetime is { } wanted) values = values.Where(value => value.Lifetime == wanted);
        if (query["name"].ToString() is { Length: > 0 } name) values = values.Where(value => value.Name == name);
        if (query["node"].ToString() is { Length: > 0 } node)
        {
            values = values.Where(value => value.Node.Equals(node, StringComparison.OrdinalIgnoreCase));
        }

        await WriteAsync(context, [.. values], ApiJson.Default.IReadOnlyListAttributeValue).ConfigureAwait(false);
    }

    private async Task SetAttributeAsync(HttpContext context)
    {
        var update = await ReadAsync(context, ApiJson.Default.AttributeUpdate).ConfigureAwait(false);
        if (update.Name is null || (update.Name.Length == 0 && !update.IsPattern))
        {
            throw new RequestRefusedException(400, AnswerCodes.Usage, Message.Of(
                "attribute-unnamed", "An attribute must have a name."));
        }

        if (update.Lifetime == AttributeLifetime.Permanent)
        {
            var document = await daemon.Loop.QueryAsync(core => core.GetCibExcerpt(resource: null)).ConfigureAwait(false);
            var edit = PermanentAttributes.Change(document, update, daemon.Identity.NodeName) with { User = Caller(context).Name };
            _ = await AskAsync<CibChanged>(context, id => new ChangeCib(id, edit, IsDryRun: false)).ConfigureAwait(false);
            return;
        }

        var change = new AttributeChange
        {
            Name = update.Name,
            Node = update.Node,
            Value = update.Value,
            IsPrivate = update.Lifetime == AttributeLifetime.Private,
            IsUtilization = update.IsUtilization,
            IsPattern = update.IsPattern,
            AllNodes = update.AllNodes,
            AllowsOutsider = update.AllowsOutsider ? true : null,
            DampeningUse = (Core.DampeningMode)update.DampeningUse,
        };
        _ = await AskAsync<Accepted>(context, id => new SetAttribute(id, change, update.DampeningMs)).ConfigureAwait(false);
    }

    private async Task CleanUpAsync(HttpContext context, bool isRefresh)
    {
        var request = await ReadAsync(context, ApiJson.Default.CleanupRequest).ConfigureAwait(false);
        var cleaned = await AskAsync<CleanedUp>(
            context,
            id => new CleanUp(id, request.Resource, request.Node, request.Operation, request.IntervalMs, isRefresh)
            {
                ConfirmsStopped = request.ConfirmsStopped,
            }).ConfigureAwait(false);
        var result = new CleanupResult([.. cleaned.Items.Select(item => new CleanedResource(item.Resource, item.Node))]);
        await WriteAsync(context, result, ApiJson.Default.CleanupResult).ConfigureAwait(false);
    }

    private async Task FenceAsync(HttpContext context, string node)
    {
        var request = await ReadAsync(context, ApiJson.Default.FenceRequest).ConfigureAwait(false);
        var timeout = Clamp(request.TimeoutMs);
        var delay = (int)Math.Clamp(request.DelayMs, -1, int.MaxValue);
        var ended = await AskAsync<FencingEnded>(
            context,
            id => new FenceNode(id, node, request.Action, timeout, Clamp(request.ToleranceMs), delay, request.Client)
            {
                AllowsOutsider = request.AllowsOutsider ? true : null,
            },
            TimeSpan.FromMilliseconds(Clamp(timeout * 10L)) + RequestLimit).ConfigureAwait(false);
        if (ended.Entry.State != "success")
        {
            var reason = ended.Entry.ReasonDetail ?? Message.Verbatim(ended.Entry.Reason ?? "");
            throw new RequestRefusedException(502, AnswerCodes.Error, Message.Of(
                "fence-request-failed",
                $"Fencing ({ended.Entry.Action:action}) of {node:node} failed: {reason:reason}."));
        }

        await WriteAsync(context, ApiViews.Fencing(ended.Entry), ApiJson.Default.FencingEvent).ConfigureAwait(false);
    }

    private async Task ConfirmAsync(HttpContext context, string node)
    {
        var request = await ReadAsync(context, ApiJson.Default.ConfirmFencedRequest).ConfigureAwait(false);
        var ended = await AskAsync<FencingEnded>(
            context, id => new ConfirmFenced(id, node, request.Force, request.Client)).ConfigureAwait(false);
        await WriteAsync(context, ApiViews.Fencing(ended.Entry), ApiJson.Default.FencingEvent).ConfigureAwait(false);
    }

    private Task ForgetFencingAsync(HttpContext context)
    {
        var node = context.Request.Query["node"].ToString();
        return AskAsync<Accepted>(context, id => new ForgetFencing(id, node.Length == 0 ? null : node));
    }

    private async Task GetFencingHistoryAsync(HttpContext context)
    {
        var history = await daemon.Loop.QueryAsync(core => core.GetFencingHistory()).ConfigureAwait(false);
        var view = await ViewAsync(context).ConfigureAwait(false);
        await WriteAsync(
            context,
            [.. history.Select(view.Filter).OfType<FencingEntry>().Select(ApiViews.Fencing)],
            ApiJson.Default.IReadOnlyListFencingEvent).ConfigureAwait(false);
    }

    private async Task GetHistoryAsync(HttpContext context)
    {
        // The root element names a revision's author, so the caller must be allowed to read that element.
        var view = await ViewAsync(context).ConfigureAwait(false);
        var root = Readable(view.Cib, context).Root;
        if (root.Value("epoch") is null) throw Denied(context);
        var revisions = daemon.Store.List().Select(revision => revision with { IsFiltered = view.IsLimited });
        await WriteAsync(context, [.. revisions], ApiJson.Default.IReadOnlyListCibRevision).ConfigureAwait(false);
    }

    private async Task GetRevisionAsync(HttpContext context, string number)
    {
        var xml = long.TryParse(number, NumberStyles.None, CultureInfo.InvariantCulture, out var wanted) ? daemon.Store.Read(wanted) : null;
        if (xml is null || CibDocument.Parse(xml).Document is not { } revision)
        {
            throw new RequestRefusedException(404, AnswerCodes.NoSuch, Message.Of(
                "revision-not-kept", $"This node keeps no revision {number:id}."));
        }

        var view = await ViewAsync(context).ConfigureAwait(false);
        await WriteXmlAsync(context, Readable(view.Read(revision), context).ToXml()).ConfigureAwait(false);
    }

    private async Task ShutDownAsync(HttpContext context)
    {
        await daemon.AwaitMembershipAsync(context.RequestAborted).ConfigureAwait(false);
        _ = await AskAsync<Accepted>(context, id => new ShutDown(id)).ConfigureAwait(false);
    }

    private async Task StreamEventsAsync(HttpContext context)
    {
        var channel = daemon.Events.Listen();
        try
        {
            context.Response.ContentType = "text/event-stream";
            await context.Response.Body.FlushAsync(context.RequestAborted).ConfigureAwait(false);
            while (await channel.Reader.WaitToReadAsync(context.RequestAborted).ConfigureAwait(false))
            {
                // Rules and state may have changed since the events before.
                var view = Caller(context).User is null ? null : await ViewAsync(context).ConfigureAwait(false);
                while (channel.Reader.TryRead(out var item))
                {
                    if ((view is null ? item : view.Filter(item)) is not { } shown) continue;
                    var line = "data: " + JsonSerializer.Serialize(shown, ApiJson.Default.ManagerEvent) + "\n\n";
                    await context.Response.WriteAsync(line, context.RequestAborted).ConfigureAwait(false);
                }
            }
        }
        finally
        {
            daemon.Events.Forget(channel);
        }
    }

    /// <summary>
    /// Gets a view for permission checks. An unrestricted caller may see everything, so its view needs only the nodes.
    /// </summary>
    private Task<CallerView> ViewAsync(HttpContext context, bool withPrivate = false) =>
        CallerView.OfAsync(daemon.Loop, Caller(context), static core => core.GetCibExcerpt(resource: null), withPrivate);

    private static CibDocument Readable(CibDocument? document, HttpContext context) => document ?? throw Denied(context);

    private static RequestRefusedException Denied(HttpContext context) =>
        new(403, AnswerCodes.Permission, Message.Of(
            "acl-read-denied",
            $"Permission denied: the access control lists do not let user {Caller(context).Name:user} read this."));

    private async Task<T> AskAsync<T>(HttpContext context, Func<long, Request> make, TimeSpan? limit = null)
        where T : RequestAnswer
    {
        using var deadline = CancellationTokenSource.CreateLinkedTokenSource(context.RequestAborted);
        deadline.CancelAfter(limit ?? RequestLimit);
        var user = Caller(context).User;
        var answer = await daemon.Loop.RequestAsync(id => make(id) with { User = user }, deadline.Token).ConfigureAwait(false);
        return answer switch
        {
            T expected => expected,
            Refused refused => throw new RequestRefusedException(409, ApiViews.Error(refused)),
            _ => throw new RequestRefusedException(500, AnswerCodes.Error, Message.Of(
                "manager-answer-unexpected", $"The manager answered with {answer.GetType().Name:kind}.")),
        };
    }

    private static int Clamp(long value) => (int)Math.Clamp(value, 0, int.MaxValue);

    public static async Task<T> ReadAsync<T>(HttpContext context, JsonTypeInfo<T> type)
    {
        // The asynchronous serializer would add its state machines for every JSON type to the daemon's memory.
        using var body = new MemoryStream();
        await context.Request.Body.CopyToAsync(body, context.RequestAborted).ConfigureAwait(false);
        body.Position = 0;
        return JsonSerializer.Deserialize(body, type)
            ?? throw new RequestRefusedException(400, AnswerCodes.Usage, Message.Of(
                "manager-request-empty", "The request is empty."));
    }

    public static Task WriteAsync<T>(HttpContext context, T value, JsonTypeInfo<T> type) =>
        SendAsync(context, "application/json", JsonSerializer.SerializeToUtf8Bytes(value, type));

    private static Task WriteXmlAsync(HttpContext context, string xml) =>
        SendAsync(context, "application/xml", System.Text.Encoding.UTF8.GetBytes(xml));

    private static Task RefuseAsync(HttpContext context, int status, ManagerError error)
    {
        if (context.Response.HasStarted) return Task.CompletedTask;
        context.Response.StatusCode = status;
        return WriteAsync(context, error, ApiJson.Default.ManagerError);
    }

    private static async Task SendAsync(HttpContext context, string type, byte[] body)
    {
        context.Response.ContentType = type;
        context.Response.ContentLength = body.Length;
        await context.Response.Body.WriteAsync(body, context.RequestAborted).ConfigureAwait(false);
    }
}
