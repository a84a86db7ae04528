<cib validate-with="pacemaker-3.10" epoch="1" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config>
      <cluster_property_set id="one" score="9">
        <nvpair id="one-0" name="a" value="1"/>
      </cluster_property_set>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="cib-bootstrap-options-0" name="a" value="2"/>
      </cluster_property_set>
      <cluster_property_set id="two" score="10">
        <nvpair id="two-0" name="a" value="3"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="ash" type="ping"/>
    </nodes>
    <resources>
      <primitive id="a" class="lsb" type="t">
        <meta_attributes id="m1">
          <nvpair id="m1-0" name="x" value="1"/>
        </meta_attributes>
        <instance_attributes id="i1" score="5">
          <nvpair id="i1-0" name="x" value="1"/>
        </instance_attributes>
        <operations>
          <op id="o" name="start" interval="0"/>
        </operations>
        <instance_attributes id="i2" score="INFINITY">
          <nvpair id="i2-0" name="x" value="2"/>
        </instance_attributes>
        <utilization id="u" score="-1">
          <nvpair id="u-0" name="c" value="1"/>
        </utilization>
        <meta_attributes id="m2" score="+INFINITY">
          <nvpair id="m2-0" name="x" value="2"/>
        </meta_attributes>
        <meta_attributes id="m3" score="-INFINITY">
          <nvpair id="m3-0" name="x" value="2"/>
        </meta_attributes>
        <meta_attributes id="m4" score="2000000">
          <nvpair id="m4-0" name="x" value="2"/>
        </meta_attributes>
      </primitive>
      <primitive id="b" class="lsb" type="t">
        <instance_attributes id="bi">
          <nvpair id="bi-0" name="x" value="1"/>
        </instance_attributes>
        <operations>
          <op id="bo" name="start" interval="0"/>
        </operations>
      </primitive>
      <primitive id="c" class="lsb" type="t">
        <meta_attributes id="cm">
          <nvpair id="cm-0" name="x" value="1"/>
        </meta_attributes>
        <meta_attributes id-ref="m2"/>
      </primitive>
    </resources>
    <constraints/>
  </configuration>
  <status/>
</cib>
