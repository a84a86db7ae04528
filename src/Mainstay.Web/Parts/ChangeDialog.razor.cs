using Mainstay.Web.Forms;
using Mainstay.Web.Summaries;
using Microsoft.AspNetCore.Components;
using Radzen;

namespace Mainstay.Web.Parts;

/// <summary>The way of every change: the form, the preview or the questions of a guided command, and the progress.</summary>
public sealed partial class ChangeDialog
{
    private const int TrialSeconds = 120;
    private const int AttemptsMax = 3;

    // The doubtful checks of a wizard's earlier steps, which the preview repeats.
    private readonly Dictionary<int, List<HostCheckResult>> _skipped = [];

    // The values of others that the user has seen, and has chosen to replace.
    private readonly HashSet<FieldConflict> _overruled = [];
    private FormValues _values = null!;
    private AgentLookup _agents = null!;
    private ChangeRequest _change = new();
    private ChangePreview? _preview;
    private TaskView? _task;
    private PlanProgress _progress = new();
    private List<HostCheckResult> _checks = [];
    private ElementReference _top;
    private int _section;
    private long _seen;
    private string _theirs = "";
    private string? _version;
    private string? _abandoned;
    private bool _isBusy;
    private bool _isForced;
    private bool _isOnTrial;
    private bool _needsFocus;
    private bool _hasFailedCheck;
    private bool _skipsCheck;
    private bool _wasOvertaken;
    private IReadOnlyList<string> _created = [];
    private FormBasis _basis = null!;
    private List<FieldConflict> _conflicts = [];
    private List<ApiReport> _placed = [];
    private string _typed = "";
    private bool _addsStickiness;

    [Parameter]
    public required ChangeForm Form { get; set; }

    /// <summary>The version of the configuration that the form was filled from.</summary>
    [Parameter]
    public string? Version { get; set; }

    [Inject]
    public required DialogService Dialogs { get; set; }

    private bool HasFields => Form.Agent is not null || Form.Fields(_values).Any();

    private bool HasNextStep => Form.IsWizard && _section < Form.Sections.Count - 1;

    private List<HostCheckResult> Doubts =>
        [.. _skipped.Values.SelectMany(checks => checks), .. _checks.Where(check => check.IsMet != true)];

    private bool ShowsDifferenceFirst => _wasOvertaken && ReplacesWholeObjects;

    private bool ReplacesWholeObjects => _change.Text is not null && Form.MergeText is null;

    private PlanVerdict Judge => new(_preview!, Words)
    {
        Present = new ResourceTree(State.Resources),
        HasQuorum = State.HasQuorum,
        Outline = Form.Outline?.Invoke(_values),
        HasOtherWarnings = Form.IsDangerous || Form.Warning is not null || Doubts.Count > 0 || ShowsDifferenceFirst,
        EndangersData = NamesToType.Count > 0,
    };

    private bool IsDangerous => Form.IsDangerous
        || NamesToType.Count > 0
        || _preview!.Safety is { Risks.Count: > 0 } or { Deletions.Count: > 0 }
        || Judge.OfChange().Tone == "error";

    private List<string> NamesToType => [.. ChosenForm.NamesToType?.Invoke(_values) ?? []];

    private ChangeForm ChosenForm => _isForced ? Form.Risking(Form.RiskOfForce) : Form;

    // A guided command has no preview, and its plan can also be approved outside this dialog.
    private bool AsksNamesInForm => Form.IsGuided && NamesToType.Count > 0;

    private bool AreNamesTyped => WordsOf(_typed).SetEquals(WordsOf(string.Join(' ', NamesToType)));

    private string TypingLabel => T("Type {0} to confirm", string.Join(' ', NamesToType));

    private string ActText => Form.Act ?? (Form.IsWizard ? T("Create {0}", _values.Word("id")) : Form.Title);

    private List<string> NeedlesslyMoved =>
        [.. _preview!.Moves.Where(move => move.IsNeedless).Select(move => move.Service ?? move.Subject)];

    // A wizard creates its resources. Once they are stored, the user has to edit them in their own forms.
    private bool CanReturnToForm => HasFields && _task switch
    {
        { State: TaskStates.TakenBack } => true,
        { State: TaskStates.Failed } => _task.Version is null || !Form.IsWizard,
        _ => false,
    };

    private string SubmitText
    {
        get
        {
            if (HasNextStep || Form.IsGuided) return T("Continue");
            if (_conflicts.Count > 0) return T("Preview with my values");
            return Problem?.Code == ApiCodes.VersionConflict ? T("Preview on the new version") : T("Preview");
        }
    }

    protected override void Dispose(bool disposing)
    {
        Visitor.Feed.Happened -= OnHappened;
        base.Dispose(disposing);
    }

    protected override async Task OnInitializedAsync()
    {
        _values = Form.Initial.Copy();
        _agents = new AgentLookup(Api, Form, _values);
        _basis = FormBasis.Of(Form.Basis);
        _seen = Form.BasedOn ?? State.Time;
        _version = Version is "" ? null : Version;
        Visitor.Feed.Happened += OnHappened;
        if (Form.Scope is { } scope && !May(scope)) return;
        if (Form.RunsAtOnce) await AskAsync(() => StartAsync(Form.Change(_values)));
        else if (!HasFields) await SubmitAsync();
    }

    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        if (!_needsFocus || _preview is null || _task is not null) return;
        _needsFocus = false;
        await _top.FocusAsync();
    }

    private static HashSet<string> WordsOf(string text) =>
        text.Split([' ', ','], StringSplitOptions.RemoveEmptyEntries).ToHashSet(StringComparer.OrdinalIgnoreCase);

    private void OnHappened(object? sender, ClusterEventArgs arguments)
    {
        var happened = arguments.Event;
        _progress.Take(happened);
        if (_task is not null && happened.Kind is "resource" or "fencing") _ = InvokeAsync(StateHasChanged);
    }

    private Task SubmitAsync() => AskAsync(async () =>
    {
        if (Form.IsGuided)
        {
            if (AsksNamesInForm && !AreNamesTyped) return;
            await StartAsync(Form.Change(_values) with { Interactive = true, Force = _isForced });
            return;
        }

        _overruled.UnionWith(_conflicts);
        await _agents.UpdateAsync();
        var isSound = await CheckAsync(Form.IsWizard ? [Form.Sections[_section]] : Form.Sections);
        _hasFailedCheck = Form.IsWizard && !isSound;
        if (_hasFailedCheck && !_skipsCheck) return;
        if (!HasNextStep)
        {
            await PreviewAsync();
            return;
        }

        _skipped[_section] = _checks.FindAll(check => check.IsMet != true);
        GoTo(_section + 1);
    });

    private void GoTo(int section)
    {
        _section = section;
        _hasFailedCheck = false;
        _skipsCheck = false;
    }

    /// <summary>Checks the hosts for the answers in some sections. A check that cannot be made is no failure.</summary>
    private async Task<bool> CheckAsync(IReadOnlyList<FormSection> sections)
    {
        _checks = [];
        List<HostNeed> needs = [.. sections.SelectMany(section => section.Needs?.Invoke(_values) ?? [])];
        if (needs.Count == 0) return true;
        try
        {
            _checks = [.. await Api.PostAsync<HostCheckRequest, IReadOnlyList<HostCheckResult>>("/host-checks", new(needs))];
        }
        catch (ApiException refusal)
        {
            var reason = refusal.Problem.Reports[0].Detail ?? Message.Verbatim(refusal.Message);
            _checks = [new HostCheckResult(State.Node, IsMet: null, reason)];
        }

        await AddObjectionsAsync(sections);
        return _checks.TrueForAll(check => check.IsMet != false);
    }

    private async Task AddObjectionsAsync(IReadOnlyList<FormSection> sections)
    {
        if (sections is not [{ Objections: { } objections }]) return;
        var resources = await Api.GetAsync<IReadOnlyList<ResourceDefinition>>("/configuration/resources");
        _checks.AddRange(objections(_values, resources).Select(text => new HostCheckResult("", IsMet: false, Message.Verbatim(text))));
    }

    // What a failed task has already created is changed by the next attempt.
    private ChangeRequest Answers(Func<FormValues, ChangeRequest> read)
    {
        var change = read(_values);
        var edits = change.Edits?.Select(edit => _created.Contains(edit.Name, StringComparer.Ordinal) ? edit with { IsNew = false } : edit);
        if (_addsStickiness)
        {
            var stickiness = ChangeStep.Of("resource defaults update", "resource-stickiness=1");
            change = change with { Steps = [stickiness, .. change.Steps ?? []] };
        }

        return change with { Edits = edits?.ToList() };
    }

    private Task AddStickinessAsync() => AskAsync(() =>
    {
        _addsStickiness = true;
        return PreviewAsync();
    });

    // The conflict of a text that cannot be merged is left to the user.
    private bool MayRepeat(ApiException refusal, int attempt) =>
        refusal.Problem.Code == ApiCodes.VersionConflict && !ReplacesWholeObjects && attempt < AttemptsMax;

    private async Task PreviewAsync()
    {
        for (var attempt = 1; ; attempt++)
        {
            try
            {
                await PreviewOnceAsync();
                return;
            }
            catch (ApiException refusal) when (MayRepeat(refusal, attempt))
            {
                MoveOnTo(refusal.Problem);
            }
        }
    }

    private async Task PreviewOnceAsync()
    {
        _change = Answers(Form.Change) with { Version = _version, Force = _isForced };
        var merge = new EditMerge(Api, _basis);
        if (_wasOvertaken) _change = await merge.MergeAsync(_change);
        if (_wasOvertaken && Form.MergeText is { } mergeText) _change = await mergeText(_change);
        _conflicts = [.. merge.Conflicts.Except(_overruled)];
        if (_conflicts.Count > 0)
        {
            _preview = null;
            return;
        }

        // A test belongs to the preview alone: the change stays one edit, which can be taken back.
        var output = "";
        if (Form.Test is { } test) output = (await Api.PreviewAsync(_change with { Steps = [.. _change.Steps!, test(_values)] })).Output;
        var preview = await Api.PreviewAsync(_change with { CompareSafety = true });
        if (Form.Instead?.Invoke(_values, preview) is { } other)
        {
            _change = _change with { Steps = Answers(_ => other).Steps };
            preview = await Api.PreviewAsync(_change with { CompareSafety = true }) with { Reports = preview.Reports };
        }

        _preview = preview with { Output = preview.Output + output };
        _needsFocus = true;
    }

    private Task CollectAsync() => AskAsync(async () =>
    {
        await _agents.UpdateAsync();
        var change = Answers(Form.Change);
        if (Visitor.Collected.ComesBeforeCommand(change, new ResourceTree(State.Resources)))
        {
            var advice = T("An earlier collected action would run after this edit. Apply the collected changes first.");
            throw new ApiException(ApiCodes.InvalidRequest, Message.Verbatim(advice));
        }

        // The preview finds a mistake while its form is still open.
        await Api.PreviewAsync(Visitor.Collected.Combine(change) with { Force = _isForced });
        var title = change.Edits is [{ IsNew: true } created, ..] ? $"{Form.Title}: {created.Name}" : Form.Title;
        Visitor.Collected.Add(new CollectedChange(title, change, Version)
        {
            BasedOn = _seen,
            Basis = _basis,
            IsDangerous = Form.IsDangerous,
        });
        Dialogs.Close();
    });

    private Task ApplyAsync() => AskAsync(async () =>
    {
        if (!AreNamesTyped || _preview is not { } agreed) return;
        if (Form.Recheck is { } recheck) await recheck();
        int? seconds = _isOnTrial && agreed.CanTakeBack ? TrialSeconds : null;

        // The user's consent also holds for a new version on which the change does exactly the same.
        for (var attempt = 1; _preview is not null && HasSameEffects(agreed, _preview); attempt++)
        {
            try
            {
                await StartAsync(_change with { Version = _preview.Version, TakeBackAfter = seconds });
                return;
            }
            catch (ApiException refusal) when (MayRepeat(refusal, attempt))
            {
                MoveOnTo(refusal.Problem);
                await PreviewAsync();
            }
        }
    });

    private static bool HasSameEffects(ChangePreview first, ChangePreview second) =>
        EffectsOf(first).SequenceEqual(EffectsOf(second), StringComparer.Ordinal);

    private static IEnumerable<string> EffectsOf(ChangePreview preview) =>
    [
        .. preview.Moves.Select(move => $"{move.Action} {move.Subject} {move.From} {move.To} {move.IsBlocked}"),
        .. preview.Reports.Concat(preview.Safety?.Risks ?? []).Select(report => report.Message),
        .. preview.Difference.Split('\n').Where(line => line is ['+' or '-', ..]),
    ];

    private async Task StartAsync(ChangeRequest change)
    {
        _progress = new PlanProgress();
        Follow(await Api.PostAsync<ChangeRequest, TaskView>("/tasks", change));

        // The names confirm one attempt.
        _typed = "";
    }

    private void Follow(TaskView task)
    {
        // The last reading of a panel can arrive after the user has gone back to the form.
        if (task.Id == _abandoned) return;
        _task = task;
        var isStored = task.Version is not null && !_isOnTrial;
        if (isStored || task.State == TaskStates.Succeeded) Form.Written?.Invoke();
    }

    private async Task AskAsync(Func<Task> request)
    {
        // The second click of a double click is on its way before the button is disabled.
        if (_isBusy || _task is not null) return;
        _isBusy = true;
        if (!await TryAsync(request)) _preview = null;
        if (Problem is { Code: ApiCodes.VersionConflict } conflict)
        {
            MoveOnTo(conflict);
            _theirs = "";
            await TryAsync(async () => _theirs = (await Api.GetAsync<DifferenceView>($"/history/difference?from={_seen}")).Configuration);
            Problem = conflict;
        }

        var placed = FieldErrors.Place(Form, _values, Problem?.Reports ?? []);
        _placed = placed.ConvertAll(error => error.Report);
        if (placed is [var first, ..]) GoTo(first.Section);
        _isBusy = false;
    }

    private void MoveOnTo(ApiProblem conflict)
    {
        _version = conflict.Reports[0].Parameters.GetValueOrDefault("present", State.Version);
        _wasOvertaken = true;
    }

    private void ReturnToForm()
    {
        var task = _task!;
        if (task.Version is not null)
        {
            // The answers are stored now, so only what the user changes next is their own change.
            _created = [.. _created, .. (_change.Edits ?? []).Select(edit => edit.Name)];
            foreach (var edit in Form.Change(_values).Edits ?? []) _basis.Remember(edit);
        }

        _version = task.Version ?? _version;
        Problem = new ApiProblem(task.State, "", [.. task.Reports.Where(report => report.Severity != "info")]);
        _task = null;
        _preview = null;
    }

    private void Abandon()
    {
        _abandoned = _task?.Id;
        _task = null;
    }

    private Task SwitchToAsync(ChangeForm other)
    {
        Dialogs.Close();
        return Visitor.OfferAsync(other);
    }

    private void Back()
    {
        _typed = "";
        if (HasFields) _preview = null;
        else Dialogs.Close();
    }
}
