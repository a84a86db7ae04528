<cib crm_feature_set="3.20.0" validate-with="pacemaker-4.0" epoch="8" num_updates="1" admin_epoch="0" have-quorum="1" dc-uuid="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="cib-bootstrap-options-cluster-infrastructure" name="cluster-infrastructure" value="corosync"/>
        <nvpair id="cib-bootstrap-options-dc-version" name="dc-version" value="3.0.3"/>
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
        <operations>
          <op id="mail-monitor" name="monitor" interval="10s"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="past-place" rsc="mail">
        <rule id="past" score="1">
          <date_expression id="past-date" operation="lt" end="2001-01-01"/>
        </rule>
      </rsc_location>
      <rsc_location id="future-place" rsc="mail">
        <rule id="future" score="1">
          <date_expression id="future-date" operation="gt" start="2999-01-01"/>
        </rule>
      </rsc_location>
      <rsc_location id="span-place" rsc="mail">
        <rule id="span" score="1">
          <date_expression id="span-date" operation="in_range" start="2010-01-01">
            <duration id="span-length" months="2"/>
          </date_expression>
        </rule>
      </rsc_location>
      <rsc_location id="years-place" rsc="mail">
        <rule id="years" score="1">
          <date_expression id="years-date" operation="date_spec">
            <date_spec id="years-spec" years="2010-2012"/>
          </date_expression>
        </rule>
      </rsc_location>
      <rsc_location id="office-place" rsc="mail">
        <rule id="office" score="1">
          <date_expression id="office-date" operation="date_spec">
            <date_spec id="office-spec" hours="9-16"/>
          </date_expression>
        </rule>
      </rsc_location>
      <rsc_location id="mixed-place" rsc="mail">
        <rule id="mixed" score="1">
          <date_expression id="mixed-date" operation="date_spec">
            <date_spec id="mixed-spec" years="2010" months="3"/>
          </date_expression>
        </rule>
      </rsc_location>
      <rsc_location id="two-place" rsc="mail">
        <rule id="two" score="1">
          <date_expression id="a-date" operation="gt" start="2001-01-01"/>
          <date_expression id="b-date" operation="lt" end="2002-01-01"/>
        </rule>
      </rsc_location>
      <rsc_location id="none-place" rsc="mail">
        <rule id="none" score="1">
          <expression id="none-is" attribute="rack" operation="defined"/>
        </rule>
      </rsc_location>
    </constraints>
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
