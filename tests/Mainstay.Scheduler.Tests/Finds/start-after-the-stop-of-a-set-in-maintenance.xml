<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1" execution-date="1700000100">
  <configuration>
    <crm_config>
      </crm_config>
    <nodes>
      <node id="1" uname="node1">
        </node>
      <node id="4" uname="node4">
        <instance_attributes id="set7">
          <nvpair id="set7-1" name="maintenance" value="true" />
        </instance_attributes>
      </node>
    </nodes>
    <resources>
      <template id="t8" class="ocf" provider="pacemaker" type="Dummy">
        </template>
      <primitive id="r13" template="t8">
        </primitive>
      <primitive id="r27" class="ocf" provider="pacemaker" type="Dummy">
        </primitive>
    </resources>
    <constraints>
      <rsc_order id="ord33" first="t8" then="r27" kind="Mandatory" first-action="stop" then-action="start" />
    </constraints>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="f10" class="stonith" type="fence_dummy">
            <lrm_rsc_op id="f10_last_0" operation_key="f10_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="5:1:7:00000000-0000-0000-0000-000000000000" transition-magic="0:7;5:1:7:00000000-0000-0000-0000-000000000000" call-id="5" rc-code="7" op-status="0" interval="0" last-rc-change="1699999100" exec-time="10" queue-time="0" op-digest="b929ca774e4286c6c709f230d2ece5e6" on_node="node1" />
          </lrm_resource>
          <lrm_resource id="r27" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="r27_last_0" operation_key="r27_start_0" operation="start" crm_feature_set="3.16.1" transition-key="25:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;25:1:0:00000000-0000-0000-0000-000000000000" call-id="25" rc-code="0" op-status="0" interval="0" last-rc-change="1699999100" exec-time="10" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" on_node="node1" />
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="4" uname="node4" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="4">
        <lrm_resources>
          <lrm_resource id="r13" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="r13_monitor_25000" operation_key="r13_monitor_25000" operation="monitor" crm_feature_set="3.16.1" transition-key="7:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;7:1:0:00000000-0000-0000-0000-000000000000" call-id="7" rc-code="0" op-status="0" interval="25000" last-rc-change="1699999100" exec-time="10" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd" on_node="node4" />
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
