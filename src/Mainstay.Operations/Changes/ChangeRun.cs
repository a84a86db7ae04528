using System.Runtime.InteropServices;
using System.Xml.Linq;
using Mainstay.Api;
using Mainstay.Cib;
using Mainstay.Operations.Definitions;
using Mainstay.Operations.History;
using Mainstay.Operations.Local;
using Mainstay.Operations.Resources;
using Mainstay.Operations.Sessions;

namespace Mainstay.Operations.Changes;

/// <summary>
/// A task. Until its state is published for the first time, a failure is a refusal and nothing has changed.
/// </summary>
public sealed class ChangeRun(ApiSession session, ChangeRequest request)
{
    private const int TrialSecondsMax = 3600;
    private const string AnyVersion = "*";
    private readonly ChangeScript _script = new(session, request);
    private readonly TaskView _task = new();
    private readonly StopBeforeRemoval _stop = new(session, request.Force);
    private Action<TaskView> _publish = null!;
    private ChangeFollower? _follower;
    private bool _hasBegun;

    /// <summary>Whether the task only does what every caller may do.</summary>
    public bool OnlyReads => !_script.HasDefinitions && _script.Steps.All(step => step.Command.Scope == ApiScopes.Read);

    private bool HasEffects => _hasBegun || _stop.LeftDisabled is not null;

    private bool IsFollowed => _script.HasDefinitions || _script.Steps.Any(step => step.CausesActions);

    /// <summary>Carries the change out.</summary>
    /// <param name="process">Its input and its signals end a trial.</param>
    /// <param name="publish">Receives each new state of the task.</param>
    /// <exception cref="ApiException">The change is refused.</exception>
    public void Run(OperationContext process, Action<TaskView> publish)
    {
        _publish = publish;
        foreach (var step in _script.Steps) _script.Authorize(step);
        _script.AuthorizeText();
        CheckRequest();
        var lines = _script.Steps.Select(step => session.Commands.CommandLine(step, "mainstay", masksSecrets: true));
        _task.Summary = request.Undo is { } revision ? $"mainstay undo {revision}" : string.Join("; ", lines);
        try
        {
            _follower = IsFollowed ? ChangeFollower.Begin(session, _script.Steps) : null;
            if (_script.IsOneEdit) Edit(_script.Steps, isLast: true, process);
            else RunInTurn(process);
            SettleFork();
            if (request.TakeBackAfter is null) Follow(written: null, CancellationToken.None);
            if (_task.State != TaskStates.TakenBack) _task.State = TaskStates.Succeeded;
        }
        catch (Exception error) when (HasEffects && error is ApiException or CommandFailure or HostException)
        {
            Fail(ToolReports.Of(error));
        }

        Publish();
    }

    // The version is computed, not read. A read could return that of another change, which the caller would overwrite.
    private static string VersionAfter(XDocument before, XDocument after)
    {
        var next = new XElement("cib", before.Root!.Attributes());
        if (!IsSameConfiguration(before, after))
        {
            next.SetAttributeValue("epoch", ((long?)next.Attribute("epoch") ?? 0) + 1);
        }

        return ApiSession.VersionOf(next);
    }

    private static bool IsSameConfiguration(XDocument first, XDocument second) =>
        XNode.DeepEquals(CibTree.Configuration(first), CibTree.Configuration(second));

    // A misspelt sub-command is an operand of the listing that has the group's name, such as 'resource'.
    private static bool IsGroupListing(CheckedStep step) =>
        step.IsGroupWithOperands
        && step.Command is { IsEdit: false, Scope: ApiScopes.Read or ApiScopes.Configure };

    private static ApiException Invalid(Message message) => new(ApiCodes.InvalidRequest, message);

    private void SettleFork()
    {
        if (request.Undo is not { } name || !Forks.IsFork(name) || _task.State == TaskStates.TakenBack) return;
        Forks.Settle(session.Context, name);
    }

    private void CheckRequest()
    {
        if (_script.Steps.Count == 0 && !_script.HasDefinitions)
        {
            throw Invalid(Message.Of("change-empty", "a change needs steps or a text"));
        }

        if (request.Assumptions?.Count > 0)
        {
            throw Invalid(Message.Of("change-with-assumptions", "assumptions are allowed only in a preview"));
        }

        if (request.TakeBackAfter is < 1 or > TrialSecondsMax)
        {
            throw Invalid(Message.Of(
                "trial-time-invalid", $"the time to confirm a change must be 1 to {TrialSecondsMax:limit} seconds"));
        }

        if (request.TakeBackAfter is not null && !_script.IsOneEdit) throw CannotTakeBack();
        if (request.Version is null && _script.NeedsVersion)
        {
            throw new ApiException(ApiCodes.VersionMissing, Message.Of(
                "change-version-missing",
                "name the version that the change was made on, as /state reports it, or '*' for any"));
        }
    }

    private static ApiException CannotTakeBack() => Invalid(Message.Of(
        "trial-not-possible", "only configuration edits that delete no resource can be rolled back"));

    // What is not an edit cannot be undone: the first failure ends the task, and the reports say how far it came.
    private void RunInTurn(OperationContext process)
    {
        if (request.Version != AnyVersion && _script.NeedsVersion) _script.CheckVersion(session.Source.Read());
        var edits = new List<CheckedStep>();
        foreach (var step in _script.Steps)
        {
            if (step.IsDraftable)
            {
                edits.Add(step);
                continue;
            }

            if (edits.Count > 0) Edit(edits, isLast: false, process);
            edits.Clear();
            RunStep(step);
            if (_script.Steps.Count > 1) ReportDone(ChangeScript.Title(step));
        }

        if (edits.Count > 0 || _script.Text is not null) Edit(edits, isLast: true, process);
    }

    private void RunStep(CheckedStep step)
    {
        if (step.IsDeletion)
        {
            Delete(step);
            return;
        }

        // A listing is quick and changes nothing, so its failure can still be a refusal.
        if (!_hasBegun && !IsGroupListing(step)) Publish();
        _script.Run(step, draft: null);
        if (!_hasBegun) Publish();
    }

    private void Delete(CheckedStep step)
    {
        // The rehearsal finds a wrong name before the task begins, and shows what the configuration will be.
        var expected = new DraftCib(session.Source.Read());
        _script.Rehearse(step, expected);
        if (!_hasBegun) Publish();
        _script.Run(step, draft: null);
        var after = session.Source.Read();
        _task.Version = IsSameConfiguration(expected.Cib, after) ? ApiSession.VersionOf(after.Root!) : null;
    }

    private void Edit(IReadOnlyList<CheckedStep> steps, bool isLast, OperationContext process)
    {
        // From the write on, a signal must not end the process before the change is taken back.
        var signal = request.TakeBackAfter is null ? CancellationToken.None : process.Cancellation;

        // Neither must the loss of the terminal, which the change may well cause. That ends the input, and with it the trial.
        using var hangUp = request.TakeBackAfter is null
            ? null
            : PosixSignalRegistration.Create(PosixSignal.SIGHUP, arrived => arrived.Cancel = true);
        var edit = WriteAfterStops(steps, isLast);
        _task.Version = edit.Trial?.Version ?? VersionAfter(edit.Before, edit.After);
        if (edit.Defined is { } names)
        {
            _task.Summary = $"{_task.Summary}; definitions of {string.Join(", ", names)}".TrimStart(';', ' ');
        }

        Publish();
        if (!_script.IsOneEdit) ReportDone(Message.Of("change-the-edit", "the edit"));
        if (request.TakeBackAfter is { } seconds) RunTrial(edit, seconds, process.In, signal);
        else WaitIfAsked(steps);
    }

    private WrittenEdit WriteAfterStops(IReadOnlyList<CheckedStep> steps, bool isLast)
    {
        WrittenEdit edit = null!;
        WrittenEdit? beforeStop = null;
        var mark = _script.Mark();
        new RemovalSequence
        {
            Prepare = () =>
            {
                _script.Rewind(mark);
                edit = Prepare(steps, isLast, agreed: request.Version == AnyVersion ? null : beforeStop);
                return NeededStops(edit);
            },
            Disable = ids =>
            {
                Disable(edit, ids);
                beforeStop = edit;
                mark = _script.Mark();
            },
            Wait = _stop.Wait,
            Store = () => edit = Store(edit),
            MayRepeat = () => _hasBegun || request.Version == AnyVersion,
        }.Run();

        // The edit after the stop repeats most reports of the edit before it.
        if (beforeStop is not null) _script.RemoveRepeatedReports(first: 0);
        return edit;
    }

    private WrittenEdit Prepare(IReadOnlyList<CheckedStep> steps, bool isLast, WrittenEdit? agreed)
    {
        var before = session.Source.Read();
        if (!_hasBegun) _script.CheckVersion(before);
        var draft = new DraftCib(before);
        _script.Edit(draft);
        foreach (var step in steps) _script.Run(step, draft);
        List<string>? defined = null;
        if (isLast && _script.HasDefinitions)
        {
            var edited = _script.HasEdits ? before : draft.Cib;
            _script.Load(draft);
            defined = [.. new ObjectChanges(edited, draft.Cib).Names];
        }

        var edit = new WrittenEdit(before, draft.Cib, defined);
        if (agreed is not null) RefuseMoreThan(agreed, edit);
        if (agreed is not null && _script.HasEdits) RefuseOverwriting(agreed, edit);
        return edit;
    }

    private WrittenEdit Store(WrittenEdit edit)
    {
        if (request.TakeBackAfter is { } seconds)
        {
            if (TransientSwitches.Removed(edit.Before, edit.After) is [var (node, name), ..])
            {
                throw Invalid(Message.Of(
                    "trial-ends-transient",
                    $"this change removes the transient attribute '{name:name}' of {node:node}, which cannot be rolled back: "
                    + $"make it without a time to confirm"));
            }

            return edit with { Trial = new TrialLedger(session).Write(edit.Before, edit.After, seconds, _script.Reports) };
        }

        session.Source.Write(edit.Before, edit.After);
        return edit;
    }

    // The caller has seen a preview of the named version. What others have made during the stop was not in it.
    private static void RefuseMoreThan(WrittenEdit agreed, WrittenEdit edit)
    {
        var surplus = edit.Defined!.Except(agreed.Defined!, StringComparer.Ordinal).ToList();
        if (surplus.Count == 0) return;
        throw CommandFailure.Of(
            "prune-overtaken",
            $"somebody changed {Message.Join(ListStyle.Commas, surplus):names} while the resources stopped: they stay "
            + $"disabled, and nothing was removed; apply the file again");
    }

    // An edit replaces a whole object, so it would undo what somebody has changed in that object during the stop.
    private static void RefuseOverwriting(WrittenEdit agreed, WrittenEdit edit)
    {
        var written = new ObjectChanges(edit.Before, edit.After).Altered.Select(CrmObject.Name);
        var overtaken = new ObjectChanges(agreed.Before, edit.Before).Names.Intersect(written, StringComparer.Ordinal).ToList();
        if (overtaken.Count == 0) return;
        throw CommandFailure.Of(
            "edit-overtaken",
            $"somebody changed {Message.Join(ListStyle.Commas, overtaken):names} while the resources stopped: they stay "
            + $"disabled, and nothing else was changed; make the change again");
    }

    /// <summary>Checks the removals of an edit, and returns the resources that have to stop first.</summary>
    private List<string> NeededStops(WrittenEdit edit)
    {
        var mayRemove = request.Prune || request.Undo is not null || _script.HasEdits;
        if (!mayRemove) return [];
        if (request.TakeBackAfter is not null && StopBeforeRemoval.Removed(edit.Before, edit.After).Count > 0)
        {
            throw CannotTakeBack();
        }

        _script.Reports.AddRange(_stop.Check(edit.Before, edit.After));
        return _stop.NeededStops(edit.Before, edit.After);
    }

    private void Disable(WrittenEdit edit, IReadOnlyList<string> ids)
    {
        var stopped = string.Join(", ", StopBeforeRemoval.ToStop(edit.Before, edit.After));
        if (request.Prune) _task.Summary = $"stop before pruning {stopped}";
        if (_script.HasEdits && _task.Summary.Length == 0) _task.Summary = $"stop before deleting {stopped}";
        _stop.Disable(edit.Before, edit.After, ids);
        Publish();
    }

    private void WaitIfAsked(IReadOnlyList<CheckedStep> steps)
    {
        if (steps.FirstOrDefault(step => session.Commands.WaitFor(step) is not null) is not { } waiting) return;
        _script.Run(waiting, draft: null, session.Commands.WaitFor(waiting));
    }

    private void RunTrial(WrittenEdit edit, int seconds, TextReader input, CancellationToken signal)
    {
        var deadline = edit.Trial?.Record.Deadline ?? session.Now + (seconds * 1000L);
        _task.State = TaskStates.OnTrial;
        _task.Deadline = deadline;
        Publish();
        if (new ChangeTrial(session, edit.Before, edit.After).AwaitVerdict(input, deadline, signal) is not { } cause)
        {
            if (edit.Trial is { } trial) _task.Version = new TrialLedger(session).Keep(trial.Record, trial.Version);
            if (request.WaitAfterKeep) FollowKept(edit, signal);
            return;
        }

        _script.Reports.Add(cause);
        _task.State = TaskStates.Running;
        Publish();

        // The edit may have taken its maker's rights away.
        var rollback = new ChangeTrial(session.Unlimited, edit.Before, edit.After)
        {
            HidesObjects = session.IsUnderAcls,
            Record = edit.Trial?.Record,
        };
        _follower = ChangeFollower.Begin(session, steps: []);
        rollback.TakeBack();
        _task.State = TaskStates.TakenBack;
        _task.Version = null;
        FollowRollback(signal);
    }

    private void Follow(XDocument? written, CancellationToken signal) =>
        _script.Reports.AddRange(_follower?.Follow(_script.Done, written, signal) ?? []);

    // The confirmation holds at once, so that a slow start cannot make the change miss its deadline.
    private void FollowKept(WrittenEdit edit, CancellationToken signal)
    {
        if (_follower is null) return;
        _script.Reports.Add(ApiReport.Of("info", ApiCodes.Kept, Message.Of("trial-kept", "The change is kept.")));
        _task.State = TaskStates.Running;
        Publish();

        // Others may have made changes during the trial. But a caller under access control lists has seen only a part.
        Follow(session.IsUnderAcls ? null : edit.After, signal);
    }

    // The state stays "taken-back", because a failed rollback means that the change is still there.
    private void FollowRollback(CancellationToken signal)
    {
        if (signal.IsCancellationRequested) return;
        try
        {
            Follow(written: null, signal);
        }
        catch (ApiException failure)
        {
            _script.Reports.Add(ApiReport.Of("error", failure.Problem.Code, Message.Of(
                "take-back-actions-failed",
                "the configuration is rolled back, but the resources may not be: 'status' shows what runs now")));
            _script.Reports.AddRange(failure.Problem.Reports.Skip(1));
        }
    }

    private void Fail(ApiException failure)
    {
        _script.Reports.AddRange(failure.Problem.Reports.Except(_script.Reports).ToList());
        if (_stop.LeftDisabled is { } disabled) _script.Reports.Add(disabled);
        _task.State = TaskStates.Failed;
        _task.IsNegativeAnswer = _script.IsNegativeAnswer;
        if (request.Version != AnyVersion) return;

        // A step that cannot be repeated was overtaken. The caller has named no version that could be out of date.
        foreach (var (index, report) in _script.Reports.Index().ToList())
        {
            if (report.Code == ApiCodes.VersionConflict)
            {
                _script.Reports[index] = report with { Code = ApiCodes.TooMany };
            }
        }
    }

    private void ReportDone(Message what) =>
        _script.Reports.Add(ApiReport.Of("info", "step-done", Message.Of("change-step-done", $"{what:what} is done")));

    private void Publish()
    {
        _hasBegun = true;
        try
        {
            _publish(_task with { Reports = [.. _script.Reports], Output = _script.Output });
        }
        catch (IOException)
        {
            // The node agent is gone. What is begun is still completed, or taken back.
        }
    }

    /// <summary>One write of the configuration, with the names of the objects that its text has changed.</summary>
    private sealed record WrittenEdit(XDocument Before, XDocument After, IReadOnlyList<string>? Defined)
    {
        /// <summary>For an edit on trial, its record and the version that the edit has made.</summary>
        public (TrialRecord Record, string Version)? Trial { get; init; }
    }
}
