using System.Xml.Linq;
using Mainstay.Operations.Definitions;
using Mainstay.Operations.Local;
using Mainstay.Scheduler;

namespace Mainstay.Cli.Commands.Crm.Configure;

/// <summary>Deleting objects, with what has no meaning without them (spec/crmsh.md section 6).</summary>
internal sealed class Removal(CrmShell shell, Draft draft)
{
    private static readonly TimeSpan s_stopPatience = TimeSpan.FromMinutes(1);

    private readonly References _references = new(shell, draft);
    private Func<string, bool> _stays = _ => false;

    /// <summary>Refuses where a resource that runs would be lost from the configuration, and so be stopped.</summary>
    public void RequireStopped(IEnumerable<XElement> objects, string what)
    {
        var ids = objects.Where(CibTree.IsResource).Select(resource => resource.Id()).ToList();
        if (ids.Count == 0 || shell.IsForced) return;
        var problems = ActiveAfterStops(ids)
            .Select(id => Report.Error(
                "resource-still-running", $"resource {id:id} is running, can't {what:_} it: stop it first"))
            .Select(error => error with { CanForce = true, OverrideHint = ", or use --force" }).ToList();
        if (problems.Count > 0) throw new CommandFailure(problems);
    }

    /// <summary>Deletes objects. The members of a container stay.</summary>
    /// <param name="objects">The objects.</param>
    /// <param name="stays">The objects, by id, that were just defined: they are not changed, and a check finds what they lack.</param>
    public void Delete(IEnumerable<XElement> objects, Func<string, bool>? stays = null)
    {
        _stays = stays ?? _stays;

        var lackingBefore = MissingDevices();
        foreach (var element in objects.OrderBy(Turn).ToList())
        {
            if (element.Document is not null) Delete(element);
        }

        foreach (var (level, device) in MissingDevices().Except(lackingBefore)) WarnOfLevel(level, device);
    }

    // Scripts delete a resource right after "resource stop". With crmsh, a quick stop ends while that program loads.
    private List<string> ActiveAfterStops(List<string> ids)
    {
        var active = shell.Active(ids);
        if (active.Count == 0 || !AreDisabled(active)) return active;
        _ = ClusterSettling.TryWait(shell.Context, s_stopPatience);
        return shell.Active(ids);
    }

    private bool AreDisabled(List<string> ids)
    {
        var state = shell.ReadState();
        var primitives = ids.SelectMany(id => ResourceStatus.Find(state, id)).SelectMany(ResourceStatus.Primitives);
        return primitives.All(ResourceStatus.IsDisabled);
    }

    private List<(XElement Level, string Device)> MissingDevices()
    {
        var levels = CibTree.Configuration(draft.Cib).Elements("fencing-topology").Elements("fencing-level")
            .Where(level => !_stays(CrmObject.Key(level.Parent!)));
        var resources = CibTree.Resources(draft.Cib)
            .Select(resource => resource.Id())
            .ToHashSet(StringComparer.Ordinal);
        return
        [
            .. from level in levels
               from device in CibTree.LevelDevices(level)
               where !resources.Contains(device)
               select (level, device),
        ];
    }

    private void WarnOfLevel(XElement level, string device)
    {
        var target = level.Text("target")
            ?? level.Text("target-pattern")
            ?? $"{level.Text("target-attribute")}={level.Text("target-value")}";
        shell.Reporter.Remark(Report.Warning(
            "level-device-deleted",
            $"fencing level {level.Text("index"):level} of {target:target} still names the deleted device "
            + $"'{device:id}' and cannot succeed: define the device again, or change fencing_topology"));
    }

    // What names others goes first, and so without a message. Containers follow, from the outside.
    private static int Turn(XElement element)
    {
        if (CrmObject.Section(element) != "resources") return 0;
        return element.Name == "primitive" ? 2 : 1;
    }

    private List<XElement> Constraints() => [.. draft.Constraints.Where(constraint => !_stays(constraint.Id()))];

    private void Delete(XElement element)
    {
        if (CibTree.Parent(element) is { } parent && ResourceSyntax.Members(parent).Count() == 1) Delete(parent);
        var id = CrmObject.Name(element);
        var isResource = CrmObject.Section(element) == "resources";
        if (isResource && ResourceSyntax.Members(element).FirstOrDefault() is { } heir) _references.Redirect(Constraints(), id, heir.Id());
        draft.Remove(element);
        if (element.Name.LocalName is "node" or "acl_target" or "acl_group") return;
        RemoveReferences(id);
        if (element.Name != "template") return;
        CibTree.Resources(draft.Cib).Where(user => user.Text("template") == id && !_stays(user.Id())).ToList().ForEach(DeleteHanging);
    }

    private void RemoveReferences(string id)
    {
        // A level without one of its devices would report success with a power supply left on, so levels stay whole.
        var removal = new ReferenceRemoval(draft.Cib)
        {
            NeedsTwoResources = true,
            IsKept = holder => holder.Name == "fencing-level" || _stays(CrmObject.Key(holder)),
            Change = draft.Change,
            Delete = draft.Remove,
        };
        foreach (var reference in removal.Remove(id).DistinctBy(reference => (reference.Holder, reference.EndsHolder)))
        {
            var holder = reference.Holder;
            if (reference.EndsHolder)
            {
                ReportHanging(holder);
            }
            else if (holder.Parent?.Name == "constraints")
            {
                draft.Change(holder, () => References.Simplify(holder));
                shell.Reporter.Info(Report.Info(
                    "constraint-updated", $"constraint {CrmObject.Title(holder):constraint} updated"));
            }
        }
    }

    private void ReportHanging(XElement element) => shell.Reporter.Info(Report.Info(
        "hanging-object-deleted", $"hanging {CrmObject.Title(element):object} deleted"));

    private void DeleteHanging(XElement element)
    {
        ReportHanging(element);
        Delete(element);
    }
}
