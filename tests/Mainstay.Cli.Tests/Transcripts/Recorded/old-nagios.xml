<cib validate-with="pacemaker-3.10" epoch="1" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config/>
    <nodes>
      <node id="1" uname="ash" type="ping"/>
    </nodes>
    <resources>
      <primitive id="a" class="nagios" type="t">
        <instance_attributes id="ai">
          <nvpair id="ai-0" name="x" value="1"/>
        </instance_attributes>
      </primitive>
      <primitive id="b" class="lsb" type="t">
        <instance_attributes id-ref="ai"/>
      </primitive>
      <primitive id="e" class="lsb" type="t">
        <instance_attributes id-ref="ai"/>
      </primitive>
      <group id="g">
        <primitive id="c" class="nagios" type="t"/>
      </group>
      <master id="m">
        <primitive id="d" class="nagios" type="t"/>
      </master>
      <bundle id="bu">
        <docker image="i"/>
        <primitive id="f" class="nagios" type="t"/>
      </bundle>
    </resources>
    <constraints>
      <rsc_order id="o" first="g" then="b"/>
      <rsc_ticket id="t" rsc="a" ticket="t"/>
      <rsc_colocation id="s" score="1">
        <resource_set id="s1">
          <resource_ref id="a"/>
        </resource_set>
        <resource_set id="s2">
          <resource_ref id="b"/>
          <resource_ref id="c"/>
        </resource_set>
      </rsc_colocation>
    </constraints>
  </configuration>
  <status/>
</cib>
