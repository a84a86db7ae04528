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
            <instance_attributes id="a1i">
              <nvpair id="a1i-0" name="timeout" value="1"/>
              <nvpair id="a1i-1" name="x" value="1"/>
            </instance_attributes>
            <meta_attributes id="a1m">
              <nvpair id="a1m-0" name="timeout" value="2"/>
            </meta_attributes>
          </op>
          <op id="a2" name="stop" interval="0" timeout="3">
            <instance_attributes id="a2i">
              <nvpair id="a2i-0" name="timeout" value="1"/>
              <nvpair id="a2i-1" name="on-fail" value="block"/>
            </instance_attributes>
          </op>
          <op id="a3" name="monitor" interval="0">
            <instance_attributes id="a3i">
              <rule id="r" score="1">
                <expression id="r-e" attribute="a" operation="defined"/>
              </rule>
              <nvpair id="a3i-1" name="enabled" value="false"/>
            </instance_attributes>
          </op>
          <op id="a4" name="promote" interval="0">
            <instance_attributes id="a4i">
              <nvpair id="a4i-0" name="start-delay" value="1"/>
              <nvpair id="a4i-1" name="interval" value="3"/>
              <nvpair id="a4i-2" name="name" value="x"/>
            </instance_attributes>
            <instance_attributes id="a4j">
              <nvpair id="a4j-0" name="start-delay" value="2"/>
              <nvpair id="a4j-1" name="role" value="Master"/>
            </instance_attributes>
          </op>
        </operations>
      </primitive>
    </resources>
    <constraints/>
  </configuration>
  <status/>
</cib>
