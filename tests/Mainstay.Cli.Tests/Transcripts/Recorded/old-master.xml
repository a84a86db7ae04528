<cib validate-with="pacemaker-3.10" epoch="1" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config/>
    <nodes>
      <node id="1" uname="ash" type="ping"/>
    </nodes>
    <resources>
      <master id="m">
        <primitive id="a" class="lsb" type="t"/>
      </master>
      <master id="n" description="d">
        <meta_attributes id="nm" score="INFINITY">
          <nvpair id="nm-0" name="promotable" value="false"/>
          <nvpair id="nm-1" name="master-max" value="2"/>
        </meta_attributes>
        <primitive id="b" class="lsb" type="t"/>
        <meta_attributes id="nn">
          <nvpair id="nn-0" name="x" value="1"/>
        </meta_attributes>
      </master>
    </resources>
    <constraints/>
  </configuration>
  <status/>
</cib>
