namespace Mainstay.Web.Forms;

/// <summary>What the forms of one subject share: words, and the names in the cluster as it was when the form was opened.</summary>
public abstract class FormKit(Words words, ClusterView state)
{
    protected Words Words => words;

    protected ClusterView State => state;

    protected IEnumerable<string> NodeNames => state.Nodes.Select(node => node.Name);

    protected string T(string text, params object?[] values) => words.T(text, values);

    protected FormField Name(string field = "id") => new(field, T("Name"), IsRequired: true);

    protected FormField Node(string field = "node") => new(field, T("Node"), IsRequired: true) { Choices = NodeNames };

    protected FormField Resource(string field, string label) =>
        new(field, label, IsRequired: true) { Suggestions = state.Resources.Select(one => one.Id) };

    protected FormField Choice(string field, string label, params string[] choices) =>
        new(field, label) { Choices = choices, Named = choice => T(choice) };

    protected FormField PairLines(string field, string label) =>
        new(field, label, Help: T("Enter one name=value per line."), Kind: FieldKind.Lines);
}
