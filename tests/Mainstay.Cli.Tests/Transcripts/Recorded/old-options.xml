<cib validate-with="pacemaker-2.10" epoch="1" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config>
      <cluster_property_set id="c1">
        <nvpair id="c1-0" name="dc_deadtime" value="1"/>
        <nvpair id="c1-1" name="dc-deadtime" value="2"/>
        <nvpair id="c1-2" name="stonith_enabled" value="false"/>
        <nvpair id="c1-3" name="default-action-timeout" value="5"/>
        <nvpair id="c1-4" name="default_action_timeout" value="6"/>
        <nvpair id="c1-5" name="is-managed-default" value="false"/>
        <nvpair id="c1-6" name="default-resource-failure-stickiness" value="-INFINITY"/>
        <nvpair id="c1-7" name="default-resource-stickiness" value="3"/>
        <nvpair id="c1-8" name="default-migration-threshold" value="2"/>
      </cluster_property_set>
      <cluster_property_set id="c2">
        <nvpair id="c2-0" name="default-resource-stickiness" value="4"/>
        <nvpair id="c2-1" name="no_quorum_policy" value="stop"/>
      </cluster_property_set>
      <cluster_property_set id="c3">
        <rule id="r" score="1">
          <expression id="r-e" attribute="a" operation="defined"/>
        </rule>
        <nvpair id="c3-1" name="default-action-timeout" value="7"/>
        <nvpair id="c3-2" name="stonith_action" value="off"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="ash" type="normal"/>
    </nodes>
    <resources/>
    <constraints/>
  </configuration>
  <status/>
</cib>
