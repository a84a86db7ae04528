<cib validate-with="pacemaker-2.10" epoch="1" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config/>
    <nodes>
      <node id="1" uname="ash" type="normal"/>
    </nodes>
    <resources>
      <primitive id="a" class="stonith" type="t">
        <instance_attributes id="ai">
          <nvpair id="ai-0" name="pcmk_list_cmd" value="x"/>
          <nvpair id="ai-1" name="pcmk_monitor_cmd" value="x"/>
          <nvpair id="ai-2" name="pcmk_off_cmd" value="x"/>
          <nvpair id="ai-3" name="pcmk_on_cmd" value="x"/>
          <nvpair id="ai-4" name="pcmk_reboot_cmd" value="x"/>
          <nvpair id="ai-5" name="pcmk_status_cmd" value="x"/>
          <nvpair id="ai-6" name="pcmk_arg_map" value="port:a"/>
        </instance_attributes>
      </primitive>
      <primitive id="b" class="lsb" type="t">
        <meta_attributes id="bm">
          <nvpair id="bm-0" name="resource-failure-stickiness" value="-INFINITY"/>
        </meta_attributes>
      </primitive>
      <primitive id="c" class="lsb" type="t">
        <meta_attributes id="cm">
          <nvpair id="cm-0" name="resource_failure_stickiness" value="-INFINITY"/>
        </meta_attributes>
      </primitive>
      <primitive id="d" class="lsb" type="t">
        <meta_attributes id="dm">
          <nvpair id="dm-0" name="resource-failure-stickiness" value="-5"/>
          <nvpair id="dm-1" name="resource_failure_stickiness" value="3"/>
        </meta_attributes>
      </primitive>
      <primitive id="e" class="lsb" type="t">
        <meta_attributes id="em">
          <nvpair id="em-0" name="resource-failure-stickiness" value="-INFINITY"/>
          <nvpair id="em-1" name="migration-threshold" value="4"/>
        </meta_attributes>
      </primitive>
      <primitive id="f" class="lsb" type="t">
        <meta_attributes id="fm">
          <nvpair id="fm-0" name="isolation" value="x"/>
          <nvpair id="fm-1" name="target-role" value="Started"/>
        </meta_attributes>
      </primitive>
      <primitive id="h" class="lsb" type="t">
        <instance_attributes id="hi">
          <nvpair id="hi-0" name="pcmk_arg_map" value="a:b"/>
        </instance_attributes>
      </primitive>
      <group id="g">
        <primitive id="i" class="lsb" type="t"/>
        <meta_attributes id="gm">
          <nvpair id="gm-0" name="resource-failure-stickiness" value="-INFINITY"/>
          <nvpair id="gm-1" name="isolation-host" value="x"/>
        </meta_attributes>
        <instance_attributes id="gi">
          <nvpair id="gi-0" name="pcmk_on_cmd" value="x"/>
        </instance_attributes>
      </group>
    </resources>
    <constraints/>
    <rsc_defaults>
      <meta_attributes id="rd">
        <nvpair id="rd-0" name="resource-failure-stickiness" value="-INFINITY"/>
      </meta_attributes>
    </rsc_defaults>
  </configuration>
  <status/>
</cib>
