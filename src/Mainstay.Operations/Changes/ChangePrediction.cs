using System.Text;
using System.Xml.Linq;
using Mainstay.Api;
using Mainstay.Operations.Local;
using Mainstay.Operations.Sessions;
using Mainstay.Operations.Views;

namespace Mainstay.Operations.Changes;

/// <summary>Previews a change: makes it on a draft, plans the draft, and words the change for pcs and crm.</summary>
public sealed class ChangePrediction(ApiSession session, ChangeRequest request, StepRequest? parsed)
{
    /// <summary>The number is low because a preview may run agents.</summary>
    private const int AttemptsMax = 5;

    private readonly ChangeScript _script = new(session, request);
    private readonly StringBuilder _crm = new();
    private CheckedStep? _previous;
    private bool _isPredicted = true;

    /// <summary>Makes the preview. It changes nothing, and really runs only the test of a fence device.</summary>
    /// <remarks>A preview that names no version is made again if another writer comes between.</remarks>
    /// <param name="session">The caller.</param>
    /// <param name="request">The change.</param>
    /// <param name="parsed">A step that a command on this host has parsed and checked itself.</param>
    public static ChangePreview Make(ApiSession session, ChangeRequest request, StepRequest? parsed = null)
    {
        var attempts = 0;
        return CibSource.RetryOvertaken(
            number =>
            {
                attempts = number;
                return new ChangePrediction(session, request, parsed).MakeOnce();
            },
            mayRepeat: () => request.Version is null or "*" && attempts < AttemptsMax);
    }

    private ChangePreview MakeOnce()
    {
        // Anybody may ask what an operator's action would do. Trying definitions runs agents, and shows secrets.
        foreach (var step in _script.Steps.Where(NeedsPermission)) _script.Authorize(step);
        var pcs = string.Concat(_script.Steps.Select(step => Line(step, "pcs")));
        if (Present() is not { } before) return WithoutCluster(pcs);

        _script.CheckVersion(before);
        var present = session.Source.WithStatusForPrediction(before);
        var draft = new DraftCib(present);
        var future = new PlannedFuture(session, _script.Reports, present, request.Assumptions ?? [])
        {
            MarksNeedlessMoves = request.CompareSafety,
        };
        var start = Shown(before);
        _script.Edit(draft);
        if (_script.HasEdits) pcs = WordEdits(start, Shown(draft.Cib), andThen: pcs);
        var worded = ModelSteps(draft, future, start);
        if (parsed is not null) Play(parsed, draft, future);
        var edited = Shown(draft.Cib);
        var beforeRemovals = _script.HasEdits ? present : draft.Cib;
        _script.Load(draft);
        var after = Shown(draft.Cib);
        if (_script.Text is not null) pcs = ChangeWords.Pcs(session, edited, after, first: pcs);
        _crm.Append(ChangeWords.Crm(session, worded, after));
        if (session.Source is CibLiveSource live) live.Try(before, PlannedFuture.WithStatusOf(draft.Cib, before));
        var moves = future.Finish(future.StopRemoved(beforeRemovals, draft.Cib));
        if (moves.Count > 0 || request.CompareSafety) future.NameAgeOfFacts();
        var deletesResources = StopBeforeRemoval.Removed(before, draft.Cib).Count > 0;
        return new ChangePreview(
            ApiSession.VersionOf(before.Root!),
            _isPredicted,
            CanTakeBack: _script.IsOneEdit && !deletesResources,
            WithServices(moves, draft.Cib, before),
            _script.Reports,
            _script.Output,
            Difference: DifferenceViews.Lines(session, start, after),
            pcs,
            _crm.ToString(),
            File: _script.IsOneEdit ? ChangeWords.File(session, start, after) : null)
        {
            ConfirmedOff = future.Confirmed,
            Safety = request.CompareSafety ? future.CompareSafety() : null,
        };
    }

    private string WordEdits(XDocument before, XDocument after, string andThen) =>
        UpdateWords.Pcs(session, before, after) is { } updates
            ? updates + andThen
            : ChangeWords.Pcs(session, before, after, andThen: andThen);

    // A resource that the change deletes is only in the earlier configuration.
    private static List<PlannedMove> WithServices(IEnumerable<PlannedMove> moves, params XDocument[] configurations)
    {
        var services = configurations.SelectMany(CibTree.Resources)
            .DistinctBy(CibTree.Id, StringComparer.Ordinal)
            .ToDictionary(CibTree.Id, resource => CibTree.Id(CibTree.Outermost(resource)), StringComparer.Ordinal);
        return [.. moves.Select(move => move.Action == "fence" ? move : move with { Service = services.GetValueOrDefault(move.Subject) })];
    }

    // The plan of a change to hosts comes from an inspection of their files and servers.
    private static bool NeedsPermission(CheckedStep step) => step.Command.Scope == ApiScopes.Configure
        || step is { Effect: CommandEffect.TestsFenceDevice } or { Effect: CommandEffect.ChangesHosts, HasRequest: true };

    private string Line(CheckedStep step, string program) =>
        session.Commands.CommandLine(step, program, masksSecrets: false) + "\n";

    private ChangePreview WithoutCluster(string pcs)
    {
        foreach (var step in _script.Steps) _script.ReadRequest(step, draft: null);
        var crm = _script.Steps.Select(step => session.Commands.CrmScript(step) ?? Line(step, "mainstay"));
        return new ChangePreview(
            Version: null,
            IsPredicted: false,
            CanTakeBack: false,
            Moves: [],
            _script.Reports,
            Output: "",
            Difference: "",
            pcs,
            string.Concat(crm),
            session.Commands.SetupFile(_script.Steps));
    }

    /// <summary>The present CIB; null if the cluster is down and no step needs its configuration.</summary>
    private XDocument? Present()
    {
        var worksWithoutCluster = parsed is UnpredictedStep { KnownPart: not EditStep }
            || _script is { Text: null, Steps.Count: > 0, NeedsVersion: false };
        try
        {
            return session.Source.Read();
        }
        catch (CommandFailure failure) when (failure.ExitCode == NativeExit.Disconnected && worksWithoutCluster)
        {
            return null;
        }
    }

    private XDocument Shown(XDocument cib) =>
        session.SeesSecrets ? ConfigurationViews.WithoutStatus(cib.Root!) : ConfigurationViews.Masked(cib.Root!);

    /// <summary>Models all steps. An edit without a command in crm is worded later, by its definitions.</summary>
    /// <returns>The configuration that the commands of crm have reached.</returns>
    private XDocument ModelSteps(DraftCib draft, PlannedFuture future, XDocument start)
    {
        var worded = start;
        foreach (var step in _script.Steps)
        {
            var words = session.Commands.CrmScript(step);
            if (words is null && step.Command.IsEdit)
            {
                Model(step, draft, future);
                continue;
            }

            _crm.Append(ChangeWords.Crm(session, worded, Shown(draft.Cib)));
            _crm.Append(words ?? Line(step, "mainstay"));
            Model(step, draft, future);
            worded = Shown(draft.Cib);
        }

        return worded;
    }

    private void Model(CheckedStep step, DraftCib draft, PlannedFuture future)
    {
        // Edits that follow each other are one write. The cluster acts between all other steps.
        var isSameWrite = step.IsDraftable && _previous is { IsDraftable: true };
        if (_previous is not null && !isSameWrite) draft.Write(draft.Cib, future.Settle(draft.Cib));
        _previous = step;
        var before = draft.Cib;
        var earlierReports = _script.Reports.Count;
        if (step.Command.IsEdit || step.Effect == CommandEffect.TestsFenceDevice)
        {
            _script.Run(step, draft);
            if (step.IsDeletion) draft.Write(draft.Cib, future.StopRemoved(before, draft.Cib));
            return;
        }

        switch (_script.ReadRequest(step, draft))
        {
            case MoveStep move:
                MakeInterimEdit(step, draft, earlierReports);
                draft.Write(draft.Cib, future.Move(before, draft.Cib, move.Resource));
                break;
            case RestartStep { Node: { } node } restart:
                var held = future.HoldOn(before, restart.Resource, node);
                var isMarked = !CibTree.IsClone(CibTree.Outermost(CibTree.FindResource(before, restart.Resource)!));
                draft.Write(draft.Cib, future.Restart(before, held, isMarked));
                break;
            case RestartStep:
                MakeInterimEdit(step, draft, earlierReports);
                draft.Write(draft.Cib, future.Restart(before, draft.Cib, isMarked: true));
                break;
            case { } other:
                Play(other, draft, future);
                break;
            default:
                if (step.Command.Scope is ApiScopes.Hosts or ApiScopes.Operate) _isPredicted = false;
                break;
        }
    }

    private void Play(StepRequest step, DraftCib draft, PlannedFuture future)
    {
        var before = draft.Cib;
        switch (step)
        {
            case EditStep edit:
                edit.Edit(draft);
                draft.Write(draft.Cib, future.StopRemoved(before, PlannedFuture.WithStatusOf(draft.Cib, before)));
                break;
            case InterimConfigurationStep interim:
                draft.Write(before, PlannedFuture.WithStatusOf(before, future.Settle(PlannedFuture.WithStatusOf(interim.Cib, before))));
                break;
            case StagedStep work:
                draft.Write(before, work.Play(future, before));
                break;
            case UnpredictedStep { KnownPart: { } part }:
                Play(part, draft, future);
                _isPredicted = false;
                break;
            case CleanupStep cleanup:
                future.CleanUp(draft.Cib, cleanup.Scope);
                break;
            case StartNodesStep start:
                future.Assume("node-starts", NamesOf(start.Nodes, draft));
                break;
            case StopNodesStep stop:
                future.Assume("node-stops", NamesOf(stop.Nodes, draft));
                break;
            case FenceNodeStep fencing:
                future.Assume("node-fails", [fencing.Node]);
                break;
            case ConfirmOffStep confirmation:
                future.Assume("node-fails", [confirmation.Node]);
                future.Confirmed.Add(confirmation.Node);
                break;
            default:
                _isPredicted = false;
                break;
        }
    }

    private IEnumerable<string> NamesOf(ChosenNodes nodes, DraftCib draft) =>
        nodes.Among(CibTree.Nodes(draft.Cib).Select(node => node.Text("uname")!), session.Context);

    /// <summary>Makes the edit that a move or a restart makes first and undoes afterwards.</summary>
    private void MakeInterimEdit(CheckedStep step, DraftCib draft, int earlierReports)
    {
        _script.Run(step, draft, session.Commands.InterimEdit(step));
        _script.RemoveRepeatedReports(earlierReports);

        // The ban of this step will not stay, so it needs no warning. The ban of an earlier step does.
        for (var index = _script.Reports.Count - 1; index >= earlierReports; index--)
        {
            if (_script.Reports[index].Detail?.Code == "ban-created") _script.Reports.RemoveAt(index);
        }
    }
}
