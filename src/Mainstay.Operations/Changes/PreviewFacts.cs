using System.Xml.Linq;
using Mainstay.Agents;
using Mainstay.Cib;
using Mainstay.Operations.Health;
using Mainstay.Operations.Health.Inspection;
using Mainstay.Operations.Health.Readiness;
using Mainstay.Operations.Health.Rules;
using Mainstay.Scheduler;

namespace Mainstay.Operations.Changes;

/// <summary>
/// What the hosts have and lack for a draft. The facts come from the last survey. The hosts are asked only if there is
/// none, or if the draft needs more than the present configuration, because no survey can have checked that.
/// </summary>
/// <param name="present">The running cluster.</param>
/// <param name="stored">The last survey.</param>
/// <param name="inspect">Has the members inspect their hosts, and look for further agents.</param>
public sealed class PreviewFacts(ClusterFacts present, StoredEvidence stored, Func<IReadOnlyList<AgentId>, List<InspectedHost>> inspect)
{
    private readonly List<AgentId> _furtherAgents = [];
    private readonly List<ClusterFacts> _drafts = [present];
    private List<InspectedHost>? _asked;

    /// <summary>Asks the nodes whether they could run the services of a draft; null if they are not asked.</summary>
    public ReadinessSurvey? Readiness { get; init; }

    /// <summary>The age of the survey in seconds, if the facts have come from one.</summary>
    public long? AgeSeconds => _asked is null ? stored.AgeSeconds : null;

    /// <summary>Whether each member that is online has an inspection.</summary>
    public bool CoversMembers => (_asked ?? stored.Hosts).TrueForAll(host => host.Inspection is not null);

    /// <summary>The facts for planning a draft.</summary>
    public LiveFacts For(CibDocument cib)
    {
        var draft = DraftOf(cib);
        var hosts = HostsFor(draft);
        var facts = PredictionFacts.Of(draft, hosts);

        // A resource that the draft disables or deletes still needs its agent for the stop.
        var wanted = draft.Prerequisites.Select(needed => needed.Resource).ToHashSet(StringComparer.Ordinal);
        var leaving = PredictionFacts.Of(present, hosts).Unrunnable.Where(defect => !wanted.Contains(defect.Resource));
        facts = facts with { Unrunnable = [.. facts.Unrunnable, .. leaving] };
        var readiness = _asked is null ? stored.ReadinessFor(draft) : Readiness?.Run(draft, hosts);
        return readiness?.AddTo(facts, draft) ?? facts;
    }

    /// <summary>What the nodes lack for the resources that a draft creates or enables, and what is unknown.</summary>
    public (List<UnrunnableResource> Missing, List<Message> Doubts) NewNeeds(CibDocument cib)
    {
        var draft = DraftOf(cib);
        var hosts = HostsFor(draft);
        var known = present.Prerequisites.Select(needed => (needed.Resource, needed.Key)).ToHashSet();
        var missing = new List<UnrunnableResource>();
        var doubts = new List<Message>();
        foreach (var needed in draft.Prerequisites.Where(needed => !known.Contains((needed.Resource, needed.Key))))
        {
            foreach (var host in hosts.Where(host => needed.Nodes.Any(node => node.Name == host.Node)))
            {
                if (PrerequisiteRules.IsMissing(needed, host))
                {
                    missing.Add(new(needed.Resource, host.Node, PrerequisiteRules.DescribeMissing(needed, host.Node)));
                }
                else if (host.Inspection?.Digests.ContainsKey(needed.Key) != true)
                {
                    doubts.Add(Unknown(needed, host));
                }
            }
        }

        return (missing, doubts);
    }

    private static Message Unknown(Prerequisite needed, InspectedHost host)
    {
        var reason = host.Problem ?? Message.Of("preview-need-not-inspected", "the node has not checked for it");
        return Message.Of(
            "preview-need-unknown", $"it is unknown whether {host.Node:node} has {needed.Key:need}: {reason:reason}");
    }

    private static IEnumerable<AgentId> AgentsOf(ClusterFacts cluster) =>
        cluster.Prerequisites.Select(needed => needed.Agent);

    // Rules can allow a service on a node by its transient attributes.
    private static IEnumerable<XElement> SettingsOf(CibDocument cib) => cib.PackedRoot.Elements("configuration")
        .Concat(cib.PackedRoot.Elements("status").Elements("node_state").Elements("transient_attributes"));

    // The steps of a preview often differ only in what runs where. That changes nothing in what the hosts need.
    private ClusterFacts DraftOf(CibDocument cib)
    {
        var known = _drafts.Find(draft => SettingsOf(draft.Cib).SequenceEqual<XNode>(SettingsOf(cib), XNode.EqualityComparer));
        if (known is not null) return known;
        _drafts.Add(new ClusterFacts(cib, present.Time) { Ring = present.Ring });
        return _drafts[^1];
    }

    private List<InspectedHost> HostsFor(ClusterFacts draft)
    {
        var unasked = AgentsOf(draft).Except(AgentsOf(present)).Except(_furtherAgents).ToList();
        _furtherAgents.AddRange(unasked);

        // The way out of an emergency waits for nobody.
        var mayAsk = stored.SeesHosts && !present.IsFencingNeeded;
        var lacksEvidence = _asked is null && (stored.AgeSeconds is null || stored.HasNewServices(draft));
        if (mayAsk && (unasked.Count > 0 || lacksEvidence)) _asked = inspect(_furtherAgents);

        // The check of a fence device says nothing about other settings.
        var devices = draft.Means.Devices.Where(IsUnchanged).Select(device => device.Id)
            .ToHashSet(StringComparer.Ordinal);
        var hosts = (_asked ?? stored.Hosts).ConvertAll(host => host.WithChecksOf(devices));
        var offline = Message.Of("preview-node-offline", "the node is not online");
        foreach (var node in draft.State.Nodes.Where(node => node.Kind == NodeKind.Cluster))
        {
            if (hosts.Exists(host => host.Node == node.Name)) continue;
            hosts.Add(new InspectedHost(node.Name, Inspection: null, offline, SkewMs: 0));
        }

        return hosts;
    }

    private bool IsUnchanged(EnabledFenceDevice device) => present.Means.Devices.Any(old =>
        old.Id == device.Id && old.Agent == device.Agent && old.Parameters.SequenceEqual(device.Parameters));
}
