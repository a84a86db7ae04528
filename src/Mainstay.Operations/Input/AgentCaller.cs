namespace Mainstay.Operations.Input;

/// <summary>
/// Recognises a call from an agent. Its words come from the configuration in UTF-8, and nobody has typed them.
/// </summary>
public static class AgentCaller
{
    /// <summary>Whether a resource agent or an alert agent has started the tool.</summary>
    public static bool IsCalling(OperationContext context) =>
        context.Environment("OCF_RESOURCE_INSTANCE") is not null || context.Environment("CRM_alert_kind") is not null;

    /// <summary>Whether the caller cannot wait for a fencing. Agents have timeouts, and DRBD suspends writes during a handler.</summary>
    public static bool IsUrgent(OperationContext context) => IsCalling(context) || context.Environment("DRBD_RESOURCE") is not null;
}
