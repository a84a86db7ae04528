using System.Text;
using Mainstay.Cli.Commands.Pcs.Cluster;
using Mainstay.Hosts;
using Mainstay.Operations.Ring;

namespace Mainstay.Cli.Commands.Pcs.Quorum;

/// <summary><c>quorum ...</c> (spec/cli-pcs.md section 12).</summary>
internal static class QuorumCommands
{
    private static readonly string[] s_options = ["auto_tie_breaker", "last_man_standing", "last_man_standing_window", "wait_for_all"];

    /// <summary>The options and the device as text.</summary>
    public static string Text(CorosyncConf conf)
    {
        var quorum = conf.Require("quorum");
        var text = new StringBuilder(Array.Exists(s_options, name => quorum[name] is not null) ? "Options:\n" : "");
        Append(text, "  ", quorum.Keys.Where(k => s_options.Contains(k.Key, StringComparer.Ordinal)));
        if (quorum.Find("device") is { } device)
        {
            text.Append("Device:\n");
            Append(text, "  ", device.Keys.Where(k => k.Key != "model"));
            text.Append($"  Model: {device["model"]}\n");
            Append(text, "    ", device.Find(device["model"] ?? "")?.Keys ?? []);
            if (device.Find("heuristics") is { Keys.Count: > 0 } heuristics)
            {
                text.Append("  Heuristics:\n");
                Append(text, "    ", heuristics.Keys);
            }
        }

        return text.ToString();
    }

    private static void Append(StringBuilder text, string indent, IEnumerable<KeyValuePair<string, string>> keys)
    {
        foreach (var (key, value) in keys.OrderBy(k => k.Key, StringComparer.Ordinal))
        {
            text.Append($"{indent}{key}: {value}\n");
        }
    }

    /// <summary><c>quorum config</c>.</summary>
    public static int Config(PcsSession session, IReadOnlyList<string> args)
    {
        session.Out.Write(Text(ClusterConfig.Read(session)));
        return 0;
    }

    /// <summary><c>quorum update</c>.</summary>
    public static int Update(PcsSession session, IReadOnlyList<string> args)
    {
        if (args.Count == 0)
        {
            throw new UsageFailure();
        }

        new RingMaintenance(session.Hosts).UpdateQuorum(PcsArguments.Pairs(args));
        return 0;
    }
}
