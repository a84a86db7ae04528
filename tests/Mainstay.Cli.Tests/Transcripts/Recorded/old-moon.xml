<cib validate-with="pacemaker-3.10" epoch="1" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config/>
    <nodes>
      <node id="1" uname="ash" type="ping"/>
    </nodes>
    <resources>
      <primitive id="a" class="lsb" type="t"/>
    </resources>
    <constraints>
      <rsc_location id="l" rsc="a">
        <rule id="r" score="1">
          <date_expression id="d" operation="date_spec">
            <date_spec id="ds" moon="1"/>
          </date_expression>
          <date_expression id="e" operation="date_spec">
            <date_spec id="es" moon="1" years="2020"/>
          </date_expression>
        </rule>
      </rsc_location>
    </constraints>
  </configuration>
  <status/>
</cib>
