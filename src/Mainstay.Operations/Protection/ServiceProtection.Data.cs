using System.Xml.Linq;
using Mainstay.Operations.Health;

namespace Mainstay.Operations.Protection;

/// <summary>Puts the move of a service's data around its protection: the copy comes before, and the one stop after.</summary>
public sealed partial class ServiceProtection
{
    private DataPlan? _data;
    private DataMove? _move;
    private bool _givesUpMove;

    /// <summary>Shows the copy and the resync.</summary>
    public IDataProgress? Progress { get; init; }

    // The cluster may still be moving in the folders of a command that was killed.
    private XDocument ReadAfterMoves()
    {
        var cib = Store.Read();
        var constraints = ConstraintEdits.All(cib).Select(CibTree.Id);
        if (!constraints.Any(id => id.EndsWith($"-{UnfinishedProtection.DataPinSuffix}", StringComparison.Ordinal))) return cib;
        Settle();
        return Store.Read();
    }

    private void PlanData(DataInquiry inquiry, ProtectionPlan? plan)
    {
        _data = inquiry.Plan(_wish, plan?.Home?.Name) is { IsDone: false } data ? data : null;
        _givesUpMove = _wish is { Data: null, Files.AcceptsLocalData: true } && inquiry.Present.AwaitedOn is not null;
    }

    /// <summary>Lets the forecast see where the service stays, and which paths come with it. The volume may not exist yet.</summary>
    private void PreviewData(ServiceGroup draft)
    {
        if (_givesUpMove) draft.EndAwaitingData();
        if (_data is not { } data) return;
        draft.AwaitData(data.Home, _wish).AddFolders(data.Volume, data.Folders, data.Home, DataMove.LeastStartSeconds);
    }

    private IEnumerable<Message> WithData(IEnumerable<Message> lines)
    {
        if (_givesUpMove)
        {
            var line = Message.Of(
                "protect-plan-give-up",
                "Give up the move of the data. The service can then fail over without the folders that have not moved.");
            return lines.Append(line);
        }

        if (_data is not { } data) return lines;
        var kept = lines.Where(line => !data.StopsService || line.Code != "protect-plan-no-restart");
        return [.. data.DescribeCopy(), .. kept, .. data.DescribeMove()];
    }

    /// <summary>Returns false if the data moves only when the service starts.</summary>
    private bool ApplyWithData(ProtectionPlan plan, ProtectionFiles files)
    {
        if (_data is { } data)
        {
            if (plan.Home is { } home && home.Name != data.Home) throw DataMove.Overtaken();
            _move = new DataMove(session, data, _wish, Progress);
            _move.Prepare(isProtected: plan.Difference is not null);
        }

        if (_givesUpMove)
        {
            session.Peers.Claim(plan.Hosts.Select(host => host.Name));
            if (new ServiceVolume(Store.Read(), plan.Name).Volume is { } volume) new MovedFolders(session, volume.Name).Withdraw(plan.Name);
            Edit(plan, group => group.EndAwaitingData());
        }

        if (!plan.IsDone) Apply(plan);
        files.Store();
        if (_move?.Finish() != false) return true;
        session.Emit(Report.Warning(
            "protect-data-at-start",
            $"{plan.Name:group} does not run, so its data moves in at its next start: repeat this command afterwards"));
        return false;
    }

    private bool WarnOfAwaitedData(ProtectionPlan plan)
    {
        var cib = Store.Read();
        if (new ServiceVolume(cib, plan.Name).AwaitedOn is not { } node) return false;
        var constraints = ConstraintEdits.All(cib).Select(CibTree.Id).ToHashSet(StringComparer.Ordinal);
        var command = UnfinishedProtection.FinishingCommand(CibTree.FindResource(cib, plan.Name)!, constraints);
        session.Emit(Report.Warning(
            "protect-data-awaited",
            $"{plan.Name:group} cannot leave {node:node} until its data has moved. "
            + $"Give that up with --local-data, or run: {command:command}"));
        return true;
    }
}
