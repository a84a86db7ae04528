using Mainstay.Cli.Commands.Pcs.Stonith;
using Mainstay.Cli.Text.Listings;
using Mainstay.Cli.Text.Status;
using Mainstay.Operations.Local;
using Mainstay.Scheduler;

namespace Mainstay.Cli.Commands.Pcs.Status;

/// <summary><c>resource status</c>, <c>stonith status</c>.</summary>
internal static class ResourceStatusCommand
{
    /// <summary><c>resource [status] [ID | TAG] [node=N] [--hide-inactive]</c>.</summary>
    public static int Run(PcsSession session, IReadOnlyList<string> args)
    {
        if (IsUnfiltered(session, args) && !CibTree.Resources(session.Cib).Any(r => !CibTree.IsFenceDevice(r)))
        {
            session.Out.WriteLine("NO resources configured");
            return 0;
        }

        return Print(session, args, isFence: false);
    }

    /// <summary><c>stonith [status] ...</c>: the devices, then the levels.</summary>
    public static int RunFence(PcsSession session, IReadOnlyList<string> args)
    {
        if (IsUnfiltered(session, args) && !CibTree.Resources(session.Cib).Any(CibTree.IsFenceDevice))
        {
            session.Out.WriteLine("NO stonith devices configured");
        }
        else
        {
            Print(session, args, isFence: true);
        }

        if (args.Count > 0 || !FencingLevels.Lines(session.Cib).Any()) return 0;
        return session.ShowsTables ? session.Show([FencingLevels.Listing(session.Cib)]) : session.Print(FencingLevels.Block(session.Cib));
    }

    private static bool IsUnfiltered(PcsSession session, IReadOnlyList<string> args) =>
        args.Count == 0 && !session.Options.Has("hide-inactive");

    private static int Print(PcsSession session, IReadOnlyList<string> args, bool isFence)
    {
        var named = args.FirstOrDefault(word => !PcsArguments.IsPair(word));
        var pairs = PcsArguments.Pairs(args.Where(word => !ReferenceEquals(word, named)));
        PcsArguments.CheckNames(pairs.Keys, ["node"], "");
        if (pairs.GetValueOrDefault("node") is "")
        {
            throw CommandFailure.Of("status-node-empty", "missing value of 'node' option");
        }

        var snapshot = SnapshotSource.Read(session.Context, session.Options.CibFile, session.Context.Now, isBrief: true);
        var options = new MonitorOptions
        {
            ShowInactive = !session.Options.Has("hide-inactive"),
            OnlyResource = named,
            OnlyNode = pairs.GetValueOrDefault("node"),
        };
        if (options.OnlyResource is { } id && CibTree.FindResource(session.Cib, id) is null
            && CibTree.FindSection(session.Cib, "tags")?.Elements("tag").Any(t => t.Id() == id) != true)
        {
            throw CommandFailure.Of(
                "status-subject-not-found",
                $"resource or tag id '{id:id}' not "
                + $"found{Suggestion.For(id, CibTree.Resources(session.Cib).Select(r => r.Id())):hint}");
        }

        var filter = new StatusFilter(snapshot, options);
        if (session.ShowsTables)
        {
            var title = isFence ? "Fence devices" : null;
            return session.Show(
                [new ResourceListing(snapshot, options, filter).Make(
                    title, r => named is not null || isFence == (r.AgentClass == "stonith"))]);
        }

        var text = new ResourceText(snapshot.State, options, filter);
        var lines = text.Lines(r => named is not null || isFence == (r.AgentClass == "stonith")).ToList();
        if (lines.Count == 0)
        {
            session.Out.WriteLine("No active resources");
        }

        session.Out.Write(string.Concat(lines.Select(l => "  " + StatusText.Bullet(l) + "\n")));
        return 0;
    }
}
