using System.Xml.Linq;
using Mainstay.Cli.Commands.Pcs.Constraints;

namespace Mainstay.Cli.Commands.Pcs.Resources;

/// <summary><c>resource clone</c>, <c>promotable</c>, <c>unclone</c>.</summary>
internal static class ResourceClones
{
    /// <summary><c>resource clone RESOURCE|GROUP [CLONEID] [meta] [k=v...]</c>.</summary>
    public static int Clone(PcsSession session, IReadOnlyList<string> args) => Make(session, args, isPromotable: false);

    /// <summary><c>resource promotable ...</c>.</summary>
    public static int Promotable(PcsSession session, IReadOnlyList<string> args) => Make(session, args, isPromotable: true);

    /// <summary><c>resource unclone CLONE|RESOURCE|GROUP</c>.</summary>
    public static int Unclone(PcsSession session, IReadOnlyList<string> args)
    {
        if (args is not [var id])
        {
            throw new UsageFailure();
        }

        var resource = session.Resource(id);
        var clone = resource.AncestorsAndSelf().FirstOrDefault(CibTree.IsClone)
            ?? throw CommandFailure.Of("not-a-clone", $"'{id:id}' is not a clone resource");
        var inner = resource == clone ? clone.Elements().First(CibTree.IsResource) : resource;
        var leavesOthers = inner.Parent != clone && inner.Parent!.Elements("primitive").Count() > 1;
        inner.Remove();
        CibTree.Section(session.Cib, "resources").Add(inner);
        if (!leavesOthers) DependantRemoval.Remove(session, [clone]);
        session.Push();
        return 0;
    }

    /// <summary>A clone element around a resource that stands nowhere yet.</summary>
    public static XElement Wrap(PcsSession session, XElement inner, string? id, Dictionary<string, string> meta, bool isPromotable)
    {
        var cloneId = id is null ? session.Ids.Take(inner.Id() + "-clone") : session.Ids.TakeNamed(id, "clone id");
        var clone = new XElement("clone", new XAttribute("id", cloneId), inner);
        var pairs = new SortedDictionary<string, string>(meta, StringComparer.Ordinal);
        if (isPromotable)
        {
            pairs.TryAdd("promotable", "true");
        }

        NvSetEditor.Set(clone, "meta_attributes", pairs, session.Ids);
        return clone;
    }

    /// <summary>Warns if the words say twice whether a clone is promotable.</summary>
    public static void CheckKeyword(PcsSession session, Dictionary<string, string> meta, bool isPromotable)
    {
        if (isPromotable && meta.ContainsKey("promotable"))
        {
            session.Emit(Report.Warning(
                "promotable-given-twice", "you cannot specify both promotable option and promotable keyword"));
        }
    }

    // A constraint may not name what is inside a clone: it follows the resource to its new outside.
    private static void PointConstraintsTo(PcsSession session, string resource, string clone)
    {
        foreach (var constraint in ConstraintRemoval.Mentioning(session, resource).ToList())
        {
            foreach (var attribute in constraint.Attributes()
                .Where(a => a.Value == resource && a.Name.LocalName is ("rsc" or "with-rsc" or "first" or "then")))
            {
                attribute.Value = clone;
            }

            foreach (var reference in constraint.Descendants("resource_ref").Where(r => r.Id() == resource))
            {
                reference.SetAttributeValue("id", clone);
            }
        }
    }

    private static int Make(PcsSession session, IReadOnlyList<string> args, bool isPromotable)
    {
        if (args.Count == 0)
        {
            throw new UsageFailure();
        }

        var resource = ResourceSort.Find(session, args[0]);
        if (resource.Name.LocalName is not ("primitive" or "group"))
        {
            throw CommandFailure.Of(
                "not-cloneable", $"'{args[0]:id}' is not a group or a primitive: only these can be cloned");
        }

        if (CibTree.Primitives(resource).Any(CibTree.IsFenceDevice))
        {
            session.Overridable(Report.Error(
                "fence-device-cloned",
                $"No need to clone the stonith resource in '{args[0]:id}': a fence device is usable by every "
                + $"node anyway"));
        }

        if (CibTree.Outermost(resource) is var outer && outer.Name.LocalName is "clone" or "master" or "bundle")
        {
            throw outer.Name == "bundle"
                ? CommandFailure.Of(
                    "clone-inside-bundle",
                    $"'{args[0]:id}' is inside bundle '{outer.Id():bundle}' and cannot be cloned")
                : CommandFailure.Of(
                    "already-cloned", $"{args[0]:id} is already a clone resource: it is inside '{outer.Id():clone}'");
        }

        var rest = args.Skip(1).ToList();
        var id = rest.Count > 0 && rest[0] != "meta" && !rest[0].Contains('=', StringComparison.Ordinal) ? rest[0] : null;
        var meta = PcsArguments.Pairs(rest.Skip(id is null ? 0 : 1).Where(w => w != "meta"));
        CheckKeyword(session, meta, isPromotable);
        var clone = Wrap(session, new XElement(resource), id, meta, isPromotable);
        resource.Remove();
        if (outer != resource && outer.Element("primitive") is null) DependantRemoval.Remove(session, [outer]);
        CibTree.Section(session.Cib, "resources").Add(clone);
        PointConstraintsTo(session, resource.Id(), clone.Id());
        session.Push();
        return 0;
    }
}
