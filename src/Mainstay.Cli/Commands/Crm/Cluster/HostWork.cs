using Mainstay.Cli.Text;
using Mainstay.Cli.Text.Hosts;
using Mainstay.Hosts;
using Mainstay.Hosts.Trust;
using Mainstay.Operations.Cluster;
using Mainstay.Operations.Hosts;
using Mainstay.Operations.Logins;

namespace Mainstay.Cli.Commands.Crm.Cluster;

/// <summary>The operations on hosts that crm's commands are made of.</summary>
internal static class HostWork
{
    /// <summary>How long a command waits for started nodes to join.</summary>
    public static readonly TimeSpan JoinLimit = TimeSpan.FromSeconds(120);

    /// <summary>Begins an operation. The hosts that it claims are released when it is disposed.</summary>
    /// <param name="shell">The shell.</param>
    /// <param name="purpose">What other administrators are told meanwhile.</param>
    /// <param name="isForced">Whether errors that can be overridden are.</param>
    public static HostSession OpenHosts(this CrmShell shell, string purpose, bool isForced = false) =>
        new HostSession(shell.Context, new HostOptions { Purpose = purpose, Force = isForced, OverridesRoutine = shell.IsForced });

    /// <summary>
    /// Runs an operation that pcs has too. A failure is printed as pcs prints it, and ends the command.
    /// </summary>
    public static void OnHosts(this CrmShell shell, string purpose, Action<HostSession> operation) =>
        shell.OnHosts(new HostOptions { Purpose = purpose }, operation);

    /// <inheritdoc cref="OnHosts(CrmShell, string, Action{HostSession})"/>
    public static void OnHosts(this CrmShell shell, HostOptions options, Action<HostSession> operation) =>
        CrmShell.Require(shell.TryOnHosts(options, operation));

    /// <summary>Runs an operation that pcs has too. A failure is printed as pcs prints it.</summary>
    /// <returns>Whether the operation has succeeded.</returns>
    public static bool TryOnHosts(this CrmShell shell, HostOptions options, Action<HostSession> operation)
    {
        try
        {
            using var hosts = new HostSession(shell.Context, options with { OverridesRoutine = shell.IsForced });
            operation(hosts);
            return true;
        }
        catch (CommandFailure failure)
        {
            FailureText.Emit(shell.Context, failure);
        }
        catch (HostException failure)
        {
            shell.Context.Emit(failure.ToReport());
        }
        catch (ReportedFailure)
        {
            // The operation has printed the reason itself.
        }

        return false;
    }

    /// <summary>Ends the command while rolling work or a drill runs, unless it is forced.</summary>
    public static void RefuseDuringRoutine(this CrmShell shell, HostOptions? options = null) =>
        shell.OnHosts(options ?? new HostOptions(), hosts => hosts.RefuseDuringRoutine());

    /// <summary>Runs an operation that needs root. The node agent runs it for a user who has logged in there.</summary>
    public static void OnHostsOrThroughAgent(
        this CrmShell shell, HostOptions options, RelayedCommand relayed, Action<HostSession> operation)
    {
        shell.OnHosts(options, hosts =>
        {
            if (AgentRelay.FindLogin(shell.Context) is not { } agent) operation(hosts);
            else shell.PrintRelayed(AgentRelay.Run(hosts, agent, relayed));
        });
    }

    /// <summary>Prints what a node agent has run, and ends the command if that has failed.</summary>
    public static void PrintRelayed(this CrmShell shell, HostProgram result) =>
        CrmShell.Require(HostShellText.PrintRelayed(shell.Context, result) == 0);

    /// <summary>Logs in at the hosts that are not known here. crmsh asks for root's password at this point.</summary>
    public static void LogInAtUnknown(this CrmShell shell, IEnumerable<string> names)
    {
        var known = new KnownHosts(shell.Paths.AgentDir);
        var unknown = names.Where(name => known.Find(name) is null).ToList();
        if (unknown.Count == 0) return;
        shell.Reporter.Info(Report.Info(
            "crm-logging-in",
            $"Logging in as hacluster at {string.Join(", ", unknown):hosts}; 'mainstay host invite' there avoids the password"));
        var context = shell.Context;
        shell.OnHosts("host auth", hosts =>
        {
            var logins = new HostLogins(hosts) { OnAuthorized = host => LoginPrompt.PrintAuthorized(context, host) };
            logins.LogIn(
                unknown.ConvertAll(name => HostLogins.HostAt(name, name)),
                () => LoginPrompt.AskCredentials(context, "hacluster", password: null));
        });
    }

    /// <summary>Makes the cluster start at boot on all nodes, starts it, and waits until they have joined.</summary>
    public static void EnableAndStartAll(CrmShell shell)
    {
        using var hosts = shell.OpenHosts("cluster start");
        var daemons = new ClusterDaemons(hosts);
        daemons.Enable(daemons.AllNodes);
        daemons.Start(daemons.AllNodes, JoinLimit);
    }

    /// <summary>Stops the cluster on all nodes, starts it, and waits until they have joined.</summary>
    public static void RestartAll(CrmShell shell)
    {
        using var hosts = shell.OpenHosts("cluster restart");
        var daemons = new ClusterDaemons(hosts);
        daemons.Restart(daemons.AllNodes, JoinLimit);
    }
}
