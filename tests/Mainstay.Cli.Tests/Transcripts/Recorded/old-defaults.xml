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
    <rsc_defaults>
      <meta_attributes id="r1">
        <rule id="r" score="1">
          <expression id="r-e" attribute="a" operation="defined"/>
        </rule>
        <nvpair id="r1-1" name="a" value="1"/>
      </meta_attributes>
      <meta_attributes id="r2">
        <nvpair id="r2-0" name="b" value="1"/>
      </meta_attributes>
      <meta_attributes id="r3">
        <nvpair id="r3-0" name="is-managed" value="true"/>
      </meta_attributes>
    </rsc_defaults>
  </configuration>
  <status/>
</cib>
