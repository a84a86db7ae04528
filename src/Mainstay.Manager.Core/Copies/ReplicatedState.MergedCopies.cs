using Mainstay.Cib;

namespace Mainstay.Manager.Core;

/// <content>
/// The table after a join or a merge: the union of the kept table and of what each newcomer knows about its own nodes. A wrong
/// entry on a member costs one probe. A newcomer's knowledge of absent nodes is left out, because the kept state may have fenced
/// them since, and no probe could end such an entry.
/// </content>
internal sealed partial class ReplicatedState
{
    /// <summary>Saves or restores a table that is not part of the shared state.</summary>
    public void KeepUnsharedCopies(Checkpoint checkpoint)
    {
        List<PossibleCopy> copies = Data.Copies is null ? [.. Copies.All] : [];
        checkpoint.Keep(copies, "_copies");
        if (!checkpoint.IsRestoring || Data.Copies is not null || copies.Count == 0) return;
        Copies = new PossibleCopies([]);
        copies.ForEach(Copies.Put);
    }

    /// <summary>Adds a member's own knowledge to a state that came without a table, from a cluster with a member of 0.4.0.</summary>
    public void AdoptUnsharedClaims(CopyClaims? claims, CibVersion seen)
    {
        if (Data.Copies is null) AdoptClaims(claims, seen);
    }

    /// <summary>Takes the table from a snapshot, or else from its histories.</summary>
    private void RestoreCopies()
    {
        Copies = new PossibleCopies(Data.Copies ?? []);
        if (Data.Copies is null) AdoptRecordedCopies(Data.Nodes.Values);
    }

    private void MergeCopies(List<HelloCommand> hellos, List<NodeRecord> newcomers, List<Effect> effects)
    {
        // The members' own tables may differ, so the first shared table is made from what all of them know.
        var isFirstShared = Data is { AllSpeakRelease5: true, Copies: null };
        if (isFirstShared) Copies = new PossibleCopies([]);
        Data.Copies = Data.AllSpeakRelease5 ? Copies.Entries : null;

        var joined = hellos.FindAll(hello => isFirstShared || newcomers.Exists(node => node.Id == hello.NodeId));
        if (joined.Count == 0) return;
        NoteUntraced(joined.SelectMany(hello => hello.Copies?.Copies ?? []).Select(copy => copy.Resource));
        foreach (var hello in joined)
        {
            DropUnclaimedDeleted(hello);
            AdoptClaims(hello.Copies, new CibVersion(hello.AdminEpoch, hello.Epoch, 0));
        }

        AdoptRecordedCopies(isFirstShared ? Data.Nodes.Values : newcomers);
        EndCopiesWithoutFencing();
        LookForAllUntraced();
        ReleaseLeftAlone(effects);
    }

    /// <summary>
    /// A node that knows nothing of a deleted resource has rebooted. If the service runs there now, somebody else has started it.
    /// </summary>
    private void DropUnclaimedDeleted(HelloCommand hello)
    {
        var claimed = (hello.Copies?.Copies ?? []).Select(copy => (copy.Resource, copy.NodeId)).ToHashSet();
        foreach (var copy in Copies.Deleted)
        {
            if (copy.NodeId == hello.NodeId && !claimed.Contains((copy.Resource, copy.NodeId))) Copies.Remove(copy.Resource, copy.NodeId);
        }
    }

    /// <param name="claims">What a member knows.</param>
    /// <param name="seen">The version of the configuration that it has seen last.</param>
    private void AdoptClaims(CopyClaims? claims, CibVersion seen)
    {
        if (claims is null) return;

        // Any revision that the member has missed may have made a deleted resource unmanaged.
        var isNext = Version.AdminEpoch == seen.AdminEpoch && (Version.Epoch - seen.Epoch) is 0 or 1;
        var isForked = claims.NewestChange is { } change && Data.Durability.Ancestry?.Excludes(change) == true;
        foreach (var claim in claims.Copies)
        {
            if (Data.Nodes.GetValueOrDefault(claim.NodeId) is not { IsMember: true } node) continue;
            if (Copies.Find(claim.Resource, claim.NodeId) is { } known)
            {
                Copies.Put(known with { Parameters = known.Parameters ?? claim.Parameters });
                continue;
            }

            var fate = FateOf(claim.Resource, node);
            var mayStop = claim.Fate == CopyFate.Deleted && isNext && !isForked;
            if (fate == CopyFate.Deleted && !mayStop) fate = CopyFate.LeftAlone;
            Copies.Put(claim with { Fate = fate, RenamedTo = fate == CopyFate.Configured ? null : claim.RenamedTo });
        }
    }

    /// <summary>Enters what the daemon of a remote node has left running. The probes that follow tell the agents.</summary>
    private void AdoptRemoteCopies(NodeRecord node, IReadOnlyList<string> running, List<Effect> effects)
    {
        NoteUntraced(running);
        foreach (var resource in running.Where(Managed.Contains))
        {
            if (Copies.Find(resource, node.Id) is null) Copies.Put(Managed.AsConfigured(resource, node.Id));
        }

        LookForAllUntraced();
        ReleaseLeftAlone(effects);
    }

    /// <summary>Enters what the histories of some nodes show as active, and what the actions in flight may start.</summary>
    private void AdoptRecordedCopies(IEnumerable<NodeRecord> nodes)
    {
        foreach (var node in nodes)
        {
            foreach (var (resource, history) in node.History.Concat(node.Remote?.Unconfirmed ?? []))
            {
                if (IsService(history) && ShowsCopy(history)) AdoptRecordedCopy(node, resource, history);
            }

            foreach (var action in (node.Remote?.Unanswered ?? []).Values) NoteCopyOrder(action);
        }

        foreach (var action in Data.InFlight.Values) NoteCopyOrder(action);
    }

    /// <summary>A probe that has failed shows no copy.</summary>
    private static bool ShowsCopy(ResourceHistory history)
    {
        var news = history.Entries.Values
            .OrderBy(record => record.CallId)
            .Select(record => CopyEvidence.Of(record, isIgnored: false))
            .LastOrDefault(news => news != CopyNews.None);
        var hasFailedStop = history.Entries.Values.Any(record => record.Operation is "stop" or "demote");
        return !LocalRest.IsStopped(history) && news != CopyNews.Gone && (news != CopyNews.None || hasFailedStop);
    }

    private void AdoptRecordedCopy(NodeRecord node, string resource, ResourceHistory history)
    {
        var copy = CopyFor(node, resource, history.Class, history.Provider, history.Type);
        Copies.Put(copy with { IsPromoted = copy.IsPromoted || ReloadResults.IsPromoted(resource, history) });
    }
}
