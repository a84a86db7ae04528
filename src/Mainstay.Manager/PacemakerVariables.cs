using Mainstay.Manager.Core;
using Microsoft.Extensions.Logging;

namespace Mainstay.Manager;

/// <summary>
/// Reads the settings of <c>/etc/default/pacemaker</c> that affect a node's behaviour. Each setting is applied or
/// causes a warning.
/// </summary>
internal static class PacemakerVariables
{
    private const string StartStateVariable = "PCMK_node_start_state";

    private static readonly (string Name, string Advice)[] s_ineffective =
    [
        ("PCMK_node_action_limit", "set the cluster property node-action-limit"),
        ("PCMK_fail_fast", "a manager that fails is restarted, and its node fenced if it does not come back"),
        ("PCMK_panic_action", "remove it"),
        ("PCMK_logfile", "see journalctl -u mainstay-manager"),
        ("PCMK_logfacility", "see journalctl -u mainstay-manager; for agents, set HA_LOGFACILITY"),
        ("PCMK_logpriority", "filter with journalctl --priority"),
        ("PCMK_dh_min_bits", "set PCMK_tls_priorities or the host's crypto policy"),
        ("PCMK_dh_max_bits", "set PCMK_tls_priorities or the host's crypto policy"),
    ];

    /// <summary>
    /// Warns about settings without effect. Returns the node's start state, or null to keep its previous state.
    /// </summary>
    public static InheritedInput? Read(Func<string, string?> environment, ILogger logger)
    {
        foreach (var (name, advice) in s_ineffective)
        {
            if (environment(name) is { Length: > 0 } value) logger.VariableIgnored(name, value, advice);
        }

        var state = environment(StartStateVariable)?.ToLowerInvariant();
        if (state is "standby" or "online") return StartState.Wish(isStandby: state == "standby");
        if (state is not (null or "" or "default")) logger.VariableIgnored(StartStateVariable, state, "give standby, online or default");
        return null;
    }
}
