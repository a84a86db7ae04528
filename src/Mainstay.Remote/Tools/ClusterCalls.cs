using System.Xml.Linq;
using Mainstay.Client;
using Mainstay.RemoteProtocol;
using Mainstay.Reports;

namespace Mainstay.Remote.Tools;

/// <summary>
/// Calls to the cluster's services in Pacemaker's documents (spec/remote.md section 10). Members of Mainstay and of Pacemaker both
/// answer them. Every method throws <see cref="ManagerException"/> if the cluster refuses or cannot be reached.
/// </summary>
internal sealed class ClusterCalls(ClientList clients)
{
    private const string Client = "mainstay";
    private const string FeatureSet = "3.16.1";
    private const int SynchronousCall = 4096;

    /// <summary>The attribute that names the node's owner in what <see cref="AskControllerAsync"/> returns.</summary>
    public const string SourceName = "src";

    /// <summary>Makes a call to the CIB, and returns the data of its reply.</summary>
    /// <param name="call">The call, without its envelope's attributes.</param>
    /// <param name="client">The name of the tool.</param>
    /// <param name="cancellationToken">Ends the wait.</param>
    public async Task<XElement?> CallCibAsync(XElement call, string client, CancellationToken cancellationToken)
    {
        using var session = await OpenCibAsync(client, cancellationToken);
        call.SetAttributeValue("t", "cib");
        call.SetAttributeValue("cib_callid", 2);
        call.SetAttributeValue("cib_callopt", call.Count("cib_callopt") | (int)CibCallOptions.Synchronous);
        var reply = await session.AskAsync(call, cancellationToken);
        ToolErrors.Check(reply, reply.Number("cib_rc") ?? 0);
        return reply.Element("cib_calldata")?.Elements().FirstOrDefault();
    }

    /// <summary>Reads the CIB, or one of its sections.</summary>
    public async Task<XElement> QueryAsync(string? section, CibCallOptions options, CancellationToken cancellationToken)
    {
        var call = new XElement(
            "cib_command",
            new XAttribute("cib_op", "cib_query"),
            WireXml.Optional("cib_section", section),
            new XAttribute("cib_callopt", (int)options));
        return await CallCibAsync(call, Client, cancellationToken)
            ?? throw ToolErrors.Of(ToolErrors.NoSuch, Message.Verbatim("The cluster has answered without a document."));
    }

    /// <summary>Opens a session whose events are the changes of the CIB.</summary>
    public async Task<ServiceSession> FollowCibAsync(CancellationToken cancellationToken)
    {
        var session = await OpenCibAsync(Client, cancellationToken);
        session.Tell(new XElement(
            "cib-callback",
            new XAttribute("cib_op", "cib_notify"),
            new XAttribute("cib_notify_type", "cib_diff_notify"),
            new XAttribute("cib_notify_activate", 1)));
        return session;
    }

    /// <summary>Makes a request about attributes, and returns its response.</summary>
    public async Task<XElement> CallAttributesAsync(string task, XAttribute?[] details, CancellationToken cancellationToken)
    {
        using var session = Open("attrd");
        var request = new XElement("attrd_op", new XAttribute("t", "attrd"), new XAttribute("src", Client), new XAttribute("task", task));
        request.Add(details);
        var response = await session.AskAsync(request, cancellationToken);
        ToolErrors.Check(response, result: 0);
        return response;
    }

    /// <summary>Asks a controller, and returns the data of its answer.</summary>
    /// <param name="task">What is asked.</param>
    /// <param name="cancellationToken">Ends the wait.</param>
    /// <param name="member">The member to ask; null for the one that holds the connection.</param>
    /// <param name="data">The details, or null.</param>
    public async Task<XElement> AskControllerAsync(
        string task, CancellationToken cancellationToken, string? member = null, XElement? data = null)
    {
        using var session = Open("crmd");
        var sender = $"{Environment.ProcessId}_{Client}";
        var greeting = new XElement(
            "options",
            new XAttribute("major_version", 1),
            new XAttribute("minor_version", 0),
            new XAttribute("client_name", Client),
            new XAttribute("client_uuid", Environment.ProcessId));
        session.Tell(ControllerRequest("hello", sender, greeting));

        var request = ControllerRequest(task, sender, data);
        request.SetAttributeValue("crm_sys_to", "crmd");
        request.SetAttributeValue("crm_host_to", member);
        session.Tell(request);
        while (true)
        {
            var answer = await session.ReadEventAsync(cancellationToken);
            if (answer.Element("crm_xml")?.Elements().FirstOrDefault() is not { } content) continue;
            ToolErrors.Check(content, result: 0);
            content.SetAttributeValue(SourceName, answer.Attribute(SourceName)?.Value);
            return content;
        }
    }

    /// <summary>Makes a call to the fencer, and returns the data of its reply.</summary>
    public async Task<XElement?> CallFencerAsync(string operation, XElement? data, long timeoutSeconds, CancellationToken cancellationToken)
    {
        using var session = Open("stonith-ng");
        await session.AskAsync(FencerRequest("register", new XAttribute("st_clientname", Client)), cancellationToken);
        var request = FencerRequest(
            operation,
            new XAttribute("st_callid", 2),
            new XAttribute("st_callopt", SynchronousCall),
            new XAttribute("st_timeout", timeoutSeconds),
            data is null ? null : new XElement("st_calldata", data));
        var reply = await session.AskAsync(request, cancellationToken);
        ToolErrors.Check(reply, reply.Number("st_rc") ?? 0);
        return reply.Element("st_calldata")?.Elements().FirstOrDefault();
    }

    /// <summary>The fencing operations of one node, or of all.</summary>
    public async Task<List<FencingEvent>> ReadFencingHistoryAsync(string? node, CancellationToken cancellationToken)
    {
        var filter = node is null ? null : new XElement("st_history", new XAttribute("st_target", node));
        var history = await CallFencerAsync("st_fence_history", filter, timeoutSeconds: 120, cancellationToken);
        return [.. (history?.Elements() ?? []).Select((entry, index) => new FencingEvent
        {
            Id = $"{entry.Text("st_date")}-{index}",
            Target = entry.Text("st_target") ?? "",
            Action = entry.Text("st_device_action") ?? "",
            Origin = entry.Text("st_origin") ?? "",
            Client = entry.Text("st_clientname") ?? "",
            State = FencingStates.Name(entry.Number("st_state")),
            Delegate = entry.Text("st_delegate"),
            ExitReason = entry.Text("exit-reason"),
            Completed = entry.Number("st_date") ?? 0,
        })];
    }

    /// <summary>Whether the cluster has quorum and is not fencing this node. Without a clear answer it is false.</summary>
    public async Task<bool> IsWantedAsync(CancellationToken cancellationToken)
    {
        try
        {
            var node = await AskControllerAsync("node-info", cancellationToken);
            if (node.Text("have-quorum") is not ("true" or "1") || node.Text("uname") is not { } name) return false;
            var history = await ReadFencingHistoryAsync(name, cancellationToken);
            return !history.Exists(entry => entry is { State: "pending", Action: not "on" });
        }
        catch (ManagerException)
        {
            return false;
        }
    }

    private static XElement FencerRequest(string operation, params object?[] content) =>
        new("stonith_command", new XAttribute("t", "stonith-ng"), new XAttribute("st_op", operation), content);

    private static XElement ControllerRequest(string task, string sender, XElement? data) => new(
        "message",
        new XAttribute("t", "crmd"),
        new XAttribute("subt", "request"),
        new XAttribute("version", FeatureSet),
        new XAttribute("reference", $"{task}-{Guid.NewGuid()}"),
        new XAttribute("crm_task", task),
        new XAttribute("crm_sys_from", sender),
        data is null ? null : new XElement("crm_xml", data));

    private ServiceSession Open(string service) => clients.Provider?.Open(service) ?? throw ToolErrors.Of(
        ManagerExitCodes.Disconnected,
        Message.Of("remote-without-owner", "This host is a remote node, and no member of the cluster is connected to it."));

    private async Task<ServiceSession> OpenCibAsync(string client, CancellationToken cancellationToken)
    {
        var session = Open("cib_rw");
        try
        {
            var greeting = new XElement(
                "cib_command",
                new XAttribute("t", "cib"),
                new XAttribute("cib_op", "register"),
                new XAttribute("cib_clientname", WireXml.Clean(client)),
                new XAttribute("cib_callopt", SynchronousCall));
            await session.AskAsync(greeting, cancellationToken);
            return session;
        }
        catch
        {
            session.Dispose();
            throw;
        }
    }
}
