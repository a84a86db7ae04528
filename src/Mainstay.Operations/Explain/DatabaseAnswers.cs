using Mainstay.Operations.Databases;
using Mainstay.Operations.Volumes;

namespace Mainstay.Operations.Explain;

/// <summary>The scheduler sees only the promotion scores of a database or a volume. The keepers know the reasons for them.</summary>
internal static class DatabaseAnswers
{
    /// <summary>Adds those reasons to an answer about the running cluster.</summary>
    public static Answer AddTo(Answer answer, OperationContext context, Cib.CibDocument cib)
    {
        var asked = Scheduler.ResourceStatus.BaseId(answer.Name);
        foreach (var facts in DatabaseFacts.ReadAll(context, cib))
        {
            var name = facts.Database.Name;
            string[] ids = [name, facts.Database.Service, DatabaseResources.AddressId(name), DatabaseResources.ReadAddressId(name)];
            if (!ids.Contains(asked, StringComparer.Ordinal)) continue;
            var view = facts.View();
            var unready = view.Copies.Where(copy => !DatabaseWait.IsReady(copy));
            answer.WhyDetail.InsertRange(0, [view.Verdict, .. unready.Select(copy => DatabaseVerdict.Describe(name, copy))]);
        }

        foreach (var facts in VolumeFacts.ReadAll(context, cib)) answer.WhyDetail.InsertRange(0, OfVolume(facts, asked, cib));
        return answer;
    }

    /// <summary>The state of a volume explains the volume itself, and a user of it unless all is well.</summary>
    internal static List<Message> OfVolume(VolumeFacts facts, string asked, Cib.CibDocument cib)
    {
        var volume = facts.Volume;
        var top = CibTree.FindResource(cib.Xml, asked) is { } resource ? CibTree.Id(CibTree.Outermost(resource)) : asked;
        if (top != volume.Service && !volume.Users.Contains(top, StringComparer.Ordinal)) return [];
        var view = facts.View();
        if (top != volume.Service) return view.CanFailOver ? [] : [view.Verdict];
        var unready = view.Copies.Where(copy => !VolumeWait.IsReady(copy));
        return [view.Verdict, .. unready.Select(copy => VolumeVerdict.Describe(volume.Name, copy))];
    }
}
