using Mainstay.Cib;

namespace Mainstay.Manager.Core;

/// <content>Joins the table of possible copies to this member's executor and to its connections.</content>
public sealed partial class ManagerCore
{
    private readonly OwnCopies _ownCopies;

    private CopyClaims? OwnClaims => _ownCopies.Claims(_state, _stored, _remotes.Has);

    private void InheritCopies(IReadOnlyList<RunningResource> running)
    {
        var isSound = !_stored.HasLostRevisions && NewCluster.Rank(_stored.Term, _stored.Ancestry, _stored.Xml) > 0;
        var configuration = isSound ? CibDocument.ParsePrinted(_stored.Xml).Document : null;
        _ownCopies.Inherit(running, configuration);
        if (configuration is null) return;
        var assumed = MixedClusterCopies.AssumedProbes(_ownCopies.Inherited, configuration, _identity, _now.EpochSeconds);
        foreach (var result in assumed) _executor.Assume(result);
    }

    private void ProbeDeleted(ReplicatedState state, CoreOutbox outbox)
    {
        foreach (var probe in _ownCopies.TakeDueProbes(state, _now))
        {
            if (probe.RouterId is null) _ = _executor.Start(probe, _now.WallMs, outbox);
            else _remotes.Route(probe, outbox);
        }
    }

    /// <summary>The executor forgets a copy that the table has given up, so that no later manager brings it back.</summary>
    private void OnCopyReleased(CopyReleased released, CoreOutbox outbox)
    {
        var copy = released.Copy;
        var isOwn = copy.NodeId == _identity.NodeId;
        if (isOwn)
        {
            _ownCopies.Release(copy.Resource);
            outbox.Add(new ForgetResource(copy.Resource));
        }

        var isOwner = _state?.Data.Nodes.GetValueOrDefault(copy.NodeId)?.Remote?.Owner == _identity.NodeId;
        if (!released.IsConfirmed && (isOwn || isOwner)) OwnCopies.WarnLeftAlone(copy.Resource, NameOf(copy.NodeId), outbox);
    }

    /// <summary>Rule COPY-1: the table has every service that a member has started.</summary>
    private static void AssertCopiesListed(ReplicatedState state, CoreOutbox outbox)
    {
        if (!state.Data.AllSpeakRelease5 || state.FindUnlistedCopies().FirstOrDefault() is not { } copy) return;
        var detail = Message.Of(
            "rule-copy-unlisted", $"{copy.Resource:resource} runs on {state.NodeName(copy.NodeId):node}, but is no possible copy");
        outbox.Add(SafetyRules.Broken("COPY-1", detail).ToTrace());
    }
}
