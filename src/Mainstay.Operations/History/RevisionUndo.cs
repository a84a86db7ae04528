using System.Xml.Linq;
using Mainstay.Agents;
using Mainstay.Api;
using Mainstay.Operations.Changes;
using Mainstay.Operations.Local;
using Mainstay.Operations.Records;
using Mainstay.Operations.Sessions;

namespace Mainstay.Operations.History;

/// <summary>Reverts the change of one revision in a draft, and keeps all later changes.</summary>
internal sealed class RevisionUndo(ApiSession session, string name, bool isForced)
{
    private readonly List<Report> _remarks = [];

    /// <summary>Edits and checks the draft.</summary>
    /// <returns>The warnings.</returns>
    /// <exception cref="ApiException">The change cannot be reverted.</exception>
    public List<ApiReport> Apply(DraftCib draft)
    {
        var present = draft.Cib;
        var (before, after) = ReadChange(present);
        var reversal = Reversal.Of(before, after, present);
        var warnings = StrictChecks.Accept([.. _remarks, .. CheckConflicts(reversal.Conflicts)]);
        CheckReferences(present, reversal.Cib);
        warnings.AddRange(StrictChecks.Accept([.. CheckSecrets(present, reversal.Cib), .. CheckDrbd(before, after)]));
        warnings.AddRange(StrictChecks.Accept([.. CheckRoutines(before, after), .. CheckProofs(before, after)]));
        warnings.AddRange(StrictChecks.Check(session, present, reversal.Cib, isForced));
        draft.Write(present, reversal.Cib);
        return warnings;
    }

    // An undo neither ends a trial or a restart, nor begins one again.
    private static XDocument WithoutMarks(XDocument cib)
    {
        ReservedRecords.Trials(cib).Remove();
        ReservedRecords.RestartMarks(cib).Remove();
        return cib;
    }

    // The entry of a remote node comes with its first attribute, so it does not stand for a new node.
    private static HashSet<(string Id, string? Name)> Nodes(XDocument cib) =>
        [.. CibTree.Nodes(cib).Where(node => !NodeSection.IsRemote(node)).Select(node => (CibTree.Id(node), node.Text("uname")))];

    private static IEnumerable<string> SecretPairs(XDocument cib) => CibTree.Configuration(cib).Descendants("nvpair")
        .Where(pair => pair.Text("value") == SecretFiles.Marker)
        .Select(CibTree.Id);

    private static IEnumerable<(string Id, string? Time)> Proofs(XDocument cib) =>
        ReservedRecords.Proofs(CibTree.Nodes(cib)).Select(pair => (CibTree.Id(pair), pair.Text("value")));

    private (XDocument Before, XDocument After) ReadChange(XDocument present)
    {
        var log = new RevisionLog(session);

        // A user who sees only a part of a change would revert only that part.
        if (log.IsFiltered || session.IsUnderAcls)
        {
            throw new ApiException(ApiCodes.AclDenied, Message.Of(
                "undo-under-acls", "while access control lists are on, only root and hacluster may undo a change"));
        }

        if (log.FindFork(name) is { } fork)
        {
            var (dropped, common) = log.Read(fork);
            return (WithoutMarks(dropped), WithoutMarks(common));
        }

        var revision = log.Find(name);
        CheckSingleChange(revision);
        var before = WithoutMarks(log.Read(revision.Previous!));
        var after = WithoutMarks(log.Read(revision));
        before = IncludeStopOfDeleted(log, revision, before, after);

        // The cluster has entered its members again after a change that has only removed their entries.
        var isOnlyEntries = !Nodes(before).SetEquals(Nodes(after)) && Nodes(before).SetEquals(Nodes(present));
        if (isOnlyEntries) CibTree.Section(after, "nodes").ReplaceNodes(CibTree.Nodes(present));
        CheckSameNodes(before, after);
        return (before, after);
    }

    /// <summary>Returns the configuration to go back to.</summary>
    private XDocument IncludeStopOfDeleted(RevisionLog log, StoredRevision revision, XDocument before, XDocument after)
    {
        var previous = revision.Previous!;
        if (!previous.IsSingleChange || !DeletionRevisions.MayBeOneCommand(previous.File, revision.File)) return before;
        if (!DeletionRevisions.HasDependents(before, after)) return before;
        var earlier = WithoutMarks(log.Read(previous.Previous!));
        if (!DeletionRevisions.IsPreparedBy(earlier, before, after)) return before;
        _remarks.Add(Report.Warning(
            "undo-includes-stop",
            $"revision {previous.Name:revision} is undone too, so the deleted resources start again. "
            + $"It disabled them, and they would otherwise stop what depends on them"));
        return earlier;
    }

    private IEnumerable<Report> CheckConflicts(IReadOnlyList<string> conflicts)
    {
        if (conflicts.Count == 0) yield break;
        var objects = Message.Join(ListStyle.Commas, conflicts);
        if (!Forks.IsFork(name))
        {
            throw new ApiException(ApiCodes.UndoConflict, Message.Of(
                "undo-changed-again",
                $"revision {name:revision} cannot be undone, because a later change has also touched "
                + $"{objects:objects}: find that change with 'mainstay history', and undo it first"));
        }

        // Neither side of a fork is the later one, so the administrator may choose.
        var problem = Message.Of(
            "fork-changed-on-both-sides",
            $"both sides of {name:revision} have changed {objects:objects}, where the dropped changes replace the present ones");
        yield return StrictChecks.Overridable(problem, isForced);
    }

    private void CheckSingleChange(StoredRevision revision)
    {
        if (revision.IsSingleChange) return;
        throw new ApiException(ApiCodes.UndoImpossible, Message.Of(
            "undo-previous-missing",
            $"{session.Paths.Name:node} lacks the revision just before {name:revision}, so it cannot determine what that change was: "
            + $"try a node that was online then"));
    }

    private void CheckSameNodes(XDocument before, XDocument after)
    {
        if (Nodes(before).SetEquals(Nodes(after))) return;
        throw new ApiException(ApiCodes.UndoImpossible, Message.Of(
            "undo-changes-nodes",
            $"revision {name:revision} changed the list of nodes: use 'mainstay cluster node' to change it again"));
    }

    // These settings describe what has happened on the hosts, which an undo does not take back.
    private IEnumerable<Report> CheckRoutines(XDocument before, XDocument after)
    {
        if (!ReservedRecords.AreRoutinesTouched(before, after)) yield break;
        var problem = Message.Of(
            "undo-changes-routine",
            $"revision {name:revision} changed the state of rolling work or drills: use 'mainstay cluster rolling' or "
            + $"'mainstay drill schedule' for that, or name another revision from 'mainstay history'");

        // A replacement of the whole configuration touches them too, and there has to be a way back from it.
        yield return StrictChecks.Overridable(problem, isForced);
    }

    private IEnumerable<Report> CheckProofs(XDocument before, XDocument after)
    {
        if (!Proofs(before).Except(Proofs(after)).Any()) yield break;
        var problem = Message.Of(
            "undo-restores-proof",
            $"revision {name:revision} withdrew or replaced a proof of fencing: run 'mainstay drill' for a new proof");
        yield return StrictChecks.Overridable(problem, isForced);
    }

    private void CheckReferences(XDocument present, XDocument reverted)
    {
        var mentions = new ReferenceRemoval(new XDocument(reverted));
        var remaining = CibTree.Resources(reverted).Select(CibTree.Id);
        foreach (var id in CibTree.Resources(present).Select(CibTree.Id).Except(remaining, StringComparer.Ordinal))
        {
            if (mentions.Remove(id) is not [var mention, ..]) continue;
            throw new ApiException(ApiCodes.UndoConflict, Message.Of(
                "undo-leaves-reference",
                $"revision {name:revision} cannot be undone, because '{CibTree.Id(mention.Holder):holder}' "
                + $"now refers to '{id:id}': remove that reference first"));
        }
    }

    private IEnumerable<Report> CheckSecrets(XDocument present, XDocument reverted)
    {
        foreach (var id in SecretPairs(reverted).Except(SecretPairs(present), StringComparer.Ordinal))
        {
            var problem = Message.Of(
                "undo-restores-secret",
                $"'{id:id}' was a secret, and the history does not have its value: it needs 'cibsecret set' again");
            yield return StrictChecks.Overridable(problem, isForced);
        }
    }

    private IEnumerable<Report> CheckDrbd(XDocument before, XDocument after)
    {
        if (PresentSituation.CheckDrbdFences(before, after, isForced).Count == 0) yield break;
        var problem = Message.Of(
            "undo-removes-drbd-fence",
            $"revision {name:revision} was made by DRBD's fence handler: without it, outdated data can be promoted");
        yield return StrictChecks.Overridable(problem, isForced);
    }
}
