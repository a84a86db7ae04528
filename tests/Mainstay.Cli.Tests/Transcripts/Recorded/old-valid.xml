<cib validate-with="pacemaker-2.10" epoch="1" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config>
      <cluster_property_set id="c1">
        <nvpair id="c1-0" name="dc_deadtime" value="1"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="ash" type="ping"/>
    </nodes>
    <resources>
      <primitive id="a" class="lsb" type="t"/>
    </resources>
    <constraints/>
  </configuration>
  <status/>
</cib>
