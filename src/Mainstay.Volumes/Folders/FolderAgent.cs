using System.Diagnostics;
using Mainstay.Agents;
using Mainstay.Volumes.Mounts;
using static Mainstay.Keeping.AgentVariables;

namespace Mainstay.Volumes.Folders;

/// <summary>
/// The actions of <c>ocf:mainstay:VolumeFolder</c>. The first start on the node with the original moves the data in. Until the mark is on
/// the volume the original counts, and afterwards each step can be repeated, so a start may be killed anywhere.
/// </summary>
/// <param name="folder">The folder.</param>
/// <param name="timeout">The time for the action.</param>
internal sealed class FolderAgent(LocalFolder folder, TimeSpan timeout)
{
    private const string Metadata = """
        <?xml version="1.0"?>
        <resource-agent name="VolumeFolder" version="1.0">
          <version>1.1</version>
          <longdesc lang="en">Shows a folder of a replicated volume at the place where a service expects its data. The first start moves
        the data in, and renames the original. Create this resource with 'mainstay protect --data'.</longdesc>
          <shortdesc lang="en">Folder on a replicated volume</shortdesc>
          <parameters>
            <parameter name="volume" required="1">
              <longdesc lang="en">The name of the volume. It must be promoted on the same node first.</longdesc>
              <shortdesc lang="en">The volume</shortdesc>
              <content type="string" />
            </parameter>
            <parameter name="directory" required="1" unique-group="directory">
              <longdesc lang="en">The absolute path at which the service expects its data.</longdesc>
              <shortdesc lang="en">The folder</shortdesc>
              <content type="string" />
            </parameter>
            <parameter name="from" reloadable="1">
              <longdesc lang="en">The node that has the original. It matters only until the data has moved in.</longdesc>
              <shortdesc lang="en">The node with the original</shortdesc>
              <content type="string" />
            </parameter>
          </parameters>
          <actions>
            <action name="start" timeout="600s" />
            <action name="stop" timeout="120s" />
            <action name="monitor" timeout="20s" interval="10s" />
            <action name="reload-agent" timeout="20s" />
            <action name="validate-all" timeout="20s" />
            <action name="meta-data" timeout="5s" />
          </actions>
        </resource-agent>
        """;

    // A folder within both limits is copied in a few seconds.
    private const long SmallBytes = 256 << 20;
    private const long SmallFiles = 5000;

    private static readonly TimeSpan s_recordLimit = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan s_recordLimitInFailover = TimeSpan.FromMilliseconds(200);

    private readonly long _begun = Stopwatch.GetTimestamp();

    private TimeSpan TimeLeft => (timeout * 0.8) - Stopwatch.GetElapsedTime(_begun);

    public static int Run(string action)
    {
        if (action == "meta-data")
        {
            Console.WriteLine(Metadata);
            return OcfExitCode.Success;
        }

        if (action is not ("start" or "stop" or "monitor" or "reload-agent" or "validate-all")) return OcfExitCode.Unimplemented;
        var volume = Parameter("volume") ?? "";
        var directory = Parameter("directory")?.TrimEnd('/') ?? "";
        if (ProblemOf(volume, directory) is { } problem)
        {
            // Nothing can have started with such parameters, and a failed stop would get the node fenced.
            return action == "stop" ? OcfExitCode.Success
                : action == "monitor" ? OcfExitCode.NotRunning
                : Fail(problem, OcfExitCode.NotConfigured);
        }

        try
        {
            var agent = new FolderAgent(LocalFolder.Of(volume, directory), AgentVariables.Timeout);
            if (action == "start") agent.Start(Parameter("from"), Parameter("CRM_meta_on_node") ?? Environment.MachineName);
            if (action == "stop") agent.Stop();
            return action == "monitor" ? agent.Monitor() : OcfExitCode.Success;
        }
        catch (Exception error) when (KeeperException.IsExpected(error))
        {
            return Fail(KeeperException.ReasonOf(error, password: null).Text);
        }
    }

    private static string? ProblemOf(string volume, string directory) =>
        !KeeperNames.IsValid(volume) ? $"volume must be the name of a volume, not '{volume}'"
        : !LocalFolder.IsValid(directory) ? $"directory must be an absolute path below /, without '.' and '..', not '{directory}'"
        : null;

    private void Start(string? from, string node)
    {
        var volume = folder.RequireVolume();
        if (folder.FindBind()?.Device == volume.Device || File.Exists(folder.OnOriginalMark)) return;
        using var store = new FolderStore(volume.Path);
        var isMovingIn = !store.HasMovedIn(folder.Name);
        if (isMovingIn)
        {
            RequireOriginal(from, node);
            if (!TryMoveIn(store)) return;
        }

        using var data = store.OpenMoved(folder.Name);
        store.Flush();
        var retired = Retire();
        MountPoint.Bind(data, folder.RealPath);
        if (File.Exists(folder.StateFile))
        {
            var state = folder.ReadState() with { IsRunning = false, HasMovedIn = true, MoveFailure = null };
            folder.WriteState(state with { RetiredAs = retired ?? state.RetiredAs });
        }

        new FolderRecordNote(folder, isMovingIn ? s_recordLimit : s_recordLimitInFailover).Add();
    }

    /// <summary>The service may only run on a folder that is known to have its data.</summary>
    private void RequireOriginal(string? from, string node)
    {
        if (new FolderRecordNote(folder, s_recordLimit).IsListed())
        {
            throw new KeeperException(Message.Of(
                "volume-folder-unmarked",
                $"{folder.Name:path} has moved into {folder.Volume.Name:volume}, but this copy is older than that: restore the data"));
        }

        if (!string.Equals(from, node, StringComparison.OrdinalIgnoreCase))
        {
            throw new KeeperException(Message.Of(
                "volume-folder-elsewhere",
                $"{folder.Name:path} has not moved into the volume yet: start it on the node that its parameter 'from' names"));
        }

        folder.RefuseRetired();
    }

    /// <summary>Returns false if the service has to run on the original.</summary>
    private bool TryMoveIn(FolderStore store)
    {
        FileStream? held = null;
        try
        {
            new BackgroundCopy(folder).Kill();
            held = PatientLock.Take(folder.LockFile, TimeLeft / 2) ?? throw TooSlow();
            folder.WriteState(folder.ReadState() with { IsRunning = true, MoveFailure = null });
            var begun = Stopwatch.GetTimestamp();
            CopyLast(store);
            store.Commit(folder.Name);
            var seconds = Stopwatch.GetElapsedTime(begun).TotalSeconds;
            var counts = folder.ReadState() with { IsRunning = false, Failure = null };
            folder.WriteState(counts with { IsFinished = true, HasMovedIn = true, Seconds = seconds });
            return true;
        }
        catch (Exception error) when (KeeperException.IsExpected(error))
        {
            // A mark whose flush has failed may still reach the disks, and would hide what the service writes to the original.
            if (store.HasMovedIn(folder.Name)) throw;
            var reason = KeeperException.ReasonOf(error, password: null);
            File.Create(folder.OnOriginalMark).Dispose();
            folder.WriteState(folder.ReadState() with { IsRunning = false, MoveFailure = reason });
            Console.Error.WriteLine($"{folder.Name} stays on this node's own disk, and is not replicated: {reason.Text}");
            return false;
        }
        finally
        {
            held?.Dispose();
        }
    }

    private void CopyLast(FolderStore store)
    {
        using var source = folder.OpenOriginal();
        RequireShortPass(store);

        // A process of the service may take a moment to end after its unit has.
        Waiter.Uninterrupted.Until(TimeSpan.FromSeconds(1), () => MountUsers.OfFolder(folder.RealPath).Count == 0);
        FolderMessages.RefuseUsers(folder.RealPath);
        FolderMessages.RefuseOtherWays(folder.RealPath);
        using var target = store.OpenForCopy(folder.Name);
        new TreeCopier(source, target) { IsLast = true, Stepped = CheckTime }.Run(folder.Name, store.ManifestOf(folder.Name));
        FolderMessages.RefuseUsers(folder.RealPath);
        CheckTime();
    }

    /// <summary>The service is stopped, and must not wait for a pass over everything. Some file systems never get a manifest.</summary>
    private void RequireShortPass(FolderStore store)
    {
        if (CopyManifest.IsValid(store.ManifestOf(folder.Name)) || folder.ReadState().IsFinished) return;
        FolderSurveyor? counter = null;
        counter = new FolderSurveyor(IsSmall) { OnlyCounts = true };
        counter.Survey(folder.RealPath, withDigest: false);
        if (IsSmall()) return;
        throw new KeeperException(Message.Of(
            "volume-folder-needs-live-pass",
            $"{folder.Name:path} is large, and has not been copied since this node has booted: repeat 'mainstay protect' with --data, "
            + $"which copies it while the service runs"));

        bool IsSmall() => counter is { Files: <= SmallFiles, Bytes: <= SmallBytes };
    }

    private void CheckTime()
    {
        if (TimeLeft <= TimeSpan.Zero) throw TooSlow();
    }

    private KeeperException TooSlow() => new(Message.Of(
        "volume-last-pass-slow",
        $"the last copying of {folder.Name:path} did not fit into {(long)timeout.TotalSeconds:seconds} s: raise the timeout of its start"));

    /// <summary>A folder that cannot be renamed is hidden by the mount. That is better than a failed start.</summary>
    private string? Retire()
    {
        folder.RefuseUnfit();
        try
        {
            return folder.Retire();
        }
        catch (KeeperException error)
        {
            Console.Error.WriteLine(error.Message);
            MountPoint.Prepare(folder.RealPath);
            return null;
        }
    }

    private void Stop()
    {
        if (File.Exists(folder.OnOriginalMark)) File.Delete(folder.OnOriginalMark);
        if (folder.FindBind() is { } bind) new Unmounter(bind.Device, folder.InVolume, TimeLeft).Run();
    }

    private int Monitor()
    {
        if (folder.FindBind() is not { } bind) return File.Exists(folder.OnOriginalMark) ? OcfExitCode.Success : OcfExitCode.NotRunning;
        if (bind.Root != folder.InVolume) return Fail($"the volume's folder for {folder.Name} was deleted");
        if (MountPoint.MountedAt(folder.RealPath) != bind) return Fail($"another mount hides {folder.Name}");
        if (folder.FindVolume() is { } volume && volume.Device != bind.Device) return Fail($"{folder.Name} shows another volume");
        new FolderRecordNote(folder, s_recordLimit).Add();
        return OcfExitCode.Success;
    }
}
