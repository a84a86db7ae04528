using System.Xml.Linq;
using Mainstay.Operations.Changes;
using Mainstay.Operations.Records;

namespace Mainstay.Operations.Routines;

/// <summary>Do rolling work or a drill.</summary>
public sealed record BeginRoutineStep(RoutineRecord Routine) : StagedStep
{
    internal override XDocument Play(PlannedFuture future, XDocument present) => new RoutineForecast(future, present).Play(Routine);
}

/// <summary>Plays rolling work or a drill through, with the edits that its steps make.</summary>
internal sealed class RoutineForecast(PlannedFuture future, XDocument present)
{
    private XDocument _cib = new(present);

    private RoutineView View => RoutineView.Of(future.StateOf(_cib));

    /// <summary>Returns the present configuration with the status after the last node.</summary>
    public XDocument Play(RoutineRecord routine)
    {
        foreach (var node in routine.Nodes)
        {
            var turn = routine with { Places = View.Services };
            foreach (var step in RoutinePlan.Steps(routine)) Take(step, node, turn);
        }

        return _cib;
    }

    // The other steps move nothing: they check, wait, or work on a node that is drained.
    private void Take(RoutineStep step, string node, RoutineRecord turn)
    {
        switch (step)
        {
            case RoutineStep.Drain:
                RoutineEdits.SetAttribute(_cib, node, "standby", "on");
                _cib = future.Settle(_cib);
                break;
            case RoutineStep.Run:
                future.Doubt(Message.Of("preview-shell-command", "a preview cannot tell what your command does to a host"));
                break;
            case RoutineStep.Fence:
                future.FenceDrained(node);
                break;
            case RoutineStep.Crash:
                Assume("node-fails", node);
                Assume("node-starts", node);
                break;
            case RoutineStep.Release:
                UndoEdits();
                break;
            case RoutineStep.Move:
                Constrain(turn.Places.Where(place => place.Id == turn.Service), "-INFINITY");
                break;
            case RoutineStep.Return:
                var view = View;
                Constrain(turn.Places.Where(place => view.Service(place.Id) is { } now && now.Home != place.Home), "INFINITY");
                break;
        }
    }

    private void Assume(string kind, string node)
    {
        future.Assume(kind, [node]);
        _cib = future.Settle(_cib);
    }

    private void Constrain(IEnumerable<ServicePlace> places, string score)
    {
        foreach (var place in places.Where(place => place.Home is not null)) RoutineEdits.Constrain(_cib, place, score);
        _cib = future.Settle(_cib);
        UndoEdits();
    }

    private void UndoEdits() => _cib = future.Settle(PlannedFuture.WithStatusOf(present, _cib));
}
