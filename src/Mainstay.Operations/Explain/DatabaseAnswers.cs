using Mainstay.Operations.Databases;

namespace Mainstay.Operations.Explain;

/// <summary>The scheduler sees only the promotion scores of a database. The keepers know the reasons for them.</summary>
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

        return answer;
    }
}
