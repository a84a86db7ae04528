using Mainstay.Cib;

namespace Mainstay.Scheduler;

/// <content>Choosing which instances of a promotable clone are promoted (spec/scheduler-placement.md section 9.5).</content>
internal sealed partial class Assigner
{
    private readonly Dictionary<(ClusterResource Top, string Name), SiblingSet> _siblings = [];

    private void AddPromotionScores(ClusterResource clone)
    {
        if (clone.Placement.HasPromotionScores) return;
        clone.Placement.HasPromotionScores = true;
        foreach (var instance in clone.ChildList)
        {
            foreach (var node in state.NodeList)
            {
                if (!instance.Table.Contains(node) || !node.IsAvailable) continue;
                int score = PromotionScore(instance, node, out _);
                if (score > 0) instance.Table.AddScore(node, score);
                if (score > 0) state.Reasons?.PromotionPreferred(instance, node, score);
                if (score > instance.Priority) instance.Priority = score;
            }
        }
    }

    /// <summary>Returns the promotion score of an instance on a node (section 9.5.1).</summary>
    private int PromotionScore(ClusterResource instance, ClusterNode node, out bool isDefault)
    {
        isDefault = true;
        if (instance.IsGroup)
        {
            int sum = 0;
            foreach (var member in instance.ChildList)
            {
                sum += PromotionScore(member, node, out bool memberDefault);
                isDefault &= memberDefault;
            }

            return sum;
        }

        if (!PromotionScoreApplies(instance, node)) return 0;
        string name = instance.HistoryName;
        string? text = PromotionAttribute(instance, node, name);
        if (text is null && !instance.IsUnique) text = PromotionAttribute(instance, node, ClusterResource.WithoutInstanceNumber(name));
        if (text is null) return 0;
        isDefault = false;
        return Score.Parse(text).Value;
    }

    private static string? PromotionAttribute(ClusterResource instance, ClusterNode node, string name)
    {
        string attribute = "master-" + name;
        bool onHost = node.IsGuest
            && string.Equals(instance.Meta["container-attribute-target"], "host", StringComparison.OrdinalIgnoreCase);
        if (!onHost) return node.Attributes.GetValueOrDefault(attribute);
        var container = node.Connection?.Launcher;
        var host = instance.Placement.IsUnassigned ? container?.CurrentNode() : container?.AssignedNode;
        return host?.Attributes.GetValueOrDefault(attribute);
    }

    private bool PromotionScoreApplies(ClusterResource instance, ClusterNode node)
    {
        bool applies = false;
        if (!instance.IsUnique)
        {
            var siblings = Siblings(instance);
            var active = siblings.ActiveOn(node);
            applies = active is null ? siblings.Probed.Contains(node) : active == instance;
        }

        applies |= (!instance.IsActiveAnywhere && instance.Probed.IsEmpty)
            || instance.Probed.Contains(node) || instance.Active.Contains(node);
        return applies && instance.Table.TryScore(node, out int score) && score >= 0;
    }

    /// <summary>The corresponding primitives of all instances of the clone, this one included.</summary>
    private SiblingSet Siblings(ClusterResource primitive)
    {
        var key = (primitive.Top, primitive.BaseName);
        if (_siblings.TryGetValue(key, out var known)) return known;
        var set = new SiblingSet();
        foreach (var sibling in primitive.Top.Primitives())
        {
            if (sibling.BaseName == primitive.BaseName) set.Add(sibling, state.NodeList);
        }

        _siblings.Add(key, set);
        return set;
    }

    /// <summary>
    /// The nodes on which corresponding primitives are active or were probed. Assignment does not change these.
    /// </summary>
    private sealed class SiblingSet
    {
        private readonly Dictionary<ClusterNode, ClusterResource> _active = [];
        private NodeMask _probed;

        public ref NodeMask Probed => ref _probed;

        /// <summary>The first sibling that is active on a node, or null.</summary>
        public ClusterResource? ActiveOn(ClusterNode node) => _active.GetValueOrDefault(node);

        public void Add(ClusterResource sibling, List<ClusterNode> nodes)
        {
            foreach (var node in sibling.Active) _active.TryAdd(node, sibling);
            foreach (var node in nodes)
            {
                if (sibling.Probed.Contains(node)) _probed.Add(node);
            }
        }
    }

    /// <summary>Chooses the instances to promote (section 9.5.2).</summary>
    private void ChoosePromoted(ClusterResource clone)
    {
        clone.Clone!.RolesStarted = true;
        clone.Table.ClearCounts();
        foreach (var instance in clone.ChildList) SetInstancePriority(clone, instance);
        SetPromotionPriorities(clone);
        var order = new InstanceOrder(this);
        clone.ChildList = MergeSort.Sort(clone.ChildList, (a, b) =>
        {
            if (a.Placement.PromotionPriority != b.Placement.PromotionPriority)
            {
                return b.Placement.PromotionPriority.CompareTo(a.Placement.PromotionPriority);
            }

            var roleA = a.State(true);
            var roleB = b.State(true);
            return roleA != roleB ? roleB.CompareTo(roleA) : order.Compare(a, b);
        });
        DeferQuarantinedInstances(clone);

        int promoted = 0;
        int stranded = clone.ChildList.Count(IsStrandedPrimary);
        foreach (var (index, instance) in clone.ChildList.Index())
        {
            DumpPromotion(instance);

            // The record of a stranded primary may be out of date, so it prevents a promotion but causes no demotion.
            int taken = promoted;
            if (stranded > 0 && instance.State(true) != Role.Promoted)
            {
                taken += stranded + clone.ChildList.Skip(index).Count(later => MayStayPrimary(clone, later));
            }

            if (TryPromote(clone, instance, taken)) promoted++;
        }

        clone.Clone.PromotedCount = promoted;
    }

    private static bool MayStayPrimary(ClusterResource clone, ClusterResource instance) =>
        instance.State(true) == Role.Promoted && instance.Placement.PromotionPriority >= 0 && CanBePromoted(clone, instance);

    /// <summary>Whether an instance is promoted on a node that has no manager, and that nobody is going to fence.</summary>
    private bool IsStrandedPrimary(ClusterResource instance) =>
        state.Deviations.CountsStuckPrimaries
        && instance.State(true) == Role.Promoted
        && instance.IsManaged
        && instance.Active.Exists(node => node is { Pending: true, Unclean: false });

    /// <summary>The maintenance of a node makes the members of a group unmanaged, but not the group.</summary>
    private bool IsUnmanagedPrimaryGroup(ClusterResource instance) =>
        state.Deviations.CountsStuckPrimaries
        && instance.IsGroup
        && instance.State(true) == Role.Promoted
        && instance.ChildList.TrueForAll(member => !member.IsManaged || member.AssignedNode is null)
        && instance.ChildList.Exists(member => member is { IsManaged: false, CurrentRole: Role.Promoted });

    private void SetInstancePriority(ClusterResource clone, ClusterResource instance)
    {
        if (instance.State(true) == Role.Started)
        {
            foreach (var resource in instance.SelfAndDescendants())
            {
                if (resource.CurrentRole == Role.Started) resource.CurrentRole = Role.Unpromoted;
            }
        }

        instance.Placement.PromotionPriority = instance.Priority;
        if (instance.AssignedLocation() is not { } node) return;
        var next = instance.State(false);
        bool isUnscored = false;
        if (next is Role.Started or Role.Unknown)
        {
            int score = PromotionScore(instance, node, out isUnscored);
            instance.Priority = isUnscored ? -1 : score;
        }
        else if (next is Role.Unpromoted or Role.Stopped)
        {
            instance.Priority = -Scores.Infinity;
        }

        state.Reasons?.PromotionBegins(instance, node);
        if (isUnscored && NeedsScoreOfAgent(instance, node))
        {
            instance.Placement.PromotionPriority = instance.Priority;
            return;
        }

        AddPromotedLocations(instance, instance, node);
        AddPromotedLocations(clone, instance, node);
        foreach (var constraint in Colocations.ThisWith(instance))
        {
            int before = instance.Priority;
            ApplyColocation(instance, constraint.Primary, constraint);
            state.Reasons?.PromotionColocated(instance, constraint, before);
        }

        instance.Placement.PromotionPriority = next == Role.Promoted ? Scores.Infinity : instance.Priority;
    }

    /// <summary>A disk without a score may have missed writes. A primary may merely have lost its score with a manager.</summary>
    private bool NeedsScoreOfAgent(ClusterResource instance, ClusterNode node) =>
        state.Deviations.HeedsUnscoredDisks
        && instance.Primitives().Any(disk => disk.Settings.ScoresSoundDisks && !IsPrimaryOn(disk, node));

    private static bool IsPrimaryOn(ClusterResource primitive, ClusterNode node) =>
        primitive.CurrentRole == Role.Promoted && primitive.Active.Contains(node);

    private void AddPromotedLocations(ClusterResource owner, ClusterResource instance, ClusterNode node)
    {
        foreach (var location in owner.Constraints.Locations)
        {
            if (location.RoleFilter != Role.Promoted) continue;
            foreach (var (each, score) in location.Nodes)
            {
                if (each != node) continue;
                int before = instance.Priority;
                instance.Priority = Scores.Add(score, before);
                state.Reasons?.PromotionLocated(instance, node, location, score, before);
            }
        }
    }

    private void SetPromotionPriorities(ClusterResource clone)
    {
        clone.Placement.IsMerging = true;
        foreach (var instance in clone.ChildList)
        {
            if (instance.Placement.PromotionPriority < 0 || instance.AssignedLocation() is not { } node) continue;
            if (clone.Table.Contains(node))
            {
                clone.Table.SetScore(node, Scores.Add(instance.Placement.PromotionPriority, clone.Table.Score(node)));
            }

            state.Reasons?.PromotionCounted(clone, instance, node);
        }

        foreach (var constraint in Colocations.WithThis(clone))
        {
            if (constraint.PrimaryRole != Role.Promoted || !Colocations.Influences(constraint)) continue;
            NodeTable? table = clone.Table;
            Merge(
                constraint.Dependent,
                clone,
                ref table,
                constraint,
                MergeFactor.One.Times(constraint.Score),
                MergeFlags.Rollback | MergeFlags.Nonnegative);
            clone.Table = table!;
            state.Reasons?.WithDependent(clone, constraint);
        }

        if (clone.Constraints.Tickets.Exists(t => t.Role == Role.Promoted && t.Ticket.IsLost)) BanTable(clone);
        foreach (var instance in clone.ChildList)
        {
            SetFinalPriority(clone, instance);
            state.Reasons?.PromotionDecided(clone, instance);
        }

        clone.Placement.IsMerging = false;
    }

    private void BanTable(ClusterResource clone)
    {
        foreach (var resource in clone.SelfAndDescendants())
        {
            foreach (var node in state.NodeList)
            {
                if (resource.Table.Contains(node)) resource.Table.SetScore(node, -Scores.Infinity);
            }
        }

        state.Reasons?.PromotionForbidden(clone);
    }

    private void SetFinalPriority(ClusterResource clone, ClusterResource instance)
    {
        var node = instance.AssignedLocation();
        bool staysPromoted = (!instance.IsManaged && instance.State(false) == Role.Promoted) || IsUnmanagedPrimaryGroup(instance);
        if (staysPromoted) instance.Placement.PromotionPriority = Scores.Infinity;
        else if (node is null) instance.Placement.PromotionPriority = -Scores.Infinity;
        else if (instance.Placement.PromotionPriority >= 0
            && clone.Table.Contains(node)) instance.Placement.PromotionPriority = clone.Table.Score(node);
    }

    private void DumpPromotion(ClusterResource instance)
    {
        if (!RecordsScores) return;
        state.PlacementRecords.Add(
            new PlacementRecord.Promotion(instance.Id, instance.AssignedLocation()?.Name, instance.Placement.PromotionPriority));
    }

    private bool TryPromote(ClusterResource clone, ClusterResource instance, int promoted)
    {
        var node = instance.AssignedLocation();
        if (IsUnmanagedPrimaryGroup(instance))
        {
            // Assignment has already given the members their roles.
            if (node is not null && clone.Table.Contains(node)) clone.Table.AddCount(node, 1);
            return true;
        }

        bool isEligible = instance.Placement.PromotionPriority >= 0
            && (promoted < clone.Clone!.PromotedMax || !clone.IsManaged) && CanBePromoted(clone, instance);
        if (!isEligible)
        {
            KeepUnpromoted(instance);
            return false;
        }

        if (instance.CurrentRole < Role.Promoted && instance.State(true) != Role.Promoted
            && !state.HasQuorum && state.Options.QuorumPolicy == QuorumPolicy.Freeze)
        {
            KeepUnpromoted(instance);
            return false;
        }

        clone.Table.AddCount(node!, 1);
        foreach (var resource in instance.SelfAndDescendants())
        {
            if (resource.NextRole == Role.Unknown) resource.NextRole = Role.Promoted;
        }

        return true;
    }

    /// <summary>
    /// Sets the role of each member separately. A member without a node stops even if other members of its group run.
    /// </summary>
    private static void KeepUnpromoted(ClusterResource instance)
    {
        foreach (var resource in instance.SelfAndDescendants())
        {
            resource.NextRole = resource.AssignedLocation() is null ? Role.Stopped : Role.Unpromoted;
        }
    }

    private static bool CanBePromoted(ClusterResource clone, ClusterResource instance)
    {
        if (instance.ChildList.Count > 0)
        {
            foreach (var child in instance.ChildList)
            {
                if (!CanBePromoted(clone, child)) return false;
            }
        }

        if (instance.AssignedLocation() is not { } node) return false;
        if (!instance.IsManaged) return instance.State(true) == Role.Promoted;
        if (instance.Priority < 0) return false;

        // The recovery from a refused promotion would stop the instance.
        if (node.RefusesStarts && instance.State(true) != Role.Promoted) return false;
        bool isUsable = node.IsGuest ? node.Connection?.Launcher?.AssignedNode is not null : node.IsAvailable;
        return isUsable && clone.Table.Contains(node) && clone.Table.Count(node) < clone.Clone!.PromotedNodeMax;
    }
}
