<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1" execution-date="1700000100">
  <configuration>
    <crm_config>
      <cluster_property_set id="set14">
        <nvpair id="set14-0" name="stonith-enabled" value="false" />
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="2" uname="node2">
        </node>
    </nodes>
    <resources>
      <clone id="c3">
        <primitive id="r4" class="ocf" provider="pacemaker" type="Dummy">
          </primitive>
      </clone>
      <primitive id="r7" class="ocf" provider="pacemaker" type="Dummy">
        </primitive>
    </resources>
    <constraints>
      <rsc_order id="ord11" first="r7" then="c3" kind="Serialize" />
      <rsc_order id="ord13" first="r7" then="c3" kind="Mandatory" />
    </constraints>
  </configuration>
  <status>
    <node_state id="2" uname="node2" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="r4" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="r4_monitor_20000" operation_key="r4_monitor_20000" operation="monitor" crm_feature_set="3.16.1" transition-key="7:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;7:1:0:00000000-0000-0000-0000-000000000000" call-id="7" rc-code="0" op-status="0" interval="20000" last-rc-change="1699999100" exec-time="10" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd" />
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
