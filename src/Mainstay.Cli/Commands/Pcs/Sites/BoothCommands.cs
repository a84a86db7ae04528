using System.Xml.Linq;
using Mainstay.Cli.Commands.Pcs.Resources;
using Mainstay.Cli.Commands.Pcs.Status;
using Mainstay.Cli.Text.Native;
using Mainstay.Hosts;
using Mainstay.Operations.Sites;

namespace Mainstay.Cli.Commands.Pcs.Sites;

/// <summary>
/// <c>booth ...</c>: the configuration and the resources of booth, which is a program of its own (spec/cli-pcs.md section 13).
/// </summary>
internal static class BoothCommands
{
    /// <summary><c>booth config</c>.</summary>
    public static int Config(PcsSession session, IReadOnlyList<string> args)
    {
        var files = BoothFiles.Chosen(session);
        if (args.Count > 1) throw new UsageFailure();
        var content = args.Count == 0 ? files.Content : files.Fetch(args[0]).TextAt("config", "data") ?? "";
        return session.Print([content.TrimEnd()]);
    }

    /// <summary><c>booth sync</c>.</summary>
    public static int Sync(PcsSession session, IReadOnlyList<string> args)
    {
        BoothFiles.Chosen(session).Sync();
        return 0;
    }

    /// <summary><c>booth delete</c>.</summary>
    public static int Delete(PcsSession session, IReadOnlyList<string> args) =>
        ResourceDelete.Run(session, [.. Parts(session).Select(part => part.Id())]);

    /// <summary><c>booth restart</c>.</summary>
    public static int Restart(PcsSession session, IReadOnlyList<string> args) =>
        ResourceUpkeep.Restart.ReadAndRun(session, [Parts(session)[^1].Id()]);

    /// <summary><c>booth ticket standby</c>.</summary>
    public static int Standby(PcsSession session, IReadOnlyList<string> args)
    {
        if (args is not [var ticket]) throw new UsageFailure();
        session.RequireLive();
        var setting = session.Options.Words[2] == "standby" ? TicketSetting.Standby : TicketSetting.Activate;
        return Math.Min(1, TicketOutput.Change(session.Context, ticket, setting, isForced: true));
    }

    /// <summary><c>booth status</c>.</summary>
    public static int Status(PcsSession session, IReadOnlyList<string> args)
    {
        var conf = BoothFiles.Chosen(session).Conf;
        session.Print(["TICKETS:", HostProgram.Require("booth", "list", "-c", conf).TrimEnd()]);
        session.Print(["PEERS:", HostProgram.Require("booth", "peers", "-c", conf).TrimEnd()]);

        // Only one node of a site runs the daemon, so its absence is no error.
        const int NotRunning = 7;
        var daemon = HostProgram.Run("booth", ["status", "-c", conf]);
        var state = daemon.Code == NotRunning ? "The daemon does not run on this node." : daemon.OrFail("'booth status'").TrimEnd();
        session.Print(["DAEMON STATUS:", state]);
        return 0;
    }

    private static XElement? Service(PcsSession session) =>
        new BoothResources(BoothFiles.Chosen(session)).FindService(session.Cib);

    /// <summary>The address, where it and the service are all of their group, and the service.</summary>
    private static List<XElement> Parts(PcsSession session)
    {
        var service = Service(session)
            ?? throw CommandFailure.Of(
                "booth-not-in-cluster",
                $"booth instance '{BoothFiles.Chosen(session).Instance:instance}' is not in the cluster: use 'booth "
                + $"create'");
        return CibTree.Parent(service)?.Elements("primitive").ToList() is [var first, _] && first.Effective().Type == "IPaddr2"
            ? [first, service]
            : [service];
    }

    /// <summary><c>booth create</c>.</summary>
    public static int Create(PcsSession session, IReadOnlyList<string> args)
    {
        if (args is not ["ip", var address]) throw new UsageFailure();
        if (ValueRule.Address.Problem("ip", address) is { } problem) throw new CommandFailure(problem);
        var resources = new BoothResources(BoothFiles.Chosen(session));
        var members = resources.BuildMembers(session.Cib, address, session.Ids, session.Host, session);
        GroupEdits.Insert(session, resources.GroupId, members, position: null);
        session.Push();
        return 0;
    }

    /// <summary><c>booth destroy</c>.</summary>
    public static int Destroy(PcsSession session, IReadOnlyList<string> args)
    {
        var files = BoothFiles.Chosen(session);
        if (Daemon(session) is { IsRunning: true } or { IsEnabled: true }
            || (session.Peers.Local.Manager.IsRunning && Service(session) is not null))
        {
            throw CommandFailure.Of(
                "booth-in-use",
                $"booth instance '{files.Instance:instance}' is in use: first run 'booth delete', or 'booth stop' and 'booth disable'");
        }

        if (files.Key is { } key && Path.GetDirectoryName(key) == Path.GetDirectoryName(files.Conf)) HostFile.Delete(key);
        HostFile.Delete(files.Conf);
        return 0;
    }

    private static HostService Daemon(PcsSession session) => BoothFiles.Chosen(session).Daemon;

    /// <summary><c>booth enable|disable|start|stop</c>.</summary>
    public static int Arbitrator(PcsSession session, IReadOnlyList<string> args)
    {
        switch (session.Options.Words[1])
        {
            case "start": BoothFiles.Chosen(session).StartArbitrator(); break;
            case "stop": Daemon(session).Stop(); break;
            case var verb: Daemon(session).SetEnabled(verb == "enable"); break;
        }

        return 0;
    }

    /// <summary><c>booth ticket grant|revoke</c>.</summary>
    public static int Grant(PcsSession session, IReadOnlyList<string> args)
    {
        var site = args switch
        {
            [_] => Parts(session)[0].Effective().Parameter("ip"),
            [_, var named] => named,
            _ => throw new UsageFailure(),
        };
        // booth may wait until the ticket has expired at a site that it cannot reach.
        HostProgram.Require(ProcessRunner.NoLimit, "booth", session.Options.Words[2], "-c", BoothFiles.Chosen(session).Conf, "-s", site
            ?? throw new UsageFailure(Message.Of("booth-site-missing", "name the site")), args[0]);
        return 0;
    }

    /// <summary>Without a name: the tickets of this instance that its configuration has no longer.</summary>
    public static int CleanUp(PcsSession session, IReadOnlyList<string> args)
    {
        if (args.Count > 1) throw new UsageFailure();
        var files = BoothFiles.Chosen(session);
        var tickets = args.Count > 0
            ? args
            : session.Cib.Descendants("ticket_state").Where(state => state.Text("booth-cfg-name") == files.Instance)
            .Select(state => state.Id()).Except(files.Values("ticket"), StringComparer.Ordinal);

        return tickets.All(ticket => TryCleanUp(session, ticket)) ? 0 : 1;
    }

    private static bool TryCleanUp(PcsSession session, string ticket)
    {
        session.RequireLive();

        // The ticket goes on standby first, because its loss policy might fence the nodes.
        var context = session.Context;
        if (TicketOutput.Change(context, ticket, TicketSetting.Standby, isForced: true) != NativeExit.Ok) return false;
        if (StatusCommand.Wait(session, []) != 0) return false;
        return TicketOutput.CleanUp(context, ticket, isForced: true) == NativeExit.Ok;
    }
}
