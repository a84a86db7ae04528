using Mainstay.Api;
using Mainstay.Databases.Core;
using Mainstay.Operations.Databases;
using static Mainstay.Api.FactState;

namespace Mainstay.Operations.Health.Verdicts;

/// <summary>Says whether the other copies of a service's data could carry on after the loss of a node.</summary>
internal static class DataFacts
{
    public static VerdictFact Of(DatabaseFacts facts, DatabaseView database)
    {
        var standbys = database.Copies.Count(copy => copy.Activity == CopyActivity.Replicating);
        var wouldWait = facts.Database.Policy.Mode == ReplicationMode.Strict && standbys < 2;
        var (state, summary) = database.Condition switch
        {
            DatabaseCondition.Protected when wouldWait => (Fails, Message.Of(
                "fact-strict-waits",
                $"{database.Name:resource} replicates strictly to its last standby, so its commits would wait after the loss of a node.")),
            DatabaseCondition.Protected when database.LosesNoCommit is null => (Missing, database.Verdict),
            DatabaseCondition.Protected when database.LosesNoCommit.Value =>
                (new DatabasePromise(facts).Reservations.Count == 0 ? Holds : Missing, database.Verdict),
            DatabaseCondition.Protected or DatabaseCondition.Degraded => (Fails, database.Verdict),
            _ => (Missing, database.Verdict),
        };
        return new VerdictFact(FactKind.Data, state, FactSource.Database, summary) { Resource = database.Name, AgeMs = 0 };
    }
}
