using Mainstay.Scheduler;

namespace Mainstay.Operations.Health.Verdicts;

/// <summary>The outermost resources that wait for a ticket, which normally is at another site.</summary>
internal sealed class TicketWaits
{
    private readonly HashSet<(ClusterResource Service, bool OnlyToPromote)> _waiting = [];

    public TicketWaits(ClusterFacts cluster)
    {
        foreach (var constraint in cluster.Cib.Section("constraints")?.Elements("rsc_ticket") ?? [])
        {
            var ticket = cluster.State.Tickets.GetValueOrDefault(constraint.Text("ticket") ?? "");
            if (ticket is { IsGranted: true, IsStandby: false }) continue;
            var members = constraint.Descendants("resource_ref")
                .Select(member => (Id: member.Id(), Role: member.Parent!.Text("role")));
            foreach (var (id, role) in members.Append((constraint.Text("rsc") ?? "", constraint.Text("rsc-role"))))
            {
                var services = ResourceStatus.Find(cluster.State, id).Select(ResourceFamily.TopOf);
                _waiting.UnionWith(services.Select(service => (service, role is "Promoted" or "Master")));
            }
        }
    }

    public static Message Describe(string service) =>
        Message.Of("health-ticket-elsewhere", $"{service:resource} waits for a ticket that this site does not have.");

    /// <summary>Whether a missing ticket explains why a service is stopped, or only why it is not promoted.</summary>
    public bool Delay(ClusterResource service, bool isUnpromoted) =>
        _waiting.Contains((service, false)) || _waiting.Contains((service, isUnpromoted));
}
