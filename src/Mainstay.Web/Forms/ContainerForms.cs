namespace Mainstay.Web.Forms;

/// <summary>The editors of groups, clones and tags.</summary>
/// <param name="words">The visitor's language.</param>
/// <param name="state">The cluster.</param>
/// <param name="metaOptions">The meta attributes that have a help.</param>
public sealed class ContainerForms(Words words, ClusterView state, IReadOnlyList<SettingView> metaOptions) : FormKit(words, state)
{
    private IReadOnlyList<SettingView> CloneOptions =>
    [
        Option("clone-max", "integer", T("The number of instances. The default is one for each node.")),
        Option("clone-node-max", "integer", T("The most instances on one node.")),
        Option("clone-min", "integer", T("So many instances must run before a resource that is ordered after the clone starts.")),
        Option("promoted-max", "integer", T("The most instances that are promoted at once.")),
        Option("promoted-node-max", "integer", T("The most promoted instances on one node.")),
        Option("notify", "boolean", T("All instances are told before and after another one starts, stops or changes its role.")),
        Option("interleave", "boolean", T("An instance waits only for the instance of another clone on its own node.")),
        Option("ordered", "boolean", T("The instances start one after the other.")),
        Option("globally-unique", "boolean", T("Each instance does a different job.")),
        .. metaOptions,
    ];

    /// <summary>A group. A member that leaves the list stays as a resource of its own.</summary>
    /// <param name="group">The group; it has no id if it is new.</param>
    /// <param name="free">The resources that are in no group or clone.</param>
    public ChangeForm Group(GroupDefinition group, IReadOnlyList<ResourceDefinition> free)
    {
        var known = group.Members.Concat(free).DistinctBy(member => member.Id, StringComparer.Ordinal).ToList();
        var member = new FormField("name", T("Resource"), IsRequired: true) { Choices = known.Select(resource => resource.Id!) };
        var members = FormField.List("members", T("Members"), _ => [member]) with
        {
            IsOrdered = true,
            Help = T("The members start from top to bottom. A member that you remove stays as a resource of its own."),
        };
        return new ChangeForm(
            TitleOf(group.Id, T("Add a group")),
            _ => [.. NameIfNew(group.Id), members, .. In(1, PairList("meta", T("Meta attributes"), metaOptions))],
            values =>
            {
                var chosen = values.Names("members").ConvertAll(name => known.First(resource => resource.Id == name));
                var edited = group with { Members = chosen, Meta = values.Map("meta") };
                return ChangeForm.Edits(Put(DefinitionKind.Group, group.Id, values, edited) with { KeepMembers = true });
            })
        {
            Initial = new FormValues().WithNames("members", group.Members.Select(resource => resource.Id!)).WithMap("meta", group.Meta),
            Sections = [new(T("Members")), new(T("Meta attributes"))],
            CanCollect = true,
        };
    }

    /// <summary>A clone. It has no id if it is new.</summary>
    public ChangeForm Clone(CloneDefinition clone)
    {
        var member = clone.Resource?.Id ?? clone.Group?.Id;
        return new ChangeForm(
            TitleOf(clone.Id, $"{T("Clone")}: {member}"),
            _ =>
            [
                .. NameIfNew(clone.Id),
                Choice("kind", T("Kind"), "clone", "promotable"),
                PairList("meta", T("Meta attributes"), CloneOptions),
            ],
            values =>
            {
                var edited = clone with { Promotable = values["kind"] == "promotable", Meta = values.Map("meta") };
                return ChangeForm.Edits(Put(DefinitionKind.Clone, clone.Id, values, edited) with { KeepMembers = true });
            })
        {
            Initial = new FormValues()
                .With(("id", member + "-clone"), ("kind", clone.Promotable == true ? "promotable" : "clone"))
                .WithMap("meta", clone.Meta),
            CanCollect = true,
        };
    }

    /// <summary>A tag. It has no id if it is new.</summary>
    public ChangeForm Tag(TagDefinition tag) => new(
        TitleOf(tag.Id, T("Add a tag")),
        _ => [.. NameIfNew(tag.Id), ResourceList("members", T("Members"))],
        values => ChangeForm.Edits(Put(DefinitionKind.Tag, tag.Id, values, new TagDefinition(values.Names("members")))))
    {
        Initial = new FormValues().WithNames("members", tag.Members),
        CanCollect = true,
    };

    private static SettingView Option(string name, string type, string help) =>
        new(name, type, Default: null, Value: null, Choices: [], IsRequired: false, IsSecret: false, help);
}
