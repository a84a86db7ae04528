using Mainstay.Api;
using Mainstay.Operations.Health;
using Mainstay.Operations.Hosts;
using Mainstay.Operations.Local;
using Mainstay.Operations.Resources;
using Mainstay.Operations.Volumes;
using Mainstay.Scheduler;
using Mainstay.Volumes.Core.Hosting;

namespace Mainstay.Operations.Protection;

/// <summary>
/// Carries out a <see cref="DataPlan"/>. The command only copies and edits the group. The cluster stops the service, and the start of
/// a folder's member moves it in, so a killed command leaves nothing stopped.
/// </summary>
/// <param name="session">The caller.</param>
/// <param name="plan">The steps.</param>
/// <param name="wish">The complete wish.</param>
/// <param name="progress">Shows the work that takes long.</param>
internal sealed class DataMove(HostSession session, DataPlan plan, ProtectionWish wish, IDataProgress? progress)
{
    /// <summary>The least time for the start of a folder.</summary>
    public const long LeastStartSeconds = 600;

    private const int PassesMax = 5;
    private const double ShortPassSeconds = 2;

    // A pass that takes more than this part of the one before shows that the service writes as fast as they copy.
    private const double UsefulGain = 0.7;

    private const long StartSecondsPerPassSecond = 20;

    // A name costs about as much time as this much content.
    private const long BytesPerName = 16 << 10;

    private readonly OperationContext _context = session.Context;
    private readonly MovedFolders _folders = new(session, plan.Volume);
    private readonly RepeatableSteps _steps = new(session, Message.Of(
        "protect-data-unfinished", $"the data of {plan.Group:group} has not finished moving: run the command again"));

    private double _passSeconds = double.PositiveInfinity;

    private ProtectionWish Noted => wish with { From = plan.Home };

    private VolumeWait Wait => new(_context, plan.Volume, view => progress?.Show(view));

    private long StartSeconds => LeastStartSeconds + (plan.Moving.Count == 0 ? 0 : (long)(StartSecondsPerPassSecond * _passSeconds));

    public static CommandFailure Overtaken() =>
        CommandFailure.Of("protect-overtaken", "the service has started or stopped since the plan: run the command again");

    public static CommandFailure PrimaryElsewhere(string volume, string home) => CommandFailure.Of(
        "protect-volume-elsewhere",
        $"the volume {volume:volume} is not mounted on {home:node}, which has the service: "
        + $"run 'mainstay volume switchover {volume:_} {home:_}' first");

    /// <summary>Creates the volume, and copies the folders. The service is not touched.</summary>
    /// <param name="isProtected">Whether the cluster has the service, and so could move it.</param>
    public void Prepare(bool isProtected)
    {
        session.Peers.Claim([plan.Home, plan.Other]);
        if (plan.Creation is var (creation, planned, _))
        {
            _steps.Take(Message.Of("protect-step-volume", $"Creating the volume {plan.Volume:volume}"), () => creation.Apply(planned));
        }

        if (plan.Moving.Count == 0)
        {
            Wait.Until([plan.Home], (_, view) => view.Primary is not null);
            return;
        }

        var paths = Message.Join(ListStyle.And, plan.Moving.Select(folder => folder.Path));
        _steps.Take(Message.Of("protect-step-copy", $"Copying {paths:paths}"), () =>
        {
            if (isProtected) Hold();
            Wait.Until([plan.Home], (_, view) => view.Primary is not null);
            RequirePrimary();
            CopyUntilShort();
        });
        _steps.Take(Message.Of("protect-step-mirror", $"Waiting for the copy on {plan.Other:node}"), () =>
        {
            Wait.Until((_, view) => view.Copies.All(VolumeWait.IsReady));
            progress?.End();
        });
    }

    /// <summary>
    /// Adds to the edit that gives the units to the cluster. A service that is stopped gets all folders at once, and none starts without
    /// those that have moved.
    /// </summary>
    public ServiceGroup Join(ServiceGroup group)
    {
        // Until the cluster has probed the units, nothing else keeps the volume beneath them.
        if (plan.Moving.Count > 0 || plan.IsRunning) group.AwaitData(plan.Home, Noted);
        var folders = plan.IsRunning ? plan.Moved : plan.Folders;
        return folders.Count > 0 || plan.Moving.Count == 0 ? Tie(group, folders) : group;
    }

    /// <summary>Lets the cluster move the folders in. Returns false if that waits for the start of a service that is stopped.</summary>
    public bool Finish()
    {
        var present = new ServiceVolume(CibSource.Of(_context).Read(), plan.Group);
        var isComplete = present.IsTied && present.Folders.Count == plan.Folders.Count;
        if (!isComplete) AddFolders();
        var hasMoved = true;
        _steps.Take(Message.Of("protect-step-data-check", $"Handing the data to {plan.Volume:volume}"), () =>
        {
            hasMoved = RequireMoved();
            if (hasMoved) Release();
        });
        return hasMoved;
    }

    private void Edit(Func<ServiceGroup, ServiceGroup> edit) =>
        CibSource.Of(_context).Rewrite(cib => edit(new ServiceGroup(_context, cib, plan.Group)).Cib);

    private void Settle() => ClusterSettling.Wait(_context, ClusterSettling.DefaultTimeout);

    private List<ClusterResource> ReadMembers() =>
        [.. ResourceStatus.Find(ClusterFacts.ReadLive(_context, isBrief: true).State, plan.Group).SelectMany(ResourceStatus.Primitives)];

    private ServiceGroup Tie(ServiceGroup group, IEnumerable<string> folders)
    {
        var volume = ConfiguredVolume.AllIn(CibTree.FindSection(group.Cib, "resources")).Find(found => found.Name == plan.Volume);
        return group.AddFolders(plan.Volume, folders, plan.Home, StartSeconds).Tie(volume ?? throw ConfiguredVolume.NotFound(plan.Volume));
    }

    private void Hold()
    {
        if (ReadMembers().SelectMany(member => member.ActiveNodes).Any(node => node.Name != plan.Home))
        {
            throw Overtaken();
        }

        Edit(group => group.AwaitData(plan.Home, Noted));

        // Only a new start of a member tries the move again.
        _folders.Withdraw(plan.Group);
    }

    private void RequirePrimary()
    {
        if (VolumeFacts.Read(_context, plan.Volume).Primary?.Name != plan.Home) throw PrimaryElsewhere(plan.Volume, plan.Home);
    }

    private void CopyUntilShort()
    {
        for (var pass = 0; pass < PassesMax; pass++)
        {
            var before = _passSeconds;
            _passSeconds = plan.Moving.Sum(folder => Copy(folder.Path));
            if (_passSeconds <= ShortPassSeconds || _passSeconds > before * UsefulGain) break;
        }

        progress?.End();
    }

    private double Copy(string folder)
    {
        var copy = _folders.Copy(plan.Home, folder, state =>
        {
            var work = state.Bytes + (state.Files * BytesPerName);
            var done = state.BytesDone + (state.FilesDone * BytesPerName);
            progress?.Show(folder, (int)(100 * done / Math.Max(work, 1)));
            return true;
        });
        if (copy is not { Failure: { } failure, HasMovedIn: false }) return copy.Seconds;
        progress?.End();
        throw CommandFailure.Of(
            "protect-copy-failed",
            $"{folder:path} could not be copied on {plan.Home:node}, and the original still counts: {failure:reason}");
    }

    private void AddFolders()
    {
        if (plan.Moving.Count > 0) _steps.Take(Message.Of("protect-step-changes", "Copying the changes"), CopyUntilShort);
        var title = plan.StopsService
            ? Message.Of("protect-step-stop", $"Stopping {plan.Group:group} for the last changes")
            : Message.Of("protect-step-tie", $"Giving {plan.Volume:volume} to the service");
        _steps.Take(title, () =>
        {
            RequirePrimary();
            var begin = _context.Clock.GetTimestamp();
            Edit(group => Tie(group, plan.Folders));
            Settle();
            var pause = IncidentStory.Duration((long)_context.Clock.GetElapsedTime(begin).TotalMilliseconds);
            if (!plan.StopsService || !ReadMembers().TrueForAll(ResourceStatus.IsActive)) return;
            session.Emit(Report.Info("protect-pause", $"The service runs again. Its stop took at most {pause:time}."));
        });
    }

    private List<string> Unmoved() => [.. plan.Folders.Except(_folders.Among(plan.Folders), StringComparer.Ordinal)];

    private bool RequireMoved()
    {
        Settle();
        var unmoved = Unmoved();
        var state = ClusterFacts.ReadLive(_context, isBrief: true).State;
        var members = new ServiceVolume(CibSource.Of(_context).Read(), plan.Group).Folders;
        var failed = state.FailedOperations.Where(failure => members.Exists(member => member.Id == failure.ResourceId)).ToList();
        var hasTried = failed.Count > 0 || members.SelectMany(member => ResourceStatus.Find(state, member.Id)).Any(ResourceStatus.IsActive);
        if (unmoved.Count > 0 && !plan.IsRunning && !hasTried) return false;

        // The service comes first, and the reasons may need a host that does not answer.
        if (unmoved.Count > 0) _folders.Withdraw(plan.Group);
        foreach (var id in failed.Select(failure => failure.ResourceId).Distinct(StringComparer.Ordinal))
        {
            ResourceCleanup.RunExactly(_context, new CleanupScope { Resource = id });
        }

        if (unmoved.Count == 0 && failed.Count == 0) return true;
        Settle();
        unmoved = Unmoved();
        if (unmoved.Count == 0) return true;
        throw new CommandFailure([.. unmoved.Select(NotMoved)]);

        Report NotMoved(string folder)
        {
            var id = members.Find(member => member.Directory == folder)?.Id;
            var failure = failed.Find(operation => operation.ResourceId == id);
            var reason = Peers.Try(plan.Home, _ => _folders.StateOf(plan.Home, folder)).Value?.MoveFailure
                ?? (failure?.ExitReason is { Length: > 0 } text ? Message.Verbatim(text) : null)
                ?? Message.Of("protect-move-untried", "the cluster has not completed its start");
            return Report.Error(
                "protect-move-failed",
                $"{folder:path} has not moved in ({reason:reason}), so the service stays on {plan.Home:node} with the original");
        }
    }

    private void Release()
    {
        if (new ServiceVolume(CibSource.Of(_context).Read(), plan.Group).AwaitedOn is null) return;
        foreach (var folder in plan.Folders)
        {
            var here = _folders.StateOf(plan.Home, folder).RetiredAs;
            var there = new VolumeHosts(session).Ask(plan.Other, new RetireFolder(plan.Volume, folder)).RetiredAs;
            foreach (var (node, original) in new[] { (plan.Home, here), (plan.Other, there) }.Where(kept => kept.Item2 is not null))
            {
                session.Emit(Report.Info(
                    "protect-original", $"{node:node} keeps the old files in {original:path}. Delete them when you no longer need them."));
            }
        }

        Edit(group => group.EndAwaitingData());
    }
}
