<cib crm_feature_set="3.20.0" validate-with="pacemaker-4.0" epoch="7" num_updates="69" admin_epoch="0" have-quorum="1" dc-uuid="1">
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
      <node id="3" uname="cedar">
        <instance_attributes id="nodes-3">
          <nvpair id="nodes-3-rack" name="rack" value="3"/>
        </instance_attributes>
      </node>
    </nodes>
    <resources>
      <primitive id="switch" class="stonith" type="fence_dummy"/>
      <primitive id="mail" class="ocf" provider="pacemaker" type="Dummy" description="Outgoing mail">
        <instance_attributes id="mail-params">
          <nvpair id="mail-params-fake" name="fake" value="one"/>
          <nvpair id="mail-params-passwd" name="passwd" value="secret"/>
        </instance_attributes>
        <utilization id="mail-load">
          <nvpair id="mail-load-cpu" name="cpu" value="1"/>
        </utilization>
        <meta_attributes id="mail-meta">
          <nvpair id="mail-meta-migration-threshold" name="migration-threshold" value="3"/>
        </meta_attributes>
        <operations>
          <op id="mail-monitor" name="monitor" interval="10s"/>
        </operations>
      </primitive>
      <primitive id="spare" class="ocf" provider="pacemaker" type="Dummy">
        <meta_attributes id="spare-meta">
          <nvpair id="spare-meta-target-role" name="target-role" value="Stopped"/>
        </meta_attributes>
        <operations>
          <op id="spare-monitor" name="monitor" interval="10s"/>
        </operations>
      </primitive>
      <group id="site" description="The shop">
        <primitive id="disk" class="ocf" provider="pacemaker" type="Dummy">
          <operations>
            <op id="disk-monitor" name="monitor" interval="10s"/>
          </operations>
        </primitive>
        <primitive id="web" class="ocf" provider="pacemaker" type="Dummy">
          <operations>
            <op id="web-monitor" name="monitor" interval="10s"/>
          </operations>
        </primitive>
        <primitive id="stats" class="ocf" provider="pacemaker" type="Dummy">
          <meta_attributes id="stats-meta">
            <nvpair id="stats-meta-target-role" name="target-role" value="Stopped"/>
          </meta_attributes>
          <operations>
            <op id="stats-monitor" name="monitor" interval="10s"/>
          </operations>
        </primitive>
      </group>
      <clone id="db-clone" description="Orders">
        <meta_attributes id="db-clone-meta">
          <nvpair id="db-clone-meta-promotable" name="promotable" value="true"/>
          <nvpair id="db-clone-meta-clone-max" name="clone-max" value="2"/>
        </meta_attributes>
        <primitive id="db" class="ocf" provider="pacemaker" type="Stateful">
          <operations>
            <op id="db-monitor" name="monitor" interval="10s"/>
            <op id="db-monitor-promoted" name="monitor" interval="9s" role="Promoted"/>
          </operations>
        </primitive>
      </clone>
      <clone id="ping-clone">
        <primitive id="ping" class="ocf" provider="pacemaker" type="ping">
          <instance_attributes id="ping-params">
            <nvpair id="ping-params-host-list" name="host_list" value="a b"/>
            <nvpair id="ping-params-multiplier" name="multiplier" value="100"/>
          </instance_attributes>
          <operations>
            <op id="ping-monitor" name="monitor" interval="10s"/>
          </operations>
        </primitive>
      </clone>
      <clone id="base-clone">
        <group id="base">
          <primitive id="lock" class="ocf" provider="pacemaker" type="Dummy">
            <operations>
              <op id="lock-monitor" name="monitor" interval="10s"/>
            </operations>
          </primitive>
          <primitive id="volume" class="ocf" provider="pacemaker" type="Dummy">
            <operations>
              <op id="volume-monitor" name="monitor" interval="10s"/>
            </operations>
          </primitive>
        </group>
      </clone>
      <clone id="worker-clone">
        <meta_attributes id="worker-clone-meta">
          <nvpair id="worker-clone-meta-globally-unique" name="globally-unique" value="true"/>
          <nvpair id="worker-clone-meta-clone-max" name="clone-max" value="2"/>
        </meta_attributes>
        <primitive id="worker" class="ocf" provider="pacemaker" type="Dummy">
          <operations>
            <op id="worker-monitor" name="monitor" interval="10s"/>
          </operations>
        </primitive>
      </clone>
    </resources>
    <constraints>
      <rsc_colocation id="site-with-db" rsc="site" with-rsc="db-clone" with-rsc-role="Promoted" score="INFINITY"/>
      <rsc_colocation id="mail-apart" rsc="mail" with-rsc="site" score="-100"/>
      <rsc_order id="db-then-site" first="db-clone" first-action="promote" then="site" then-action="start"/>
      <rsc_location id="base-not-cedar" rsc="base-clone" node="cedar" score="-INFINITY"/>
      <rsc_location id="cli-ban-db-clone-on-birch" rsc="db-clone" role="Promoted" node="birch" score="-INFINITY"/>
      <rsc_location id="mail-rack" rsc="mail">
        <rule id="mail-rack-rule" score="50">
          <expression id="mail-rack-is" attribute="rack" operation="eq" value="2"/>
        </rule>
      </rsc_location>
      <rsc_ticket id="spare-east" rsc="spare" ticket="east"/>
    </constraints>
    <tags>
      <tag id="front">
        <obj_ref id="web"/>
        <obj_ref id="mail"/>
      </tag>
      <tag id="odd">
        <obj_ref id="1"/>
        <obj_ref id="3"/>
      </tag>
    </tags>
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
          <lrm_resource id="mail" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="mail_last_0" operation_key="mail_monitor_0" operation="monitor" crm_feature_set="3.20.5" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="ash" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="6c57c5b34f813c441cafd8a5b65019b0"/>
          </lrm_resource>
          <lrm_resource id="spare" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="spare_last_0" operation_key="spare_monitor_0" operation="monitor" crm_feature_set="3.20.5" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="ash" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="disk" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="disk_last_0" operation_key="disk_start_0" operation="start" crm_feature_set="3.20.5" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="ash" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="disk_monitor_10000" operation_key="disk_monitor_10000" operation="monitor" crm_feature_set="3.20.5" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="ash" call-id="3" rc-code="0" op-status="0" interval="10000" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="web" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="web_last_0" operation_key="web_start_0" operation="start" crm_feature_set="3.20.5" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="ash" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="web_monitor_10000" operation_key="web_monitor_10000" operation="monitor" crm_feature_set="3.20.5" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="ash" call-id="3" rc-code="0" op-status="0" interval="10000" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="stats" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="stats_last_0" operation_key="stats_monitor_0" operation="monitor" crm_feature_set="3.20.5" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="ash" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="db" class="ocf" provider="pacemaker" type="Stateful">
            <lrm_rsc_op id="db_last_0" operation_key="db_promote_0" operation="promote" crm_feature_set="3.20.5" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="ash" call-id="3" rc-code="0" op-status="0" interval="0" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="db_monitor_9000" operation_key="db_monitor_9000" operation="monitor" crm_feature_set="3.20.5" transition-key="4:-1:8:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:8;4:-1:8:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="ash" call-id="4" rc-code="8" op-status="0" interval="9000" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="ping" class="ocf" provider="pacemaker" type="ping">
            <lrm_rsc_op id="ping_last_0" operation_key="ping_start_0" operation="start" crm_feature_set="3.20.5" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="ash" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="4b61ee42e3619bac61d6fffbd961875f"/>
            <lrm_rsc_op id="ping_monitor_10000" operation_key="ping_monitor_10000" operation="monitor" crm_feature_set="3.20.5" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="ash" call-id="3" rc-code="0" op-status="0" interval="10000" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="af9388ca9b7855d56522def3da96f9a9"/>
          </lrm_resource>
          <lrm_resource id="lock" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="lock_last_0" operation_key="lock_start_0" operation="start" crm_feature_set="3.20.5" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="ash" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="lock_monitor_10000" operation_key="lock_monitor_10000" operation="monitor" crm_feature_set="3.20.5" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="ash" call-id="3" rc-code="0" op-status="0" interval="10000" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="volume" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="volume_last_0" operation_key="volume_start_0" operation="start" crm_feature_set="3.20.5" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="ash" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="volume_monitor_10000" operation_key="volume_monitor_10000" operation="monitor" crm_feature_set="3.20.5" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="ash" call-id="3" rc-code="0" op-status="0" interval="10000" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="worker:0" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="worker:0_last_0" operation_key="worker:0_monitor_0" operation="monitor" crm_feature_set="3.20.5" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="ash" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="worker:1" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="worker:1_last_0" operation_key="worker:1_monitor_0" operation="monitor" crm_feature_set="3.20.5" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="ash" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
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
          <lrm_resource id="mail" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="mail_last_0" operation_key="mail_start_0" operation="start" crm_feature_set="3.20.5" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="birch" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="6c57c5b34f813c441cafd8a5b65019b0"/>
            <lrm_rsc_op id="mail_monitor_10000" operation_key="mail_monitor_10000" operation="monitor" crm_feature_set="3.20.5" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="birch" call-id="3" rc-code="0" op-status="0" interval="10000" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="6024ce9808f3e7cff61f172862c69fe7"/>
          </lrm_resource>
          <lrm_resource id="spare" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="spare_last_0" operation_key="spare_monitor_0" operation="monitor" crm_feature_set="3.20.5" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="birch" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="disk" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="disk_last_0" operation_key="disk_monitor_0" operation="monitor" crm_feature_set="3.20.5" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="birch" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="web" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="web_last_0" operation_key="web_monitor_0" operation="monitor" crm_feature_set="3.20.5" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="birch" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="stats" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="stats_last_0" operation_key="stats_monitor_0" operation="monitor" crm_feature_set="3.20.5" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="birch" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="db" class="ocf" provider="pacemaker" type="Stateful">
            <lrm_rsc_op id="db_last_0" operation_key="db_start_0" operation="start" crm_feature_set="3.20.5" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="birch" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="db_monitor_10000" operation_key="db_monitor_10000" operation="monitor" crm_feature_set="3.20.5" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="birch" call-id="3" rc-code="0" op-status="0" interval="10000" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="ping" class="ocf" provider="pacemaker" type="ping">
            <lrm_rsc_op id="ping_last_0" operation_key="ping_start_0" operation="start" crm_feature_set="3.20.5" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="birch" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="4b61ee42e3619bac61d6fffbd961875f"/>
            <lrm_rsc_op id="ping_monitor_10000" operation_key="ping_monitor_10000" operation="monitor" crm_feature_set="3.20.5" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="birch" call-id="3" rc-code="0" op-status="0" interval="10000" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="af9388ca9b7855d56522def3da96f9a9"/>
          </lrm_resource>
          <lrm_resource id="lock" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="lock_last_0" operation_key="lock_start_0" operation="start" crm_feature_set="3.20.5" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="birch" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="lock_monitor_10000" operation_key="lock_monitor_10000" operation="monitor" crm_feature_set="3.20.5" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="birch" call-id="3" rc-code="0" op-status="0" interval="10000" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="volume" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="volume_last_0" operation_key="volume_start_0" operation="start" crm_feature_set="3.20.5" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="birch" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="volume_monitor_10000" operation_key="volume_monitor_10000" operation="monitor" crm_feature_set="3.20.5" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="birch" call-id="3" rc-code="0" op-status="0" interval="10000" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="worker:0" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="worker:0_last_0" operation_key="worker:0_monitor_0" operation="monitor" crm_feature_set="3.20.5" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="birch" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="worker:1" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="worker:1_last_0" operation_key="worker:1_start_0" operation="start" crm_feature_set="3.20.5" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="birch" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="worker:1_monitor_10000" operation_key="worker:1_monitor_10000" operation="monitor" crm_feature_set="3.20.5" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="birch" call-id="3" rc-code="0" op-status="0" interval="10000" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="3" uname="cedar" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="3">
        <instance_attributes id="status-3">
          <nvpair id="status-3-master-db" name="master-db" value="8"/>
          <nvpair id="status-3-pingd" name="pingd" value="0"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="3">
        <lrm_resources>
          <lrm_resource id="switch" class="stonith" type="fence_dummy">
            <lrm_rsc_op id="switch_last_0" operation_key="switch_monitor_0" operation="monitor" crm_feature_set="3.20.5" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="cedar" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="mail" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="mail_last_0" operation_key="mail_monitor_0" operation="monitor" crm_feature_set="3.20.5" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="cedar" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="6c57c5b34f813c441cafd8a5b65019b0"/>
          </lrm_resource>
          <lrm_resource id="spare" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="spare_last_0" operation_key="spare_monitor_0" operation="monitor" crm_feature_set="3.20.5" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="cedar" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="disk" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="disk_last_0" operation_key="disk_monitor_0" operation="monitor" crm_feature_set="3.20.5" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="cedar" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="web" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="web_last_0" operation_key="web_monitor_0" operation="monitor" crm_feature_set="3.20.5" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="cedar" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="stats" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="stats_last_0" operation_key="stats_monitor_0" operation="monitor" crm_feature_set="3.20.5" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="cedar" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="db" class="ocf" provider="pacemaker" type="Stateful">
            <lrm_rsc_op id="db_last_0" operation_key="db_monitor_0" operation="monitor" crm_feature_set="3.20.5" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="cedar" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="ping" class="ocf" provider="pacemaker" type="ping">
            <lrm_rsc_op id="ping_last_0" operation_key="ping_start_0" operation="start" crm_feature_set="3.20.5" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="cedar" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="4b61ee42e3619bac61d6fffbd961875f"/>
            <lrm_rsc_op id="ping_monitor_10000" operation_key="ping_monitor_10000" operation="monitor" crm_feature_set="3.20.5" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="cedar" call-id="3" rc-code="0" op-status="0" interval="10000" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="af9388ca9b7855d56522def3da96f9a9"/>
          </lrm_resource>
          <lrm_resource id="lock" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="lock_last_0" operation_key="lock_monitor_0" operation="monitor" crm_feature_set="3.20.5" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="cedar" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="volume" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="volume_last_0" operation_key="volume_monitor_0" operation="monitor" crm_feature_set="3.20.5" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="cedar" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="worker:0" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="worker:0_last_0" operation_key="worker:0_start_0" operation="start" crm_feature_set="3.20.5" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="cedar" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="worker:0_monitor_10000" operation_key="worker:0_monitor_10000" operation="monitor" crm_feature_set="3.20.5" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="cedar" call-id="3" rc-code="0" op-status="0" interval="10000" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="worker:1" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="worker:1_last_0" operation_key="worker:1_monitor_0" operation="monitor" crm_feature_set="3.20.5" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="cedar" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1790000000" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <tickets>
      <ticket_state id="west" granted="true" last-granted="1790000000" owner="ash"/>
      <ticket_state id="east" standby="true"/>
    </tickets>
  </status>
</cib>
