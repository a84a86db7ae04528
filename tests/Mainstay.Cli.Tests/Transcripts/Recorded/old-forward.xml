<cib validate-with="pacemaker-3.10" epoch="1" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config/>
    <nodes>
      <node id="1" uname="ash" type="ping"/>
    </nodes>
    <resources>
      <primitive id="a" class="lsb" type="t">
        <meta_attributes id-ref="bm"/>
        <instance_attributes id="ai">
          <nvpair id-ref="bm-0" name="z"/>
          <nvpair id-ref="bm-1"/>
        </instance_attributes>
      </primitive>
      <primitive id="b" class="lsb" type="t">
        <meta_attributes id="bm">
          <nvpair id="bm-0" name="x" value="1"/>
          <nvpair id="bm-1" name="y" value="1"/>
        </meta_attributes>
      </primitive>
      <primitive id="c" class="lsb" type="t">
        <meta_attributes id-ref="bm"/>
      </primitive>
    </resources>
    <constraints/>
  </configuration>
  <status/>
</cib>
