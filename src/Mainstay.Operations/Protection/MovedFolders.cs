using Mainstay.Operations.Hosts;
using Mainstay.Operations.Local;
using Mainstay.Operations.Volumes;
using Mainstay.Volumes.Core;
using Mainstay.Volumes.Core.Hosting;

namespace Mainstay.Operations.Protection;

/// <summary>Finds out which folders have moved into a volume. A mark on the volume decides that; the record may lag.</summary>
internal sealed class MovedFolders(HostSession session, string volume)
{
    private static readonly TimeSpan s_poll = TimeSpan.FromMilliseconds(250);

    private readonly OperationContext _context = session.Context;
    private readonly VolumeHosts _hosts = new(session);

    /// <summary>Those of some folders that the record or the primary knows to have moved. This changes nothing.</summary>
    /// <exception cref="CommandFailure">The record is not certain, or the primary does not answer.</exception>
    public List<string> Among(IEnumerable<string> folders)
    {
        var listed = VolumeJson.ReadRecord(new VolumeRecordStore(_context, volume).ReadCurrent().Value)?.Folders ?? [];
        var primary = VolumeFacts.Read(_context, volume).Primary?.Name;
        return
        [
            .. folders.Where(folder =>
                listed.Contains(folder, StringComparer.Ordinal) || (primary is not null && StateOf(primary, folder).HasMovedIn)),
        ];
    }

    public FolderCopy StateOf(string node, string folder) => _hosts.Ask(node, new AskCopyState(volume, folder)).Copy!;

    /// <summary>Starts a pass of the copy, and follows it until it has ended or is no longer of interest.</summary>
    public FolderCopy Copy(string node, string folder, Func<FolderCopy, bool> follows)
    {
        var copy = _hosts.Ask(node, new StartCopy(volume, folder)).Copy!;
        while (copy.IsRunning && follows(copy))
        {
            if (!_context.Waiter.Pause(s_poll)) throw CommandFailure.Of("command-interrupted", "interrupted", exitCode: 130);
            copy = StateOf(node, folder);
        }

        return copy;
    }

    /// <summary>Takes the members of the folders that have not moved in out of a group, which restarts nothing.</summary>
    public void Withdraw(string group)
    {
        var store = CibSource.Of(_context);
        Settle();
        var present = new ServiceVolume(store.Read(), group);
        var moved = Among(present.Folders.Select(folder => folder.Directory));
        var unmoved = present.Folders.FindAll(folder => !moved.Contains(folder.Directory) && StillHasOriginal(folder));
        if (unmoved.Count == 0) return;
        store.Rewrite(cib => new ServiceGroup(_context, cib, group).RemoveFolders(unmoved).Cib);
        Settle();

        // A recovery of the service may just have moved a folder in, and then the service must not stay without it.
        if (Among(unmoved.Select(folder => folder.Directory)) is not [_, ..] late) return;
        store.Rewrite(cib => new ServiceGroup(_context, cib, group)
            .AddFolders(volume, late, unmoved[0].From!, DataMove.LeastStartSeconds)
            .Tie(present.Volume!)
            .Cib);
        Settle();
    }

    private void Settle() => ClusterSettling.Wait(_context, ClusterSettling.DefaultTimeout);

    // A start that was killed may have left the mark and nothing else. A pass reads the mark before it counts the files.
    private bool StillHasOriginal(ConfiguredFolder folder) => folder.From is { } node
        && (StateOf(node, folder.Directory).MoveFailure is not null
            || !Copy(node, folder.Directory, copy => copy is { Files: 0, HasMovedIn: false }).HasMovedIn);
}
