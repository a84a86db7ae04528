using System.Text;
using System.Xml.Linq;
using Mainstay.Api;
using Mainstay.Operations.History;
using Mainstay.Operations.Local;
using Mainstay.Operations.Sessions;
using Mainstay.Operations.Volumes;

namespace Mainstay.Operations.Changes;

/// <summary>The steps and the text of a change, with their reports. Previews and tasks share this code.</summary>
internal sealed class ChangeScript
{
    private const int StepsMax = 1000;
    private readonly ApiSession _session;
    private readonly ChangeRequest _request;
    private readonly StringBuilder _output = new();

    /// <summary>Checks the commands and options of a request.</summary>
    public ChangeScript(ApiSession session, ChangeRequest request)
    {
        _session = session;
        _request = request;
        if (request.Steps?.Count > StepsMax || request.Steps?.Any(step => step is null) == true)
        {
            throw new ApiException(ApiCodes.InvalidRequest, Message.Of(
                "change-too-many-steps",
                $"a change may have up to {StepsMax:limit} steps, and each must be an object; put a larger change into its text"));
        }

        Steps = [.. (request.Steps ?? []).Select(step => session.Commands.Resolve(step, request.Force))];
        Text = string.IsNullOrWhiteSpace(request.Text) ? null : request.Text.TrimStart('\uFEFF');
        CheckEdits();
        if (request.Undo is not null && (Text is not null || Steps.Count > 0))
        {
            throw new ApiException(ApiCodes.InvalidRequest, Message.Of(
                "undo-with-other-edits", "a change that undoes a revision cannot have steps or a text"));
        }

        if (request.Prune && (Text is null || Steps.Count > 0))
        {
            throw new ApiException(ApiCodes.InvalidRequest, Message.Of(
                "prune-needs-text", "a change that prunes needs a text with all definitions, and no steps"));
        }
    }

    /// <summary>The steps.</summary>
    public IReadOnlyList<CheckedStep> Steps { get; }

    /// <summary>The requests that the steps have carried out until now.</summary>
    public List<StepRequest> Done { get; } = [];

    /// <summary>The definitions.</summary>
    public string? Text { get; }

    /// <summary>Whether the change writes or deletes typed objects.</summary>
    public bool HasEdits => _request.Edits?.Count > 0;

    /// <summary>Whether the change writes definitions: typed ones, those of a text, or those of an earlier revision.</summary>
    public bool HasDefinitions => HasEdits || Text is not null || _request.Undo is not null;

    /// <summary>The reports until now.</summary>
    public List<ApiReport> Reports { get; } = [];

    /// <summary>Whether a query has ended the script by answering "no", and no change was left out for that.</summary>
    public bool IsNegativeAnswer { get; private set; }

    /// <summary>What was printed until now.</summary>
    public string Output => _output.ToString();

    /// <summary>Whether the whole change is one write of the configuration.</summary>
    public bool IsOneEdit => Steps.All(step => step.IsDraftable) && (Steps.Count > 0 || HasDefinitions);

    /// <summary>Whether the change edits the configuration, so that it has to name a version.</summary>
    public bool NeedsVersion => HasDefinitions || Steps.Any(step => step.NeedsVersion);

    /// <summary>Refuses a step that the caller may not have run.</summary>
    public void Authorize(CheckedStep step)
    {
        ApiScopes.Demand(_session.Scopes, step.Command.Scope, Title(step));
        if (step.Command.Scope == ApiScopes.Hosts || step.Effect == CommandEffect.TestsFenceDevice)
        {
            _session.DemandNoAcls(Title(step));
        }
    }

    /// <summary>Refuses definitions from a caller who may not configure the cluster.</summary>
    public void AuthorizeText()
    {
        if (_request.Undo is not null)
        {
            ApiScopes.Demand(_session.Scopes, ApiScopes.Configure, Message.Of("change-by-undo", "an undo"));
        }

        if (HasEdits) ApiScopes.Demand(_session.Scopes, ApiScopes.Configure, Message.Of("object-writing", "writing an object"));
        if (Text is null) return;
        ApiScopes.Demand(_session.Scopes, ApiScopes.Configure, Message.Of("change-by-text", "a change by text"));
    }

    /// <summary>A step as the subject of a sentence.</summary>
    public static Message Title(CheckedStep step) => Message.Of("change-step-name", $"'{step.Name:name}'");

    /// <summary>Refuses a configuration that is not the one which the change was made on.</summary>
    public void CheckVersion(XDocument cib)
    {
        var present = ApiSession.VersionOf(cib.Root!);
        if (_request.Version is null or "*" || _request.Version == present) return;
        throw new ApiException(ApiCodes.VersionConflict, Message.Of(
            "change-version-conflict",
            $"the change is based on version {_request.Version:version} of the configuration, "
            + $"but the current version is {present:present}: review the change again"));
    }

    /// <summary>How much has been reported and printed until now.</summary>
    public (int Reports, int Output) Mark() => (Reports.Count, _output.Length);

    /// <summary>Forgets what was reported and printed after a <see cref="Mark"/>.</summary>
    public void Rewind((int Reports, int Output) mark)
    {
        Reports.RemoveRange(mark.Reports, Reports.Count - mark.Reports);
        _output.Length = mark.Output;
    }

    /// <summary>Keeps one report of each text, from a position on.</summary>
    public void RemoveRepeatedReports(int first)
    {
        var distinct = Reports.Skip(first).DistinctBy(report => report.Message, StringComparer.Ordinal).ToList();
        Reports.RemoveRange(first, Reports.Count - first);
        Reports.AddRange(distinct);
    }

    /// <summary>Runs a step on a draft, or on the cluster.</summary>
    /// <param name="step">The step.</param>
    /// <param name="draft">The draft, if any.</param>
    /// <param name="instead">What is run in its place.</param>
    /// <exception cref="ApiException">The step has failed.</exception>
    public void Run(CheckedStep step, DraftCib? draft, CheckedStep? instead = null)
    {
        var run = instead ?? step;
        var before = draft?.Cib;
        var result = _session.Commands.Run(_session.CommandContext(draft), run);
        IsNegativeAnswer = ToolReports.IsNegativeAnswer(result)
            && !HasDefinitions
            && Steps.Skip(PositionOf(step)).All(remaining => remaining.IsQuery);
        Record(step, run.Hints, result);
        if (result.Request is { } request) Done.Add(request);
        if (before is not null && run.HasMask) MaskedValues.Restore(before, draft!.Cib);
    }

    /// <summary>The request of a step, which is not carried out; null if it has none.</summary>
    /// <exception cref="ApiException">The command refuses the step.</exception>
    public StepRequest? ReadRequest(CheckedStep step, DraftCib? draft)
    {
        if (!step.HasRequest) return null;

        // The present state of the nodes says nothing about a step that follows a change of them.
        var earlier = Steps.Take(PositionOf(step));
        var meetsPresent = _request.Assumptions is not { Count: > 0 } && !earlier.Any(ChangesNodes);
        var result = _session.Commands.ReadRequest(_session.CommandContext(draft), step, meetsPresent && _session.Source.IsLive);
        if (!meetsPresent && result.ExitCode == NativeExit.Disconnected) return null;
        Record(step, step.Hints, result);
        return result.Request;
    }

    /// <summary>Tries a step on a draft. It keeps the reports only if the step fails.</summary>
    /// <exception cref="ApiException">The step has failed.</exception>
    public void Rehearse(CheckedStep step, DraftCib draft)
    {
        var mark = Mark();
        Run(step, draft);
        Rewind(mark);
    }

    /// <summary>Makes the typed edits on a draft.</summary>
    public void Edit(DraftCib draft)
    {
        if (!HasEdits) return;
        AuthorizeText();
        Reports.AddRange(EditList.Apply(_session, _request.Edits!, draft, _request.Force));
    }

    /// <summary>
    /// Puts the definitions into a draft: what they name is made or replaced, and the rest stays or is pruned.
    /// </summary>
    public void Load(DraftCib draft)
    {
        AuthorizeText();
        if (_request.Undo is { } revision)
        {
            Reports.AddRange(new RevisionUndo(_session, revision, _request.Force).Apply(draft));
        }

        if (Text is null) return;
        var before = draft.Cib;
        var pruning = _request.Prune ? Prune(draft) : null;
        LoadText(draft);
        Reports.AddRange(StrictChecks.Accept(new ResourceHolds(before, draft.Cib).Restore()));
        MaskedValues.Restore(before, draft.Cib, LiteralMasks.PlacesIn(Text));
        Reports.AddRange(StrictChecks.Accept(PresentSituation.CheckDrbdFences(before, draft.Cib, _request.Force)));
        if (pruning is null) return;
        pruning.RestoreUnchanged(before, draft.Cib);

        // The load has only seen what was left, so it cannot judge what the removal takes away.
        Pruning.CheckReferences(before, draft.Cib);
        StrictChecks.CheckSchema(before, draft.Cib);
        Reports.AddRange(StrictChecks.CheckFencing(_session, before, draft.Cib, _request.Force));
        Reports.AddRange(StrictChecks.Accept(StrandedData.Check(_session.Context, before, draft.Cib, _request.Force)));
        if (pruning.EnablesFencing && !_request.Force) RequireFenceDevice(draft);
    }

    private static bool ChangesNodes(CheckedStep step) =>
        step.ChangesMembership || step.Effect is CommandEffect.ConfirmsFencing or CommandEffect.ActsOnCluster;

    private int PositionOf(CheckedStep step) => Steps.Index().First(entry => ReferenceEquals(entry.Item, step)).Index;

    private void Record(CheckedStep step, IReadOnlyList<Report> hints, ToolResult result)
    {
        _output.Append(result.Output);
        foreach (var report in ToolReports.Read(result with { Reports = [.. hints, .. result.Reports] }))
        {
            Reports.Add(report
                .WithParameter("step", $"{PositionOf(step)}")
                .WithParameter("command", step.Name)
                .WithParameter(ToolReports.ExitCode, $"{result.ExitCode}"));
        }

        ThrowIfFailed(result);
    }

    private void CheckEdits()
    {
        if (_request.Edits is not { Count: > 0 } edits) return;
        if (edits.Count > StepsMax || edits.Any(edit => edit is null))
        {
            throw new ApiException(ApiCodes.InvalidRequest, Message.Of(
                "change-too-many-edits", $"a change may have up to {StepsMax:limit} edits, and each must be an object"));
        }

        if (Text is not null || _request.Undo is not null || !Steps.All(step => step.IsDraftable))
        {
            throw new ApiException(ApiCodes.InvalidRequest, Message.Of(
                "edits-with-other-work", "edits can be combined only with steps that edit the configuration and delete no resource"));
        }
    }

    // The load checks nothing if the removal is the only change.
    private void RequireFenceDevice(DraftCib draft)
    {
        if (StrictChecks.FindMissingFenceDevice(_session, draft.Cib) is not { } error) return;
        throw new ApiException([.. Reports, ToolReports.Of(error, NativeExit.Error)]);
    }

    // The removal comes first, so that a new object cannot collide with one that goes.
    private Pruning Prune(DraftCib draft)
    {
        List<XElement> named;
        try
        {
            named = _session.Commands.ParseDefinitions(_session.Agents, Text!, draft.Cib);
        }
        catch (CommandFailure)
        {
            // The load reports all mistakes of syntax, with their lines.
            LoadText(new DraftCib(draft.Cib));
            throw;
        }

        if (named.Count == 0)
        {
            var problem = Message.Of(
                "prune-without-definitions", "the text has no definitions, so pruning deletes the whole configuration");
            Reports.AddRange(StrictChecks.Accept([StrictChecks.Overridable(problem, _request.Force)]));
        }

        var pruned = draft.Read();
        var pruning = new Pruning(named, _request.Force);
        Reports.AddRange(StrictChecks.Accept(pruning.Apply(pruned)));
        draft.Write(draft.Cib, pruned);
        return pruning;
    }

    private void LoadText(DraftCib draft)
    {
        var result = _session.Commands.LoadDefinitions(_session.CommandContext(draft), Text!, _request.Force);
        Reports.AddRange(ToolReports.Read(result));
        ThrowIfFailed(result);
    }

    private void ThrowIfFailed(ToolResult result)
    {
        if (result.ExitCode != 0) throw new ApiException([.. Reports]);
    }
}
