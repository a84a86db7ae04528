using static Mainstay.Hosts.Calls.CallKind;
using static Mainstay.Hosts.Trust.RoutePermission;

namespace Mainstay.Hosts.Calls;

/// <summary>The calls by which the members agree on notifications. A claim on the host must not silence them.</summary>
internal static class NotificationCalls
{
    private static readonly TimeSpan s_testLimit = TimeSpan.FromSeconds(50);

    public static CallKind[] All(LocalHost host, TimeProvider clock) =>
    [
        Coordinating(OwnCalls.Notifications, Full, offer => new NotificationFiles(host.Paths).Exchange(offer, clock.GetUtcNow()))
            with { HeedsClaim = false },
        Coordinating(OwnCalls.TestNotifications, Full, name => Test(host, name)) with { HeedsClaim = false },
    ];

    // The tool prints its results also when it exits with 1 for a failed delivery.
    private static string Test(LocalHost host, string name)
    {
        string[] operands = name.Length > 0 ? [name] : [];
        var result = host.ToolWithin(s_testLimit, ["notify", "test", "--local", "--output-format=json", "--", .. operands]);
        return result.Output.Length > 0 ? result.Output : result.OrFail("'mainstay notify test'");
    }
}
