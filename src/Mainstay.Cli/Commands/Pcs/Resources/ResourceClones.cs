using System.Xml.Linq;
using Mainstay.Agents;
using Mainstay.Cli.Cluster;
using Mainstay.Cli.Cluster.Editing;
using Mainstay.Cli.Commands.Pcs.Constraints;

using CibBoolean = Mainstay.Cib.CibBoolean;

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
            ?? throw new CommandFailure($"'{id}' is not a clone resource");
        var inner = resource == clone ? clone.Elements().First(CibTree.IsResource) : resource;
        var leavesOthers = inner.Parent != clone && inner.Parent!.Elements("primitive").Count() > 1;
        inner.Remove();
        CibTree.Section(session.Cib, "resources").Add(inner);
        if (!leavesOthers) ResourceRemoval.Remove(session, [clone]);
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

        CheckOptions(session, clone, pairs);
        NvSetEditor.Set(clone, "meta_attributes", pairs, session.Ids);
        return clone;
    }

    /// <summary>Refuses to hear twice whether a clone is promotable.</summary>
    public static void CheckKeyword(PcsSession session, Dictionary<string, string> meta, bool isPromotable)
    {
        if (isPromotable && meta.ContainsKey("promotable"))
        {
            session.RefuseAsPcs("you cannot specify both promotable option and promotable keyword");
        }
    }

    /// <summary>Refuses options of a clone that the agents inside cannot follow.</summary>
    public static void CheckOptions(PcsSession session, XElement clone, IReadOnlyDictionary<string, string> meta)
    {
        var findings = new Findings(session);
        foreach (var option in new[] { "globally-unique", "promotable" }.Where(name => CibBoolean.IsTrue(meta.GetValueOrDefault(name))))
        {
            foreach (var primitive in CibTree.Primitives(clone))
            {
                if (ConfiguredAgent.AgentOf(primitive) is not { } agent) continue;
                var problem = $"Clone option '{option}' is not compatible with '{agent}' resource agent of resource '{primitive.Id()}'";
                if (agent.Standard != AgentStandard.Ocf)
                {
                    findings.Add(problem + ": it takes an 'ocf' agent");
                }
                else if (option == "promotable" && session.Agents.Describe(agent) is { } told
                    && !(told.Supports("promote") && told.Supports("demote")))
                {
                    findings.Add(problem, isOverridable: true);
                }
            }
        }

        findings.StopIfAny();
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
            throw new CommandFailure($"'{args[0]}' is not a group or a primitive: only these can be cloned");
        }

        if (CibTree.Primitives(resource).Any(CibTree.IsFenceDevice))
        {
            session.Overridable($"No need to clone the stonith resource in '{args[0]}': a fence device is usable by every node anyway");
        }

        if (CibTree.Outermost(resource) is var outer && outer.Name.LocalName is "clone" or "master" or "bundle")
        {
            throw new CommandFailure(outer.Name == "bundle"
                ? $"'{args[0]}' is inside bundle '{outer.Id()}' and cannot be cloned"
                : $"{args[0]} is already a clone resource: it is inside '{outer.Id()}'");
        }

        var rest = args.Skip(1).ToList();
        var id = rest.Count > 0 && rest[0] != "meta" && !rest[0].Contains('=', StringComparison.Ordinal) ? rest[0] : null;
        var meta = PcsArguments.Pairs(rest.Skip(id is null ? 0 : 1).Where(w => w != "meta"));
        CheckKeyword(session, meta, isPromotable);
        var clone = Wrap(session, new XElement(resource), id, meta, isPromotable);
        resource.Remove();
        if (outer != resource && outer.Element("primitive") is null) ResourceRemoval.Remove(session, [outer]);
        CibTree.Section(session.Cib, "resources").Add(clone);
        PointConstraintsTo(session, resource.Id(), clone.Id());
        session.Push();
        return 0;
    }
}
