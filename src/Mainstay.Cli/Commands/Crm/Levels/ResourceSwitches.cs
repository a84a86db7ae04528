using System.Xml.Linq;
using Mainstay.Cli.Commands.Crm.Configure;
using Mainstay.Operations.Definitions;
using Mainstay.Operations.Resources;
using CibBoolean = Mainstay.Cib.CibBoolean;

namespace Mainstay.Cli.Commands.Crm.Levels;

/// <summary>The commands of <c>resource</c> that set a target role, <c>is-managed</c> or <c>maintenance</c>.</summary>
internal static class ResourceSwitches
{
    private const string TargetRole = "target-role";
    private const string IsManaged = "is-managed";
    private const string Maintenance = "maintenance";

    /// <summary><c>start RESOURCE...</c>.</summary>
    public static void Start(CrmShell shell, string[] args) => SetMeta(shell, args, TargetRole, "Started");

    /// <summary><c>stop RESOURCE...</c>.</summary>
    public static void Stop(CrmShell shell, string[] args) => SetMeta(shell, args, TargetRole, "Stopped");

    /// <summary><c>manage RESOURCE</c>.</summary>
    public static void Manage(CrmShell shell, string[] args) => SetMeta(shell, args, IsManaged, "true");

    /// <summary><c>unmanage RESOURCE</c>.</summary>
    public static void Unmanage(CrmShell shell, string[] args) => SetMeta(shell, args, IsManaged, "false");

    /// <summary><c>promote RESOURCE</c>.</summary>
    public static void Promote(CrmShell shell, string[] args) =>
        SetRole(shell, args[0], shell.Draft.HasNewSchema ? "Promoted" : "Master");

    /// <summary><c>demote RESOURCE</c>.</summary>
    public static void Demote(CrmShell shell, string[] args) =>
        SetRole(shell, args[0], shell.Draft.HasNewSchema ? "Unpromoted" : "Slave");

    /// <summary><c>maintenance RESOURCE [on|off]</c>.</summary>
    public static void Maintain(CrmShell shell, string[] args)
    {
        var isOn = CibBoolean.Parse(args.ElementAtOrDefault(1) ?? "on")
            ?? throw new UsageMistake(Message.Of("crm-expected-on-or-off", "Expected on or off"));
        SetMeta(shell, args[..1], Maintenance, isOn ? "true" : "false");
    }

    /// <summary><c>restart RESOURCE...</c>. The resources are enabled again even if they have not stopped.</summary>
    public static void Restart(CrmShell shell, string[] args)
    {
        var ids = Targets(shell.Draft, args).Select(resource => resource.Id()).ToArray();
        var listed = string.Join(", ", ids);
        shell.Reporter.Info(Report.Info("crm-restart-stopping", $"ordering {listed:resources} to stop"));
        var running = StopForRestart(shell, ids);
        shell.Reporter.Info(Report.Info("crm-restart-starting", $"ordering {listed:resources} to start"));
        Start(shell, ids);
        if (running.Count > 0)
        {
            var stuck = string.Join(", ", running);
            throw CommandFailure.Of(
                "crm-restart-did-not-stop",
                $"{stuck:resources} did not stop: 'mainstay explain {running[0]:first}' says why");
        }
    }

    /// <summary>Returns the resources that have not stopped. On a file, there is nothing to wait for.</summary>
    private static IReadOnlyList<string> StopForRestart(CrmShell shell, string[] ids)
    {
        if (!shell.Source.IsLive)
        {
            Stop(shell, ids);
            return [];
        }

        EditMeta(shell, ids, TargetRole, "Stopped");
        var restart = new ResourceRestart(shell.Context, ids)
        {
            WriteStop = cluster => Commit.WriteTo(shell, cluster),
            Wait = () => CrmShell.Require(CrmOperations.TryWait(shell)),
            FinalRole = "Started",
        };
        return restart.StopAndRelease();
    }

    private static void SetRole(CrmShell shell, string id, string role)
    {
        if (!CibTree.IsPromotable(shell.Draft.Resource(id)))
        {
            throw CommandFailure.Of("crm-not-promotable", $"{id:resource} is not a promotable resource");
        }

        CrmOperations.SetMetaAttribute(shell, id, TargetRole, role);
        shell.AwaitCluster();
    }

    private static void SetMeta(CrmShell shell, string[] names, string name, string value)
    {
        EditMeta(shell, names, name, value);
        if (name == TargetRole)
        {
            foreach (var resource in Targets(shell.Draft, names)) Cib.RestartMark.Remove(resource);
        }

        Commit.Write(shell);
    }

    private static void EditMeta(CrmShell shell, string[] names, string name, string value)
    {
        var draft = shell.Draft;
        foreach (var resource in Targets(draft, names))
        {
            OfferToRemoveConflict(shell, resource, name, value);
            foreach (var member in resource.Descendants().Where(CibTree.IsResource).ToList())
            {
                var differs = SharedSettings.Named(member, PairSyntax.Meta, name).Exists(setting => setting.Value != value);
                if (!differs) continue;

                // The child of a clone needs no question if it is the very resource that the command names.
                if (!names.Contains(member.Id(), StringComparer.Ordinal) && !MayOverride(shell, member, name)) continue;
                draft.Change(member, () =>
                {
                    // A member with a value of its own no longer follows its group, so it gets one only if it inherits another.
                    RemoveExclusive(member, name);
                    if (CanDiffer(member, name, value)) SharedSettings.TrySet(member, PairSyntax.Meta, name, value);
                });
            }

            Pairs.Set(resource, PairSyntax.Meta, name, value);
            new ValueWish(PairSyntax.Meta, name, value) { IsPurpose = true }.NoteOn(resource);
            draft.Ids.Complete(resource);
        }
    }

    private static void RemoveExclusive(XElement member, string name)
    {
        var settings = SharedSettings.Named(member, PairSyntax.Meta, name);
        foreach (var setting in settings.FindAll(candidate => SharedSettings.IsExclusive(member, candidate)))
        {
            var set = setting.Set;
            setting.Entry.Remove();
            if (!set.HasElements) set.Remove();
        }
    }

    private static bool CanDiffer(XElement member, string name, string value)
    {
        var deciding = SharedSettings.Named(member, PairSyntax.Meta, name)
            .Find(setting => !setting.IsConditional || setting.Value != value);
        return deciding is not null && deciding.Value != value;
    }

    /// <summary>The resources that ids, patterns and tags name. A clone takes the place of its child.</summary>
    private static List<XElement> Targets(Draft draft, string[] names) =>
        [.. names.SelectMany(name => Resolve(draft, name)).Select(CloneOrSelf).Distinct()];

    private static IEnumerable<XElement> Resolve(Draft draft, string name)
    {
        if (name.AsSpan().ContainsAny('*', '?')) return Selection.Named(draft, name).Where(CibTree.IsResource);
        if (draft.Find(name) is not { Name.LocalName: "tag" } tag) return [draft.Resource(name)];
        return tag.Elements().Select(reference => draft.Resource(reference.Id()));
    }

    private static XElement CloneOrSelf(XElement resource) =>
        CibTree.Parent(resource) is { } parent && CibTree.IsClone(parent) ? parent : resource;

    private static void OfferToRemoveConflict(CrmShell shell, XElement resource, string name, string value)
    {
        var conflicting = name switch
        {
            Maintenance when value == "true" => IsManaged,
            IsManaged => Maintenance,
            _ => null,
        };
        if (conflicting is null || !Pairs.Named(resource, PairSyntax.Meta, conflicting).Any()) return;
        var question = Message.Of(
            "crm-ask-remove-rival",
            $"'{name:name}' conflicts with '{conflicting:rival}' attribute. "
            + $"Remove '{conflicting:_}' for resource {resource.Id():resource}?");
        if (shell.Confirm(question)) Pairs.Remove(resource, PairSyntax.Meta, conflicting);
    }

    private static bool MayOverride(CrmShell shell, XElement member, string name)
    {
        var question = Message.Of(
            "crm-ask-override-member",
            $"Do you want to override {name:name} for child resource {member.Id():resource}?");
        return shell.Settings["manage_children"] switch
        {
            "always" => true,
            "never" => false,
            _ => shell.Confirm(question),
        };
    }
}
