<cib crm_feature_set="3.20.0" validate-with="pacemaker-4.0" epoch="8" num_updates="1" admin_epoch="0" have-quorum="1" dc-uuid="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="cib-bootstrap-options-cluster-infrastructure" name="cluster-infrastructure" value="corosync"/>
        <nvpair id="cib-bootstrap-options-dc-version" name="dc-version" value="3.0.3"/>
        <nvpair id="cib-bootstrap-options-enable-acl" name="enable-acl" value="true"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="ash">
        <instance_attributes id="nodes-1">
          <nvpair id="nodes-1-rack" name="rack" value="1"/>
        </instance_attributes>
        <utilization id="nodes-1-utilization">
          <nvpair id="nodes-1-utilization-cpu" name="cpu" value="4"/>
        </utilization>
      </node>
    </nodes>
    <resources>
      <primitive id="switch" class="stonith" type="fence_dummy"/>
      <primitive id="mail" class="ocf" provider="pacemaker" type="Dummy">
        <meta_attributes id="mail-meta">
          <nvpair id="mail-meta-target-role" name="target-role" value="Started"/>
        </meta_attributes>
        <operations>
          <op id="mail-monitor" name="monitor" interval="10s"/>
        </operations>
      </primitive>
      <primitive id="web" class="ocf" provider="pacemaker" type="Dummy">
        <operations>
          <op id="web-monitor" name="monitor" interval="10s"/>
        </operations>
      </primitive>
    </resources>
    <constraints/>
    <acls>
      <acl_role id="watch">
        <acl_permission id="watch-all" kind="read" xpath="/cib"/>
        <acl_permission id="watch-no-switch" kind="deny" reference="switch"/>
      </acl_role>
      <acl_role id="post">
        <acl_permission id="post-mail" kind="write" reference="mail"/>
        <acl_permission id="post-roles" kind="write" xpath="//nvpair[@name='target-role']"/>
      </acl_role>
      <acl_target id="reader">
        <role id="watch"/>
      </acl_target>
      <acl_target id="postmaster">
        <role id="watch"/>
        <role id="post"/>
      </acl_target>
      <acl_target id="narrow">
        <role id="post"/>
      </acl_target>
    </acls>
  </configuration>
  <status>
    <node_state id="1" uname="ash" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="1">
        <instance_attributes id="status-1">
          <nvpair id="status-1-master-db" name="master-db" value="10"/>
          <nvpair id="status-1-pingd" name="pingd" value="200"/>
        </instance_attributes>
      </transient_attributes>
    </node_state>
  </status>
</cib>
