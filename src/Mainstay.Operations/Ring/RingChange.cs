using System.Text;
using Mainstay.Operations.Hosts;
using Mainstay.Operations.Quorum;

namespace Mainstay.Operations.Ring;

/// <summary>
/// A change of corosync.conf: in the file of <c>--corosync_conf</c>, or on all members or none, with a reload.
/// </summary>
public sealed class RingChange
{
    private static readonly Message s_resend = Message.Of("remedy-sync", "run 'cluster sync' here when they answer");
    private readonly HostSession _session;
    private string _before;

    /// <summary>Reads the configuration. No host is asked until <see cref="Members"/> is.</summary>
    public RingChange(HostSession session)
    {
        _session = session;

        // Both come from one reading. Otherwise a change by another administrator in between would be undone unnoticed.
        var content = session.ReadRingFile();
        Conf = session.ParseRing(content, session.RingFile);
        _before = Decode(content);
        RequireUtf8(Conf, session.RingFile);
        if (Conf.IsExample && !session.UsesRingFile)
        {
            throw CommandFailure.Of(
                "ring-configuration-is-example",
                $"'{session.Paths.CorosyncConf:file}' is only Debian's example: use 'cluster setup' first");
        }

        IsOneFile = session.UsesRingFile || session.Peers.AreStrangers(Conf.NodeNames);
    }

    /// <summary>What the command changes.</summary>
    public CorosyncConf Conf { get; }

    /// <summary>Whether only one file is written: a named one, or this host's where it knows no other.</summary>
    public bool IsOneFile { get; private init; }

    /// <summary>Whether the change is only checked, for a preview. It then claims no host.</summary>
    public bool IsRehearsal { get; private init; }

    /// <summary>The members that answer. They are claimed, and have the file that was read here.</summary>
    public List<string> Members => field ??= IsOneFile ? [] : Gather();

    /// <summary>For a command that makes no sense on one file.</summary>
    public static RingChange OfCluster(HostSession session, bool isRehearsal = false) => session.UsesRingFile
        ? throw CommandFailure.Of(
            "ring-file-option-unsupported", "Specified option '--corosync_conf' is not supported in this command")
        : new RingChange(session) { IsOneFile = false, IsRehearsal = isRehearsal };

    /// <summary>Writes a file, which keeps its mode.</summary>
    public static void WriteFile(string path, CorosyncConf conf) =>
        HostFile.WriteUserFile(path, Encoding.UTF8.GetBytes(conf.Print()));

    /// <summary>Gives hosts this one's file.</summary>
    public static void SendOwn(HostSession session, IEnumerable<string> hosts)
    {
        var text = OwnText(session);
        Peers.All(hosts, name => session.Peers.PutConf(name, text));
    }

    /// <summary>The text of this host's file.</summary>
    /// <exception cref="CommandFailure">The file is not UTF-8, so its text would be a guess.</exception>
    public static string OwnText(HostSession session)
    {
        var file = session.Paths.CorosyncConf;
        var content = HostFile.Read(file) ?? [];
        RequireUtf8(CorosyncConf.Parse(content, file, static _ => { }), file);
        return Decode(content);
    }

    /// <summary>
    /// Makes all running members read their files again. A reload reaches only the ring of the host that is asked, so a
    /// member that is still joining, or is cut off, is asked too.
    /// </summary>
    /// <returns>The members that have read their files.</returns>
    public static List<string> Reload(Peers peers, IReadOnlyList<string> members) => ReloadEachRing(peers, members, name =>
    {
        var answer = Peers.One(name, host => peers.Ask(host, HostCall.Of("reload_corosync_conf")));
        return answer.TextAt("code") switch
        {
            "reloaded" => true,
            "not_running" => false,
            _ => throw CommandFailure.Of("host-answered", $"{name:host}: {HostReason.Of(answer).Detail:reason}"),
        };
    });

    /// <summary>The hosts on which a part of the cluster runs.</summary>
    public static List<string> Running(Peers peers, IEnumerable<string> hosts) =>
        [.. Peers.All(hosts, name => new HostReport(name, peers.Ask(name, HostCall.Of("check_host")), null, null, 0))
            .Where(host => host.IsRunning).Select(host => host.Name)];

    /// <summary>Refuses what no running ring can take up.</summary>
    public void RequireStopped(Message what)
    {
        if (IsOneFile || Running(_session.Peers, Members) is not { Count: > 0 } running) return;
        throw CommandFailure.Of(
            "change-needs-stopped-cluster",
            $"{what:what} cannot change while the cluster runs on {OptionNames.Quoted(running):nodes}: use "
            + $"'cluster stop --all' first");
    }

    /// <summary>Sets two_node for a cluster of two that has neither a quorum device nor a tie breaker.</summary>
    public void SetTwoNode()
    {
        var quorum = Conf.Require("quorum");
        var isTwoNode = Conf.Nodes.Count == 2 && Conf.Device is null && quorum["auto_tie_breaker"] != "1";
        quorum.Set("two_node", isTwoNode ? "1" : null);
    }

    /// <summary>
    /// The means of fencing that the change takes away, or null. Under <c>two_node</c> no node resets itself.
    /// </summary>
    public Report? FencingLoss()
    {
        if (_session.UsesRingFile || Conf.Find("quorum")?["two_node"] != "1") return null;
        if (_session.ReadRing().Find("quorum")?["two_node"] == "1") return null;
        return _session.Cluster.FencingLossUnderTwoNode(Conf.NodeNames);
    }

    /// <summary>Refuses a change that takes a means of fencing away, before any node is stopped for it.</summary>
    public void GuardFencing()
    {
        if (FencingLoss() is { } loss) _session.Overridable(loss);
    }

    /// <summary>A node's section.</summary>
    public static CorosyncConf FindNode(CorosyncConf conf, string name) =>
        conf.Nodes.FirstOrDefault(node => node.NodeName == name) ?? throw CommandFailure.Of(
            "ring-node-not-found",
            $"Node '{name:id}' does not appear to exist in configuration{Suggestion.ForNode(name, conf.NodeNames):hint}",
            ReportCategory.NotFound);

    /// <summary>Makes the change.</summary>
    public void Commit()
    {
        if (IsOneFile)
        {
            if (!_session.UsesRingFile) _session.RefuseDuringRoutine();
            WriteFile(_session.RingFile, Conf);
            if (!_session.UsesRingFile)
            {
                _session.Emit(Report.Info(
                    "ring-configuration-changed-here",
                    $"{_session.Paths.CorosyncConf:file} has been changed on this host: copy it to the other "
                    + $"nodes and restart the cluster"));
            }

            return;
        }

        if (ulong.TryParse(Conf.Find("totem")?["config_version"], out var version))
        {
            Conf.Require("totem").Set("config_version", $"{version + 1}");
        }

        var text = Conf.Print();
        var peers = _session.Peers;
        Replace("corosync.conf", name => peers.PutConf(name, text), name => peers.PutConf(name, _before));
        _before = text;
    }

    /// <summary>
    /// Replaces a file of the ring on all members and reloads; after a failure the old one is in place and in force.
    /// </summary>
    public void Replace(string file, Func<string, string> putNew, Func<string, string> putOld)
    {
        // The members are asked first, so that Ctrl-C still ends the wait for a silent host.
        var members = Members;
        using var signals = _session.HoldSignals();
        var isWritten = false;
        try
        {
            Peers.AllOrNothing(members, Change, putOld, s_resend);
        }
        catch (CommandFailure) when (isWritten)
        {
            // Some nodes may have taken the file that another has refused, so all read the old one again.
            ReloadEachRing(_session.Peers, members, name => TryReload(_session.Peers, name));
            throw;
        }

        void Change()
        {
            Peers.All(members, putNew);
            isWritten = true;
            ReportReplaced(file, Reload(_session.Peers, members));
        }
    }

    private void ReportReplaced(string file, List<string> reloaded)
    {
        if (reloaded.Count > 0)
        {
            var nodes = Message.Join(ListStyle.Commas, reloaded);
            _session.Emit(Report.Info("ring-file-reloaded", $"{file:file} has been changed and reloaded on {nodes:nodes}"));
        }

        if (Members.FindAll(name => !reloaded.Contains(name)) is { Count: > 0 } others)
        {
            var nodes = Message.Join(ListStyle.Commas, others);
            _session.Emit(Report.Info("ring-file-changed", $"{file:file} has been changed on {nodes:nodes}"));
        }
    }

    private static bool TryReload(Peers peers, string name)
    {
        var answer = Peers.Try(name, host => peers.Ask(host, HostCall.Of("reload_corosync_conf")));
        return answer.Value.TextAt("code") == "reloaded";
    }

    private static List<string> ReloadEachRing(Peers peers, IReadOnlyList<string> members, Func<string, bool> reload)
    {
        var reached = new HashSet<string>(StringComparer.Ordinal);
        foreach (var name in members.OrderByDescending(peers.IsLocal))
        {
            if (reached.Contains(name)) continue;

            // The ring is read first, because a node that joins it after the reload has missed the reload.
            var ring = Peers.Try(name, host => QuorumReport.Ask(peers, host));

            // A further host that has no ring must not make the change fail. It is still asked, because its daemon may be starting.
            var isOptional = ring is { Value: null, Failure: null } && reached.Count > 0;
            var hasReloaded = isOptional ? TryReload(peers, name) : reload(name);
            if (!hasReloaded) continue;
            reached.Add(name);
            if (ring.Value is { } report) reached.UnionWith(report.Votes.Keys);
        }

        return [.. members.Where(reached.Contains)];
    }

    private static void RequireUtf8(CorosyncConf conf, string file)
    {
        if (conf.MisencodedLine is not { } line) return;
        throw CommandFailure.Of(
            "ring-configuration-not-utf8",
            $"'{file:file}' is not changed, because line {line:line} is not UTF-8: "
            + $"convert the file first, for example with 'iconv -f GBK -t UTF-8'");
    }

    private static string Decode(byte[] content)
    {
        using var reader = new StreamReader(new MemoryStream(content), Encoding.UTF8, detectEncodingFromByteOrderMarks: true);
        return reader.ReadToEnd();
    }

    private List<string> Gather()
    {
        // This comes first, because a host that the routine reboots would otherwise be reported as unreachable.
        _session.RefuseDuringRoutine();
        var peers = _session.Peers;
        var read = CorosyncConf.Parse(_before);
        var members = peers.Reach(read.NodeNames);
        if (!IsRehearsal) peers.Claim(members);

        // A skipped node that runs would drop out of the ring with other keys or links, and be fenced.
        var skipped = read.NodeNames.Except(members, StringComparer.Ordinal).ToList();
        var rings = skipped.Count == 0 ? [] : Peers.Each(members, name => QuorumReport.Ask(peers, name));
        if (QuorumGuard.FindUnknown(rings) is { } doubt) _session.Overridable(doubt);
        var inRing = rings.SelectMany(answer => answer.Value?.Votes ?? [with(StringComparer.Ordinal)]);
        foreach (var name in inRing.Select(node => node.Key).Intersect(skipped, StringComparer.Ordinal))
        {
            _session.Overridable(Report.Error(
                "node-agent-silent",
                $"{name:node} is in the ring, and only its node agent does not answer: start the node agent, or stop the cluster there"));
        }

        // This host may have been off during the last change, or another administrator quicker.
        var differing = Peers.Each(members, name => CorosyncConf.Parse(peers.Call(name, "get_corosync_conf")).Print())
            .Where(answer => answer.Value is { } text && text != read.Print()).Select(answer => answer.Name).ToList();
        if (differing.Count > 0)
        {
            _session.Overridable(Report.Error(
                "ring-configuration-differs",
                $"corosync.conf on {OptionNames.Quoted(differing):nodes} differs from this host's: "
                + $"run 'cluster sync' on the node that has the right one"));
        }

        return members;
    }
}
