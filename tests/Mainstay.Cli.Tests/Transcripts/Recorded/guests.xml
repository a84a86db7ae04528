<cib crm_feature_set="3.20.0" validate-with="pacemaker-4.0" epoch="7" num_updates="82" admin_epoch="0" have-quorum="1" dc-uuid="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="cib-bootstrap-options-cluster-infrastructure" name="cluster-infrastructure" value="corosync"/>
        <nvpair id="cib-bootstrap-options-dc-version" name="dc-version" value="3.0.3"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="ash">
        <instance_attributes id="nodes-1">
          <nvpair id="nodes-1-rack" name="rack" value="1"/>
        </instance_attributes>
        <utilization id="nodes-1-utilization">
          <nvpair id="nodes-1-utilization-cpu" name="cpu" value="4"/>
        </utilization>
      </node>
      <node id="2" uname="birch">
        <instance_attributes id="nodes-2">
          <nvpair id="nodes-2-rack" name="rack" value="2"/>
        </instance_attributes>
      </node>
    </nodes>
    <resources>
      <primitive id="switch" class="stonith" type="fence_dummy"/>
      <primitive id="far" class="ocf" provider="pacemaker" type="remote">
        <operations>
          <op id="far-monitor" name="monitor" interval="10s"/>
        </operations>
      </primitive>
      <primitive id="vm" class="ocf" provider="pacemaker" type="Dummy">
        <meta_attributes id="vm-meta">
          <nvpair id="vm-meta-remote-node" name="remote-node" value="inside"/>
        </meta_attributes>
        <operations>
          <op id="vm-monitor" name="monitor" interval="10s"/>
        </operations>
      </primitive>
      <primitive id="job" class="ocf" provider="pacemaker" type="Dummy">
        <operations>
          <op id="job-monitor" name="monitor" interval="10s"/>
        </operations>
      </primitive>
      <bundle id="app" description="In containers">
        <podman image="app:1" replicas="3"/>
        <network ip-range-start="192.0.2.1"/>
        <primitive id="server" class="ocf" provider="pacemaker" type="Dummy">
          <operations>
            <op id="server-monitor" name="monitor" interval="10s"/>
          </operations>
        </primitive>
      </bundle>
      <bundle id="cache">
        <docker image="cache:1"/>
      </bundle>
    </resources>
    <constraints>
      <rsc_location id="job-inside" rsc="job" node="inside" score="10"/>
      <rsc_location id="app-not-far" rsc="app" node="far" score="-INFINITY"/>
    </constraints>
  </configuration>
  <status>
    <node_state id="1" uname="ash" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="1">
        <instance_attributes id="status-1">
          <nvpair id="status-1-master-db" name="master-db" value="10"/>
          <nvpair id="status-1-pingd" name="pingd" value="200"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="switch" class="stonith" type="fence_dummy">
            <lrm_rsc_op id="switch_last_0" operation_key="switch_start_0" operation="start" crm_feature_set="3.20.5" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="ash" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="far" class="ocf" provider="pacemaker" type="remote">
            <lrm_rsc_op id="far_last_0" operation_key="far_start_0" operation="start" crm_feature_set="3.20.5" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="ash" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="far_monitor_10000" operation_key="far_monitor_10000" operation="monitor" crm_feature_set="3.20.5" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="ash" call-id="3" rc-code="0" op-status="0" interval="10000" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="vm" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="vm_last_0" operation_key="vm_monitor_0" operation="monitor" crm_feature_set="3.20.5" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="ash" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="job" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="job_last_0" operation_key="job_monitor_0" operation="monitor" crm_feature_set="3.20.5" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="ash" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="app-ip-192.0.2.1" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="app-ip-192.0.2.1_last_0" operation_key="app-ip-192.0.2.1_start_0" operation="start" crm_feature_set="3.20.5" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="ash" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="9773dc37823a66505a9fc3942a387266"/>
            <lrm_rsc_op id="app-ip-192.0.2.1_monitor_60000" operation_key="app-ip-192.0.2.1_monitor_60000" operation="monitor" crm_feature_set="3.20.5" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="ash" call-id="3" rc-code="0" op-status="0" interval="60000" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="580c2b01a97fef8c2ff9074826a291f2"/>
          </lrm_resource>
          <lrm_resource id="app-podman-0" class="ocf" provider="heartbeat" type="podman">
            <lrm_rsc_op id="app-podman-0_last_0" operation_key="app-podman-0_start_0" operation="start" crm_feature_set="3.20.5" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="ash" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="6c27ac42c7a1c39cd904a87f54766a32"/>
            <lrm_rsc_op id="app-podman-0_monitor_60000" operation_key="app-podman-0_monitor_60000" operation="monitor" crm_feature_set="3.20.5" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="ash" call-id="3" rc-code="0" op-status="0" interval="60000" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="72a47aed51c7d388a4dc9ec9e15982f5"/>
          </lrm_resource>
          <lrm_resource id="app-ip-192.0.2.2" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="app-ip-192.0.2.2_last_0" operation_key="app-ip-192.0.2.2_monitor_0" operation="monitor" crm_feature_set="3.20.5" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="ash" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="38fc60e3c7ed3557af8e6b1985d31d21"/>
          </lrm_resource>
          <lrm_resource id="app-podman-1" class="ocf" provider="heartbeat" type="podman">
            <lrm_rsc_op id="app-podman-1_last_0" operation_key="app-podman-1_monitor_0" operation="monitor" crm_feature_set="3.20.5" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="ash" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="899204c0cc9232e4edace7a8838a9da8"/>
          </lrm_resource>
          <lrm_resource id="app-ip-192.0.2.3" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="app-ip-192.0.2.3_last_0" operation_key="app-ip-192.0.2.3_monitor_0" operation="monitor" crm_feature_set="3.20.5" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="ash" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="9782aacb1f77c55842b49f9f8e16ccee"/>
          </lrm_resource>
          <lrm_resource id="app-podman-2" class="ocf" provider="heartbeat" type="podman">
            <lrm_rsc_op id="app-podman-2_last_0" operation_key="app-podman-2_monitor_0" operation="monitor" crm_feature_set="3.20.5" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="ash" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="1c0bf7239184713b425f41240f59485d"/>
          </lrm_resource>
          <lrm_resource id="cache-docker-0" class="ocf" provider="heartbeat" type="docker">
            <lrm_rsc_op id="cache-docker-0_last_0" operation_key="cache-docker-0_monitor_0" operation="monitor" crm_feature_set="3.20.5" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="ash" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="c27090a48703dd05eaac220c091a5aff"/>
          </lrm_resource>
          <lrm_resource id="inside" class="ocf" provider="pacemaker" type="remote">
            <lrm_rsc_op id="inside_last_0" operation_key="inside_monitor_0" operation="monitor" crm_feature_set="3.20.5" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="ash" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="app-0" class="ocf" provider="pacemaker" type="remote">
            <lrm_rsc_op id="app-0_last_0" operation_key="app-0_start_0" operation="start" crm_feature_set="3.20.5" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="ash" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="edb6a882503ccd593f839962ddeb6c88"/>
            <lrm_rsc_op id="app-0_monitor_30000" operation_key="app-0_monitor_30000" operation="monitor" crm_feature_set="3.20.5" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="ash" call-id="3" rc-code="0" op-status="0" interval="30000" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="a794cb1ee511fcf4b515b656f3a01876"/>
          </lrm_resource>
          <lrm_resource id="app-1" class="ocf" provider="pacemaker" type="remote">
            <lrm_rsc_op id="app-1_last_0" operation_key="app-1_monitor_0" operation="monitor" crm_feature_set="3.20.5" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="ash" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="61f74e41eea58099d98bc16dc238847e"/>
          </lrm_resource>
          <lrm_resource id="app-2" class="ocf" provider="pacemaker" type="remote">
            <lrm_rsc_op id="app-2_last_0" operation_key="app-2_monitor_0" operation="monitor" crm_feature_set="3.20.5" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="ash" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="6126fc526fbe2baa12aef36d0f12c3c5"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="2" uname="birch" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="2">
        <instance_attributes id="status-2">
          <nvpair id="status-2-master-db" name="master-db" value="9"/>
          <nvpair id="status-2-pingd" name="pingd" value="100"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="switch" class="stonith" type="fence_dummy">
            <lrm_rsc_op id="switch_last_0" operation_key="switch_monitor_0" operation="monitor" crm_feature_set="3.20.5" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="birch" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="far" class="ocf" provider="pacemaker" type="remote">
            <lrm_rsc_op id="far_last_0" operation_key="far_monitor_0" operation="monitor" crm_feature_set="3.20.5" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="birch" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="vm" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="vm_last_0" operation_key="vm_start_0" operation="start" crm_feature_set="3.20.5" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="birch" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="vm_monitor_10000" operation_key="vm_monitor_10000" operation="monitor" crm_feature_set="3.20.5" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="birch" call-id="3" rc-code="0" op-status="0" interval="10000" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="job" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="job_last_0" operation_key="job_monitor_0" operation="monitor" crm_feature_set="3.20.5" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="birch" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="app-ip-192.0.2.1" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="app-ip-192.0.2.1_last_0" operation_key="app-ip-192.0.2.1_monitor_0" operation="monitor" crm_feature_set="3.20.5" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="birch" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="9773dc37823a66505a9fc3942a387266"/>
          </lrm_resource>
          <lrm_resource id="app-podman-0" class="ocf" provider="heartbeat" type="podman">
            <lrm_rsc_op id="app-podman-0_last_0" operation_key="app-podman-0_monitor_0" operation="monitor" crm_feature_set="3.20.5" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="birch" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="6c27ac42c7a1c39cd904a87f54766a32"/>
          </lrm_resource>
          <lrm_resource id="app-ip-192.0.2.2" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="app-ip-192.0.2.2_last_0" operation_key="app-ip-192.0.2.2_start_0" operation="start" crm_feature_set="3.20.5" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="birch" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="38fc60e3c7ed3557af8e6b1985d31d21"/>
            <lrm_rsc_op id="app-ip-192.0.2.2_monitor_60000" operation_key="app-ip-192.0.2.2_monitor_60000" operation="monitor" crm_feature_set="3.20.5" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="birch" call-id="3" rc-code="0" op-status="0" interval="60000" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="fe178a10f0c719e9dc8b384a4bbb2f2f"/>
          </lrm_resource>
          <lrm_resource id="app-podman-1" class="ocf" provider="heartbeat" type="podman">
            <lrm_rsc_op id="app-podman-1_last_0" operation_key="app-podman-1_start_0" operation="start" crm_feature_set="3.20.5" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="birch" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="899204c0cc9232e4edace7a8838a9da8"/>
            <lrm_rsc_op id="app-podman-1_monitor_60000" operation_key="app-podman-1_monitor_60000" operation="monitor" crm_feature_set="3.20.5" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="birch" call-id="3" rc-code="0" op-status="0" interval="60000" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="db8cc6164d0950b3f36fa13cc1d885b7"/>
          </lrm_resource>
          <lrm_resource id="app-ip-192.0.2.3" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="app-ip-192.0.2.3_last_0" operation_key="app-ip-192.0.2.3_monitor_0" operation="monitor" crm_feature_set="3.20.5" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="birch" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="9782aacb1f77c55842b49f9f8e16ccee"/>
          </lrm_resource>
          <lrm_resource id="app-podman-2" class="ocf" provider="heartbeat" type="podman">
            <lrm_rsc_op id="app-podman-2_last_0" operation_key="app-podman-2_monitor_0" operation="monitor" crm_feature_set="3.20.5" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="birch" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="1c0bf7239184713b425f41240f59485d"/>
          </lrm_resource>
          <lrm_resource id="cache-docker-0" class="ocf" provider="heartbeat" type="docker">
            <lrm_rsc_op id="cache-docker-0_last_0" operation_key="cache-docker-0_monitor_0" operation="monitor" crm_feature_set="3.20.5" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="birch" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="c27090a48703dd05eaac220c091a5aff"/>
          </lrm_resource>
          <lrm_resource id="inside" class="ocf" provider="pacemaker" type="remote">
            <lrm_rsc_op id="inside_last_0" operation_key="inside_start_0" operation="start" crm_feature_set="3.20.5" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="birch" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="inside_monitor_30000" operation_key="inside_monitor_30000" operation="monitor" crm_feature_set="3.20.5" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="birch" call-id="3" rc-code="0" op-status="0" interval="30000" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="02a5bcf940fc8d3239701acb11438d6a"/>
          </lrm_resource>
          <lrm_resource id="app-0" class="ocf" provider="pacemaker" type="remote">
            <lrm_rsc_op id="app-0_last_0" operation_key="app-0_monitor_0" operation="monitor" crm_feature_set="3.20.5" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="birch" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="edb6a882503ccd593f839962ddeb6c88"/>
          </lrm_resource>
          <lrm_resource id="app-1" class="ocf" provider="pacemaker" type="remote">
            <lrm_rsc_op id="app-1_last_0" operation_key="app-1_start_0" operation="start" crm_feature_set="3.20.5" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="birch" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="61f74e41eea58099d98bc16dc238847e"/>
            <lrm_rsc_op id="app-1_monitor_30000" operation_key="app-1_monitor_30000" operation="monitor" crm_feature_set="3.20.5" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="birch" call-id="3" rc-code="0" op-status="0" interval="30000" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="86af8ada6cb82cb77755df8cf963db00"/>
          </lrm_resource>
          <lrm_resource id="app-2" class="ocf" provider="pacemaker" type="remote">
            <lrm_rsc_op id="app-2_last_0" operation_key="app-2_start_0" operation="start" crm_feature_set="3.20.5" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="birch" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="6126fc526fbe2baa12aef36d0f12c3c5"/>
            <lrm_rsc_op id="app-2_monitor_30000" operation_key="app-2_monitor_30000" operation="monitor" crm_feature_set="3.20.5" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="birch" call-id="3" rc-code="0" op-status="0" interval="30000" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="903ba0bedd4e1a25c3e61c89bd4d1222"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="far" uname="far">
      <lrm id="far">
        <lrm_resources>
          <lrm_resource id="vm" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="vm_last_0" operation_key="vm_monitor_0" operation="monitor" crm_feature_set="3.20.5" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="far" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="job" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="job_last_0" operation_key="job_monitor_0" operation="monitor" crm_feature_set="3.20.5" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="far" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="app-ip-192.0.2.1" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="app-ip-192.0.2.1_last_0" operation_key="app-ip-192.0.2.1_monitor_0" operation="monitor" crm_feature_set="3.20.5" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="far" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="9773dc37823a66505a9fc3942a387266"/>
          </lrm_resource>
          <lrm_resource id="app-podman-0" class="ocf" provider="heartbeat" type="podman">
            <lrm_rsc_op id="app-podman-0_last_0" operation_key="app-podman-0_monitor_0" operation="monitor" crm_feature_set="3.20.5" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="far" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="6c27ac42c7a1c39cd904a87f54766a32"/>
          </lrm_resource>
          <lrm_resource id="app-ip-192.0.2.2" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="app-ip-192.0.2.2_last_0" operation_key="app-ip-192.0.2.2_monitor_0" operation="monitor" crm_feature_set="3.20.5" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="far" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="38fc60e3c7ed3557af8e6b1985d31d21"/>
          </lrm_resource>
          <lrm_resource id="app-podman-1" class="ocf" provider="heartbeat" type="podman">
            <lrm_rsc_op id="app-podman-1_last_0" operation_key="app-podman-1_monitor_0" operation="monitor" crm_feature_set="3.20.5" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="far" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="899204c0cc9232e4edace7a8838a9da8"/>
          </lrm_resource>
          <lrm_resource id="app-ip-192.0.2.3" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="app-ip-192.0.2.3_last_0" operation_key="app-ip-192.0.2.3_monitor_0" operation="monitor" crm_feature_set="3.20.5" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="far" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="9782aacb1f77c55842b49f9f8e16ccee"/>
          </lrm_resource>
          <lrm_resource id="app-podman-2" class="ocf" provider="heartbeat" type="podman">
            <lrm_rsc_op id="app-podman-2_last_0" operation_key="app-podman-2_monitor_0" operation="monitor" crm_feature_set="3.20.5" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="far" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="1c0bf7239184713b425f41240f59485d"/>
          </lrm_resource>
          <lrm_resource id="cache-docker-0" class="ocf" provider="heartbeat" type="docker">
            <lrm_rsc_op id="cache-docker-0_last_0" operation_key="cache-docker-0_start_0" operation="start" crm_feature_set="3.20.5" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="far" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="c27090a48703dd05eaac220c091a5aff"/>
            <lrm_rsc_op id="cache-docker-0_monitor_60000" operation_key="cache-docker-0_monitor_60000" operation="monitor" crm_feature_set="3.20.5" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="far" call-id="3" rc-code="0" op-status="0" interval="60000" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="b64a4e37da6f72cffd9adf2bbdf4184f"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="inside" uname="inside">
      <lrm id="inside">
        <lrm_resources>
          <lrm_resource id="job" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="job_last_0" operation_key="job_start_0" operation="start" crm_feature_set="3.20.5" transition-key="1:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;1:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="inside" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="job_monitor_10000" operation_key="job_monitor_10000" operation="monitor" crm_feature_set="3.20.5" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="inside" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="app-ip-192.0.2.3" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="app-ip-192.0.2.3_last_0" operation_key="app-ip-192.0.2.3_start_0" operation="start" crm_feature_set="3.20.5" transition-key="1:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;1:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="inside" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="9782aacb1f77c55842b49f9f8e16ccee"/>
            <lrm_rsc_op id="app-ip-192.0.2.3_monitor_60000" operation_key="app-ip-192.0.2.3_monitor_60000" operation="monitor" crm_feature_set="3.20.5" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="inside" call-id="2" rc-code="0" op-status="0" interval="60000" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="549a1f86c4f2c39d0ae18fa5027f9c9f"/>
          </lrm_resource>
          <lrm_resource id="app-podman-2" class="ocf" provider="heartbeat" type="podman">
            <lrm_rsc_op id="app-podman-2_last_0" operation_key="app-podman-2_start_0" operation="start" crm_feature_set="3.20.5" transition-key="1:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;1:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="inside" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="1c0bf7239184713b425f41240f59485d"/>
            <lrm_rsc_op id="app-podman-2_monitor_60000" operation_key="app-podman-2_monitor_60000" operation="monitor" crm_feature_set="3.20.5" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="inside" call-id="2" rc-code="0" op-status="0" interval="60000" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="bfb352900cdf6dd7cbfaf8c4aa999781"/>
          </lrm_resource>
          <lrm_resource id="app-ip-192.0.2.1" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="app-ip-192.0.2.1_last_0" operation_key="app-ip-192.0.2.1_monitor_0" operation="monitor" crm_feature_set="3.20.5" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="inside" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="9773dc37823a66505a9fc3942a387266"/>
          </lrm_resource>
          <lrm_resource id="app-ip-192.0.2.2" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="app-ip-192.0.2.2_last_0" operation_key="app-ip-192.0.2.2_monitor_0" operation="monitor" crm_feature_set="3.20.5" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="inside" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="38fc60e3c7ed3557af8e6b1985d31d21"/>
          </lrm_resource>
          <lrm_resource id="cache-docker-0" class="ocf" provider="heartbeat" type="docker">
            <lrm_rsc_op id="cache-docker-0_last_0" operation_key="cache-docker-0_monitor_0" operation="monitor" crm_feature_set="3.20.5" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="inside" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="c27090a48703dd05eaac220c091a5aff"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="app-0" uname="app-0">
      <lrm id="app-0">
        <lrm_resources>
          <lrm_resource id="server" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="server_last_0" operation_key="server_start_0" operation="start" crm_feature_set="3.20.5" transition-key="1:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;1:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="app-0" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="server_monitor_10000" operation_key="server_monitor_10000" operation="monitor" crm_feature_set="3.20.5" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="app-0" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="app-1" uname="app-1">
      <lrm id="app-1">
        <lrm_resources>
          <lrm_resource id="server" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="server_last_0" operation_key="server_start_0" operation="start" crm_feature_set="3.20.5" transition-key="1:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;1:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="app-1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="server_monitor_10000" operation_key="server_monitor_10000" operation="monitor" crm_feature_set="3.20.5" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="app-1" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="app-2" uname="app-2">
      <lrm id="app-2">
        <lrm_resources>
          <lrm_resource id="server" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="server_last_0" operation_key="server_start_0" operation="start" crm_feature_set="3.20.5" transition-key="1:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;1:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="app-2" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="server_monitor_10000" operation_key="server_monitor_10000" operation="monitor" crm_feature_set="3.20.5" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="app-2" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
