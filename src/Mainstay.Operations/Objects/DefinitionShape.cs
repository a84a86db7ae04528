using Mainstay.Api;

namespace Mainstay.Operations.Objects;

/// <summary>Refusals of definitions whose members do not fit together, which their JSON schema cannot say.</summary>
internal static class DefinitionShape
{
    /// <summary>Refuses a definition unless it has exactly one of some members.</summary>
    public static void RequireOneOf(params (string Name, object? Value)[] members)
    {
        if (members.Count(member => member.Value is not null) == 1) return;
        var names = Message.Join(ListStyle.Or, members.Select(member => member.Name));
        throw Invalid(Message.Of("definition-needs-one-of", $"the object needs exactly one of {names:members}"));
    }

    /// <summary>Refuses a definition that has another name than the object.</summary>
    public static void RequireName(ObjectDefinition definition, string name)
    {
        if (definition.Id is not { } id || id == name) return;
        throw Invalid(Message.Of(
            "object-id-differs", $"the body has the id '{id:id}', but the path has '{name:name}': a PUT does not rename"));
    }

    /// <summary>The value of a member that this form of the definition needs.</summary>
    public static T Required<T>(string name, T? value)
        where T : class =>
        value ?? throw Invalid(Message.Of("definition-member-missing", $"the object needs the member '{name:option}'"));

    /// <summary>Refuses members that would have no effect beside another one.</summary>
    public static void RefuseBeside(string other, params (string Name, object? Value)[] members)
    {
        foreach (var (name, value) in members)
        {
            if (value is null) continue;
            throw Invalid(Message.Of(
                "definition-members-conflict", $"'{name:option}' cannot be used together with '{other:other}'"));
        }
    }

    /// <summary>The items of a list; none if the list is missing.</summary>
    public static IReadOnlyList<T> Items<T>(string name, IReadOnlyList<T>? items)
    {
        if (items is null) return [];
        return items.Any(item => item is null) ? throw HasNull(name) : items;
    }

    /// <summary>The items of a list that must have some.</summary>
    public static IReadOnlyList<T> Filled<T>(string name, IReadOnlyList<T> items) => items.Count > 0
        ? Items(name, items)
        : throw Invalid(Message.Of("definition-list-empty", $"'{name:option}' needs at least one entry"));

    /// <summary>Refuses a list that has a name twice.</summary>
    public static void RequireDistinct(string name, IEnumerable<string> ids)
    {
        var seen = new HashSet<string>(StringComparer.Ordinal);
        if (ids.FirstOrDefault(id => !seen.Add(id)) is not { } repeated) return;
        throw Invalid(Message.Of("definition-entry-repeated", $"'{name:option}' has '{repeated:id}' twice"));
    }

    /// <summary>The refusal of a null in a list or a map.</summary>
    public static ApiException HasNull(string name) =>
        Invalid(Message.Of("definition-has-null", $"'{name:option}' has a null: give a value or leave the entry out"));

    /// <summary>A refusal with the status 400.</summary>
    public static ApiException Invalid(Message message) => new(ApiCodes.InvalidRequest, message);

    /// <summary>The items, or null for none, so that an answer leaves an empty list out.</summary>
    public static IReadOnlyList<T>? OrNull<T>(this IEnumerable<T> items) =>
        items.ToList() is { Count: > 0 } list ? list : null;
}
