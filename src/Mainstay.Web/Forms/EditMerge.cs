using System.Text.Json.Nodes;

namespace Mainstay.Web.Forms;

/// <summary>A field that the user and somebody else have changed in different ways.</summary>
public sealed record FieldConflict(string Field, string Theirs, string Mine);

/// <summary>Applies the fields that a user has changed to the objects as they are now.</summary>
public sealed class EditMerge(ApiClient api, FormBasis basis)
{
    /// <summary>The fields for which the merged change has the user's value in place of somebody else's.</summary>
    public HashSet<FieldConflict> Conflicts { get; } = [];

    /// <exception cref="ApiException">Somebody has deleted an edited object.</exception>
    public async Task<ChangeRequest> MergeAsync(ChangeRequest change)
    {
        if (change.Edits is null) return change;
        var edits = new List<ObjectEdit>();
        foreach (var edit in change.Edits)
        {
            var merged = edit.Definition is { } mine ? await MergeAsync(edit.Kind, edit.Name, mine) : null;
            edits.Add(edit with { Definition = merged });
        }

        return change with { Edits = edits };
    }

    // Each member is merged by itself, so the container is compared with only the names of its members.
    private async Task<JsonObject> MergeAsync(DefinitionKind kind, string id, JsonObject mine)
    {
        var merged = Shell(kind, mine);
        var ownMembers = FormBasis.MembersOf(kind, mine);
        if (basis.Find(kind, id) is { } original)
        {
            var theirs = Shell(kind, await ReadAsync(kind, id));
            merged = MergeFields(id, Shell(kind, original), merged, theirs);
        }

        foreach (var (memberKind, member) in FormBasis.MembersOf(kind, merged))
        {
            var name = (string)member["id"]!;
            var own = ownMembers.Find(candidate => (string?)candidate.Definition["id"] == name).Definition;
            var whole = own is null ? await ReadAsync(memberKind, name) : await MergeAsync(memberKind, name, own);
            foreach (var (field, value) in whole) member[field] = value?.DeepClone();
        }

        return merged;
    }

    private async Task<JsonObject> ReadAsync(DefinitionKind kind, string id) =>
        JsonNode.Parse(await api.SendAsync(HttpMethod.Get, FormBasis.PathOf(kind, id)))!.AsObject();

    private static JsonObject Shell(DefinitionKind kind, JsonObject definition)
    {
        var shell = definition.DeepClone().AsObject();
        shell.Remove("id");
        shell.Remove("version");
        foreach (var (_, member) in FormBasis.MembersOf(kind, shell))
        {
            foreach (var field in Names(member).Where(field => field != "id").ToList()) member.Remove(field);
        }

        return shell;
    }

    private static IEnumerable<string> Names(JsonObject? fields) => fields?.Select(field => field.Key) ?? [];

    // A form writes an empty list where the API leaves the list out.
    private static bool IsEmpty(JsonNode? value) => value is null or JsonObject { Count: 0 } or JsonArray { Count: 0 };

    private static bool AreEqual(JsonNode? first, JsonNode? second) =>
        (IsEmpty(first) && IsEmpty(second)) || JsonNode.DeepEquals(first, second);

    private static string TextOf(JsonNode? value) => value switch
    {
        JsonArray items => string.Join(", ", items.Select(TextOf)),
        JsonObject { Count: 1 } member when member["id"] is { } id => TextOf(id),
        JsonObject fields => string.Join(' ', fields.Select(field => $"{field.Key}={TextOf(field.Value)}")),
        _ => value?.ToString() ?? "",
    };

    /// <summary>The operations by their actions and roles; null if those do not tell them apart.</summary>
    private static JsonObject? ByAction(JsonNode? operations)
    {
        var keyed = new JsonObject();
        foreach (var operation in operations?.AsArray() ?? [])
        {
            if (!keyed.TryAdd($"{operation!["name"]} {operation["role"]}".Trim(), operation.DeepClone())) return null;
        }

        return keyed;
    }

    private JsonObject MergeFields(string place, JsonObject? original, JsonObject? mine, JsonObject? theirs)
    {
        var merged = new JsonObject();
        foreach (var name in Names(theirs).Union(Names(mine), StringComparer.Ordinal))
        {
            var value = MergeValue($"{place} › {name}", name, original?[name], mine?[name], theirs?[name]);
            if (value is not null) merged[name] = value.DeepClone();
        }

        return merged;
    }

    private JsonNode? MergeValue(string place, string name, JsonNode? original, JsonNode? mine, JsonNode? theirs)
    {
        if (AreEqual(mine, original)) return theirs;
        if (AreEqual(theirs, original) || AreEqual(theirs, mine)) return mine;

        // A mixture of two rules would be a rule that nobody has written.
        var isMap = name is "parameters" or "meta" or "utilization" && (mine ?? theirs) is JsonObject;
        if (isMap || (mine is JsonObject && theirs is JsonObject && name != "rule"))
        {
            return MergeFields(place, original as JsonObject, mine as JsonObject, theirs as JsonObject);
        }

        var areOperations = name == "operations" && (mine ?? theirs) is JsonArray;
        if (areOperations && (ByAction(original), ByAction(mine), ByAction(theirs)) is ({ } old, { } own, { } other))
        {
            return new JsonArray([.. MergeFields(place, old, own, other).Select(entry => entry.Value!.DeepClone())]);
        }

        Conflicts.Add(new FieldConflict(place, TextOf(theirs), TextOf(mine)));
        return mine;
    }
}
