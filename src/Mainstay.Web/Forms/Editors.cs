namespace Mainstay.Web.Forms;

/// <summary>Reads the typed definition of an object, with the collected changes on top of it, and makes its form.</summary>
public sealed class Editors(ApiClient api, Words words, ClusterView state, CollectedChanges collected)
{
    private readonly FormBasis _basis = new();

    public async Task<ChangeForm> NewResourceAsync(string? copyOf = null)
    {
        var original = copyOf is null ? null : await ReadAsync<ResourceDefinition>(DefinitionKind.Resource, copyOf);
        return new PrimitiveForms(words, state, await MetaOptionsAsync()).Create(original, await GroupsAsync());
    }

    public async Task<ChangeForm> NewTemplateAsync() => (await PrimitivesAsync()).Template(new ResourceDefinition());

    public async Task<ChangeForm> NewFromTemplateAsync(string id)
    {
        var template = await ReadAsync<ResourceDefinition>(DefinitionKind.Template, id);
        var form = (await PrimitivesAsync()).Create(new ResourceDefinition(Template: id), await GroupsAsync());
        return form with { Agent = _ => template.Agent!, AgentChosen = null, SharesParameters = true };
    }

    public ChangeForm NewConstraint(string? resource = null) => Constraints().Create(resource);

    public async Task<ChangeForm> NewGroupAsync(IEnumerable<string> members)
    {
        var free = await FreeResourcesAsync();
        var chosen = members.SelectMany(id => free.Where(resource => resource.Id == id));
        return (await ContainersAsync()).Group(new GroupDefinition([.. chosen]), free) with { Basis = _basis };
    }

    public async Task<ChangeForm> NewCloneAsync(ResourceView member)
    {
        var clone = member.Kind == "group"
            ? new CloneDefinition(Group: Current(await ReadAsync<GroupDefinition>(DefinitionKind.Group, member.Id)))
            : new CloneDefinition(await ReadAsync<ResourceDefinition>(DefinitionKind.Resource, member.Id));
        return (await ContainersAsync()).Clone(clone) with { Basis = _basis };
    }

    /// <exception cref="ApiException">The resource has no parameter of its own.</exception>
    public async Task<ChangeForm> KeepSecretAsync(ResourceView resource)
    {
        var parameters = resource.Kind == "fence-device"
            ? (await ReadAsync<FenceDeviceDefinition>(DefinitionKind.FenceDevice, resource.Id)).Parameters
            : (await ReadAsync<ResourceDefinition>(DefinitionKind.Resource, resource.Id)).Parameters;
        if (parameters is not { Count: > 0 }) throw new ApiException(ApiCodes.InvalidRequest, words.T("It has no parameter of its own."));
        return new ResourceForms(words, state).KeepSecret(resource.Id, [.. parameters.Keys]);
    }

    /// <summary>The form of an existing object.</summary>
    public async Task<ChangeForm> EditAsync(DefinitionKind kind, string id) =>
        (await FormOfAsync(kind, id)) with { Basis = _basis, Act = words.T("Save {0}", id) };

    private async Task<ChangeForm> FormOfAsync(DefinitionKind kind, string id)
    {
        var constraints = Constraints();
        return kind switch
        {
            DefinitionKind.Resource => (await PrimitivesAsync()).Edit(await ReadAsync<ResourceDefinition>(kind, id)),
            DefinitionKind.FenceDevice => (await PrimitivesAsync()).Edit(await ReadAsync<FenceDeviceDefinition>(kind, id)),
            DefinitionKind.Template =>
                (await PrimitivesAsync()).Template(await ReadAsync<ResourceDefinition>(kind, id)),
            DefinitionKind.Group =>
                (await ContainersAsync()).Group(Current(await ReadAsync<GroupDefinition>(kind, id)), await FreeResourcesAsync()),
            DefinitionKind.Clone => (await ContainersAsync()).Clone(Current(await ReadAsync<CloneDefinition>(kind, id))),
            DefinitionKind.Tag => new ContainerForms(words, state, []).Tag(await ReadAsync<TagDefinition>(kind, id)),
            DefinitionKind.Location => await LocationAsync(id),
            DefinitionKind.Colocation => constraints.Edit(await ReadAsync<ColocationDefinition>(kind, id)),
            DefinitionKind.Order => constraints.Edit(await ReadAsync<OrderDefinition>(kind, id)),
            DefinitionKind.TicketDependency => constraints.Edit(await ReadAsync<TicketDependencyDefinition>(kind, id)),
            DefinitionKind.FenceLevel => new FencingForms(words, state).Level(await ReadAsync<FenceLevelDefinition>(kind, id)),
            DefinitionKind.Alert => new SettingForms(words, state).Alert(await ReadAsync<AlertDefinition>(kind, id)),
            _ => throw new ArgumentOutOfRangeException(nameof(kind)),
        };
    }

    // A location with several rules has more than its typed definition can say.
    private async Task<ChangeForm> LocationAsync(string id)
    {
        var location = await ReadAsync<LocationDefinition>(DefinitionKind.Location, id);
        if (location is not { Node: null, Rule: null }) return Constraints().Edit(location);
        var configuration = await api.GetAsync<ConfigurationView>("/configuration");
        var text = configuration.Objects.FirstOrDefault(found => found is { Kind: "location" } && found.Id == id)?.Text;
        return ChangeForm.OfText(words, $"{words.T("Edit")}: {id}", text ?? "");
    }

    private ConstraintForms Constraints() => new(words, state) { CollectedNames = collected.NewNames };

    private async Task<List<string>> GroupsAsync()
    {
        var stored = await api.GetAsync<IReadOnlyList<GroupDefinition>>("/configuration/groups");
        return [.. stored.Select(group => group.Id!).Where(id => !IsDeleted(id)).Union(collected.NewGroups, StringComparer.Ordinal)];
    }

    private bool IsDeleted(string group) => collected.Deletes(DefinitionKind.Group, group)
        || state.Resources.Any(found => found.Id == group && found.Parent is { } clone && collected.Deletes(DefinitionKind.Clone, clone));

    private async Task<PrimitiveForms> PrimitivesAsync() => new(words, state, await MetaOptionsAsync());

    private async Task<ContainerForms> ContainersAsync() => new(words, state, await MetaOptionsAsync());

    // What the cluster uses for a resource without its own value is the cluster's default, if there is one.
    private async Task<IReadOnlyList<SettingView>> MetaOptionsAsync()
    {
        var options = await api.GetAsync<OptionsView>("/options");
        return [.. options.ResourceDefaults.Select(option => option with { Default = option.Value ?? option.Default })];
    }

    private async Task<List<ResourceDefinition>> FreeResourcesAsync()
    {
        var members = state.Resources.Where(resource => resource.Parent is not null).Select(resource => resource.Id);
        var stored = await api.GetAsync<IReadOnlyList<ResourceDefinition>>("/configuration/resources");
        foreach (var resource in stored.Where(resource => _basis.Find(DefinitionKind.Resource, resource.Id!) is null))
        {
            _basis.Remember(ObjectEdit.Put(DefinitionKind.Resource, resource.Id!, resource));
        }

        var all = stored.Select(Current).UnionBy(collected.NewResources, resource => resource.Id, StringComparer.Ordinal);
        return [.. all.ExceptBy(members, resource => resource.Id, StringComparer.Ordinal)];
    }

    private async Task<T> ReadAsync<T>(DefinitionKind kind, string id)
        where T : ObjectDefinition
    {
        if (collected.Find<T>(kind, id) is { } edited) return edited;
        var stored = await api.GetAsync<T>(FormBasis.PathOf(kind, id));
        _basis.Remember(ObjectEdit.Put(kind, id, stored));
        return stored;
    }

    // The definition of a container includes those of its members, and would otherwise undo their collected edits.
    private ResourceDefinition Current(ResourceDefinition resource) =>
        collected.Find<ResourceDefinition>(DefinitionKind.Resource, resource.Id!) ?? resource;

    private GroupDefinition Current(GroupDefinition stored)
    {
        var group = collected.Find<GroupDefinition>(DefinitionKind.Group, stored.Id!) ?? stored;
        var members = group.Members.UnionBy(collected.Joining(stored.Id!), member => member.Id, StringComparer.Ordinal)
            .Where(member => !collected.Deletes(DefinitionKind.Resource, member.Id!));
        return group with { Members = [.. members.Select(Current)] };
    }

    private CloneDefinition Current(CloneDefinition clone) => clone with
    {
        Resource = clone.Resource is { } resource ? Current(resource) : null,
        Group = clone.Group is { } group ? Current(group) : null,
    };
}
