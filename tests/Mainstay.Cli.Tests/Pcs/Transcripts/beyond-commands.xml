<cib crm_feature_set="3.16.0" validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config/>
    <nodes/>
    <resources>
      <primitive id="web" class="ocf" provider="heartbeat" type="Dummy">
        <instance_attributes id="web-on-ash">
          <rule id="web-rule" score="INFINITY"><expression id="web-expr" attribute="#uname" operation="eq" value="ash"/></rule>
          <nvpair id="web-state" name="state" value="/run/ash"/>
        </instance_attributes>
      </primitive>
      <primitive id="mail" class="ocf" provider="heartbeat" type="Dummy"/>
    </resources>
    <constraints>
      <rsc_location id="first" rsc="web" node="ash" score="5"/>
      <rsc_location id="second" rsc="web" node="ash" score="7"/>
      <rsc_order id="stops" first="web" first-action="stop" then="mail"/>
    </constraints>
  </configuration>
  <status/>
</cib>
