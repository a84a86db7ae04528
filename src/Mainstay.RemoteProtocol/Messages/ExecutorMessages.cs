using System.Xml;
using System.Xml.Linq;
using Mainstay.Agents;

namespace Mainstay.RemoteProtocol;

/// <summary>The documents about resources and actions, in both directions (spec/agents.md section 13.1).</summary>
public static class ExecutorMessages
{
    /// <summary>The attribute that names the operation.</summary>
    public const string OperationName = "lrmd_op";

    /// <summary>The attribute by which a reply repeats the number of its request.</summary>
    public const string NumberName = "lrmd_remote_msg_id";

    /// <summary>The attribute that tells requests, replies and notifications apart.</summary>
    public const string TypeName = "lrmd_remote_msg_type";

    /// <summary>The attribute in which <c>mainstay-remote</c> gives its version when a client registers.</summary>
    public const string MainstayVersionName = "mainstay_version";

    /// <summary>The attribute of the greeting's reply in which Mainstay's daemon lists what it has left running, with spaces.</summary>
    public const string RunningName = "mainstay_running";

    /// <summary>The attribute with the milliseconds of an extended promise.</summary>
    public const string ResetTimeName = "mainstay_reset_ms";

    /// <summary>Pacemaker 2.1.5 drops a resource's recurring actions at a disconnection only if both bits are set.</summary>
    private const int DropsRecurring = 3;

    private const int ReportsChangesOnly = 4;

    /// <summary>
    /// The maximum length of an agent's output in a result. The rest is only written to the remote host's log.
    /// </summary>
    private const int OutputLengthMax = 16 * 1024;

    private const int MetadataLengthMax = 256 * 1024;

    private const int ReasonLengthMax = 512;

    /// <summary>The first request of a member that also serves the remote host's tools.</summary>
    public static XElement Hello(string clientName) => new(
        "lrmd_command",
        new XAttribute("t", "lrmd"),
        new XAttribute(OperationName, ExecutorOperations.Hello),
        new XAttribute("lrmd_clientname", clientName),
        new XAttribute("lrmd_protocol_version", "1.2"),
        new XAttribute("lrmd_is_ipc_provider", "true"));

    /// <summary>Asks for a sign of life.</summary>
    public static XElement Poke() => Command(ExecutorOperations.Poke, new XElement("lrmd_rsc"));

    /// <summary>
    /// Sets the time within which the host must reset itself after losing the cluster. 0 means that the cluster expects
    /// no reset.
    /// </summary>
    public static XElement Check(int watchdogMs) => Command(
        ExecutorOperations.Check, new XElement("lrmd_op", watchdogMs > 0 ? new XAttribute("lrmd_watchdog", $"{watchdogMs}ms") : null));

    /// <summary>Allows the host a longer time for its reset.</summary>
    public static XElement ExtendPromise(int watchdogMs) =>
        Command(ExecutorOperations.ExtendPromise, new XElement("lrmd_op", new XAttribute(ResetTimeName, watchdogMs)));

    /// <summary>Tells the daemon the agent of a resource.</summary>
    public static XElement Register(string resource, AgentId agent) =>
        Command(ExecutorOperations.Register, new XElement("lrmd_rsc", Describe(resource, agent)), DropsRecurring);

    /// <summary>Lets the daemon forget a resource.</summary>
    public static XElement Unregister(string resource) =>
        Command(ExecutorOperations.Unregister, new XElement("lrmd_rsc", new XAttribute("lrmd_rsc_id", resource)));

    /// <summary>Ends a recurring action.</summary>
    public static XElement Cancel(string resource, string action, int intervalMs) =>
        Command(ExecutorOperations.Cancel, new XElement("lrmd_rsc", Identify(resource, action, intervalMs)));

    /// <summary>Runs an action.</summary>
    public static XElement Execute(ResourceAction action)
    {
        var data = new XElement("lrmd_rsc", Describe(action), Parameters(action.Parameters));
        return Command(ExecutorOperations.Execute, data, ReportsChangesOnly, action.TimeoutMs);
    }

    /// <summary>The result of an action.</summary>
    public static XElement Result(ActionResult result)
    {
        var isMetadata = result.Action.Name == "meta-data";
        var output = result.StandardError.Length > 0 && !isMetadata ? result.StandardError : result.StandardOutput;
        return new XElement(
            "lrmd_notify",
            new XAttribute(OperationName, ExecutorOperations.Execute),
            Describe(result.Action),
            new XAttribute("lrmd_callid", result.Action.CallId),
            new XAttribute("lrmd_exec_rc", result.ExitCode),
            new XAttribute("lrmd_exec_op_status", (int)result.Status),
            new XAttribute("lrmd_rsc_deleted", 0),
            new XAttribute("lrmd_run_time", result.RunTime),
            new XAttribute("lrmd_rcchange_time", result.ResultChangeTime),
            new XAttribute("lrmd_exec_time", result.ExecTimeMs),
            new XAttribute("lrmd_queue_time", result.QueueTimeMs),
            WireXml.Optional("lrmd_rsc_exit_reason", Shorten(result.ExitReason, ReasonLengthMax)),
            WireXml.Optional("lrmd_rsc_output", Shorten(output, isMetadata ? MetadataLengthMax : OutputLengthMax)),
            Parameters(result.Action.Parameters));
    }

    /// <summary>The element with the data of a request; an empty one if there is none.</summary>
    public static XElement DataOf(XElement request) =>
        request.Element("lrmd_calldata")?.Elements().FirstOrDefault() ?? new XElement("none");

    /// <summary>The attributes that name a resource and its agent.</summary>
    public static XAttribute?[] Describe(string resource, AgentId agent) =>
    [
        new XAttribute("lrmd_rsc_id", resource),
        new XAttribute("lrmd_class", AgentId.StandardName(agent.Standard)),
        agent.Provider.Length > 0 ? new XAttribute("lrmd_provider", agent.Provider) : null,
        new XAttribute("lrmd_type", agent.Type),
    ];

    /// <summary>Reads the agent from the data of a registration.</summary>
    public static AgentId ReadAgent(XElement data) =>
        AgentId.FromAttributes(data.Text("lrmd_class") ?? "", data.Text("lrmd_provider"), data.Text("lrmd_type") ?? "");

    /// <summary>Reads the action from the data of a request, or from a result. Neither names the agent.</summary>
    public static ResourceAction ReadAction(XElement data, AgentId agent, int callId)
    {
        var parameters = ReadParameters(data.Element("attributes"));
        return new ResourceAction
        {
            CallId = callId,
            ResourceId = data.Text("lrmd_rsc_id") ?? "",
            Agent = agent,
            Name = data.Text("lrmd_rsc_action") ?? "",
            IntervalMs = data.Count("lrmd_rsc_interval"),
            TimeoutMs = data.Count("lrmd_timeout"),
            StartDelayMs = data.Count("lrmd_rsc_start_delay"),
            Tag = data.Text("lrmd_rsc_userdata_str") ?? "",
            Parameters = parameters,
            OnFailBlock = string.Equals(parameters.GetValueOrDefault("CRM_meta_on_fail"), "block", StringComparison.OrdinalIgnoreCase),
        };
    }

    /// <summary>Reads a result. A missing or invalid exit code or status counts as a failure.</summary>
    public static ActionResult ReadResult(XElement notification, AgentId agent)
    {
        var action = ReadAction(notification, agent, notification.Count("lrmd_callid"));
        var status = notification.Number("lrmd_exec_op_status");
        var exitCode = notification.Number("lrmd_exec_rc");
        return new ActionResult
        {
            Action = action,
            ExitCode = exitCode is >= 0 and <= byte.MaxValue ? (int)exitCode : OcfExitCode.Generic,
            Status = status is >= (int)ExecutionStatus.Pending and <= (int)ExecutionStatus.NoSecrets
                ? (ExecutionStatus)status
                : ExecutionStatus.Error,
            ExitReason = Shorten(notification.Text("lrmd_rsc_exit_reason") ?? "", ReasonLengthMax)?.ReplaceLineEndings(" ") ?? "",
            RunTime = notification.Number("lrmd_run_time") ?? 0,
            ResultChangeTime = notification.Number("lrmd_rcchange_time") ?? 0,
            ExecTimeMs = notification.Count("lrmd_exec_time"),
            QueueTimeMs = notification.Count("lrmd_queue_time"),
            Parameters = action.Parameters,
        };
    }

    /// <summary>Reads an agent's name for a reload from the result of its <c>meta-data</c>; null if that names none.</summary>
    public static string? ReadReloadAction(XElement notification)
    {
        if (notification.Text("lrmd_rsc_output") is not { Length: <= MetadataLengthMax } output) return null;
        return AgentMetadataReader.TryRead(output, out var metadata, out _) ? metadata.ReloadAction : null;
    }

    private static XElement Command(string operation, XElement data, int options = 0, int timeoutMs = 0) => new(
        "lrmd_command",
        new XAttribute("t", "lrmd"),
        new XAttribute(OperationName, operation),
        new XAttribute("lrmd_timeout", timeoutMs),
        new XAttribute("lrmd_callopt", options),
        new XElement("lrmd_calldata", data));

    private static XAttribute[] Identify(string resource, string action, int intervalMs) =>
        [new("lrmd_rsc_id", resource), new("lrmd_rsc_action", action), new("lrmd_rsc_interval", intervalMs)];

    private static XAttribute[] Describe(ResourceAction action) =>
    [
        .. Identify(action.ResourceId, action.Name, action.IntervalMs),
        new("lrmd_rsc_userdata_str", action.Tag),
        new("lrmd_timeout", action.TimeoutMs),
        new("lrmd_rsc_start_delay", action.StartDelayMs),
    ];

    private static string? Shorten(string text, int lengthMax) =>
        text.Length == 0 ? null : WireXml.Clean(text.Length <= lengthMax ? text : text[..lengthMax]);

    /// <summary>
    /// Encodes parameters as attributes. A parameter whose name is not a valid XML name, such as a name that begins
    /// with a digit, gets its own element.
    /// </summary>
    private static XElement Parameters(IReadOnlyDictionary<string, string> parameters)
    {
        var element = new XElement("attributes");
        foreach (var (name, value) in parameters)
        {
            var isAttributeName = name is not ("" or "xmlns") && XmlConvert.IsStartNCNameChar(name[0]) && name.All(XmlConvert.IsNCNameChar);
            if (isAttributeName) element.Add(new XAttribute(name, value));
            else element.Add(new XElement("param", new XAttribute("name", name), new XAttribute("value", value)));
        }

        return element;
    }

    private static Dictionary<string, string> ReadParameters(XElement? element)
    {
        var parameters = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var attribute in element?.Attributes() ?? []) parameters[attribute.Name.LocalName] = attribute.Value;
        foreach (var parameter in element?.Elements("param") ?? [])
        {
            if (parameter.Text("name") is { Length: > 0 } name) parameters[name] = parameter.Text("value") ?? "";
        }

        return parameters;
    }
}
