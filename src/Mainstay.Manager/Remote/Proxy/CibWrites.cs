using System.Xml.Linq;
using Mainstay.Cib;
using Mainstay.Manager.Core;
using Mainstay.RemoteProtocol;
using Mainstay.Reports;

namespace Mainstay.Manager.Remote.Proxy;

/// <summary>The calls with which the tools of a remote host change the CIB (spec/remote.md section 10).</summary>
/// <param name="context">On whose behalf the proxy acts.</param>
/// <param name="client">The name of the tool.</param>
internal sealed class CibWrites(ProxyContext context, string client)
{
    /// <summary>The answer to a write through the service <c>cib_ro</c>.</summary>
    public static readonly Refused ReadOnly = new(AnswerCodes.Permission, Message.Of(
        "remote-session-read-only", "Permission denied: the tool has connected for reading only."));

    private const string Transaction = "cib_commit_transact";
    private const int Unimplemented = 3;

    /// <summary>Carries out a call. It returns null if the call has succeeded.</summary>
    public async Task<Refused?> WriteAsync(XElement call, CancellationToken ended)
    {
        var isTransaction = call.Text("cib_op") == Transaction;
        var requests = (isTransaction ? CibProxy.DataOf(call)?.Elements() ?? [] : [call]).Select(Translate).ToList();
        if (requests.Contains(null))
        {
            return new Refused(Unimplemented, Message.Of("remote-call-unknown", "Mainstay does not know this call to the CIB."));
        }

        if (await context.Loop.QueryAsync(static core => core.GetConfiguration()?.Clone()).ConfigureAwait(false) is not { } present)
        {
            return new Refused(AnswerCodes.Disconnected, Message.Of("remote-owner-joining", "The member is still joining the cluster."));
        }

        foreach (var input in requests.Select(request => request!.Input).OfType<XElement>()) context.Tools.Restore(input, present);
        var isLimited = await context.IsLimitedAsync().ConfigureAwait(false);
        if (isLimited && !requests.TrueForAll(request => LimitedAccess.MayTry(request!))) return ProxyContext.Forbidden;
        if (await JudgeXPathsAsync(requests!).ConfigureAwait(false) is { } refused) return refused;
        if (!isLimited && !isTransaction)
        {
            return await SendAsync(call, Describe(requests[0]!) with { IfVersion = call.Text(CallResults.IfVersionName) }, ended)
                .ConfigureAwait(false);
        }

        return await ReplaceAsync(call, present, requests!, isLimited, ended).ConfigureAwait(false);
    }

    private static CibRequest? Translate(XElement call)
    {
        CibOperationKind? kind = call.Text("cib_op") switch
        {
            "cib_create" => CibOperationKind.Create,
            "cib_modify" => CibOperationKind.Modify,
            "cib_delete" => CibOperationKind.Delete,
            "cib_replace" => CibOperationKind.Replace,
            "cib_apply_diff" => CibOperationKind.Patch,
            "cib_bump" => CibOperationKind.Bump,
            "cib_erase" => CibOperationKind.Erase,
            "cib_upgrade" => CibOperationKind.Upgrade,
            _ => null,
        };
        if (kind is null) return null;
        var options = CibProxy.OptionsOf(call);
        var section = call.Text("cib_section") is { Length: > 0 } and not ("all" or "cib") and var given ? given : null;
        var isXPath = options.HasFlag(CibCallOptions.XPath);
        return new CibRequest(kind.Value)
        {
            Scope = isXPath ? null : section,
            XPath = isXPath ? section : null,
            Input = CibProxy.DataOf(call),
            AllowCreate = options.HasFlag(CibCallOptions.MayCreate),
            DeleteAll = options.HasFlag(CibCallOptions.AllMatches),
            Force = true,
        };
    }

    /// <summary>Every member evaluates the XPath of a change between two inputs, so a costly one would stall the whole cluster.</summary>
    private async Task<Refused?> JudgeXPathsAsync(List<CibRequest> requests)
    {
        var xpaths = requests.Select(request => request.XPath).OfType<string>().ToList();
        if (xpaths.Count == 0) return null;
        var view = await context.ViewAsync(static core => core.GetCib()).ConfigureAwait(false);
        if (view.Cib is not { } readable) return CibProxy.Unreadable;
        return xpaths.TrueForAll(xpath => XPathTrial.IsAffordable(readable, xpath)) ? null : XPathTrial.TooCostly;
    }

    /// <summary>Works the result out here, and stores it only if the configuration has not changed meanwhile.</summary>
    private async Task<Refused?> ReplaceAsync(
        XElement call, CibDocument present, List<CibRequest> requests, bool isLimited, CancellationToken ended)
    {
        // Without the user, the answers would tell a node about values that it may not read.
        var view = await context.ViewNodesAsync().ConfigureAwait(false);
        var result = CibOperations.ApplyAll(present, requests, user: view.IsLimited ? new CibUser(context.Node, []) : null);
        if (!result.IsOk) return new Refused((int)result.Code, result.Message ?? "", []);
        if (isLimited && !LimitedAccess.ChangesOnlyOwnEntry(context.Node, present, result.Document)) return ProxyContext.Forbidden;
        var scope = isLimited ? "nodes" : "configuration";
        var replacement = new CibRequest(CibOperationKind.Replace) { Scope = scope, Input = result.Document.Section(scope) };
        return await SendAsync(call, Describe(replacement) with { IfVersion = present.Version.ToString() }, ended).ConfigureAwait(false);
    }

    private CibChange Describe(CibRequest request) => new()
    {
        Operation = request.Kind.ToString().ToLowerInvariant(),
        Scope = request.Scope,
        XPath = request.XPath,
        Xml = request.Input?.ToString(SaveOptions.DisableFormatting),
        AllowCreate = request.AllowCreate,
        All = request.DeleteAll,
        User = context.Node,
        Client = client,
    };

    private async Task<Refused?> SendAsync(XElement call, CibChange change, CancellationToken ended)
    {
        var isDryRun = CibProxy.OptionsOf(call).HasFlag(CibCallOptions.DryRun);

        // The protocol does not say whether an agent is calling.
        return await context.AskAsync(id => new ChangeCib(id, change, isDryRun) { IsUrgent = true }, ended)
            .ConfigureAwait(false) as Refused;
    }
}
