<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1" execution-date="1700000100">
  <configuration>
    <crm_config>
      <cluster_property_set id="set26">
        <nvpair id="set26-0" name="stonith-enabled" value="false" />
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="2" uname="node2">
        </node>
    </nodes>
    <resources>
      <template id="t4" class="ocf" provider="pacemaker" type="Dummy">
        </template>
      <clone id="c6">
        <primitive id="r7" class="ocf" provider="pacemaker" type="Stateful">
          </primitive>
      </clone>
      <primitive id="r16" template="t4">
        </primitive>
    </resources>
    <constraints>
      <rsc_order id="ord24" first="c6" then="tag20" first-action="promote" then-action="stop" />
    </constraints>
    <tags>
      <tag id="tag20">
        <obj_ref id="r16" />
        <obj_ref id="c6" />
      </tag>
    </tags>
  </configuration>
  <status>
    <node_state id="2" uname="node2" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="r7" class="ocf" provider="pacemaker" type="Stateful">
            <lrm_rsc_op id="r7_monitor_20000" operation_key="r7_monitor_20000" operation="monitor" crm_feature_set="3.16.1" transition-key="7:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;7:1:0:00000000-0000-0000-0000-000000000000" call-id="7" rc-code="0" op-status="0" interval="20000" last-rc-change="1699999100" exec-time="10" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd" on_node="node2" />
          </lrm_resource>
        </lrm_resources>
      </lrm>
      <transient_attributes id="2">
        <instance_attributes id="set28">
          <nvpair id="set28-0" name="standby" value="on" />
        </instance_attributes>
      </transient_attributes>
    </node_state>
  </status>
</cib>
