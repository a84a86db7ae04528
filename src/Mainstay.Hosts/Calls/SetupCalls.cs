using Mainstay.Hosts.Setup;
using static Mainstay.Hosts.Calls.CallKind;
using static Mainstay.Hosts.Trust.RoutePermission;

namespace Mainstay.Hosts.Calls;

/// <summary>The calls of <c>fencing setup</c>, <c>protect</c> and <c>unprotect</c>.</summary>
internal static class SetupCalls
{
    public static CallKind[] All(TimeProvider clock) =>
    [
        Reading(OwnCalls.Machine, Full, _ => MachineSurvey.OfThisHost()),
        Reading(OwnCalls.Service, Full, ServiceSurvey.Of),
        Reading(OwnCalls.CheckUrl, Full, check => check.RunAsync(clock).GetAwaiter().GetResult()),
        Changing(OwnCalls.CheckCommand, Full, check => check.RunAsync(clock).GetAwaiter().GetResult()),
        Changing(OwnCalls.ChangeUnit, Full, request => new HostUnit(request.Unit).Apply(request.Change)) with { Details = DetailsOf },
    ];

    private static string[] DetailsOf(HostCall call)
    {
        var request = OwnCalls.ChangeUnit.RequestOf(call);
        return [$"{request.Change}", request.Unit];
    }
}
