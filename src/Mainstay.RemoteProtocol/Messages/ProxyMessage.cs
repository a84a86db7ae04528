using System.Xml.Linq;

namespace Mainstay.RemoteProtocol;

/// <summary>What a <see cref="ProxyMessage"/> does.</summary>
public enum ProxyOperation
{
    /// <summary>An operation of a later version, which is ignored.</summary>
    Unknown,

    /// <summary>A tool has connected to a service.</summary>
    New,

    /// <summary>A tool asks something.</summary>
    Request,

    /// <summary>The answer for which a tool blocks.</summary>
    Response,

    /// <summary>Any other document for a tool.</summary>
    Event,

    /// <summary>The session ends, or is refused.</summary>
    Destroy,

    /// <summary>The daemon wants to end.</summary>
    ShutdownRequest,

    /// <summary>The cluster will stop the node's resources.</summary>
    ShutdownAccepted,

    /// <summary>The daemon may end at once, and leave its resources running.</summary>
    ShutdownDeclined,
}

/// <summary>The envelope in which the tools of a remote host talk to the cluster (spec/remote.md section 9).</summary>
/// <param name="Operation">What it does.</param>
/// <param name="Session">The tool's connection; null in the answers to a shutdown.</param>
public sealed record ProxyMessage(ProxyOperation Operation, string? Session)
{
    private const int ProxiedFlag = 256;
    private const int AwaitsResponseFlag = 512;

    private static readonly string[] s_names =
        ["", "new", "request", "response", "event", "destroy", "shutdown_req", "shutdown_ack", "shutdown_nack"];

    /// <summary>The service of a new session: <c>cib_rw</c>, <c>attrd</c>, <c>crmd</c> or <c>stonith-ng</c>.</summary>
    public string? Service { get; init; }

    /// <summary>The number of a request, which its response repeats.</summary>
    public int Number { get; init; }

    /// <summary>Whether the tool blocks until it has exactly one response.</summary>
    public bool AwaitsResponse { get; init; }

    /// <summary>The document of the tool or of the service.</summary>
    public XElement? Content { get; init; }

    /// <summary>Reads an envelope. Returns null if the document is not an envelope.</summary>
    public static ProxyMessage? Read(XElement document)
    {
        if (document.Text("lrmd_ipc_op") is not { } name) return null;
        var content = document.Element("lrmd_ipc_msg")?.Elements().FirstOrDefault();
        content?.Remove();
        return new ProxyMessage((ProxyOperation)Math.Max(0, Array.IndexOf(s_names, name)), document.Text("lrmd_ipc_session"))
        {
            Service = document.Text("lrmd_ipc_server"),
            Number = document.Count("lrmd_ipc_msg_id"),
            AwaitsResponse = ((document.Number("lrmd_ipc_msg_flags") ?? 0) & AwaitsResponseFlag) != 0,
            Content = content,
        };
    }

    /// <summary>Writes the envelope.</summary>
    public XElement ToXml()
    {
        var document = new XElement(
            "lrmd_ipc_proxy",
            new XAttribute("lrmd_ipc_op", s_names[(int)Operation]),
            WireXml.Optional("lrmd_ipc_session", Session),
            WireXml.Optional("lrmd_ipc_server", Service),
            Content is null ? null : new XElement("lrmd_ipc_msg", Content));
        if (Operation is ProxyOperation.Request or ProxyOperation.Response) document.SetAttributeValue("lrmd_ipc_msg_id", Number);
        if (Operation != ProxyOperation.Request) return document;
        document.SetAttributeValue("lrmd_ipc_client", "mainstay");
        document.SetAttributeValue("lrmd_ipc_user", "root");
        document.SetAttributeValue("lrmd_ipc_msg_flags", ProxiedFlag | (AwaitsResponse ? AwaitsResponseFlag : 0));
        return document;
    }
}
