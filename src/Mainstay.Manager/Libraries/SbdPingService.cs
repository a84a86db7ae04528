using System.Xml.Linq;
using Mainstay.Cib;
using Mainstay.Manager.Watchdog;
using Mainstay.Platform.Libqb;

namespace Mainstay.Manager.Libraries;

/// <summary>Shows sbd that the manager is alive, in the place of pacemakerd (spec/client-libraries.md section 10).</summary>
internal sealed class SbdPingService(ManagerLoop loop, TimeProvider clock) : IPacemakerService
{
    /// <inheritdoc/>
    public string Name => "pacemakerd";

    /// <inheritdoc/>
    public bool Admits(Peer peer) => SbdDaemon.IsWatcherOfDisks(peer.ProcessId);

    /// <inheritdoc/>
    public async Task ServeAsync(PacemakerConnection client, CancellationToken cancellationToken)
    {
        while (await client.ReceiveAsync(cancellationToken).ConfigureAwait(false) is { } request)
        {
            if (request.Xml.Value("crm_task") != "ping") throw new IOException("it has sent something else than a ping");

            // The query passes through the loop, so the ping gets no answer if the core hangs.
            var aliveAt = await loop.QueryAsync(_ => clock.GetUtcNow()).WaitAsync(cancellationToken).ConfigureAwait(false);
            if (request.AwaitsResponse) client.Respond(request, new XElement("ack", new XAttribute("status", 0)));
            client.Notify(Pong(request.Xml, aliveAt));
        }
    }

    private static XElement Pong(XElement ping, DateTimeOffset aliveAt)
    {
        var state = new XElement(
            "ping_response",
            new XAttribute("crm_subsystem", "pacemakerd"),
            new XAttribute("result", "ok"),
            new XAttribute("pacemakerd_state", "running"),
            new XAttribute("crm-timestamp", aliveAt.ToUnixTimeSeconds()));
        return new XElement(
            "reply",
            new XAttribute("t", "crmd"),
            new XAttribute("subt", "response"),
            new XAttribute("crm_task", "ping"),
            ping.Attribute("reference"),
            new XElement("crm_xml", state));
    }
}
