using System.Text.RegularExpressions;
using Mainstay.Web.Forms;

namespace Mainstay.Web.Summaries;

/// <summary>Finds the constraints that bear on a resource, also those that do not have its name.</summary>
public static class ConstraintReach
{
    private static readonly TimeSpan s_matchLimit = TimeSpan.FromMilliseconds(100);

    /// <summary>The constraints of any part of its service, by name, tag, template or pattern.</summary>
    public static List<ConfiguredObject> Of(string id, ResourceTree tree, IReadOnlyList<ConfiguredObject> objects)
    {
        var service = tree.ServiceOf(id);
        var names = tree.All.Select(resource => resource.Id).Where(part => tree.ServiceOf(part) == service)
            .ToHashSet(StringComparer.Ordinal);
        var templates = objects.Where(found => found.Kind == "primitive" && names.Contains(found.Id))
            .Select(primitive => primitive.Attributes.GetValueOrDefault("template"));
        var tags = objects.Where(found => found.Kind == "tag" && names.Overlaps(found.Resources)).Select(tag => tag.Id);
        names.UnionWith([.. templates.OfType<string>(), .. tags]);
        var constraints = objects.Where(found => ConstraintForms.Kinds.Contains(found.Kind, StringComparer.Ordinal));
        return [.. constraints.Where(found => names.Overlaps(found.Resources) || Matches(found, service))];
    }

    // A pattern that cannot be judged here counts as a match, because a superfluous row misleads less.
    private static bool Matches(ConfiguredObject constraint, string service)
    {
        if (constraint.Attributes.GetValueOrDefault("rsc-pattern") is not { } pattern) return false;
        if (pattern.Contains("[:", StringComparison.Ordinal)) return true;
        var isInverted = pattern.StartsWith('!');
        var expression = isInverted ? pattern[1..] : pattern;
        try
        {
            return Regex.IsMatch(service, expression, RegexOptions.None, s_matchLimit) != isInverted;
        }
        catch (Exception error) when (error is ArgumentException or RegexMatchTimeoutException)
        {
            return true;
        }
    }
}
