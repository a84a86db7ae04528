using System.Xml.Linq;
using Mainstay.Cli.Cluster.Editing;
using Mainstay.Cli.Commands.Crm.Language;

namespace Mainstay.Cli.Commands.Crm.Configure;

/// <summary>Deleting objects, with what has no meaning without them (spec/crmsh.md section 6).</summary>
internal sealed class Removal(CrmShell shell, Draft draft)
{
    private readonly References _references = new(shell, draft);
    private Func<string, bool> _stays = _ => false;

    /// <summary>Refuses where a resource that runs would be lost from the configuration, and so be stopped.</summary>
    public void RequireStopped(IEnumerable<XElement> objects, string what)
    {
        var resources = objects.Where(CibTree.IsResource).ToList();
        if (resources.Count == 0 || shell.IsForced) return;
        var problems = shell.Active(resources.Select(one => one.Id()))
            .ConvertAll(id => $"resource {id} is running, can't {what} it: stop it first, or use --force");
        if (problems.Count > 0) throw new CommandFailure(problems);
    }

    /// <summary>Deletes objects. The members of a container stay.</summary>
    /// <param name="objects">The objects.</param>
    /// <param name="stays">The objects, by id, that were just defined: they are not changed, and a check finds what they lack.</param>
    public void Delete(IEnumerable<XElement> objects, Func<string, bool>? stays = null)
    {
        _stays = stays ?? _stays;

        // What names others goes first, and so without a word; then containers, from the outside.
        foreach (var element in objects.OrderBy(one => CrmObject.Section(one) != "resources" ? 0 : one.Name == "primitive" ? 2 : 1)
            .ToList())
        {
            if (element.Document is not null) Delete(element);
        }
    }

    private List<XElement> Constraints() => [.. draft.Constraints.Where(constraint => !_stays(constraint.Id()))];

    private void Delete(XElement element)
    {
        if (CibTree.Parent(element) is { } parent && ResourceSyntax.Members(parent).Count() == 1) Delete(parent);
        var (id, isResource) = (CrmObject.Name(element), CrmObject.Section(element) == "resources");
        if (isResource && ResourceSyntax.Members(element).FirstOrDefault() is { } heir) _references.Redirect(Constraints(), id, heir.Id());
        draft.Remove(element);
        if (element.Name.LocalName is "node" or "acl_target" or "acl_group") return;
        foreach (var holder in draft.Configuration.Elements().Where(section => section.Name.LocalName is "tags" or "acls").Elements()
            .ToList())
        {
            var mentions = holder.Elements().Where(one => (one.Name == "acl_permission" ? one.Text("reference") : one.Id()) == id).ToList();
            if (mentions.Count == 0 || _stays(CrmObject.Key(holder))) continue;
            draft.Change(holder, mentions.Remove);
            if (holder is { Name.LocalName: "tag", HasElements: false }) DeleteHanging(holder);
        }

        if (isResource || element.Name == "tag") Constraints().ForEach(constraint => Leave(constraint, id));
        if (element.Name != "template") return;
        CibTree.Resources(draft.Cib).Where(user => user.Text("template") == id && !_stays(user.Id())).ToList().ForEach(DeleteHanging);
    }

    private void Leave(XElement constraint, string id)
    {
        var mentions = ConstraintSyntax.References(constraint).Where(reference => reference.Value == id).Select(one => one.Parent!)
            .ToList();
        if (mentions.Count == 0) return;
        if (mentions[0] == constraint
            || ConstraintSyntax.References(constraint).Count() - mentions.Count < ConstraintSyntax.Places(constraint).Length)
        {
            DeleteHanging(constraint);
            return;
        }

        draft.Change(constraint, () =>
        {
            mentions.Remove();
            References.Simplify(constraint);
        });
        shell.Reporter.Info($"constraint {CrmObject.Title(constraint)} updated");
    }

    private void DeleteHanging(XElement element)
    {
        shell.Reporter.Info($"hanging {CrmObject.Title(element)} deleted");
        Delete(element);
    }
}
