using Mainstay.Operations.Ring;

namespace Mainstay.Cli.Commands.Pcs.Cluster;

/// <summary><c>cluster link add|delete|update</c>.</summary>
internal static class ClusterLinks
{
    /// <summary><c>cluster link add NODE=ADDRESS... [options OPTION=VALUE...]</c>.</summary>
    public static int Add(PcsSession session, IReadOnlyList<string> args)
    {
        if (args.Count == 0) throw new UsageFailure();
        var link = LinkWords.Read(args);
        new LinkChanges(session.Hosts).Add(link.Addresses, link.Options);
        return 0;
    }

    /// <summary><c>cluster link delete NUMBER...</c>.</summary>
    public static int Delete(PcsSession session, IReadOnlyList<string> args)
    {
        if (args.Count == 0) throw new UsageFailure();
        new LinkChanges(session.Hosts).Delete(args);
        return 0;
    }

    /// <summary><c>cluster link update NUMBER [NODE=ADDRESS...] [options OPTION=VALUE...]</c>.</summary>
    public static int Update(PcsSession session, IReadOnlyList<string> args)
    {
        if (args.Count < 2) throw new UsageFailure();
        var link = LinkWords.Read(args.Skip(1));
        new LinkChanges(session.Hosts).Update(args[0], link.Addresses, link.Options);
        return 0;
    }
}
