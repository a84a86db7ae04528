namespace Mainstay.Web.Summaries;

public enum ServiceRelation
{
    /// <summary>The first service acts before the second.</summary>
    Order,

    /// <summary>The second service follows the first.</summary>
    Together,

    /// <summary>The second service keeps away from the first.</summary>
    Apart,
}

/// <summary>What one constraint says about two services.</summary>
public sealed record ServiceLink(string From, string To, ServiceRelation Relation, ConfiguredObject Constraint);

/// <summary>Takes orders and colocations apart into pairs of services.</summary>
public static class ServiceLinks
{
    /// <summary>One link for each pair and relation, the orders first.</summary>
    public static List<ServiceLink> Of(IReadOnlyList<ConfiguredObject> objects, ResourceTree tree)
    {
        var tags = objects.Where(found => found.Kind == "tag").ToLookup(tag => tag.Id, tag => tag.Resources, StringComparer.Ordinal);
        IEnumerable<string> Services(string id) => (tags[id].FirstOrDefault() ?? [id]).Select(tree.ServiceOf);
        var links =
            from constraint in objects
            where constraint.Kind is "order" or "colocation" && constraint.Attributes.GetValueOrDefault("kind") != "Serialize"
            from pair in constraint.Kind == "order" ? OrderedPairs(constraint) : ColocatedPairs(constraint)
            from first in Services(pair.From)
            from second in Services(pair.To)
            where first != second
            select new ServiceLink(first, second, RelationOf(constraint), constraint);
        return [.. links.DistinctBy(link => (link.From, link.To, link.Relation)).OrderBy(link => link.Relation)];
    }

    private static ServiceRelation RelationOf(ConfiguredObject constraint)
    {
        if (constraint.Kind == "order") return ServiceRelation.Order;
        return ConstraintSentences.IsNegative(constraint) ? ServiceRelation.Apart : ServiceRelation.Together;
    }

    private static IEnumerable<(string From, string To)> Cross(IEnumerable<string> firsts, IEnumerable<string> seconds) =>
        firsts.SelectMany(_ => seconds, (first, second) => (first, second));

    private static IEnumerable<(string From, string To)> Chain(ConfiguredPart set) =>
        ConstraintSentences.IsSequential(set) ? set.Resources.Zip(set.Resources.Skip(1)) : [];

    // A set that is not sequential meets its neighbour with all its members.
    private static IEnumerable<string> Head(ConfiguredPart set) =>
        ConstraintSentences.IsSequential(set) ? set.Resources.Take(1) : set.Resources;

    private static IEnumerable<string> Tail(ConfiguredPart set) =>
        ConstraintSentences.IsSequential(set) ? set.Resources.TakeLast(1) : set.Resources;

    private static IEnumerable<(string From, string To)> OrderedPairs(ConfiguredObject order)
    {
        var sets = ConstraintSentences.SetsOf(order);
        if (sets.Count == 0) return order.Resources is [var first, var then] ? [(first, then)] : [];
        var betweenSets = sets.Zip(sets.Skip(1), (set, next) => Cross(Tail(set), Head(next))).SelectMany(pairs => pairs);
        return sets.SelectMany(Chain).Concat(betweenSets);
    }

    // Within a set a member follows the one before it, but a whole set follows the next set.
    private static IEnumerable<(string From, string To)> ColocatedPairs(ConfiguredObject colocation)
    {
        var sets = ConstraintSentences.SetsOf(colocation);
        if (sets.Count == 0) return colocation.Resources is [var follower, var leader] ? [(leader, follower)] : [];
        var between = sets.Zip(sets.Skip(1), (set, next) => Cross(Tail(next), Head(set))).SelectMany(pairs => pairs);
        var within = ConstraintSentences.IsNegative(colocation) ? sets.SelectMany(AllPairs) : sets.SelectMany(Chain);
        return within.Concat(between);
    }

    private static IEnumerable<(string From, string To)> AllPairs(ConfiguredPart set) => ConstraintSentences.IsSequential(set)
        ? set.Resources.Index().SelectMany(entry => Cross(set.Resources.Take(entry.Index), [entry.Item]))
        : [];
}
