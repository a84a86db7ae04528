using Mainstay.Cli.Text.Ring;
using Mainstay.Hosts;
using Mainstay.Operations.Ring;

namespace Mainstay.Cli.Commands.Pcs.Cluster;

/// <summary><c>cluster config</c> and <c>cluster corosync</c>: the configuration of the ring.</summary>
internal static class ClusterConfig
{
    /// <summary>Reads the file of <c>--corosync_conf</c>, else this host's.</summary>
    public static CorosyncConf Read(PcsSession session) => session.Hosts.ReadRing();

    /// <summary><c>cluster corosync [NODE]</c>.</summary>
    public static int Raw(PcsSession session, IReadOnlyList<string> args)
    {
        if (args.Count > 1) throw new UsageFailure();
        var text = args is [var node] ? new RingMaintenance(session.Hosts).ReadFileOf(node) : Read(session).Print();
        session.Out.Write(text);
        return 0;
    }

    /// <summary><c>cluster config [show]</c>.</summary>
    public static int Show(PcsSession session, IReadOnlyList<string> args)
    {
        var conf = Read(session);
        if (args.Count > 0) throw new UsageFailure();
        session.Out.Write(session.OutputFormat switch
        {
            "cmd" => RingConfigurationText.SetupCommand(conf) + "\n",
            "json" => RingConfigurationJson.Print(conf, session.IsPcs) + "\n",
            _ => RingConfigurationText.Summary(conf),
        });
        return 0;
    }
}
