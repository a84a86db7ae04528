using System.Xml.Linq;
using Mainstay.Operations.Health;
using Mainstay.Operations.Hosts;
using Mainstay.Operations.Local;
using Mainstay.Operations.Resources;
using Mainstay.Operations.ServiceFiles;
using Mainstay.Operations.Sync;

namespace Mainstay.Operations.Protection;

/// <summary>What <c>protect</c> says and stores about the files and the data of a service. It never stops a protection.</summary>
internal sealed class ProtectionFiles(HostSession session, ClusterFacts cluster, XDocument cib, ProtectionPlan plan)
{
    private readonly FileChoices _stored = FileChoices.Of(CibTree.FindResource(cib, plan.Name));

    /// <summary>The sync that <c>--sync</c> has made before the group existed, or null.</summary>
    public FileRevision? Synced { get; init; }

    public bool ChangesChoices => !_stored.IsSameAs(Choices);

    private FileChoices Choices => _stored.With(plan.Wish.Files);

    private List<string> Nodes => [.. plan.Hosts.Select(host => host.Name)];

    /// <summary>The command that also moves the folders among some places into a volume; null if there are none.</summary>
    public static string? MoveCommand(ProtectionWish wish, FileSnapshot snapshot, IEnumerable<string> places)
    {
        var known = snapshot.Entries.Where(entry => entry.Kind == EntryKind.Folder).Select(entry => entry.Path);
        var folders = places.Intersect(known, StringComparer.Ordinal).Where(MovableFolders.IsMovable).ToList();
        if (folders.Count == 0) return null;
        var data = wish.Data ?? new([]);
        var isNamed = wish.Name != ServiceGroup.IdOf(Path.GetFileNameWithoutExtension(wish.Units[0]));
        var offer = new DataWish([.. data.Folders, .. folders]) { Volume = data.Volume == $"{wish.Name}-data" ? null : data.Volume };
        return (wish with { Data = offer, Name = isNamed ? wish.Name : null }).Command;
    }

    /// <summary>The lines for the plan.</summary>
    public List<Message> Describe()
    {
        if (plan.Difference is not null && !ChangesChoices) return [];
        try
        {
            var files = Look(plan.Home?.Name);
            var snapshot = files.Reports[files.Model].Snapshot;
            var lines = FileListText.Brief(snapshot, Choices, places => MoveCommand(plan.Wish, snapshot, places)).ToList();
            var others = files.Reports.Keys.Where(node => files.Compare(files.Model, node).RealChanges.Count > 0).ToList();
            if (others.Count == 0) return lines;
            var nodes = Message.Join(ListStyle.And, others);
            var advice = Message.Of(
                "protect-plan-files-differ",
                $"Leave the differing files of {nodes:nodes} as they are. --sync would copy those of {files.Model:model} first.");
            return [.. lines, advice];
        }
        catch (CommandFailure failure)
        {
            return [Message.Of("protect-plan-files-unknown", $"The files of the service are not known yet: {failure.Reason:reason}")];
        }
    }

    /// <summary>Stores the administrator's choices in the group.</summary>
    public void Store()
    {
        if (!ChangesChoices && Synced is null) return;
        CibSource.Of(session.Context).Rewrite(present =>
        {
            var draft = new ResourceDraft(session.Context, present);
            if (CibTree.FindResource(draft.Cib, plan.Name) is { } group) plan.Wish.Files.AddTo(draft, group, Synced);
            return draft.Cib;
        });
    }

    /// <summary>Lets the nodes note their files, so that a check can tell where the next edit was made.</summary>
    public void Note(string home)
    {
        try
        {
            Look(home).Note();
        }
        catch (CommandFailure)
        {
            // The first check of the cluster's health notes them too, and reports what is wrong.
        }
    }

    private NodeFiles Look(string? home)
    {
        var service = new FileService(plan.Name, plan.Units.Members, Nodes, home)
        {
            Choices = Choices,
            Mounts = plan.Wish.MountsIn(cluster),
        };
        return new NodeFiles(session, service, Nodes, plan.Wish.From);
    }
}
