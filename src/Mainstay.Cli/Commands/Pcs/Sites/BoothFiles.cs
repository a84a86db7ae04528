using Mainstay.Operations.Sites;

namespace Mainstay.Cli.Commands.Pcs.Sites;

/// <summary>The <c>booth</c> commands that write an instance's configuration and key.</summary>
internal sealed class BoothFiles(PcsSession session)
{
    private readonly BoothInstance _instance = Chosen(session);

    /// <summary>The instance that the options name.</summary>
    public static BoothInstance Chosen(PcsSession session)
    {
        if (session.Options.Has("booth-conf") != session.Options.Has("booth-key"))
        {
            throw CommandFailure.Of("booth-files-go-together", "--booth-conf and --booth-key go together");
        }

        return new BoothInstance(
            session.Hosts, session.Options["name"] ?? "booth", session.Options["booth-conf"], session.Options["booth-key"]);
    }

    /// <summary><c>booth setup sites ADDRESS... [arbitrators ADDRESS...]</c>.</summary>
    public int SetUp(IReadOnlyList<string> args)
    {
        var groups = PcsArguments.Groups(args, "sites", "arbitrators");
        if (groups[0].Words.Count > 0 || PcsArguments.Single(groups, "sites") is not { Count: > 0 } sites) throw new UsageFailure();
        _instance.SetUp(sites, PcsArguments.Single(groups, "arbitrators") ?? []);
        return 0;
    }

    /// <summary><c>booth ticket add TICKET [OPTION=VALUE...]</c>.</summary>
    public int AddTicket(IReadOnlyList<string> args)
    {
        if (args.Count == 0) throw new UsageFailure();
        _instance.AddTicket(args[0], PcsArguments.Pairs(args.Skip(1)));
        return 0;
    }

    /// <summary><c>booth ticket delete TICKET</c>.</summary>
    public int RemoveTicket(IReadOnlyList<string> args)
    {
        if (args is not [var ticket]) throw new UsageFailure();
        _instance.RemoveTicket(ticket);
        return 0;
    }

    /// <summary><c>booth pull NODE</c>.</summary>
    public int Pull(IReadOnlyList<string> args)
    {
        if (args is not [var node]) throw new UsageFailure();
        _instance.Pull(node);
        return 0;
    }
}
