using Mainstay.Operations.Changes;
using Mainstay.Operations.Hosts;
using Mainstay.Operations.Volumes;

namespace Mainstay.Cli.Commands.Pcs.Volumes;

/// <summary><c>volume create NAME</c>.</summary>
internal static class VolumeCreateCommand
{
    public static RequestHandler Handler => RequestHandler.Of<CreateVolumeStep>(
        Read, (session, step) => ShowPlan(session, new VolumeCreation(session.Hosts, step.Request), step.Request.Name), Run) with
    {
        NeedsLiveCib = true,
    };

    private static CreateVolumeStep Read(PcsSession session, IReadOnlyList<string> args) =>
        args is [var name] ? new(VolumeOptions.Read(session.Options, name)) : throw new UsageFailure();

    private static VolumePlan? ShowPlan(PcsSession session, VolumeCreation creation, string name)
    {
        var plan = creation.Plan();
        var lines = plan?.Lines() ?? [Message.Of("volume-plan-nothing", $"The volume {name:resource} exists already, and stays as it is.")];
        foreach (var line in lines) session.Emit(new Report(ReportSeverity.Info, line));
        return plan;
    }

    private static int Run(PcsSession session, CreateVolumeStep step)
    {
        var name = step.Request.Name;

        // The first sync can take hours, for which the hosts must not stay claimed.
        using (var hosts = new HostSession(session.Context, PcsHostOptions.Of(session.Options)))
        {
            var creation = new VolumeCreation(hosts, step.Request);
            var plan = ShowPlan(session, creation, name);
            if (session.Options.Has("dry-run")) return 0;
            if (plan is not null)
            {
                var nodes = Message.Join(ListStyle.And, plan.Storage.Select(choice => choice.Node));
                Confirmation.Require(session, Message.Of("volume-confirm-create", $"This formats that storage on {nodes:nodes}"));
                creation.Apply(plan);
            }
        }

        return VolumeStatusCommand.Follow(session, name, new VolumeCreation(session.Hosts, step.Request).Finish);
    }
}
