using Mainstay.Api;
using Mainstay.Cli.Text.Status;
using Mainstay.Databases.Core.Hosting;
using Mainstay.Operations.Changes;
using Mainstay.Operations.Databases;
using Mainstay.Operations.Hosts;

namespace Mainstay.Cli.Commands.Pcs.Databases;

/// <summary><c>database ...</c>.</summary>
internal static class DatabaseCommands
{
    /// <summary><c>database create NAME</c>.</summary>
    public static RequestHandler Create => RequestHandler.Of<CreateDatabaseStep>(
        ReadCreation, (session, step) => ShowPlan(session, new DatabaseCreation(session.Hosts, step.Request)), RunCreation) with
    {
        NeedsLiveCib = true,
    };

    /// <summary><c>database switchover NAME [NODE]</c>.</summary>
    public static RequestHandler Switchover => RequestHandler.Of<SwitchDatabaseStep>(
        ReadSwitchover, (session, step) => new DatabaseSwitchover(session.Context, step.Database).Plan(step.Node), RunSwitchover);

    /// <summary>The preview of <see cref="Switchover"/>.</summary>
    public static StepRequest PlanSwitchover(PcsSession session, IReadOnlyList<string> args)
    {
        session.RequireLive();
        var step = ReadSwitchover(session, args);
        var (view, target) = new DatabaseSwitchover(session.Context, step.Database).Plan(step.Node);
        session.Emit(Report.Info(
            "preview-switchover", $"The primary of {step.Database:resource} is on {view.Primary:source}, and would be on {target:node}."));
        return new UnpredictedStep();
    }

    /// <summary><c>database status [NAME]</c>.</summary>
    public static int Status(PcsSession session, IReadOnlyList<string> args)
    {
        if (args.Count > 1) throw new UsageFailure();
        session.RequireLive();
        var wantsJson = session.WantsJson;
        var databases = args is [var name] ? [DatabaseFacts.Read(session.Context, name)] : DatabaseFacts.ReadAll(session.Context);
        IReadOnlyList<DatabaseView> views = databases.ConvertAll(facts => facts.View());
        if (wantsJson) return session.Print([ContractJson.Write(views)]);
        return session.Print(
            views.SelectMany(DatabaseText.Lines).DefaultIfEmpty("There is no database. 'mainstay database create' makes one."));
    }

    /// <summary><c>database reload NAME</c>.</summary>
    public static int Reload(PcsSession session, IReadOnlyList<string> args)
    {
        if (args is not [var name]) throw new UsageFailure();
        return Follow(session, name, _ => new DatabaseReload(session.Context, name).Run());
    }

    /// <summary>The preview of <see cref="Reload"/>.</summary>
    public static StepRequest PlanReload(PcsSession session, IReadOnlyList<string> args)
    {
        if (args is not [var name]) throw new UsageFailure();
        session.RequireLive();
        var database = DatabaseFacts.Read(session.Context, name).Database;
        session.Emit(Report.Info(
            "preview-database-reload", $"The servers of {database.Name:resource} would read their files again, and keep their sessions."));
        return new UnpredictedStep();
    }

    /// <summary><c>database restart NAME [NODE]</c>.</summary>
    public static int Restart(PcsSession session, IReadOnlyList<string> args)
    {
        if (args is not [var name, ..] || args.Count > 2) throw new UsageFailure();
        var node = args.ElementAtOrDefault(1);
        return Follow(session, name, wait =>
        {
            var restart = new DatabaseRestart(session.Context, name, wait) { IsForced = session.Options.Has("force") };
            var primary = restart.Plan().Primary;
            if ((node ?? primary) == primary) new DatabaseSwitchover(session.Context, name).WarnOfSlots();
            Confirmation.Require(session, (node ?? primary) == primary
                ? Message.Of("database-confirm-restart", $"This ends the sessions of all clients of {name:resource}, and moves its primary")
                : Message.Of("database-confirm-standby", $"This restarts the standby of {name:resource} on {node:node}"));
            return restart.Run(node);
        });
    }

    /// <summary><c>database rotate-password NAME</c>.</summary>
    public static int RotatePassword(PcsSession session, IReadOnlyList<string> args)
    {
        if (args is not [var name]) throw new UsageFailure();
        var password = new DatabasePassword(session.Hosts, name);
        return Follow(session, name, wait => password.Rotate(warning => Confirmation.Require(session, warning), wait));
    }

    /// <summary><c>database rebuild NAME NODE</c>.</summary>
    public static int Rebuild(PcsSession session, IReadOnlyList<string> args)
    {
        if (args is not [var name, var node]) throw new UsageFailure();
        return Follow(session, name, wait => Repair(session, name).Rebuild(node, session.Options.Has("discard"), wait));
    }

    /// <summary><c>database promote NAME NODE --accept-data-loss</c>.</summary>
    public static int Promote(PcsSession session, IReadOnlyList<string> args)
    {
        if (args is not [var name, var node]) throw new UsageFailure();
        if (session.Options.Has("accept-data-loss")) return Follow(session, name, wait => Repair(session, name).Promote(node, wait));
        throw CommandFailure.Of(
            "database-loss-not-accepted",
            "this command can lose commits, so it needs --accept-data-loss; 'mainstay database switchover' loses none");
    }

    /// <summary><c>database release NAME</c>.</summary>
    public static int Release(PcsSession session, IReadOnlyList<string> args)
    {
        if (args is not [var name]) throw new UsageFailure();
        session.RequireLive();
        var release = new DatabaseRelease(session.Hosts, name) { IsForced = session.Options.Has("force") };
        var node = release.Run(warning => Confirmation.Require(session, warning));
        session.Emit(Report.Info(
            "database-released", $"{name:resource} is a plain server on {node:node} again. The other nodes keep their stopped copies."));
        return 0;
    }

    private static DatabaseRepair Repair(PcsSession session, string name) =>
        new(session.Hosts, name, warning => Confirmation.Require(session, warning));

    private static int Follow(PcsSession session, string name, Func<DatabaseWait, DatabaseView> work)
    {
        session.RequireLive();
        DatabaseView view;
        using (var progress = new CopyProgress(session.Context))
        {
            view = work(new DatabaseWait(session.Context, name, progress.Show));
        }

        return session.Print(DatabaseText.Lines(view));
    }

    private static SwitchDatabaseStep ReadSwitchover(PcsSession session, IReadOnlyList<string> args) => args switch
    {
        [var name] => new(name, session.Options["to"]),
        [var name, var node] when !session.Options.Has("to") => new(name, node),
        _ => throw new UsageFailure(),
    };

    private static int RunSwitchover(PcsSession session, SwitchDatabaseStep step) => Follow(session, step.Database, wait =>
    {
        var switchover = new DatabaseSwitchover(session.Context, step.Database) { IsForced = session.Options.Has("force") };
        switchover.WarnOfSlots();
        return switchover.Run(step.Node, wait);
    });

    private static CreateDatabaseStep ReadCreation(PcsSession session, IReadOnlyList<string> args)
    {
        var options = session.Options;
        if (args is not [var name] || options["from"] is not { } source || options["address"] is not { } address) throw new UsageFailure();
        var parameters = new DatabaseParameters(parameter => options[parameter.Replace('_', '-')]);
        var policy = parameters.ReadPolicy() with { RebuildsAutomatically = !options.Has("no-auto-rebuild") };
        var request = new DatabaseRequest(name, source, address, policy)
        {
            ReadAddress = options["read-address"],
            Nodes = ListOf("nodes"),
            Replaced = ListOf("replace"),
            DataFolder = parameters.Path("data"),
            SpareFolder = parameters.Path("spare"),
            LoginFile = parameters.Path("login-file"),
            AcceptsUnsafeTables = options.Has("accept-unsafe-tables"),
        };
        return parameters.Problems is [var problem, ..]
            ? throw new CommandFailure(new Report(ReportSeverity.Error, problem))
            : new(request);

        string[] ListOf(string option) => options[option]?.Split([',', ' '], StringSplitOptions.RemoveEmptyEntries) ?? [];
    }

    private static DatabasePlan? ShowPlan(PcsSession session, DatabaseCreation creation)
    {
        var plan = creation.Plan();
        foreach (var line in plan?.Lines() ?? []) session.Emit(new Report(ReportSeverity.Info, line));
        return plan;
    }

    private static int RunCreation(PcsSession session, CreateDatabaseStep step)
    {
        // The copies can take hours, for which the hosts must not stay claimed.
        using (var hosts = new HostSession(session.Context, PcsHostOptions.Of(session.Options)))
        {
            var creation = new DatabaseCreation(hosts, step.Request);
            var plan = ShowPlan(session, creation);
            if (session.Options.Has("dry-run")) return 0;
            if (plan is not null)
            {
                Confirmation.Require(session, Message.Of(
                    "database-confirm-create", $"This restarts the server on {step.Request.Source:node}"));
            }

            creation.Adopt(plan);
        }

        var resumed = new DatabaseCreation(session.Hosts, step.Request);
        return Follow(session, step.Request.Name, resumed.Finish);
    }
}
