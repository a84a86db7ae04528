using Mainstay.Api;
using Mainstay.Operations.Changes;
using Mainstay.Operations.Hosts;
using Mainstay.Operations.Volumes;
using Mainstay.Operations.Volumes.Upkeep;
using Mainstay.Volumes.Core.Storage;

namespace Mainstay.Cli.Commands.Pcs.Volumes;

/// <summary>The commands for a volume that exists.</summary>
internal static class VolumeUpkeepCommands
{
    /// <summary><c>volume switchover NAME [NODE]</c>.</summary>
    public static int Switchover(PcsSession session, IReadOnlyList<string> args)
    {
        var (name, node) = ReadSwitchover(args);
        return VolumeStatusCommand.Follow(session, name, wait => new VolumeSwitchover(session.Context, name).Run(node, wait));
    }

    /// <summary>The preview of <see cref="Switchover"/>.</summary>
    public static StepRequest PlanSwitchover(PcsSession session, IReadOnlyList<string> args)
    {
        var (name, node) = ReadSwitchover(args);
        session.RequireLive();
        var (view, target) = new VolumeSwitchover(session.Context, name).Plan(node);
        session.Emit(Report.Info(
            "preview-switchover", $"The primary of {name:resource} is on {view.Primary ?? target:source}, and would be on {target:node}."));
        if (target != view.Primary && view.UsedBy.Count > 0)
        {
            session.Emit(Report.Info(
                "preview-volume-users", $"{Message.Join(ListStyle.And, view.UsedBy):resources} would stop, and start again there."));
        }

        return new UnpredictedStep();
    }

    /// <summary><c>volume resize NAME --size SIZE</c>.</summary>
    public static int Resize(PcsSession session, IReadOnlyList<string> args)
    {
        if (args is not [var name] || session.Options["size"] is not { } size) throw new UsageFailure();
        var isIncrease = size.StartsWith('+');
        if (VolumeSize.Parse(isIncrease ? size[1..] : size) is not (> 0 and <= VolumeSize.Most and var bytes))
        {
            throw CommandFailure.Of(
                "volume-growth-invalid", $"--size cannot use '{size:value}': give the new size, such as 20G, or the increase, such as +5G");
        }

        return VolumeStatusCommand.Follow(session, name, wait =>
        {
            using (var hosts = OwnHosts(session))
            {
                var hasGrown = new VolumeGrowth(hosts, name).Grow(bytes, isIncrease, Confirm(session));
                if (!hasGrown) return VolumeFacts.Read(session.Context, name).View();
            }

            return new VolumeGrowth(session.Hosts, name).Finish(wait);
        });
    }

    /// <summary><c>volume verify NAME [--repair]</c>.</summary>
    public static int Verify(PcsSession session, IReadOnlyList<string> args)
    {
        var (name, primary) = PrepareVerify(session, args);
        VolumeView? view = null;
        var comparison = new VolumeComparison(session.Context, name);
        VolumeStatusCommand.Follow(session, name, wait => view = comparison.Run(primary, session.Options.Has("repair"), wait));
        session.Emit(VolumeComparison.ResultOf(name, primary, view!.LastVerify!));
        return view.LastVerify!.HasDifferences ? 1 : 0;
    }

    /// <summary>The preview of <see cref="Verify"/>.</summary>
    public static StepRequest PlanVerify(PcsSession session, IReadOnlyList<string> args) => PreviewPlans.UntilQuestion((_, _) =>
    {
        var (name, _) = PrepareVerify(session, args);
        session.Emit(Report.Info("preview-volume-verify", $"Both nodes would read all of {name:resource}, and change nothing."));
        return 0;
    })(session, args);

    /// <summary><c>volume rebuild NAME NODE</c>.</summary>
    public static int Rebuild(PcsSession session, IReadOnlyList<string> args)
    {
        if (args is not [var name, var node]) throw new UsageFailure();
        var request = VolumeOptions.Read(session.Options, name);
        return VolumeStatusCommand.Follow(session, name, wait =>
        {
            using (var hosts = OwnHosts(session))
            {
                new VolumeRebuild(hosts, request, node) { Discards = session.Options.Has("discard") }.Order(Confirm(session));
            }

            return VolumeRebuild.Finish(node, wait);
        });
    }

    /// <summary><c>volume inspect NAME NODE [--end]</c>.</summary>
    public static int Inspect(PcsSession session, IReadOnlyList<string> args)
    {
        var inspection = ReadInspection(session, args);
        var ends = session.Options.Has("end");
        inspection.Run(ends);
        var command = $"mainstay volume inspect {args[0]} {args[1]} --end";
        session.Emit(ends
            ? Report.Info("volume-inspection-ended", $"The copy on {args[1]:node} is not mounted for an inspection any more.")
            : Report.Info(
                "volume-inspection-open",
                $"The files of the copy are in {inspection.Path:path} on {args[1]:node}, read-only and for root only.\n"
                + $"When you have saved what you need, run '{command:command}'."));
        return 0;
    }

    /// <summary>The preview of <see cref="Inspect"/>.</summary>
    public static StepRequest PlanInspect(PcsSession session, IReadOnlyList<string> args)
    {
        var inspection = ReadInspection(session, args);
        var ends = session.Options.Has("end");
        inspection.Plan(ends);
        session.Emit(ends
            ? Report.Info("preview-volume-inspect-end", $"{inspection.Path:path} would be unmounted on {args[1]:node}.")
            : Report.Info("preview-volume-inspect", $"The copy on {args[1]:node} would be mounted read-only on {inspection.Path:path}."));
        return new UnpredictedStep();
    }

    /// <summary><c>volume promote NAME NODE --accept-data-loss</c>.</summary>
    public static int Promote(PcsSession session, IReadOnlyList<string> args)
    {
        if (args is not [var name, var node]) throw new UsageFailure();
        if (!session.Options.Has("accept-data-loss"))
        {
            throw CommandFailure.Of(
                "volume-loss-not-accepted",
                "this command can lose writes, so it needs --accept-data-loss; 'mainstay volume switchover' loses none");
        }

        var promotion = new VolumePromotion(session.Hosts, name);
        return VolumeStatusCommand.Follow(session, name, wait => promotion.Run(node, Confirm(session), wait));
    }

    /// <summary><c>volume release NAME</c>.</summary>
    public static int Release(PcsSession session, IReadOnlyList<string> args)
    {
        if (args is not [var name]) throw new UsageFailure();
        session.RequireLive();
        new VolumeDeparture(session.Hosts, name, Confirm(session)).Release();
        return 0;
    }

    /// <summary><c>volume delete NAME</c>.</summary>
    public static int Delete(PcsSession session, IReadOnlyList<string> args)
    {
        if (args is not [var name]) throw new UsageFailure();
        if (session.Options["confirm"] is { } typed) RequireSame(name, typed);
        session.RequireLive();
        new VolumeDeparture(session.Hosts, name, warning => RequireName(session, name, warning)).Delete();
        return 0;
    }

    private static Action<Message> Confirm(PcsSession session) => warning => Confirmation.Require(session, warning);

    /// <summary>A resync can take hours, for which the hosts must not stay claimed.</summary>
    private static HostSession OwnHosts(PcsSession session) => new(session.Context, PcsHostOptions.Of(session.Options));

    private static (string Name, string? Node) ReadSwitchover(IReadOnlyList<string> args) =>
        args.Count is 1 or 2 ? (args[0], args.ElementAtOrDefault(1)) : throw new UsageFailure();

    private static VolumeInspection ReadInspection(PcsSession session, IReadOnlyList<string> args)
    {
        if (args is not [var name, var node]) throw new UsageFailure();
        session.RequireLive();
        return new VolumeInspection(session.Hosts, name, node);
    }

    private static (string Name, string Primary) PrepareVerify(PcsSession session, IReadOnlyList<string> args)
    {
        if (args is not [var name]) throw new UsageFailure();
        session.RequireLive();
        var primary = new VolumeComparison(session.Context, name).Plan();
        if (!session.Options.Has("repair")) return (name, primary);
        Confirmation.Require(session, Message.Of(
            "volume-confirm-repair",
            $"Where the copies of {name:resource} differ, the blocks of the primary {primary:node} replace the others, even if "
            + $"they are the damaged ones"));
        return (name, primary);
    }

    private static void RequireName(PcsSession session, string name, Message warning)
    {
        if (session.EndsAtQuestion) throw new QuestionReachedException(warning);
        if (session.Options.Has("confirm"))
        {
            session.Emit(new Report(ReportSeverity.Warning, warning));
            return;
        }

        if (!session.Context.Terminal.IsInteractive)
        {
            throw CommandFailure.Of("volume-delete-unconfirmed", $"{warning:warning}. To go on, add --confirm {name:resource}");
        }

        session.Context.Error.Write($"WARNING: {warning}\nType the name of the volume to proceed, anything else to cancel: ");
        RequireSame(name, InputFile.ReadLine(session.Context)?.Trim() ?? "");
    }

    private static void RequireSame(string name, string typed)
    {
        if (typed == name) return;
        throw CommandFailure.Of("volume-delete-mistyped", $"'{typed:value}' is not the name {name:resource}, so nothing is deleted");
    }
}
