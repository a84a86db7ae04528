<cib validate-with="pacemaker-3.10" epoch="1" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config>
      <cluster_property_set id="c1">
        <nvpair id="c1-0" name="can_fail" value="true"/>
        <nvpair id="c1-1" name="role_after_failure" value="Stopped"/>
        <nvpair id="c1-2" name="restart-type" value="restart"/>
        <nvpair id="c1-3" name="remove-after-stop" value="true"/>
      </cluster_property_set>
      <cluster_property_set id="c2">
        <nvpair id="c2-0" name="remove-after-stop" value="false"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="ash" type="ping"/>
    </nodes>
    <resources>
      <primitive id="a" class="lsb" type="t">
        <operations>
          <op id="o" name="start" interval="0">
            <meta_attributes id="om">
              <nvpair id="om-0" name="can_fail" value="true"/>
              <nvpair id="om-1" name="role_after_failure" value="Stopped"/>
              <nvpair id="om-2" name="restart-type" value="restart"/>
              <nvpair id="om-3" name="remove-after-stop" value="true"/>
            </meta_attributes>
            <instance_attributes id="oi">
              <nvpair id="oi-0" name="can_fail" value="true"/>
              <nvpair id="oi-1" name="role_after_failure" value="Stopped"/>
              <nvpair id="oi-2" name="restart-type" value="restart"/>
              <nvpair id="oi-3" name="remove-after-stop" value="true"/>
            </instance_attributes>
          </op>
        </operations>
        <meta_attributes id="am">
          <nvpair id="am-0" name="can_fail" value="true"/>
          <nvpair id="am-1" name="role_after_failure" value="Stopped"/>
          <nvpair id="am-2" name="restart-type" value="restart"/>
          <nvpair id="am-3" name="remove-after-stop" value="true"/>
        </meta_attributes>
        <instance_attributes id="ai">
          <nvpair id="ai-0" name="can_fail" value="true"/>
          <nvpair id="ai-1" name="role_after_failure" value="Stopped"/>
          <nvpair id="ai-2" name="restart-type" value="restart"/>
          <nvpair id="ai-3" name="remove-after-stop" value="true"/>
        </instance_attributes>
      </primitive>
      <template id="t" class="lsb" type="t">
        <meta_attributes id="tm">
          <nvpair id="tm-0" name="can_fail" value="true"/>
          <nvpair id="tm-1" name="role_after_failure" value="Stopped"/>
          <nvpair id="tm-2" name="restart-type" value="restart"/>
          <nvpair id="tm-3" name="remove-after-stop" value="true"/>
        </meta_attributes>
      </template>
      <group id="g">
        <primitive id="b" class="lsb" type="t"/>
        <meta_attributes id="gm">
          <nvpair id="gm-0" name="can_fail" value="true"/>
          <nvpair id="gm-1" name="role_after_failure" value="Stopped"/>
          <nvpair id="gm-2" name="restart-type" value="restart"/>
          <nvpair id="gm-3" name="remove-after-stop" value="true"/>
        </meta_attributes>
      </group>
      <clone id="cl">
        <primitive id="c" class="lsb" type="t"/>
        <meta_attributes id="clm">
          <nvpair id="clm-0" name="can_fail" value="true"/>
          <nvpair id="clm-1" name="role_after_failure" value="Stopped"/>
          <nvpair id="clm-2" name="restart-type" value="restart"/>
          <nvpair id="clm-3" name="remove-after-stop" value="true"/>
        </meta_attributes>
      </clone>
      <bundle id="bu">
        <docker image="i"/>
        <meta_attributes id="bum">
          <nvpair id="bum-0" name="can_fail" value="true"/>
          <nvpair id="bum-1" name="role_after_failure" value="Stopped"/>
          <nvpair id="bum-2" name="restart-type" value="restart"/>
          <nvpair id="bum-3" name="remove-after-stop" value="true"/>
        </meta_attributes>
      </bundle>
    </resources>
    <constraints/>
    <rsc_defaults>
      <meta_attributes id="rd">
        <nvpair id="rd-0" name="can_fail" value="true"/>
        <nvpair id="rd-1" name="role_after_failure" value="Stopped"/>
        <nvpair id="rd-2" name="restart-type" value="restart"/>
        <nvpair id="rd-3" name="remove-after-stop" value="true"/>
      </meta_attributes>
    </rsc_defaults>
    <op_defaults>
      <meta_attributes id="od">
        <nvpair id="od-0" name="can_fail" value="true"/>
        <nvpair id="od-1" name="role_after_failure" value="Stopped"/>
        <nvpair id="od-2" name="restart-type" value="restart"/>
        <nvpair id="od-3" name="remove-after-stop" value="true"/>
      </meta_attributes>
    </op_defaults>
    <alerts>
      <alert id="al" path="/x">
        <meta_attributes id="alm">
          <nvpair id="alm-0" name="can_fail" value="true"/>
          <nvpair id="alm-1" name="role_after_failure" value="Stopped"/>
          <nvpair id="alm-2" name="restart-type" value="restart"/>
          <nvpair id="alm-3" name="remove-after-stop" value="true"/>
        </meta_attributes>
      </alert>
    </alerts>
  </configuration>
  <status/>
</cib>
