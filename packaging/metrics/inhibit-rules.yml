# Inhibit rules for Alertmanager, so that an outage sends its cause and not each of its consequences.
# Alertmanager cannot include a file. Add these entries to the list "inhibit_rules" in alertmanager.yml.
inhibit_rules:
  - source_matchers: ['alertname="ClusterUnreachable"']
    target_matchers: ['alertname="ClusterNodeNotScraped"']
    equal: [cluster]

  - source_matchers: ['alertname="ClusterOutage"']
    target_matchers: ['alertname=~"Cluster(WithoutQuorum|NodeUnclean|NodeOffline|NodeNotScraped|SourceDown|FencingFails)"']
    equal: [cluster]
  - source_matchers: ['alertname="ClusterOutage"']
    target_matchers: ['alertname=~"Cluster(ServiceUnknown|ServiceAtRisk|HealthUnknown|Database.*|Volume.*)"']
    equal: [cluster]
  # A service that is down for a reason of its own is still reported.
  - source_matchers: ['alertname="ClusterOutage"']
    target_matchers: ['alertname="ClusterServiceDown"', 'cause="cluster"']
    equal: [cluster]
  - source_matchers: ['alertname="ClusterOutage"']
    target_matchers:
      - 'alertname=~"ClusterHealth(Critical|Warning)"'
      - 'code=~"no-quorum|planning-fails|no-fence-device|fencing-fails|node-unclean|service-(down|unpromoted)|(database|volume|loss)-.*"'
    equal: [cluster]

  # Each service that is down has its own ClusterServiceDown.
  - source_matchers: ['alertname="ClusterServiceDown"']
    target_matchers:
      - 'alertname="ClusterHealthCritical"'
      - 'code=~"service-down|service-unpromoted|(database|volume)-(waits|blocked)"'
    equal: [cluster]
  - source_matchers: ['alertname="ClusterServiceDown"']
    target_matchers: ['alertname=~"Cluster(ServiceAtRisk|ServiceUnknown|(Database|Volume)(Down|Degraded|CopyStuck))"']
    equal: [cluster, service]
  - source_matchers: ['alertname=~"Cluster(Database|Volume)Degraded"']
    target_matchers: ['alertname="ClusterServiceAtRisk"']
    equal: [cluster, service]
  - source_matchers: ['alertname="ClusterResourceFailed"']
    target_matchers: ['alertname="ClusterResourceHasFailed"']
    equal: [cluster, resource]

  - source_matchers: ['alertname="ClusterNodeUnclean"']
    target_matchers: ['alertname="ClusterHealthCritical"', 'code="node-unclean"']
    equal: [cluster, node]
  - source_matchers: ['alertname=~"ClusterNodeUnclean|ClusterNodeFenced"']
    target_matchers: ['alertname="ClusterNodeOffline"']
    equal: [cluster, node]
  - source_matchers: ['alertname="ClusterWithoutQuorum"']
    target_matchers: ['alertname="ClusterHealthCritical"', 'code="no-quorum"']
    equal: [cluster]
