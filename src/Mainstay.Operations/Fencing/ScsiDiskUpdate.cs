using System.Globalization;
using System.Runtime.InteropServices;
using System.Xml.Linq;
using Mainstay.Cib;
using Mainstay.Operations.Local;

namespace Mainstay.Operations.Fencing;

/// <summary>
/// Changes the disks of a device that fences by SCSI reservations, without restarting a service. The cluster unfences
/// every node after such a change, and would restart the services around that. They are unmanaged for those seconds.
/// </summary>
/// <param name="context">The caller.</param>
/// <param name="device">The id of the fence device.</param>
public sealed class ScsiDiskUpdate(OperationContext context, string device)
{
    private const string DisksParameter = "devices";
    private const string HoldSuffix = "-scsi-update";

    private static readonly TimeSpan s_unfencingLimit = TimeSpan.FromMinutes(5);
    private static readonly TimeSpan s_lookPeriod = TimeSpan.FromSeconds(2);

    // The cluster manages its services again by itself if this process is killed. The time covers a rollback too.
    private static readonly TimeSpan s_holdLimit = 3 * s_unfencingLimit;

    // An interrupted update still has to roll back.
    private readonly OperationContext _context = context.WithoutCancellation();

    /// <summary>Whether an agent fences by SCSI reservations.</summary>
    public static bool IsSupported(string? agent) => agent is "fence_scsi" or "fence_mpath";

    /// <summary>Whether an update has left its hold on the services. Its disks may then be configured, but not yet registered.</summary>
    public static bool IsUnfinished(XDocument cib, DateTimeOffset now) =>
        HoldingSets(cib).Descendants("date_expression").Any(date => string.CompareOrdinal(date.Value("end"), Format(now)) > 0);

    /// <summary>Returns the disks that the device has in a configuration.</summary>
    /// <exception cref="CommandFailure">The device is of another kind, or does not list its disks.</exception>
    public string[] ReadDisks(XDocument cib) =>
        (Find(cib).Effective().Parameter(DisksParameter) ?? throw CommandFailure.Of(
            "scsi-update-no-disks", $"'{device:device}' does not list its disks: set the parameter 'devices' with 'stonith update'"))
        .Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);

    /// <summary>Gives the device these disks in a configuration.</summary>
    public void SetDisks(XDocument cib, IEnumerable<string> disks) => NvSetEditor.Set(
        Find(cib), "instance_attributes", [KeyValuePair.Create(DisksParameter, string.Join(',', disks))], new IdPool(cib));

    /// <summary>Changes the running cluster, and waits until every node is registered with the disks.</summary>
    /// <exception cref="CommandFailure">Nothing was changed, or the change was rolled back.</exception>
    public void Run(IReadOnlyList<string> before, IReadOnlyList<string> after)
    {
        if (FindObstacle() is { } obstacle)
        {
            throw CommandFailure.Of("scsi-update-busy", $"the disks were not changed, because {obstacle:reason}");
        }

        var cib = CibSource.Of(_context).Read();
        var isRepeated = IsUnfinished(cib, _context.Now) && before.SequenceEqual(after, StringComparer.Ordinal);
        var resource = Find(cib);
        var own = SharedSettings.Named(resource, "instance_attributes", DisksParameter).Take(1).Where(list => list.IsWrittenIn(resource));
        if (SharedSettings.WarnOfUsers(own.SelectMany(list => new[] { list.Entry, list.Set })) is { } warning) context.Emit(warning);

        // The update goes on when the terminal is lost. Other signals roll it back.
        using var hangUp = PosixSignalRegistration.Create(PosixSignal.SIGHUP, signal => signal.Cancel = true);
        var problem = SwitchTo(after, isRollback: false);
        if (problem is not null && isRepeated)
        {
            throw CommandFailure.Of(
                "scsi-update-unfinished",
                $"the earlier update is still not complete ({problem:reason}). The services stay unmanaged for at most "
                + $"{s_holdLimit.TotalMinutes:minutes} min: repeat this command, or name the old disks with 'set'");
        }

        var rollbackProblem = problem is null ? null : SwitchTo(before, isRollback: true);
        if (rollbackProblem is not null)
        {
            throw CommandFailure.Of(
                "scsi-update-stuck",
                $"the nodes could not be unfenced with the new disks ({problem:reason}), nor with the old ones "
                + $"({rollbackProblem:cause}). The old disks are configured. The services stay unmanaged for at most "
                + $"{s_holdLimit.TotalMinutes:minutes} min: repair the storage, and repeat this command");
        }

        Edit(Release);
        if (problem is not null)
        {
            throw CommandFailure.Of("scsi-update-rolled-back", $"the change was rolled back, because {problem:reason}");
        }
    }

    private static string Format(DateTimeOffset time) => time.UtcDateTime.ToString("u", CultureInfo.InvariantCulture);

    private static void Release(XDocument cib) => HoldingSets(cib).Remove();

    private static IEnumerable<XElement> HoldingSets(XDocument cib) => CibTree.Section(cib, "resources").Descendants("meta_attributes")
        .Where(set => set.Value("id")?.EndsWith(HoldSuffix, StringComparison.Ordinal) == true);

    private static XElement HoldingSet(string resource, string end)
    {
        var id = resource + HoldSuffix;
        var date = Element("date_expression", $"{id}-end", new("operation", "lt"), new("end", end));
        var rule = Element("rule", $"{id}-rule", new XAttribute("score", "0"));
        rule.Add(date);
        var set = Element("meta_attributes", id, new XAttribute("score", "INFINITY"));
        set.Add(rule, Element("nvpair", $"{id}-managed", new("name", "is-managed"), new("value", "false")));
        return set;
    }

    private static XElement Element(string name, string id, params XAttribute[] attributes) =>
        new(name, new XAttribute("id", id), attributes);

    private static Message Describe(Client.FencingEvent failure) => Message.Of(
        "scsi-update-unfencing-failed", $"{failure.Target:node} could not be unfenced: {failure.ExitReason ?? "":reason}");

    private static Message Busy() => Message.Of("routine-unsettled", "the cluster still has actions to run");

    private XElement Find(XDocument cib)
    {
        var found = CibTree.FindResource(cib, device);
        if (found is not null && CibTree.IsFenceDevice(found) && IsSupported(found.Effective().Type)) return found;
        throw CommandFailure.Of(
            "scsi-update-wrong-device",
            $"'{device:device}' is not a fence device of the type fence_scsi or fence_mpath: see 'stonith config'");
    }

    /// <summary>Returns why the nodes were not unfenced with these disks, or null.</summary>
    private Message? SwitchTo(IReadOnlyList<string> disks, bool isRollback)
    {
        var waiter = isRollback ? _context.Waiter : context.Waiter;
        var earlierFailures = UnfencingFailures().ConvertAll(entry => entry.Id);
        Edit(cib =>
        {
            SetDisks(cib, disks);
            Hold(cib);
        });
        ProbeDevice();

        var began = _context.Clock.GetTimestamp();
        while (!waiter.Cancellation.IsCancellationRequested)
        {
            var isSettled = ClusterSettling.TryWait(_context, s_lookPeriod);
            var obstacle = isSettled ? FindPlannedActions() : Busy();
            if (obstacle is null) return null;

            // During a rollback, attempts with the other disks can still fail, so only the time limit ends the wait.
            var failure = UnfencingFailures().ExceptBy(earlierFailures, entry => entry.Id, StringComparer.Ordinal)
                .Select(Describe)
                .FirstOrDefault();
            if (failure is not null && !isRollback) return failure;
            if (_context.Clock.GetElapsedTime(began) >= s_unfencingLimit) return failure ?? obstacle;
            if (!isSettled) continue;
            ProbeDevice();
            waiter.Pause(s_lookPeriod);
        }

        return Message.Of("command-interrupted", "interrupted");
    }

    /// <summary>While the services are unmanaged, only this makes the cluster unfence a node that runs nothing.</summary>
    private void ProbeDevice()
    {
        var refresh = new Client.CleanupRequest { Resource = device };
        LocalManager.Ask(_context, (client, token) => client.RefreshAsync(refresh, token));
    }

    private Message? FindObstacle()
    {
        var cib = CibSource.Of(_context).Read();
        if (!string.Equals(Find(cib).Effective().Meta("provides"), "unfencing", StringComparison.OrdinalIgnoreCase))
        {
            return Message.Of("scsi-update-no-unfencing", "the device lacks the meta attribute provides=unfencing");
        }

        var cluster = ClusterSnapshot.Read(cib, _context.Now.ToUnixTimeSeconds());
        if (cluster.State.Options.MaintenanceMode)
        {
            return Message.Of("scsi-update-maintenance", "the cluster does not unfence nodes in maintenance mode");
        }

        return ClusterSettling.TryWait(_context, TimeSpan.FromMinutes(1)) ? null : Busy();
    }

    /// <summary>The evidence that the update is complete: the cluster would unfence no node, with its services managed again.</summary>
    private Message? FindPlannedActions()
    {
        var cib = CibSource.Of(_context).Read();
        Release(cib);
        var document = PlanningInput.PrepareOrThrow(CibDocument.FromRoot(cib.Root!));
        var options = PlanningInput.ManagerOptions(_context.Now.ToUnixTimeSeconds());
        var actions = Scheduler.Planner.Plan(document, options).Graph.Synapses.SelectMany(synapse => synapse.Actions);
        return actions.FirstOrDefault(action => action.Task == "stonith") is { } fencing
            ? Message.Of("scsi-update-unfencing-due", $"{fencing.NodeName:node} is not unfenced yet")
            : null;
    }

    private List<Client.FencingEvent> UnfencingFailures() =>
    [
        .. LocalManager.Ask(_context, static (client, token) => client.GetFencingHistoryAsync(token))
            .Where(entry => entry is { Action: "on", State: "failed" }),
    ];

    private void Hold(XDocument cib)
    {
        Release(cib);
        var end = Format(_context.Now + s_holdLimit);
        var services = CibTree.Section(cib, "resources").Descendants()
            .Where(resource => resource.Name.LocalName is "primitive" or "bundle" && !CibTree.IsFenceDevice(resource));
        foreach (var service in services.ToList()) service.AddFirst(HoldingSet(service.Value("id")!, end));
    }

    private void Edit(Action<XDocument> edit) => CibSource.Of(_context).Edit(edit);
}
