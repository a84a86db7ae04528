<cib crm_feature_set="3.16.0" validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1">
  <configuration>
    <crm_config/>
    <nodes>
      <node id="1" uname="ash"/>
      <node id="2" uname="birch"/>
    </nodes>
    <resources>
      <primitive id="power" class="stonith" type="fence_test">
        <instance_attributes id="power-params"><nvpair id="power-ip" name="ip" value="192.0.2.1"/></instance_attributes>
      </primitive>
      <primitive id="plug" class="stonith" type="fence_test">
        <instance_attributes id="plug-params"><nvpair id="plug-ip" name="ip" value="192.0.2.2"/></instance_attributes>
      </primitive>
      <primitive id="web" class="ocf" provider="heartbeat" type="Dummy"/>
      <primitive id="mail" class="ocf" provider="heartbeat" type="Dummy"/>
      <clone id="db-clone">
        <meta_attributes id="db-meta"><nvpair id="db-promotable" name="promotable" value="true"/></meta_attributes>
        <primitive id="db" class="ocf" provider="pacemaker" type="Stateful"/>
      </clone>
    </resources>
    <constraints/>
  </configuration>
  <status/>
</cib>
