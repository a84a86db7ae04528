namespace Mainstay.Scheduler;

/// <summary>The names of resource operations and fencing actions, as parts of a sentence.</summary>
public static class OperationName
{
    /// <summary>The name as a message. The name of an agent's own operation is not translated.</summary>
    public static Message Of(string name) => name switch
    {
        "start" => Message.Of("operation-name-start", "start"),
        "stop" => Message.Of("operation-name-stop", "stop"),
        "monitor" => Message.Of("operation-name-monitor", "monitor"),
        "probe" => Message.Of("operation-name-probe", "probe"),
        "promote" => Message.Of("operation-name-promote", "promote"),
        "demote" => Message.Of("operation-name-demote", "demote"),
        "running" => Message.Of("operation-name-running", "running"),
        "stopped" => Message.Of("operation-name-stopped", "stopped"),
        "promoted" => Message.Of("operation-name-promoted", "promoted"),
        "demoted" => Message.Of("operation-name-demoted", "demoted"),
        "notify" => Message.Of("operation-name-notify", "notify"),
        "reload" => Message.Of("operation-name-reload", "reload"),
        "reload-agent" => Message.Of("operation-name-reload-agent", "reload-agent"),
        "migrate_to" => Message.Of("operation-name-migrate-to", "migrate_to"),
        "migrate_from" => Message.Of("operation-name-migrate-from", "migrate_from"),
        "clear_failcount" => Message.Of("operation-name-clear-failcount", "clear_failcount"),
        "lrm_delete" => Message.Of("operation-name-lrm-delete", "lrm_delete"),
        "delete" => Message.Of("operation-name-delete", "delete"),
        "cancel" => Message.Of("operation-name-cancel", "cancel"),
        "do_shutdown" => Message.Of("operation-name-do-shutdown", "do_shutdown"),
        "reboot" => Message.Of("operation-name-reboot", "reboot"),
        "off" => Message.Of("operation-name-off", "off"),
        "on" => Message.Of("operation-name-on", "on"),
        _ => Message.Verbatim(name),
    };
}
