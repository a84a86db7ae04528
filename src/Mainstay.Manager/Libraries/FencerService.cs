using System.Globalization;
using System.Xml.Linq;
using Mainstay.Cib;
using Mainstay.Manager.Core;
using Mainstay.Platform.Libqb;
using Mainstay.RemoteProtocol;
using Microsoft.Extensions.Logging;

namespace Mainstay.Manager.Libraries;

/// <summary>Answers the three requests that <c>dlm_stonith</c> sends to Pacemaker's fencer (spec/client-libraries.md section 9).</summary>
/// <param name="fencing">Does the work.</param>
/// <param name="nodeNames">Gives the names of the nodes by their ids.</param>
/// <param name="logger">The log.</param>
internal sealed class FencerService(
    LockRecoveryFencing fencing, Func<IReadOnlyDictionary<uint, string>> nodeNames, ILogger logger) : IPacemakerService
{
    private const string ClientName = "dlm_stonith";
    private const int TargetIsNodeId = 0x200;
    private const int StatusError = 4;

    /// <inheritdoc/>
    public string Name => "stonith-ng";

    /// <inheritdoc/>
    public bool Admits(Peer peer) => true;

    /// <inheritdoc/>
    public async Task ServeAsync(PacemakerConnection client, CancellationToken cancellationToken)
    {
        while (await client.ReceiveAsync(cancellationToken).ConfigureAwait(false) is { } request)
        {
            client.Answer(request, await AnswerAsync(request.Xml, cancellationToken).ConfigureAwait(false));
        }
    }

    /// <summary>Carries out one request, and returns its answer.</summary>
    public async Task<XElement> AnswerAsync(XElement request, CancellationToken cancellationToken)
    {
        var operation = request.Value("st_op");
        if (operation == "register")
        {
            return new XElement("reply", new XAttribute("st_op", operation), new XAttribute("st_clientid", ClientName));
        }

        var details = request.Descendants().FirstOrDefault(element => element.Value("st_target") is not null);
        var takesDown = operation == "st_fence" && details?.Value("st_device_action") is "reboot" or "off";
        if (details is null || !(takesDown || operation == "st_fence_history"))
        {
            return Reply(request, "Mainstay serves only the requests of dlm_stonith here: use Mainstay's stonith_admin");
        }

        if (FindTarget(request, details) is not { } target)
        {
            logger.DlmFencingFailed(details.Value("st_target")!, "corosync.conf does not list this node");
            return Reply(request, "corosync.conf does not list this node");
        }

        return takesDown
            ? await FenceAsync(request, target, cancellationToken).ConfigureAwait(false)
            : await ListHistoryAsync(request, target).ConfigureAwait(false);
    }

    private static XElement Reply(XElement request, string? problem) => new(
        "st-reply",
        new XAttribute("t", "stonith-ng"),
        request.Attribute("st_op"),
        request.Attribute("st_callid"),
        new XAttribute("rc-code", problem is null ? 0 : 1),
        new XAttribute("op-status", problem is null ? 0 : StatusError),
        problem is null ? null : new XAttribute("exit-reason", problem));

    private static XElement Describe(FencingEntry entry) => new(
        "st_op",
        new XAttribute("st_target", entry.Target),
        new XAttribute("st_device_action", entry.Action),
        new XAttribute("st_state", FencingStates.Number(entry.State)),
        new XAttribute("st_date", entry.Completed));

    private string? FindTarget(XElement request, XElement details)
    {
        var target = details.Value("st_target");
        var isNodeId = int.TryParse(request.Value("st_callopt"), CultureInfo.InvariantCulture, out var options)
            && (options & TargetIsNodeId) != 0;
        if (isNodeId && uint.TryParse(target, CultureInfo.InvariantCulture, out var id)) return nodeNames().GetValueOrDefault(id);
        return nodeNames().Values.FirstOrDefault(name => name.Equals(target, StringComparison.OrdinalIgnoreCase));
    }

    private async Task<XElement> ListHistoryAsync(XElement request, string target)
    {
        var entries = await fencing.ReadHistoryAsync(target).ConfigureAwait(false);
        var reply = Reply(request, problem: null);
        reply.Add(new XElement("st_calldata", new XElement("st_history", entries.Select(Describe))));
        return reply;
    }

    private async Task<XElement> FenceAsync(XElement request, string target, CancellationToken cancellationToken)
    {
        logger.DlmAwaitsFencing(target);
        var problem = await fencing.FenceAsync(target, ClientName, cancellationToken).ConfigureAwait(false);
        if (problem is null) logger.DlmFencingDone(target);
        else logger.DlmFencingFailed(target, problem);
        return Reply(request, problem);
    }
}
