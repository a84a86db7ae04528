using System.Text.RegularExpressions;
using System.Xml.Linq;
using Mainstay.Cib;
using Mainstay.Manager.Core;
using Mainstay.RemoteProtocol;
using Mainstay.Reports;

namespace Mainstay.Manager.Remote.Proxy;

/// <summary>The services <c>cib_rw</c> and <c>cib_ro</c>: reading and following the CIB (spec/remote.md section 10).</summary>
/// <param name="context">On whose behalf the proxy acts.</param>
/// <param name="queryTurn">Is held while a CIB is made and searched for this host.</param>
/// <param name="mayWrite">Whether the tool has asked for the service that can write.</param>
internal sealed partial class CibProxy(ProxyContext context, SemaphoreSlim queryTurn, bool mayWrite) : IToolService
{
    /// <summary>The answer to a node that may read nothing.</summary>
    public static readonly Refused Unreadable = new(AnswerCodes.Permission, Message.Of(
        "remote-read-denied", "Permission denied: the access control lists have no acl_target with the name of this node."));

    private static readonly TimeSpan s_followPeriod = TimeSpan.FromMilliseconds(500);

    private string _client = "remote";
    private bool _isFollowing;
    private volatile bool _wantsChanges;

    /// <summary>The CIB that the tool has read last, to which it will apply the next change.</summary>
    private volatile CibDocument? _shown;

    /// <inheritdoc/>
    public async Task ServeAsync(ToolRequest request, CancellationToken ended)
    {
        var call = request.Content;
        switch (call.Text("cib_op"))
        {
            case "register":
                _client = call.Text("cib_clientname") is { Length: > 0 and < 64 } name ? name : _client;
                request.Answer(new XElement("cib-reply", call.Attribute("cib_op"), new XAttribute("cib_clientid", context.Node)));
                break;
            case "cib_notify":
                Follow(request);
                break;
            case "cib_query":
                await QueryAsync(request).ConfigureAwait(false);
                break;
            case "cib_schemas":
                // The tools get no further schemas. They get a CIB that names one of their own.
                context.Tools.NewestSchema = CibSchema.Find(DataOf(call)?.Text("version")) ?? CibSchema.Newest;
                Reply(request, refused: null, new XElement("schemas"));
                break;
            case "noop" or "cib_ping" or "cib_sync":
                Reply(request, refused: null, data: null);
                break;
            default:
                var writer = new CibWrites(context, _client);
                var refused = mayWrite ? await writer.WriteAsync(call, ended).ConfigureAwait(false) : CibWrites.ReadOnly;
                Reply(request, refused, data: null);
                break;
        }
    }

    public static CibCallOptions OptionsOf(XElement call) => (CibCallOptions)call.Count("cib_callopt");

    public static XElement? DataOf(XElement call) => call.Element("cib_calldata")?.Elements().FirstOrDefault();

    private static XElement PathsOf(CibQueryResult found) => new(
        "xpath-query", found.Paths.Select(path => new XElement("xpath-query-path", new XAttribute("id", path))));

    private void Reply(ToolRequest request, Refused? refused, XElement? data)
    {
        var call = request.Content;
        if (OptionsOf(call).HasFlag(CibCallOptions.NoReply)) return;
        request.Answer(new XElement(
            "cib-reply",
            new XAttribute("t", "cib"),
            call.Attribute("cib_op"),
            call.Attribute("cib_callid"),
            call.Attribute("cib_callopt"),
            new XAttribute("cib_clientid", context.Node),
            new XAttribute("cib_rc", CallResults.OfExitCode(refused?.Code ?? 0)),
            ToolRequest.Explain(refused),
            data is null ? null : new XElement("cib_calldata", data)));
    }

    private async Task QueryAsync(ToolRequest request)
    {
        var options = OptionsOf(request.Content);
        var section = request.Content.Text("cib_section") is { Length: > 0 } and not ("all" or "cib") and var given ? given : null;
        var isXPath = options.HasFlag(CibCallOptions.XPath) && section is not null;
        var isShallow = options.HasFlag(CibCallOptions.NoChildren);
        await queryTurn.WaitAsync(request.SessionEnded).ConfigureAwait(false);
        try
        {
            if (await ReadAsync(ReaderFor(section, isXPath, isShallow)).ConfigureAwait(false) is not { } cib)
            {
                Reply(request, Unreadable, data: null);
                return;
            }

            if (isXPath && !XPathTrial.IsAffordable(cib, section!))
            {
                Reply(request, XPathTrial.TooCostly, data: null);
                return;
            }

            if (section is null && !isShallow) _shown = cib;
            var found = isXPath ? CibQuery.XPath(cib, section!, isShallow) : CibQuery.Section(cib, section, isShallow);
            if (found.Code != CibCode.Ok) Reply(request, new Refused((int)found.Code, found.Message ?? "", []), data: null);
            else Reply(request, refused: null, isXPath && options.HasFlag(CibCallOptions.Paths) ? PathsOf(found) : found.Element);
        }
        finally
        {
            queryTurn.Release();
        }
    }

    /// <summary>The histories are most of a large CIB, and agents ask for a node or an attribute in every monitor.</summary>
    private static Func<IManagerViews, CibDocument> ReaderFor(string? section, bool isXPath, bool isShallow)
    {
        var needsNodesOnly = isXPath
            ? AttributeQuery().IsMatch(section!)
            : section is "nodes" or "crm_config" || (section is null && isShallow);
        return needsNodesOnly ? static core => core.GetCibExcerpt(resource: null) : static core => core.GetCib();
    }

    private async Task<CibDocument?> ReadAsync(Func<IManagerViews, CibDocument> read)
    {
        if ((await context.ViewAsync(read).ConfigureAwait(false)).Cib is not { } cib) return null;
        if (await context.IsLimitedAsync().ConfigureAwait(false)) LimitedAccess.Hide(cib);
        context.Tools.Adapt(cib);
        return cib;
    }

    private void Follow(ToolRequest request)
    {
        if (request.Content.Text("cib_notify_type") != "cib_diff_notify") return;
        _wantsChanges = request.Content.Number("cib_notify_activate") == 1;
        if (_isFollowing || !_wantsChanges) return;
        _isFollowing = true;
        _ = Task.Run(() => FollowAsync(request), request.SessionEnded);
    }

    /// <summary>Several changes within one period reach the tool as one.</summary>
    private async Task FollowAsync(ToolRequest request)
    {
        using var timer = new PeriodicTimer(s_followPeriod);
        do
        {
            var version = await context.Loop.QueryAsync(static core => core.CibVersion).ConfigureAwait(false);
            if (!_wantsChanges || _shown?.Version == version) continue;
            await queryTurn.WaitAsync(request.SessionEnded).ConfigureAwait(false);
            try
            {
                var before = _shown;
                _shown = await ReadAsync(static core => core.GetCib()).ConfigureAwait(false);
                if (before is null || _shown is not { } after) continue;
                if (CibPatchset.Create(before, after) is { } patch) request.Notify(Change(patch));
            }
            finally
            {
                queryTurn.Release();
            }
        }
        while (await timer.WaitForNextTickAsync(request.SessionEnded).ConfigureAwait(false));
    }

    [GeneratedRegex(@"^//cib/status//node_state\[@id='[^']*'\]//transient_attributes//nvpair\[@name='[^']*'\]$")]
    private static partial Regex AttributeQuery();

    private static XElement Change(XElement patch) => new(
        "notify",
        new XAttribute("t", "cib_notify"),
        new XAttribute("subt", "cib_diff_notify"),
        new XAttribute("cib_rc", 0),
        new XElement("cib_update_result", patch));
}
