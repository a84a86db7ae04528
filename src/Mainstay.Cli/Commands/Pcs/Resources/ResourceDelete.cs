using System.Xml.Linq;
using Mainstay.Cli.Commands.Pcs.Stonith;
using Mainstay.Cli.Commands.Pcs.Volumes;
using Mainstay.Operations.Changes;
using Mainstay.Operations.Resources;

namespace Mainstay.Cli.Commands.Pcs.Resources;

/// <summary><c>resource delete</c> and <c>stonith delete</c>.</summary>
internal static class ResourceDelete
{
    /// <summary><c>resource delete ID...</c>.</summary>
    public static int Run(PcsSession session, IReadOnlyList<string> args) => Delete(session, args, isFence: false);

    /// <summary><c>stonith delete ID...</c>.</summary>
    public static int RunFence(PcsSession session, IReadOnlyList<string> args) => Delete(session, args, isFence: true);

    private static int Delete(PcsSession session, IReadOnlyList<string> args, bool isFence)
    {
        if (args.Count == 0)
        {
            throw new UsageFailure();
        }

        var resources = Find(session, args);
        foreach (var resource in resources)
        {
            if (CibTree.IsFenceDevice(resource) != isFence)
            {
                throw isFence
                    ? CommandFailure.Of(
                        "use-resource-delete", $"'{resource.Id():id}' is not a stonith resource: use 'resource delete'")
                    : CommandFailure.Of(
                        "use-stonith-delete", $"'{resource.Id():id}' is a stonith resource: use 'stonith delete'");
            }

            if (resource.Effective().IsRemoteConnection && !session.Options.Force)
            {
                var error = Report.Error(
                    "use-delete-remote",
                    $"'{resource.Id():id}' is a remote node: use 'cluster node delete-remote {resource.Id():_}' to stop it cleanly");
                throw new CommandFailure(error with { CanForce = true, OverrideHint = ", or --force" });
            }
        }

        if (isFence || session.Store.KnowsNodes) FencingGuard.CheckRemoval(session, resources);
        VolumeGuard.CheckRemoval(session, resources);
        if (!session.IsLive) WarnOfMissingStop(session);
        else if (!isFence) WarnOfUnmanaged(session, resources);
        StopAndRemove(session, args);
        return 0;
    }

    private static void StopAndRemove(PcsSession session, IReadOnlyList<string> ids)
    {
        var skipsStop = !session.IsLive || session.Options.Force || session.Options.Has("no-stop") || session.Options.Has("dry-run");
        var hasDisabled = false;
        var removal = new RemovalSequence
        {
            Prepare = () =>
            {
                if (hasDisabled) session.Discard();
                return skipsStop ? [] : ids;
            },
            Disable = running =>
            {
                Disable(session, running);
                hasDisabled = true;
                session.WaitIfAsked();
            },
            Wait = () => ClusterWait.UntilIdle(session, null),
            Store = () =>
            {
                DependantRemoval.Remove(session, Find(session, ids));
                session.Write();
            },

            // If the first write is overtaken, the whole command begins again, with its checks.
            MayRepeat = () => hasDisabled,
        };
        try
        {
            removal.Run();
        }
        catch (CommandFailure failure) when (!skipsStop && session.MayHaveWritten(failure))
        {
            var remainder = hasDisabled ? StopBeforeRemoval.DescribeDisabled(ids) : StopBeforeRemoval.DescribeDoubt(ids);
            throw new CommandFailure([.. failure.Reports, new Report(ReportSeverity.Error, remainder)], failure.ExitCode);
        }

        if (!session.Options.Has("dry-run")) session.WaitIfAsked();
    }

    private static List<XElement> Find(PcsSession session, IReadOnlyList<string> ids)
    {
        var known = CibTree.Resources(session.Cib).Select(resource => resource.Id());
        var missing = ids.Except(known, StringComparer.Ordinal)
            .Select(id => Report.Error(
                "resource-not-found",
                $"Unable to find resource '{id:id}': it does not exist{Suggestion.For(id, known):hint}",
                ReportCategory.NotFound))
            .ToList();
        return missing.Count > 0 ? throw new CommandFailure(missing) : [.. ids.Distinct(StringComparer.Ordinal).Select(session.Resource)];
    }

    private static void WarnOfMissingStop(PcsSession session)
    {
        // The API always works on a draft, and its callers need not know.
        if (session.Context.ReportSink is not null) return;
        session.Emit(Report.Warning(
            "deleted-without-stop",
            "Resources are not going to be stopped before deletion because the command does not run on a live cluster"));
    }

    private static void WarnOfUnmanaged(PcsSession session, List<XElement> resources)
    {
        var properties = CibTree.FindSection(session.Cib, "crm_config")?.Descendants("nvpair") ?? [];
        var isInMaintenance = properties.Any(pair => Has(pair, "maintenance-mode", true));
        foreach (var resource in resources.Where(resource => isInMaintenance || resource.Descendants("nvpair").Any(Unmanages)))
        {
            session.Emit(Report.Warning(
                "deleted-while-unmanaged",
                $"'{resource.Id():id}' is not managed, but the cluster stops a deleted service as soon as it is out of maintenance mode. "
                + $"To keep it running, delete it in that mode, and run 'mainstay resource refresh' before you end the mode"));
        }

        static bool Unmanages(XElement pair) => Has(pair, "is-managed", false) || Has(pair, "maintenance", true);

        static bool Has(XElement pair, string name, bool value) =>
            pair.Text("name") == name && Mainstay.Cib.CibBoolean.Parse(pair.Text("value")) == value;
    }

    private static void Disable(PcsSession session, IReadOnlyList<string> ids)
    {
        session.Emit(Report.Info(
            "stopping-before-delete",
            $"Stopping resource{(ids.Count > 1 ? "s" : ""):_} {OptionNames.Quoted(ids):resources} before "
            + $"deleting"));
        foreach (var resource in Find(session, ids))
        {
            ResourceEdits.SetMeta(session, resource, [new("target-role", "Stopped")]);
        }

        session.Write();
    }
}
