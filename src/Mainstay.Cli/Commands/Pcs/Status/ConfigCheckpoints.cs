using System.Xml.Linq;
using Mainstay.Operations.Local;

namespace Mainstay.Cli.Commands.Pcs.Status;

/// <summary><c>config checkpoint ...</c>: the revisions that this node's manager keeps.</summary>
internal static class ConfigCheckpoints
{
    /// <summary><c>config checkpoint [list]</c>.</summary>
    public static int List(PcsSession session, IReadOnlyList<string> args)
    {
        session.RequireLive();
        return session.Print(
            LocalManager.Ask(session.Context, static (client, token) => client.GetHistoryAsync(token)).OrderBy(one => one.Number)
            .Select(one =>
                $"checkpoint {one.Number}: date {DateTimeOffset.FromUnixTimeSeconds(one.Written).ToLocalTime():yyyy-MM-dd HH:mm:ss}"));
    }

    /// <summary><c>config checkpoint view NUMBER</c>.</summary>
    public static int View(PcsSession session, IReadOnlyList<string> args)
    {
        CibTree.Configuration(session.Cib).ReplaceWith(Configuration(session, args));
        return ConfigCommands.Show(session, []);
    }

    /// <summary><c>config checkpoint diff A B</c>.</summary>
    public static int Compare(PcsSession session, IReadOnlyList<string> args)
    {
        if (args.Count != 2) throw new UsageFailure();
        var sides = args.Select(word => new XDocument(new XElement("cib", Configuration(session, [word])))).ToList();
        session.Out.Write(CibDifference.Describe(sides[0], sides[1]));
        return 0;
    }

    /// <summary><c>config checkpoint restore NUMBER</c>: as a new revision. The members stay those of today.</summary>
    public static int Restore(PcsSession session, IReadOnlyList<string> args)
    {
        var old = Configuration(session, args);
        var then = old.Elements("nodes").Elements().ToList();
        var members = CibTree.Nodes(session.Cib).Where(node => !NodeSection.IsRemote(node))
            .Select(now => then.Find(one => one.Id() == now.Id() && one.Text("uname") == now.Text("uname")) ?? now);

        // The entry of a remote node only holds its attributes, so it returns to its earlier state.
        var nodes = members.UnionBy(then.Where(NodeSection.IsRemote), node => node.Text("uname"), StringComparer.Ordinal);
        old.Element("nodes")?.ReplaceNodes(nodes.ToList());
        CibTree.Configuration(session.Cib).ReplaceWith(old);
        session.Push(PcsPolicy.WholeConfiguration);
        return 0;
    }

    private static XElement Configuration(PcsSession session, IReadOnlyList<string> args) => new(CibTree.Configuration(args switch
    {
        ["live"] => session.Cib,
        [var word] when long.TryParse(word, out var number) =>
            CibXml.Parse(
                LocalManager.Ask(session.Context, (client, token) => client.GetRevisionAsync(number, token)), $"checkpoint {number}"),
        _ => throw new UsageFailure(),
    }));
}
