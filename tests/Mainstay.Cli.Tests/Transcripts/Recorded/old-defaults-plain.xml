<cib validate-with="pacemaker-2.10" epoch="1" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config>
      <cluster_property_set id="c1">
        <nvpair id="c1-0" name="default-action-timeout" value="5"/>
        <nvpair id="c1-1" name="is-managed-default" value="false"/>
        <nvpair id="c1-2" name="default-resource-stickiness" value="3"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="ash" type="normal"/>
    </nodes>
    <resources/>
    <constraints/>
    <op_defaults>
      <meta_attributes id="o1">
        <nvpair id="o1-0" name="a" value="1"/>
      </meta_attributes>
    </op_defaults>
    <rsc_defaults>
      <meta_attributes id="r2">
        <nvpair id="r2-0" name="b" value="1"/>
      </meta_attributes>
      <meta_attributes id="r3">
        <nvpair id="r3-0" name="c" value="true"/>
      </meta_attributes>
    </rsc_defaults>
    <tags/>
  </configuration>
  <status/>
</cib>
