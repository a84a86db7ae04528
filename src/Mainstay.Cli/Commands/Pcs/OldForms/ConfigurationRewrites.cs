using System.Xml.Linq;
using Mainstay.Cli.Commands.Pcs.Constraints;
using Mainstay.Operations.Definitions;

namespace Mainstay.Cli.Commands.Pcs.OldForms;

/// <summary>The old forms whose meaning depends on what the configuration holds.</summary>
internal static class ConfigurationRewrites
{
    /// <summary>The forms, in the order in which they are applied.</summary>
    public static OldForm[] All() =>
    [
        new("resource meta", CloneRewrites.FindClone),
        new("resource bundle reset", DropContainerType),
        new("property set|unset", PropertyRewrites.Rewrite),
        new("resource delete|remove|config", line => UseStonithGroup(line, line.Arguments)),
        new("resource update|meta", line => UseStonithGroup(line, line.Arguments.Take(1))),
        new("resource op add|delete|remove", line => UseStonithGroup(line, line.Arguments.Take(1))),
        new("resource|stonith op delete|remove", RenameOperationRole),
        new("resource update|meta", RenameCloneOptions),
        new("stonith level delete|remove", line => NameLevelSelection(line, start: 1)),
        new("stonith level clear", line => NameLevelSelection(line, start: 0)),
        new("constraint location", AddRule),
    ];

    /// <summary>Up to pcs 0.11, the commands for resources also took fence devices.</summary>
    public static void UseStonithGroup(OldLine line, IEnumerable<string> ids)
    {
        if (ids.ToList() is not [_, ..] named) return;
        if (named.TrueForAll(id => CibTree.FindResource(line.Cib, id) is { } found && CibTree.IsFenceDevice(found)))
        {
            line.Rename(string.Join(' ', ["stonith", .. line.Command[1..]]));
        }
    }

    // A bundle keeps its type today, so the line may only repeat it.
    private static void DropContainerType(OldLine line)
    {
        if (line.Arguments is not [var id, "container", var type and ("docker" or "podman"), .. var rest]) return;
        if (CibTree.FindResource(line.Cib, id)?.Element(type) is not null) line.Arguments = [id, "container", .. rest];
    }

    // An operation that an older tool has written still has the old role, and is found by it.
    private static void RenameOperationRole(OldLine line)
    {
        if (line.Arguments is not [var id, ..] || CibTree.FindResource(line.Cib, id) is not { } resource) return;
        var stored = resource.Descendants("op").Select(operation => "role=" + operation.Text("role")).ToList();
        line.ChangeArguments(word => stored.Contains(word) ? word : OldRoles.InPair(word, "role"));
    }

    // If a clone has both names of an option, the new one counts. Setting the old one would have no effect.
    private static void RenameCloneOptions(OldLine line)
    {
        if (line.Arguments is not [var id, ..] || CibTree.FindResource(line.Cib, id) is not { } clone) return;
        if (!CibTree.IsClone(clone)) return;
        line.ChangeArguments(word =>
        {
            var today = OldRoles.CloneOption(word);
            return clone.Effective().Meta(today.Split('=')[0]) is null ? word : today;
        });
    }

    /// <summary>
    /// <c>[TARGET] [DEVICE...]</c> without keywords: the first word is a target unless levels use it as a device.
    /// </summary>
    private static void NameLevelSelection(OldLine line, int start)
    {
        var bare = line.Arguments.Skip(start).TakeWhile(word => word is not ("target" or "stonith")).ToArray();
        if (bare is not [var first, ..]) return;
        string[] target = IsDeviceList(line.Cib, first) ? [] : ["target", first];
        var devices = StonithRewrites.Devices(target is [] ? bare : bare[1..]).ToList();
        if (devices.Count > 0) devices.Insert(0, "stonith");
        line.Arguments =
            [.. line.Arguments[..start], .. target, .. devices, .. line.Arguments[(start + bare.Length)..]];
    }

    private static bool IsDeviceList(XDocument cib, string word)
    {
        var levels = CibTree.FindSection(cib, "fencing-topology")?.Elements("fencing-level").ToList() ?? [];
        if (word.Contains('%', StringComparison.Ordinal) || levels.Exists(level => level.Text("target") == word))
        {
            return false;
        }

        var devices = levels.SelectMany(level => (level.Text("devices") ?? "").Split(','));
        return word.Contains(',', StringComparison.Ordinal) || devices.Contains(word, StringComparer.Ordinal);
    }

    /// <summary>
    /// <c>constraint rule add</c>. A constraint has one rule today, so a further rule becomes a constraint of its own,
    /// which has the same effect. The first rule takes the place of the constraint's node and score.
    /// </summary>
    private static void AddRule(OldLine line)
    {
        if (line.Arguments is not [var word, "rule", .. var rule]) return;
        if (!word.StartsWith(ConstraintRewrites.ConstraintPrefix, StringComparison.Ordinal)) return;
        var id = word[ConstraintRewrites.ConstraintPrefix.Length..];
        var constraint = ConstraintEdits.All(line.Cib).FirstOrDefault(found => found.Id() == id)
            ?? throw new CommandFailure(ConstraintEdits.NotFound(line.Cib, id));
        var target = constraint.Text("rsc-pattern") is { } pattern ? "regexp%" + pattern : constraint.Text("rsc");
        if (constraint.Name != "rsc_location" || target is null)
        {
            throw CommandFailure.Of(
                "constraint-takes-no-rule",
                $"'{id:id}' takes no rule: only a location constraint of a resource or a pattern does");
        }

        var typed = rule.TakeWhile(Location.IsRuleOption).Select(option => option.Split('=')[0]).ToList();
        var inherited = Inherited(constraint, line.Cib).Where(option => !typed.Contains(option.Key));
        line.Arguments = [target, "rule", .. inherited.Select(option => $"{option.Key}={option.Value}"), .. rule];
        if (constraint.Element("rule") is null) line.Options.Set("force", "");
    }

    private static IEnumerable<KeyValuePair<string, string>> Inherited(XElement constraint, XDocument cib)
    {
        yield return new("id", new IdPool(cib).Take(constraint.Id() + "-rule"));
        if (constraint.Element("rule") is null) yield return new("constraint-id", constraint.Id());
        if (constraint.Text("resource-discovery") is { } discovery) yield return new("resource-discovery", discovery);
        if (constraint.Shown("role") is { } role and not "Started") yield return new("role", role);
    }
}
