<cib validate-with="pacemaker-3.10" epoch="1" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config>
      <cluster_property_set id="c1">
        <nvpair id="c1-0" name="crmd-transition-delay" value="1"/>
        <nvpair id="c1-1" name="remove-after-stop" value="true"/>
      </cluster_property_set>
      <cluster_property_set id-ref="c1"/>
    </crm_config>
    <nodes>
      <node id="1" uname="ash" type="ping"/>
    </nodes>
    <resources>
      <primitive id="a" class="lsb" type="t">
        <meta_attributes id="am">
          <nvpair id-ref="bi-0"/>
          <nvpair id-ref="bi-0" name="other"/>
          <nvpair id-ref="bi-1"/>
        </meta_attributes>
        <instance_attributes id-ref="bi"/>
      </primitive>
      <primitive id="b" class="lsb" type="t">
        <instance_attributes id="bi">
          <nvpair id="bi-0" name="x" value="1"/>
          <nvpair id="bi-1" name="restart-type" value="restart"/>
        </instance_attributes>
        <meta_attributes id="bm">
          <nvpair id="bm-0" name="can_fail" value="true"/>
          <nvpair id="bm-1" name="y" value="1"/>
        </meta_attributes>
      </primitive>
      <primitive id="c" class="lsb" type="t">
        <operations>
          <op id="o" name="start" interval="0">
            <meta_attributes id-ref="bm"/>
          </op>
        </operations>
        <instance_attributes id="ci">
          <nvpair id-ref="c1-0"/>
          <nvpair id-ref="c1-1"/>
          <nvpair id-ref="bi-0" name="other"/>
        </instance_attributes>
      </primitive>
    </resources>
    <constraints/>
  </configuration>
  <status/>
</cib>
