namespace Mainstay.Web.Forms;

public enum FieldKind
{
    Text,
    Secret,
    Lines,

    /// <summary>A whole number.</summary>
    Number,

    /// <summary>The name of an installed agent: a fence agent where the field is called <c>device</c>.</summary>
    Agent,

    /// <summary>A list whose rows have fields of their own.</summary>
    Rows,
}

/// <summary>A field. With choices it takes only those; suggestions are only offered.</summary>
public sealed record FormField(string Name, string Label, bool IsRequired = false, string? Help = null, FieldKind Kind = FieldKind.Text)
{
    public IEnumerable<string>? Choices { get; init; }

    public Func<string, string>? Named { get; init; }

    public IEnumerable<string>? Suggestions { get; init; }

    public string? Placeholder { get; init; }

    /// <summary>A longer help, which is folded away.</summary>
    public string? Description { get; init; }

    /// <summary>Whether few users need it, so that it is folded away.</summary>
    public bool IsAdvanced { get; init; }

    /// <summary>The position of its tab or step in <see cref="ChangeForm.Sections"/>.</summary>
    public int Section { get; init; }

    /// <summary>For a list: the fields of a row, which may depend on the row's values.</summary>
    public Func<FormValues, IEnumerable<FormField>>? Columns { get; init; }

    /// <summary>For a list: whether the order of the rows has a meaning.</summary>
    public bool IsOrdered { get; init; }

    /// <summary>A list.</summary>
    public static FormField List(string name, string label, Func<FormValues, IEnumerable<FormField>> columns) =>
        new(name, label, Kind: FieldKind.Rows) { Columns = columns };

    /// <summary>The field of an agent's parameter or a cluster's option, with its type and its help.</summary>
    public static FormField Of(SettingView setting, string name, Words words)
    {
        var choices = setting.Type == "boolean" ? ["true", "false"] : setting.Choices;
        var kind = setting switch
        {
            { IsSecret: true } => FieldKind.Secret,
            { Type: "integer" } => FieldKind.Number,
            _ => FieldKind.Text,
        };
        var hasDefault = !string.IsNullOrEmpty(setting.Default);

        // The cluster gives a fence agent its plug.
        var isRequired = setting.IsRequired && !hasDefault && setting.Name != "plug";
        var unset = hasDefault ? words.T("default ({0})", setting.Default) : "";
        return new FormField(name, setting.Name, isRequired, words.T(setting.Help), kind)
        {
            Choices = choices.Count > 0 ? choices.Prepend("") : null,
            Named = choice => choice.Length == 0 ? unset : choice,
            Placeholder = setting.Default,
            Description = setting.Description == setting.Help ? null : setting.Description,
        };
    }
}
