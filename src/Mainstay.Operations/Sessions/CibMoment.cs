using Mainstay.Api;
using Mainstay.Cib;
using Mainstay.Operations.Local;
using Mainstay.Scheduler;

namespace Mainstay.Operations.Sessions;

/// <summary>The cluster at one moment.</summary>
/// <param name="Document">Its CIB.</param>
/// <param name="Time">The moment, in milliseconds since 1970.</param>
/// <param name="Fencing">The fencing history until then.</param>
public sealed record CibMoment(CibDocument Document, long Time, IReadOnlyList<FencingView> Fencing)
{
    /// <summary>The circumstances of a plan at that time.</summary>
    public PlannerOptions Planning => PlanningInput.ManagerOptions(Time / 1000);

    /// <summary>The CIB in the form that the scheduler reads.</summary>
    public CibDocument Upgraded => field ??= CibUpgrade.UpgradeInPlace(Document).Document;
}
