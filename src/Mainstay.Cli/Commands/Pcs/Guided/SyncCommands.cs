using Mainstay.Operations.Hosts;
using Mainstay.Operations.ServiceFiles;
using Mainstay.Operations.ServiceFiles.Host;
using Mainstay.Operations.Sync;

namespace Mainstay.Cli.Commands.Pcs.Guided;

/// <summary>The commands for the files of a service.</summary>
internal static class SyncCommands
{
    // A start of the service may be waiting.
    private static readonly HostOptions s_catchUpOptions = new() { RequestTimeout = TimeSpan.FromSeconds(10) };

    /// <summary><c>sync SERVICE</c>.</summary>
    public static int Sync(PcsSession session, IReadOnlyList<string> args)
    {
        var options = session.Options;
        session.RequireLive();
        if (options.Has("catch-up")) return CatchUp(session, args);
        if (args is not [var name] || options.Has("local")) throw new UsageFailure();
        options.CheckExclusive("no-reload", "restart");
        options.CheckExclusive("rollback", "from");
        options.CheckExclusive("rollback", "list");
        var wish = new SyncWish
        {
            From = options["from"],
            IsRollback = options.Has("rollback"),
            Reload = ReloadOf(options),
            Choices = ReadChoices(options),
        };
        var sync = ServiceSync.Of(session.Hosts, name, wish, Dialogues.Of(session));
        if (options.Has("list")) sync.List();
        else sync.Run();
        return 0;
    }

    /// <summary><c>host files read|change</c>.</summary>
    public static int Serve(PcsSession session, IReadOnlyList<string> args)
    {
        if (args is not ["read" or "change"]) throw new UsageFailure();
        var request = session.Context.In.ReadToEnd();
        using var hosts = new HostSession(session.Context, new HostOptions());

        // Ctrl-C reaches the children of a command too, and a change should end rather than be undone by the next process.
        using var held = args[0] == "change" ? hosts.HoldSignals() : null;
        return session.Print([new FileHost(hosts).Serve(request, mayChange: args[0] == "change")]);
    }

    /// <summary>Reads the options about files and data that <c>sync</c> and <c>protect</c> share.</summary>
    public static FileChoices ReadChoices(PcsOptions options)
    {
        List<string> Paths(string name) =>
            [.. options.Given.Where(option => option.Key == name).Select(option => option.Value.TrimEnd('/'))
                .Distinct(StringComparer.Ordinal)];
        return new FileChoices
        {
            Added = Paths("file"),
            PerNode = Paths("node-file"),
            Forgotten = Paths("forget"),
            AcceptsLocalData = options.Has("local-data"),
        };
    }

    private static ReloadChoice ReloadOf(PcsOptions options)
    {
        if (options.Has("restart")) return ReloadChoice.Restart;
        return options.Has("no-reload") ? ReloadChoice.Never : ReloadChoice.AsNeeded;
    }

    private static int CatchUp(PcsSession session, IReadOnlyList<string> args)
    {
        session.Options.CheckExclusive("catch-up", "preview");
        if (args.Count > 1 || (session.Options.Has("local") && args.Count == 0)) throw new UsageFailure();
        using var hosts = new HostSession(session.Context, s_catchUpOptions);
        if (session.Options.Has("local")) new CatchUp(hosts).Recover(args[0]);
        else new CatchUp(hosts).Run(args is [var name] ? name : null);
        return 0;
    }
}
