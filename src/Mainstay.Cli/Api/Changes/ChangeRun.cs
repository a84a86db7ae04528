using System.Xml.Linq;
using Mainstay.Api;
using Mainstay.Cli.Cluster;
using Mainstay.Cli.Cluster.Editing;
using Mainstay.Hosts;

namespace Mainstay.Cli.Api.Changes;

/// <summary>A task. Until it is told for the first time, a failure is a refusal and nothing has been changed.</summary>
internal sealed class ChangeRun(ApiSession session, ChangeRequest request)
{
    private const int TrialSecondsMax = 3600;
    private readonly ChangeScript _script = new(session, request);
    private readonly TaskView _task = new();
    private Action<TaskView> _tell = null!;
    private bool _isBegun;

    /// <summary>Whether all that it does is what anybody may.</summary>
    public bool OnlyReads => _script.Text is null && _script.Steps.All(step => step.Command.Scope == ApiScopes.Read);

    /// <summary>Carries the change out.</summary>
    /// <param name="process">Whose input and signals end a trial.</param>
    /// <param name="tell">Is given each new state.</param>
    /// <exception cref="ApiException">It is refused.</exception>
    public void Run(ToolContext process, Action<TaskView> tell)
    {
        _tell = tell;
        Check();
        _task.Summary = string.Join("; ", _script.Steps.Select(step => step.Text("mainstay", masks: true)));
        try
        {
            if (_script.IsOneEdit) Edit(_script.Steps, isLast: true, process);
            else RunInTurn(process);
            if (_task.State != TaskStates.TakenBack) _task.State = TaskStates.Succeeded;
        }
        catch (Exception error) when (_isBegun && error is ApiException or CommandFailure or HostException)
        {
            _script.Reports.AddRange(ToolReports.Of(error).Problem.Reports.Except(_script.Reports).ToList());
            _task.State = TaskStates.Failed;
        }

        Tell();
    }

    // Not read again: that could be the version of somebody else's change, which the caller's next one would then overwrite.
    private static string VersionAfter(XDocument before, XDocument after)
    {
        var next = new XElement("cib", before.Root!.Attributes());
        var isChanged = !XNode.DeepEquals(CibTree.Configuration(before), CibTree.Configuration(after));
        if (isChanged) next.SetAttributeValue("epoch", ((long?)next.Attribute("epoch") ?? 0) + 1);
        return ApiSession.VersionOf(next);
    }

    private void Check()
    {
        foreach (var step in _script.Steps) _script.Authorize(step);
        if (_script.Text is not null) ApiScopes.Demand(session.Scopes, ApiScopes.Configure, "a change by text");
        var problem = _script.Steps.Count == 0 && _script.Text is null ? "a change has steps or a text"
            : request.Assumptions?.Count > 0 ? "assumptions are for previews"
            : request.TakeBackAfter is < 1 or > TrialSecondsMax ? $"a change is taken back after 1 to {TrialSecondsMax} seconds"
            : request.TakeBackAfter is not null && !_script.IsOneEdit
                ? "only edits of the configuration can be taken back, and no deletion of a resource"
            : null;
        if (problem is not null) throw new ApiException(ApiCodes.InvalidRequest, problem);
        if (request.Version is null && (_script.Text is not null || _script.Steps.Any(step => step.NeedsVersion)))
        {
            throw new ApiException(
                ApiCodes.VersionMissing, "name the version that the change was made on, as /state tells it, or '*' for any");
        }
    }

    // What is not an edit cannot be undone: the first failure ends the task, and the reports say how far it came.
    private void RunInTurn(ToolContext process)
    {
        if (request.Version != "*" && (_script.Text is not null || _script.Steps.Any(step => step.NeedsVersion)))
        {
            _script.CheckVersion(session.Source.Read());
        }

        Tell();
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
            _script.Run(step, draft: null);
            if (_script.Steps.Count > 1) Done($"'{step.Name}'");
        }

        if (edits.Count > 0 || _script.Text is not null) Edit(edits, isLast: true, process);
    }

    private void Edit(IReadOnlyList<CheckedStep> steps, bool isLast, ToolContext process)
    {
        var before = session.Source.Read();
        if (!_isBegun) _script.CheckVersion(before);
        var draft = new DraftCib(before);
        foreach (var step in steps) _script.Run(step, draft);
        if (isLast && _script.Text is not null)
        {
            var edited = draft.Cib;
            _script.Load(draft);
            _task.Summary =
                $"{_task.Summary}; definitions of {string.Join(", ", new ObjectChanges(edited, draft.Cib).Names)}".TrimStart(';', ' ');
        }

        // From the write on, a signal must not end the process before the change is taken back.
        var signal = request.TakeBackAfter is null ? CancellationToken.None : process.Cancellation;
        session.Source.Write(before, draft.Cib);
        _task.Version = VersionAfter(before, draft.Cib);
        Tell();
        if (!_script.IsOneEdit) Done("the edit");
        if (request.TakeBackAfter is { } seconds) Try(before, draft.Cib, seconds, process.In, signal);
        else if (steps.Where(step => step.Options.ContainsKey("wait")).ToList() is [var waiting, ..])
        {
            _script.Run(waiting, draft: null, waiting.As("status wait", waiting.Options["wait"] is { Length: > 0 } limit ? [limit] : []));
        }
    }

    private void Try(XDocument before, XDocument after, int seconds, TextReader input, CancellationToken signal)
    {
        (_task.State, _task.Deadline) = (TaskStates.OnTrial, session.Now + (seconds * 1000L));
        Tell();
        if (new ChangeTrial(session, before, after).AwaitVerdict(input, _task.Deadline.Value, signal) is not { } cause) return;
        _script.Reports.Add(cause);
        _task.State = TaskStates.Running;
        Tell();

        // The edit may have taken its maker's rights away.
        new ChangeTrial(session.Unlimited, before, after) { HidesObjects = session.IsUnderAcls }.TakeBack();
        (_task.State, _task.Version) = (TaskStates.TakenBack, null);
    }

    private void Done(string what) => _script.Reports.Add(ApiReport.Error("step-done", $"{what} is done") with { Severity = "info" });

    private void Tell()
    {
        _isBegun = true;
        try
        {
            _tell(_task with { Reports = [.. _script.Reports], Output = _script.Output });
        }
        catch (IOException)
        {
            // The node agent is gone. What is begun is still completed, or taken back.
        }
    }
}
