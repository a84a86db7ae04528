namespace Mainstay.Web.Forms;

/// <summary>What the forms of one subject share: words, and the names in the cluster as it was when the form was opened.</summary>
public abstract class FormKit(Words words, ClusterView state)
{
    /// <summary>The resources that exist only in collected changes.</summary>
    public IEnumerable<string> CollectedNames { get; init; } = [];

    protected Words Words => words;

    protected ClusterView State => state;

    protected IEnumerable<string> NodeNames => state.Nodes.Select(node => node.Name);

    /// <summary>The nodes on the ring.</summary>
    protected List<MemberView> Members => [.. state.Nodes.Where(node => !node.IsRemote)];

    protected IEnumerable<string> ResourceNames =>
        state.Resources.Select(resource => resource.Id).Union(CollectedNames, StringComparer.Ordinal);

    /// <summary>Puts fields into a tab or a step.</summary>
    protected static IEnumerable<FormField> In(int section, params IEnumerable<FormField> fields) =>
        fields.Select(field => field with { Section = section });

    /// <summary>Folds fields away.</summary>
    protected static IEnumerable<FormField> Advanced(params IEnumerable<FormField> fields) =>
        fields.Select(field => field with { IsAdvanced = true });

    /// <summary>Gives a step each of the fields that is filled, as the option of the same name.</summary>
    protected static ChangeStep WithOptions(ChangeStep step, FormValues values, params string[] names) => names
        .Where(name => values.Optional(name) is not null)
        .Aggregate(step, (sofar, name) => sofar.With(name, values.Word(name)));

    /// <summary>The edit of an object that the form creates, if it has no id yet, or else changes.</summary>
    protected static ObjectEdit Put<T>(DefinitionKind kind, string? presentId, FormValues values, T definition)
        where T : ObjectDefinition
    {
        var bare = (T)(definition with { Id = null, Version = null });
        return ObjectEdit.Put(kind, presentId ?? values.Word("id"), bare) with { IsNew = presentId is null };
    }

    /// <summary>A valid id that is made of the answers in a form.</summary>
    protected static string ProposeName(params IEnumerable<string> parts)
    {
        var words = parts.Select(part => string.Concat(part.Where(IsAllowed)));
        return string.Join('-', words.Where(word => word.Length > 0));

        static bool IsAllowed(char letter) => char.IsAsciiLetterOrDigit(letter) || letter is '-' or '_' or '.';
    }

    /// <summary>Gives a new object the proposed name if the user has typed none.</summary>
    protected static ObjectEdit Named(ObjectEdit edit, string proposal) =>
        edit.Name.Length == 0 ? edit with { Name = proposal } : edit;

    /// <summary>The field for the name of a new object, which may stay empty.</summary>
    protected FormField[] OptionalName(string? presentId, string proposal) =>
        presentId is null ? [Name() with { IsRequired = false, Placeholder = proposal }] : [];

    /// <summary>Says which services have to leave a node.</summary>
    protected string ServicesLeaving(string node)
    {
        var services = state.Resources
            .Where(service => service is { Parent: null, Kind: not "fence-device" })
            .Where(service => service.Nodes.Contains(node, StringComparer.Ordinal))
            .ToList();
        if (services.Count == 0) return T("{0} runs no service now.", node);
        var leaving = T("{1} will leave {0}.", node, words.Names(services.Select(service => service.Id), shownMax: 8));
        var primaries = services.Where(service => service.Promoted.Contains(node, StringComparer.Ordinal))
            .Select(service => T("The primary of {0} has to move.", service.Id));
        return string.Join(' ', primaries.Prepend(leaving));
    }

    protected string T(string text, params object?[] values) => words.T(text, values);

    protected FormField Name(string field = "id") => new(field, T("Name"), IsRequired: true);

    /// <summary>The field for the name, which only a new object has.</summary>
    protected FormField[] NameIfNew(string? presentId) => presentId is null ? [Name()] : [];

    protected string TitleOf(string? presentId, string ofNew) => presentId is null ? ofNew : $"{T("Edit")}: {presentId}";

    protected FormField Node(string field = "node") => new(field, T("Node"), IsRequired: true) { Choices = NodeNames };

    protected FormField Resource(string field, string label) => new(field, label, IsRequired: true) { Suggestions = ResourceNames };

    protected FormField Choice(string field, string label, params string[] choices) =>
        new(field, label) { Choices = choices, Named = choice => T(choice) };

    /// <summary>A choice among the members of an enum, or of none.</summary>
    protected FormField Choice<TEnum>(string field, string label)
        where TEnum : struct, Enum =>
        Choice(field, label, [.. Enum.GetValues<TEnum>().Select(member => FormValues.TextOf<TEnum>(member)!).Prepend("")]);

    protected FormField YesOrNo(string field, string label) => new(field, label)
    {
        Choices = ["", "true", "false"],
        Named = choice => choice switch { "true" => T("yes"), "false" => T("no"), _ => T("default") },
    };

    protected FormField ResourceList(string field, string label) =>
        FormField.List(field, label, _ => [Resource("name", T("Resource"))]);

    /// <summary>A list of names and values. A known name gives its value a type and a help.</summary>
    protected FormField PairList(string field, string label, IReadOnlyList<SettingView>? known = null) =>
        FormField.List(field, label, row => PairFields(row, known));

    private FormField[] PairFields(FormValues row, IReadOnlyList<SettingView>? known)
    {
        var name = Name("name") with { Suggestions = known?.Select(setting => setting.Name) };
        var value = known?.FirstOrDefault(setting => setting.Name == row.Word("name")) is { } match
            ? FormField.Of(match, "value", words) with { Label = T("Value") }
            : new FormField("value", T("Value"));
        return [name, value];
    }
}
