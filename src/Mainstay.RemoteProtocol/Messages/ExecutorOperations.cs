namespace Mainstay.RemoteProtocol;

/// <summary>The values of <c>lrmd_op</c> (spec/remote.md section 4).</summary>
public static class ExecutorOperations
{
    /// <summary>The first request of a client.</summary>
    public const string Hello = "register";

    /// <summary>Tells the daemon the agent of a resource.</summary>
    public const string Register = "lrmd_rsc_register";

    /// <summary>Lets the daemon forget a resource.</summary>
    public const string Unregister = "lrmd_rsc_unregister";

    /// <summary>Asks for the agent of a resource.</summary>
    public const string Info = "lrmd_rsc_info";

    /// <summary>Runs an action. A notification of this name carries a result.</summary>
    public const string Execute = "lrmd_rsc_exec";

    /// <summary>Ends a recurring action.</summary>
    public const string Cancel = "lrmd_rsc_cancel";

    /// <summary>Asks for the recurring actions.</summary>
    public const string Recurring = "lrmd_get_recurring";

    /// <summary>Asks for a sign of life, which is a notification of this name.</summary>
    public const string Poke = "lrmd_rsc_poke";

    /// <summary>Tells the daemon what the cluster expects of its watchdog. There is no reply.</summary>
    public const string Check = "lrmd_check";

    /// <summary>Extends the time of the same client's <see cref="Check"/>. Only <c>mainstay-remote</c> 0.4.0 and later know it.</summary>
    public const string ExtendPromise = "mainstay_extend_promise";

    /// <summary>Notifies the other clients that a new client has completed its handshake.</summary>
    public const string NewClient = "lrmd_rsc_new_client";

    /// <summary>Carries a <see cref="ProxyMessage"/> to the daemon.</summary>
    public const string Forward = "ipc_fwd";
}
