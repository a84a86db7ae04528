namespace Mainstay.Scheduler;

/// <summary>What is to be done with a resource.</summary>
[ChangedBy(Passes.Actions)]
internal sealed class ResourceTransition
{
    /// <summary>The resource's actions, oldest first.</summary>
    public ActionList Actions { get; } = new();

    /// <summary>The cached operation settings, shared by all instances. Null before their first use.</summary>
    public List<OperationSettings>? OperationSettings { get; set; }

    public bool IsStopUnexpected { get; set; }

    public bool IsRestarting { get; set; }

    [ChangedBy(Passes.Actions | Passes.Orders)]
    public bool IsReload { get; set; }

    public List<NotificationSet> NotificationSets { get; } = [];
}
