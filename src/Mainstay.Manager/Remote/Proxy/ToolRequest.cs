using System.Xml.Linq;
using Mainstay.Manager.Core;
using Mainstay.RemoteProtocol;

namespace Mainstay.Manager.Remote.Proxy;

/// <summary>One of Pacemaker's services, as one tool of a remote host sees it.</summary>
internal interface IToolService
{
    /// <summary>Carries out a request. The next one of the same tool waits until this has ended.</summary>
    Task ServeAsync(ToolRequest request, CancellationToken ended);
}

/// <summary>A request of a tool, and the ways to answer it (spec/remote.md section 9).</summary>
/// <param name="message">The envelope.</param>
/// <param name="forward">Sends an envelope to the daemon. It returns false if the envelope is too large.</param>
/// <param name="sessionEnded">Is cancelled when the tool has gone.</param>
internal sealed class ToolRequest(ProxyMessage message, Func<ProxyMessage, bool> forward, CancellationToken sessionEnded)
{
    private bool _hasResponse;

    public XElement Content { get; } = message.Content ?? new XElement("none");

    /// <summary>Is cancelled when the tool has gone, and wants no more notifications.</summary>
    public CancellationToken SessionEnded => sessionEnded;

    /// <summary>The attributes that tell Mainstay's own tools the details of a refusal.</summary>
    public static XAttribute[] Explain(Refused? refused) => refused is null
        ? []
        : [new(CallResults.ExitCodeName, refused.Code), new(CallResults.ReasonName, WireXml.Clean(FullText(refused)))];

    /// <summary>Sends the response that the tool blocks for. A tool that does not block gets an event.</summary>
    public void Answer(XElement answer)
    {
        if (!message.AwaitsResponse || _hasResponse)
        {
            Notify(answer);
            return;
        }

        _hasResponse = true;
        Forward(new ProxyMessage(ProxyOperation.Response, message.Session) { Number = message.Number, Content = answer });
    }

    public void Notify(XElement notification) =>
        Forward(new ProxyMessage(ProxyOperation.Event, message.Session) { Content = notification });

    /// <summary>Releases a tool that still blocks.</summary>
    public void Acknowledge()
    {
        if (message.AwaitsResponse && !_hasResponse) Answer(new XElement("ack", new XAttribute("status", 0)));
    }

    private static string FullText(Refused refused) =>
        string.Join(' ', refused.Problems.Select(problem => problem.Message).Prepend(refused.Message));

    /// <summary>A tool would wait in vain for an answer that no frame can hold, so its session ends.</summary>
    private void Forward(ProxyMessage answer)
    {
        if (!forward(answer)) forward(new ProxyMessage(ProxyOperation.Destroy, message.Session));
    }
}
