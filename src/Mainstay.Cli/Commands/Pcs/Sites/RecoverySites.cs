using System.Text;
using System.Text.Json.Nodes;
using Mainstay.Hosts;
using Mainstay.Operations.Hosts;

namespace Mainstay.Cli.Commands.Pcs.Sites;

/// <summary><c>dr ...</c>: two clusters that know of each other, to show both states in one place (spec/cli-pcs.md section 13).</summary>
internal static class RecoverySites
{
    private const string FileType = "pcs_disaster_recovery_conf";

    private static JsonNode? Stored(PcsSession session) => HostFile.ReadJson(session.Paths.OfAgent("disaster-recovery"));

    /// <summary>This site, then the others.</summary>
    private static List<(string Role, IReadOnlyList<string> Nodes)> Read(PcsSession session)
    {
        var file = Stored(session) ?? throw CommandFailure.Of(
            "recovery-site-absent", "Disaster-recovery is not configured: use 'dr set-recovery-site NODE'");
        return
        [
            (RoleOf(file.At("local")), session.Peers.Members),
            .. file.ItemsAt("remote_sites")
            .Select(site => (RoleOf(site), site.ItemsAt("nodes").Select(node => node.TextAt("name") ?? "").ToList())),
        ];

        static string RoleOf(JsonNode? site) => site.TextAt("role") == "PRIMARY" ? "Primary" : "Recovery";
    }

    /// <summary><c>dr config</c>.</summary>
    public static int Config(PcsSession session, IReadOnlyList<string> args) =>
        session.Print(Read(session).SelectMany(IEnumerable<string> (site, index) => index == 0
        ? ["Local site:", $"  Role: {site.Role}"]
        : ["Remote site:", $"  Role: {site.Role}", "  Nodes:", .. site.Nodes.Select(name => "    " + name)]));

    /// <summary><c>dr set-recovery-site</c>.</summary>
    public static int Pair(PcsSession session, IReadOnlyList<string> args)
    {
        if (args.Count != 1) throw new UsageFailure();
        if (Stored(session) is not null)
        {
            throw CommandFailure.Of(
                "recovery-site-exists", "Disaster-recovery is already configured: 'dr destroy' ends that");
        }

        var (peers, own) = (session.Peers, session.Peers.Members);
        if (own.Contains(args[0], StringComparer.Ordinal))
        {
            throw CommandFailure.Of("recovery-site-is-local", $"Node '{args[0]:node}' is part of the local cluster");
        }

        var other = Peers.All(args, name => CorosyncConf.Parse(peers.Call(name, "get_corosync_conf")))[0].NodeNames;
        List<string> all = [.. own, .. other];
        Peers.AllOrNothing(all, () => Peers.All(all, Send), name => peers.Remove(name, FileType), Message.Of(
            "remedy-destroy-recovery-site", "run 'dr destroy' there"));
        return 0;

        string Send(string node)
        {
            var (role, theirs, nodes) = own.Contains(node, StringComparer.Ordinal)
                ? ("PRIMARY", "RECOVERY", other)
                : ("RECOVERY", "PRIMARY", own);
            var site = Json.Object(("role", theirs), ("nodes", Json.Array(nodes.Select(name => Json.Object(("name", name))))));
            return peers.Put(
                node, FileType,
                Encoding.UTF8.GetBytes(
                    Json.Print(Json.Object(("local", Json.Object(("role", role))), ("remote_sites", Json.Array([site]))))));
        }
    }

    /// <summary><c>dr status</c>.</summary>
    public static int Status(PcsSession session, IReadOnlyList<string> args)
    {
        var call = HostCall.Of(
            "cluster_status_plaintext",
            Json.Object(("hide_inactive_resources", session.Options.Has("hide-inactive")), ("verbose", session.Options.Has("full"))));
        var findings = new Findings(session);
        foreach (var (index, (role, nodes)) in Read(session).Index())
        {
            var answers = Peers.Each(nodes, name => session.Peers.Ask(name, call));
            var text = answers.Find(answer => answer.Value.TextAt("status") == "success")?.Value.TextAt("data");
            session.Print([$"--- {(index == 0 ? "Local" : "Remote")} cluster - {role} site ---", text ?? "No node reports its status.\n"]);
            if (text is null)
            {
                answers.ForEach(answer => findings.Add(answer.Error ?? Report.Error(
                    "host-answered", $"{answer.Name:host}: {answer.Value.TextAt("status_msg"):reason}")));
            }
        }

        findings.StopIfAny();
        return 0;
    }

    /// <summary><c>dr destroy</c>.</summary>
    public static int Destroy(PcsSession session, IReadOnlyList<string> args)
    {
        Peers.All(session.Peers.Reach(Read(session).SelectMany(site => site.Nodes)), name => session.Peers.Remove(name, FileType));
        return 0;
    }
}
