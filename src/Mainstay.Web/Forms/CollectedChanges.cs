using Mainstay.Web.Summaries;

namespace Mainstay.Web.Forms;

/// <summary>A change that waits to be applied together with others.</summary>
public sealed record CollectedChange(string Title, ChangeRequest Change, string? Version)
{
    /// <summary>The time of that version.</summary>
    public long BasedOn { get; init; }

    public FormBasis Basis { get; init; } = new();

    public bool IsDangerous { get; init; }
}

/// <summary>The changes that a visitor has collected in one browser tab. They reach the cluster as one write.</summary>
public sealed class CollectedChanges
{
    private readonly List<CollectedChange> _changes = [];

    public event EventHandler? Changed;

    public IReadOnlyList<CollectedChange> All => _changes;

    /// <summary>The resources that the changes create.</summary>
    public IEnumerable<ResourceDefinition> NewResources => Edits
        .Where(edit => edit is { Kind: DefinitionKind.Resource, IsNew: true })
        .Select(edit => Find<ResourceDefinition>(DefinitionKind.Resource, edit.Name))
        .OfType<ResourceDefinition>();

    /// <summary>The names of the groups that the changes create, or that their resources join.</summary>
    public IEnumerable<string> NewGroups => Edits
        .Select(edit => edit is { Kind: DefinitionKind.Group, IsNew: true } ? edit.Name : edit.Group)
        .OfType<string>()
        .Where(name => !Deletes(DefinitionKind.Group, name));

    /// <summary>The version of the configuration on which the first change was made.</summary>
    public string? Version => _changes.Count > 0 ? _changes[0].Version : null;

    private IEnumerable<ObjectEdit> Edits => _changes.SelectMany(collected => collected.Change.Edits ?? []);

    /// <summary>All changes as one, with further ones after them.</summary>
    public ChangeRequest Combine(params IEnumerable<ChangeRequest> further)
    {
        var changes = _changes.Select(collected => collected.Change).Concat(further).ToList();
        return new ChangeRequest
        {
            Edits = [.. changes.SelectMany(change => change.Edits ?? [])],
            Steps = [.. changes.SelectMany(change => change.Steps ?? [])],
        };
    }

    /// <summary>The last collected definition of an object; null if there is none.</summary>
    public T? Find<T>(DefinitionKind kind, string id)
        where T : ObjectDefinition =>
        Last(kind, id)?.Definition is { } definition ? (T)(ContractJson.Read<T>(definition.ToJsonString()) with { Id = id }) : null;

    /// <summary>
    /// Whether a change edits a service that a collected command names. The node makes all edits before all commands, so
    /// the two would swap their order.
    /// </summary>
    public bool ComesBeforeCommand(ChangeRequest change, ResourceTree tree)
    {
        var named = _changes.SelectMany(collected => collected.Change.Steps ?? []).SelectMany(step => step.Arguments ?? []);
        var edited = (change.Edits ?? []).SelectMany(edit => new[] { edit.Name, edit.Group ?? edit.Name }).Select(tree.ServiceOf);
        return named.Select(tree.ServiceOf).Intersect(edited, StringComparer.Ordinal).Any();
    }

    /// <summary>The names of the resources, groups and clones that the changes create.</summary>
    public IEnumerable<string> NewNames => Edits
        .Where(edit => edit is { Kind: DefinitionKind.Resource or DefinitionKind.Group or DefinitionKind.Clone, IsNew: true })
        .Where(edit => !Deletes(edit.Kind, edit.Name))
        .Select(edit => edit.Name)
        .Union(NewGroups, StringComparer.Ordinal);

    /// <summary>The resources that join a group after its last collected definition.</summary>
    public IEnumerable<ResourceDefinition> Joining(string group) => Edits.Reverse()
        .TakeWhile(edit => edit.Kind != DefinitionKind.Group || edit.Name != group)
        .Where(edit => edit.Group == group)
        .Select(edit => Find<ResourceDefinition>(DefinitionKind.Resource, edit.Name))
        .OfType<ResourceDefinition>()
        .Reverse();

    public bool Deletes(DefinitionKind kind, string id) => Last(kind, id) is { Definition: null };

    public void Add(CollectedChange change)
    {
        _changes.Add(change);
        Changed?.Invoke(this, EventArgs.Empty);
    }

    /// <summary>Discards the newest change. Only that one is certain not to be the basis of another.</summary>
    public void RemoveLast()
    {
        if (_changes.Count > 0) _changes.RemoveAt(_changes.Count - 1);
        Changed?.Invoke(this, EventArgs.Empty);
    }

    public void Clear()
    {
        _changes.Clear();
        Changed?.Invoke(this, EventArgs.Empty);
    }

    private ObjectEdit? Last(DefinitionKind kind, string id) => Edits.LastOrDefault(edit => edit.Kind == kind && edit.Name == id);
}
