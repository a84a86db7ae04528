namespace Mainstay.Web.Forms;

/// <summary>A tab of a form, or a step of a wizard.</summary>
public sealed record FormSection(string Title)
{
    /// <summary>What the nodes must have for the answers in this section.</summary>
    public Func<FormValues, IEnumerable<HostNeed>>? Needs { get; init; }

    /// <summary>What is wrong with the answers in this section, given the resources that exist.</summary>
    public Func<FormValues, IReadOnlyList<ResourceDefinition>, IEnumerable<string>>? Objections { get; init; }
}

/// <summary>What a change does that the scheduler cannot plan.</summary>
/// <param name="Result">One sentence with the result.</param>
/// <param name="Lines">The details, such as the nodes in their order.</param>
public sealed record ChangeOutline(string Result, params IReadOnlyList<string> Lines);

/// <summary>Data that a change can lose.</summary>
/// <param name="Warning">What is lost.</param>
/// <param name="NamesToType">The names that the user has to type.</param>
public sealed record DataRisk(string Warning, Func<FormValues, IEnumerable<string>> NamesToType);

/// <summary>
/// What is asked of a person, and the change that the answers mean. All changes go through one dialog, which previews them.
/// </summary>
public sealed record ChangeForm(string Title, Func<FormValues, IEnumerable<FormField>> Fields, Func<FormValues, ChangeRequest> Change)
{
    /// <summary>The first values. A dialog works on a copy.</summary>
    public FormValues Initial { get; init; } = new();

    public IReadOnlyList<FormSection> Sections { get; init; } = [new("")];

    /// <summary>Whether the sections are steps, and not tabs.</summary>
    public bool IsWizard { get; init; }

    /// <summary>Whether the command asks its own questions and shows its own plan, in place of the preview.</summary>
    public bool IsGuided { get; init; }

    /// <summary>The scope that its commands need, if the form is shown to users who may lack it.</summary>
    public string? Scope { get; init; }

    /// <summary>What a user without the <see cref="Scope"/> can do instead.</summary>
    public ChangeForm? Fallback { get; init; }

    /// <summary>Whether the change only edits the configuration, so that it can be applied together with others.</summary>
    public bool CanCollect { get; init; }

    /// <summary>Whether the commands only read, so that they need no preview.</summary>
    public bool RunsAtOnce { get; init; }

    public string? Introduction { get; init; }

    /// <summary>The text of the button that applies the change, if the title does not name the act.</summary>
    public string? Act { get; init; }

    /// <summary>Whether the act destroys something, or ends a protection. Its button is red.</summary>
    public bool IsDangerous { get; init; }

    /// <summary>For an act that loses data or can corrupt it: the names that the user has to type. The dialog is red.</summary>
    public Func<FormValues, IEnumerable<string>>? NamesToType { get; init; }

    /// <summary>For an act that loses data only with "Continue anyway".</summary>
    public DataRisk? RiskOfForce { get; init; }

    /// <summary>Describes the change if its preview has no plan.</summary>
    public Func<FormValues, ChangeOutline>? Outline { get; init; }

    /// <summary>Runs just before the change is applied. It throws if the facts that the form shows have changed.</summary>
    public Func<Task>? Recheck { get; init; }

    /// <summary>Adds to a text what others have changed since the form was opened.</summary>
    public Func<ChangeRequest, Task<ChangeRequest>>? MergeText { get; init; }

    /// <summary>The form that the dialog offers after its success, for the state that the cluster has then.</summary>
    public Func<FormValues, ClusterView, ChangeForm?>? Next { get; init; }

    /// <summary>The stored definitions that the form was filled from.</summary>
    public FormBasis Basis { get; init; } = new();

    /// <summary>Whether a required parameter may stay empty, because a template and its resource share them.</summary>
    public bool SharesParameters { get; init; }

    /// <summary>Stands above the preview.</summary>
    public string? Warning { get; init; }

    /// <summary>The agent whose parameters are asked for after the fields of <see cref="AgentSection"/>.</summary>
    public Func<FormValues, string>? Agent { get; init; }

    public int AgentSection { get; init; }

    /// <summary>Fills in further values when the user has chosen an agent.</summary>
    public Action<FormValues, AgentView>? AgentChosen { get; init; }

    /// <summary>The rule whose matching nodes are shown below the fields, in the syntax of pcs; empty for none.</summary>
    public Func<FormValues, string>? Rule { get; init; }

    /// <summary>A step that has to pass in the preview.</summary>
    public Func<FormValues, ChangeStep>? Test { get; init; }

    /// <summary>Another change, where the preview shows that the first would not do.</summary>
    public Func<FormValues, ChangePreview, ChangeRequest?>? Instead { get; init; }

    /// <summary>The time of the configuration that the answers are based on, if that is earlier than the dialog.</summary>
    public long? BasedOn { get; init; }

    /// <summary>Is called when the change is in the configuration to stay.</summary>
    public Action? Written { get; init; }

    /// <summary>The name under which it is offered as a file for <c>mainstay apply</c>.</summary>
    public string? FileName { get; init; }

    public static ChangeForm Of(string title, params ChangeStep[] steps) => new(title, _ => [], _ => Steps(steps));

    public static ChangeForm Of(string title, IEnumerable<ObjectEdit> edits) =>
        new(title, _ => [], _ => Edits(edits))
        {
            CanCollect = true,
            IsDangerous = edits.Any(edit => edit.Definition is null),
        };

    public static ChangeForm Dangerous(string title, params ChangeStep[] steps) =>
        Of(title, steps) with { IsDangerous = true };

    public static ChangeRequest Steps(params IEnumerable<ChangeStep> steps) => new() { Steps = [.. steps] };

    public static ChangeRequest Step(string command, params IEnumerable<string> arguments) => Steps(ChangeStep.Of(command, arguments));

    public static ChangeRequest Edits(params IEnumerable<ObjectEdit> edits) => new() { Edits = [.. edits] };

    /// <summary>Any object as its text, for what no form has a field for.</summary>
    public static ChangeForm OfText(Words words, string title, string text)
    {
        var help = words.T("Use the syntax of crm configure. ****** keeps a secret unchanged.");
        var field = new FormField("text", words.T("Definition"), IsRequired: true, help, FieldKind.Lines);
        return new ChangeForm(title, _ => [field], values => new ChangeRequest { Text = values["text"] })
        {
            Act = words.T("Save the definitions"),
        }.With(("text", text));
    }

    /// <summary>The same as an act that can lose data, unless the risk is null.</summary>
    public ChangeForm Risking(DataRisk? risk) =>
        risk is null ? this : this with { IsDangerous = true, Warning = risk.Warning, NamesToType = risk.NamesToType };

    /// <summary>The same with further first values; a missing one is left out.</summary>
    public ChangeForm With(params IEnumerable<(string Name, string? Value)> values) => this with { Initial = Initial.Copy().With(values) };
}
