namespace Mainstay.Web.Forms;

public enum FieldKind
{
    Text,
    Secret,
    Lines,

    /// <summary>An expression, with the nodes that it holds for below it.</summary>
    Rule,

    /// <summary>The name of an installed agent: a fence agent where the field is called <c>device</c>.</summary>
    Agent,
}

/// <summary>A field. With choices it takes only those; suggestions are only offered.</summary>
public sealed record FormField(string Name, string Label, bool IsRequired = false, string? Help = null, FieldKind Kind = FieldKind.Text)
{
    public IEnumerable<string>? Choices { get; init; }

    public Func<string, string>? Named { get; init; }

    public IEnumerable<string>? Suggestions { get; init; }
}

/// <summary>
/// What is asked of a person, and the change that the answers mean. All changes go through one dialog, which previews them.
/// </summary>
public sealed record ChangeForm(string Title, Func<FormValues, IEnumerable<FormField>> Fields, Func<FormValues, ChangeRequest> Change)
{
    public IReadOnlyDictionary<string, string> Initial { get; init; } = new Dictionary<string, string>(StringComparer.Ordinal);

    public string? Introduction { get; init; }

    /// <summary>Stands above the preview.</summary>
    public string? Warning { get; init; }

    /// <summary>The agent whose parameters are asked for after the fields.</summary>
    public Func<FormValues, string>? Agent { get; init; }

    /// <summary>A step that has to pass in the preview.</summary>
    public Func<FormValues, ChangeStep>? Test { get; init; }

    /// <summary>Another change, where the preview shows that the first would not do.</summary>
    public Func<FormValues, ChangePreview, ChangeRequest?>? Instead { get; init; }

    /// <summary>The name under which it is offered as a file for <c>mainstay apply</c>.</summary>
    public string? FileName { get; init; }

    public static ChangeForm Of(string title, params ChangeStep[] steps) => new(title, _ => [], _ => Steps(steps));

    public static ChangeRequest Steps(params IEnumerable<ChangeStep> steps) => new() { Steps = [.. steps] };

    public static ChangeRequest Step(string command, params IEnumerable<string> arguments) => Steps(ChangeStep.Of(command, arguments));

    /// <summary>Any object as its text, for what no form has a field for.</summary>
    public static ChangeForm OfText(Words words, string title, string text) => new ChangeForm(
        title,
        _ => [new("text", words.T("Definition"), true, words.T("Use the syntax of crm configure. ****** keeps a secret unchanged."),
            FieldKind.Lines)],
        values => new ChangeRequest { Text = values["text"] }).With(("text", text));

    /// <summary>The same with first values; a missing one is left out.</summary>
    public ChangeForm With(params IEnumerable<(string Name, string? Value)> values) => this with
    {
        Initial = Initial.Concat(values.Where(one => one.Value is not null).Select(one => KeyValuePair.Create(one.Name, one.Value!)))
            .GroupBy(pair => pair.Key, StringComparer.Ordinal)
            .ToDictionary(same => same.Key, same => same.Last().Value, StringComparer.Ordinal),
    };
}
