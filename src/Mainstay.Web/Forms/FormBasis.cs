using System.Text.Json.Nodes;

namespace Mainstay.Web.Forms;

/// <summary>The definitions as a form has read them. What differs from them is the user's own change.</summary>
public sealed class FormBasis
{
    private readonly Dictionary<(DefinitionKind Kind, string Id), JsonObject> _definitions = [];

    /// <summary>The basis of several forms. Later forms show the edits of earlier ones, so the first counts.</summary>
    public static FormBasis Of(params IEnumerable<FormBasis> forms)
    {
        var joined = new FormBasis();
        foreach (var (key, definition) in forms.SelectMany(form => form._definitions))
        {
            joined._definitions.TryAdd(key, definition);
        }

        return joined;
    }

    /// <summary>The path of an object in the API.</summary>
    public static string PathOf(DefinitionKind kind, string id) => ApiOperation.All
        .First(operation => operation is { Method: "GET", HasETag: true } && operation.Kind == kind)
        .Path.Replace("{name}", ApiClient.Escape(id), StringComparison.Ordinal);

    /// <summary>The definitions that stand inside the definition of a group or a clone.</summary>
    public static List<(DefinitionKind Kind, JsonObject Definition)> MembersOf(DefinitionKind kind, JsonObject owner) =>
        kind switch
        {
            DefinitionKind.Group =>
                [.. owner["members"]!.AsArray().Select(member => (DefinitionKind.Resource, member!.AsObject()))],
            DefinitionKind.Clone when owner["group"] is JsonObject group => [(DefinitionKind.Group, group)],
            DefinitionKind.Clone when owner["resource"] is JsonObject member => [(DefinitionKind.Resource, member)],
            _ => [],
        };

    public JsonObject? Find(DefinitionKind kind, string id) => _definitions.GetValueOrDefault((kind, id));

    /// <summary>Notes the definition in an edit, and those of its members.</summary>
    public void Remember(ObjectEdit edit)
    {
        if (edit.Definition is not { } definition) return;
        _definitions[(edit.Kind, edit.Name)] = definition;
        foreach (var (kind, member) in MembersOf(edit.Kind, definition))
        {
            Remember(new ObjectEdit(kind, (string)member["id"]!, member));
        }
    }
}
