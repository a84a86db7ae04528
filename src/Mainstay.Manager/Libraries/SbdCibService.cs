using System.Xml.Linq;
using Mainstay.Cib;
using Mainstay.Manager.Core;
using Mainstay.Manager.Watchdog;
using Mainstay.Platform.Libqb;

namespace Mainstay.Manager.Libraries;

/// <summary>
/// Tells sbd whether this node may go on without its disks (spec/client-libraries.md section 10). sbd reads that from a
/// CIB, with whichever libraries of Pacemaker the host has. It therefore never gets the real CIB, which those might not
/// understand, but a fixed document of one node in which <c>have-quorum</c> carries the manager's verdict.
/// </summary>
internal sealed class SbdCibService(ManagerLoop loop, ManagerIdentity identity, TimeProvider clock) : IPacemakerService
{
    private static readonly TimeSpan s_lookPeriod = TimeSpan.FromMilliseconds(200);

    /// <inheritdoc/>
    public string Name => "cib_ro";

    /// <summary>Debian's sbd comes without Pacemaker's schemas. It can do without one, but then warns at every query.</summary>
    private static string SchemaName => File.Exists("/usr/share/pacemaker/pacemaker-3.0.rng") ? "pacemaker-3.0" : "none";

    /// <inheritdoc/>
    public bool Admits(Peer peer) => SbdDaemon.IsWatcherOfDisks(peer.ProcessId);

    /// <inheritdoc/>
    public async Task ServeAsync(PacemakerConnection client, CancellationToken cancellationToken)
    {
        var version = 1;
        var isUndisputed = await AskCoreAsync(cancellationToken).ConfigureAwait(false);
        var wantsChanges = false;
        var receiving = client.ReceiveAsync(cancellationToken);
        while (true)
        {
            await Task.WhenAny(receiving, Task.Delay(s_lookPeriod, clock, cancellationToken)).ConfigureAwait(false);
            if (await AskCoreAsync(cancellationToken).ConfigureAwait(false) != isUndisputed)
            {
                var before = Document(version++, isUndisputed);
                isUndisputed = !isUndisputed;
                if (wantsChanges) client.Notify(Change(before, Document(version, isUndisputed)));
            }

            if (!receiving.IsCompleted) continue;
            if (await receiving.ConfigureAwait(false) is not { } request) return;
            wantsChanges |= request.Xml.Value("cib_op") == "cib_notify";
            Answer(client, request, Document(version, isUndisputed));
            receiving = client.ReceiveAsync(cancellationToken);
        }
    }

    private static void Answer(PacemakerConnection client, PacemakerMessage request, XElement cib)
    {
        var operation = request.Xml.Value("cib_op");
        if (operation == "cib_notify")
        {
            if (request.AwaitsResponse) client.Respond(request, new XElement("ack", new XAttribute("status", 0)));
            return;
        }

        if (operation is not ("register" or "cib_query" or "noop")) throw new IOException($"sbd does not need '{operation}'");
        var reply = new XElement(
            "cib-reply",
            new XAttribute("t", "cib"),
            new XAttribute("cib_op", operation),
            new XAttribute("cib_clientid", "sbd"),
            request.Xml.Attribute("cib_callid"),
            new XAttribute("cib_rc", 0),
            operation == "cib_query" ? new XElement("cib_calldata", cib) : null);
        client.Answer(request, reply);
    }

    private static XElement Change(XElement before, XElement after) => new(
        "notify",
        new XAttribute("t", "cib_notify"),
        new XAttribute("subt", "cib_diff_notify"),
        new XAttribute("cib_rc", 0),
        new XElement("cib_update_result", CibPatchset.Create(before, after, CibPatchsetOptions.Default)));

    private Task<bool> AskCoreAsync(CancellationToken cancellationToken) =>
        loop.QueryAsync(static views => views.IsUndisputedMember).WaitAsync(cancellationToken);

    private XElement Document(int version, bool isUndisputed)
    {
        XAttribute[] node = [new("id", identity.NodeId), new("uname", identity.NodeName)];
        XAttribute[] online = [new("in_ccm", true), new("crmd", "online"), new("join", "member"), new("expected", "member")];
        var configuration = new XElement(
            "configuration",
            new XElement("crm_config"),
            new XElement("nodes", new XElement("node", node)),
            new XElement("resources"),
            new XElement("constraints"));
        return new XElement(
            "cib",
            new XAttribute("validate-with", SchemaName),
            new XAttribute("admin_epoch", 0),
            new XAttribute("epoch", 1),
            new XAttribute("num_updates", version),
            new XAttribute("have-quorum", isUndisputed),
            new XAttribute("dc-uuid", identity.NodeId),
            configuration,
            new XElement("status", new XElement("node_state", node, online)));
    }
}
