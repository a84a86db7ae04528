# Alerts for Prometheus. Every node tells of the whole cluster; "max by" and "min by" make one alert of that.
# With inhibit-rules.yml, Alertmanager sends the cause of an outage and holds its consequences back.
groups:
  - name: mainstay
    rules:
      - alert: ClusterUnreachable
        expr: max by (cluster) (up{cluster!=""}) == 0
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "No node of {{ $labels.cluster }} answers"}
      - alert: ClusterOutage
        # A node that is cut off sees an emergency although the others run all services.
        # The sentence is no label of the alert, because each change of it would begin a new alert.
        expr: >-
          max by (cluster) (mainstay_root_cause{kind=~"quorum|planning|maintenance|all-stopped|fencing|standby|node-offline"})
          unless on (cluster) mainstay_cluster_runs{answer="yes"} == 1
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: >-
            {{ $root := printf "mainstay_root_cause{cluster=%q,kind!=''}" $labels.cluster -}}
            {{ with printf "%s and on (cluster, instance) ha_cluster_corosync_quorate == 1 or on () %s" $root $root | query -}}
            {{ . | first | label "cause" }} {{ . | first | label "consequence" }}{{ end }}
      - alert: ClusterServiceDown
        expr: >-
          max by (cluster, service) (mainstay_service_runs{answer="no"}) == 1
          and on (cluster, service) mainstay_service_blocker{kind=~"quorum|planning|maintenance|all-stopped|fencing|standby|node-offline"}
        for: 1m
        labels: {severity: critical, cause: cluster}
        annotations: {summary: "{{ $labels.service }} does not run: 'mainstay health' has the cause and the ways out"}
      - alert: ClusterServiceDown
        expr: >-
          max by (cluster, service) (mainstay_service_runs{answer="no"}) == 1
          unless on (cluster, service) mainstay_service_blocker{kind=~"quorum|planning|maintenance|all-stopped|fencing|standby|node-offline"}
        for: 1m
        labels: {severity: critical, cause: service}
        annotations: {summary: "{{ $labels.service }} does not run: 'mainstay health' has the cause and the ways out"}
      - alert: ClusterServiceAtRisk
        expr: >-
          max by (cluster, service) (mainstay_service_survives{answer="no"}) == 1
          unless on (cluster, service) mainstay_service_runs{answer="no"} == 1
        for: 10m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.service }} would not survive the loss of its node: 'mainstay health' says why"}
      - alert: ClusterServiceUnknown
        # Nodes whose managers are down list no services.
        expr: >-
          min by (cluster, service) (mainstay_service_runs{answer="unknown"}) == 1
          or on (cluster) min by (cluster) (mainstay_cluster_runs{answer="unknown"}) == 1
        for: 30m
        labels: {severity: warning, question: runs}
        annotations: {summary: "No node knows whether {{ or $labels.service \"any service\" }} runs: 'mainstay health' says why"}
      - alert: ClusterServiceUnknown
        expr: >-
          min by (cluster, service) (mainstay_service_survives{answer="unknown"}) == 1
          and on (cluster, service) mainstay_service_runs{answer="yes"} == 1
        for: 30m
        labels: {severity: warning, question: survives}
        annotations: {summary: "No node knows whether {{ $labels.service }} would survive a failure: 'mainstay health' says why"}
      - alert: ClusterNodeFenced
        # A cleanup of the fencing history must not end the alert early.
        expr: time() - max by (cluster, node) (max_over_time(mainstay_fencing_done_timestamp_seconds[15m])) < 900
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.node }} was fenced: 'mainstay incidents' says why"}
      - alert: ClusterPrimaryChanged
        # More nodes have had the promoted role in the last 15 minutes than have it now.
        expr: >-
          max by (cluster, resource, node) (ha_cluster_pacemaker_resources{role=~"promoted|master",status="active"})
          and on (cluster, resource)
          count by (cluster, resource) (max by (cluster, resource, node)
            (max_over_time(ha_cluster_pacemaker_resources{role=~"promoted|master",status="active"}[15m])))
          > count by (cluster, resource) (max by (cluster, resource, node)
            (ha_cluster_pacemaker_resources{role=~"promoted|master",status="active"}))
        labels: {severity: warning}
        annotations: {summary: "The primary of {{ $labels.resource }} has moved to {{ $labels.node }}"}
      - alert: ClusterNodeNotScraped
        expr: up{cluster!=""} == 0
        for: 1m
        labels: {severity: warning}
        annotations: {summary: "The node agent of {{ $labels.instance }} does not answer"}
      - alert: ClusterSourceDown
        expr: ha_cluster_scrape_success == 0
        for: 1m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} cannot collect {{ $labels.collector }}: run 'mainstay metrics' there"}
      - alert: ClusterHealthCritical
        expr: max by (cluster, code, node, resource, subject) (mainstay_health_finding{severity="critical"})
        for: 2m
        labels: {severity: critical}
        annotations: {summary: "'mainstay health' reports {{ $labels.code }} {{ $labels.node }} {{ $labels.resource }}"}
      - alert: ClusterHealthWarning
        # Failures, moves, maintenance, offline nodes and disabled fencing have their own rules and waiting times below.
        expr: >-
          max by (cluster, code, node, resource, subject) (mainstay_health_finding{severity="warning",
          code!~"operation-failed|move-constraint|maintenance-mode|node-maintenance|node-offline|fencing-off"})
        for: 10m
        labels: {severity: warning}
        annotations: {summary: "'mainstay health' reports {{ $labels.code }} {{ $labels.node }} {{ $labels.resource }}"}
      - alert: ClusterHealthUnknown
        expr: count by (cluster, instance) (mainstay_health_finding{severity="unknown"})
        for: 30m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} cannot check the whole cluster: 'mainstay health' there says why"}
      - alert: ClusterWithoutQuorum
        expr: ha_cluster_corosync_quorate == 0
        for: 30s
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.instance }} has no quorum"}
      - alert: ClusterNodeUnclean
        expr: max by (cluster, node) (ha_cluster_pacemaker_nodes{status="unclean"}) == 1
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.node }} is lost and not fenced: its services are not recovered"}
      - alert: ClusterNodeOffline
        expr: max by (cluster, node) (ha_cluster_pacemaker_nodes{status="online"}) == 0
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.node }} is offline"}
      - alert: ClusterNodeLeftAside
        expr: max by (cluster, node, status) (ha_cluster_pacemaker_nodes{status=~"standby|maintenance"}) == 1
        for: 12h
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.node }} is still in {{ $labels.status }}"}
      - alert: ClusterLeftInMaintenance
        expr: max by (cluster) (mainstay_maintenance_mode) == 1
        for: 12h
        labels: {severity: warning}
        annotations: {summary: "The cluster is still in maintenance, and recovers nothing"}
      - alert: ClusterResourceFailed
        expr: max by (cluster, resource, status) (ha_cluster_pacemaker_resources{status=~"failed|blocked"}) == 1
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.resource }} is {{ $labels.status }}: see 'mainstay explain {{ $labels.resource }}'"}
      - alert: ClusterResourceHasFailed
        expr: max by (cluster, node, resource) (ha_cluster_pacemaker_fail_count) > 0
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.resource }} has failed on {{ $labels.node }}, and is not cleaned up"}
      - alert: ClusterMoveForgotten
        expr: count by (cluster, constraint, resource) (ha_cluster_pacemaker_location_constraints{constraint=~"cli-.*"})
        for: 12h
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.constraint }} still constrains {{ $labels.resource }}: 'resource clear' removes it"}
      - alert: ClusterFencingOff
        expr: min by (cluster) (ha_cluster_pacemaker_stonith_enabled) == 0
        for: 1h
        labels: {severity: warning}
        annotations: {summary: "Fencing is off: data is not safe"}
      - alert: ClusterFencingFails
        expr: max by (cluster, node) (mainstay_fencing_failures) > 0
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.node }} cannot be fenced: 'mainstay status' says why"}
      - alert: ClusterLinkFaulty
        expr: ha_cluster_corosync_ring_errors > 0
        for: 1m
        labels: {severity: warning}
        annotations: {summary: "A link of {{ $labels.instance }} does not reach all members"}
      - alert: ClusterManagerInTrouble
        expr: mainstay_storage_failed + mainstay_planning_failures > 0
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.instance }} cannot store the configuration, or the scheduler fails"}
      - alert: ClusterDatabaseDown
        expr: max by (cluster, database) (mainstay_database_writable) == 0
        for: 1m
        labels: {severity: critical, service: "{{ $labels.database }}"}
        annotations: {summary: "{{ $labels.database }} accepts no writes: 'mainstay database status' says why"}
      - alert: ClusterDatabaseDegraded
        expr: max by (cluster, database) (mainstay_database_failover_possible) == 0
        for: 5m
        labels: {severity: warning, service: "{{ $labels.database }}"}
        annotations: {summary: "{{ $labels.database }} cannot fail over: 'mainstay database status' says why"}
      - alert: ClusterDatabaseCopyStuck
        expr: max by (cluster, database, node) (mainstay_database_copy{activity=~"held|failing|waiting"})
        for: 5m
        labels: {severity: warning, service: "{{ $labels.database }}"}
        annotations: {summary: "The copy of {{ $labels.database }} on {{ $labels.node }} does not replicate"}
      - alert: ClusterDatabaseLags
        expr: max by (cluster, database, node) (mainstay_database_lag_seconds) >= 60
        for: 10m
        labels: {severity: warning}
        annotations: {summary: "The copy of {{ $labels.database }} on {{ $labels.node }} is a minute or more behind"}
      - alert: ClusterVolumeDown
        expr: max by (cluster, volume) (mainstay_volume_writable) == 0
        for: 1m
        labels: {severity: critical, service: "{{ $labels.volume }}"}
        annotations: {summary: "{{ $labels.volume }} accepts no writes: 'mainstay volume status' says why"}
      - alert: ClusterVolumeDegraded
        expr: max by (cluster, volume) (mainstay_volume_failover_possible) == 0
        for: 5m
        labels: {severity: warning, service: "{{ $labels.volume }}"}
        annotations: {summary: "{{ $labels.volume }} is not protected: 'mainstay volume status' says why"}
      - alert: ClusterVolumeCopyStuck
        expr: max by (cluster, node, volume) (mainstay_volume_copy{activity=~"held|failing|waiting"})
        for: 5m
        labels: {severity: warning, service: "{{ $labels.volume }}"}
        annotations: {summary: "The copy of {{ $labels.volume }} on {{ $labels.node }} gets no writes"}
      - alert: ClusterSbdDiskUnreadable
        expr: ha_cluster_sbd_devices{status!="healthy"}
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.instance }} cannot read {{ $labels.device }}"}
