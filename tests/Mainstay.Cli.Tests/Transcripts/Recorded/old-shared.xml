<cib validate-with="pacemaker-2.10" epoch="1" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config/>
    <nodes>
      <node id="1" uname="ash" type="normal"/>
    </nodes>
    <resources>
      <primitive id="a" class="lsb" type="t">
        <operations>
          <op id="a1" name="start" interval="0">
            <meta_attributes id-ref="bm"/>
          </op>
          <op id="a2" name="stop" interval="0">
            <instance_attributes id-ref="bi"/>
          </op>
        </operations>
      </primitive>
      <primitive id="b" class="lsb" type="t">
        <meta_attributes id="bm">
          <nvpair id="bm-0" name="requires" value="quorum"/>
          <nvpair id="bm-1" name="x" value="1"/>
        </meta_attributes>
        <instance_attributes id="bi">
          <nvpair id="bi-0" name="timeout" value="1"/>
          <nvpair id="bi-1" name="y" value="1"/>
        </instance_attributes>
      </primitive>
      <primitive id="c" class="lsb" type="t">
        <meta_attributes id-ref="bm"/>
      </primitive>
    </resources>
    <constraints/>
  </configuration>
  <status/>
</cib>
