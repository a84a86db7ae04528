<cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="9" num_updates="0">
  <configuration>
    <crm_config />
    <nodes>
      <node id="1" uname="n1">
        <instance_attributes id="nodes-1">
          <nvpair id="nodes-1-mainstay-fence-settings" name="mainstay-fence-settings" value="1799000060-595c0d7ffe1c26fe" />
          <nvpair id="nodes-1-mainstay-fence-proven" name="mainstay-fence-proven" value="1799000060" />
          <nvpair id="nodes-1-mainstay-fence-device" name="mainstay-fence-device" value="1799000060-spare-pdu" />
        </instance_attributes>
      </node>
    </nodes>
    <resources>
      <primitive id="power" class="stonith" type="fence_ipmilan">
        <instance_attributes id="power-parameters">
          <nvpair id="power-hosts" name="pcmk_host_list" value="n1" />
        </instance_attributes>
      </primitive>
      <primitive id="spare-pdu" class="stonith" type="fence_apc">
        <instance_attributes id="spare-pdu-parameters">
          <nvpair id="spare-pdu-hosts" name="pcmk_host_list" value="n1" />
        </instance_attributes>
      </primitive>
    </resources>
    <constraints />
    <fencing-topology>
      <fencing-level id="level-1" target="n1" index="1" devices="power" />
      <fencing-level id="level-2" target="n1" index="2" devices="spare-pdu" />
    </fencing-topology>
  </configuration>
</cib>
