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
            <meta_attributes id="a1m">
              <nvpair id="a1m-0" name="requires" value="quorum"/>
            </meta_attributes>
          </op>
        </operations>
      </primitive>
      <primitive id="b" class="lsb" type="t">
        <operations>
          <op id="b1" name="start" interval="0" requires="nothing"/>
          <op id="b2" name="promote" interval="0" requires="fencing"/>
        </operations>
      </primitive>
      <primitive id="c" class="lsb" type="t">
        <operations>
          <op id="c1" name="stop" interval="0" requires="quorum">
            <meta_attributes id="c1m">
              <nvpair id="c1m-0" name="requires" value="quorum"/>
              <nvpair id="c1m-1" name="x" value="1"/>
            </meta_attributes>
          </op>
        </operations>
      </primitive>
      <primitive id="d" class="lsb" type="t">
        <operations>
          <op id="d1" name="start" interval="0" requires="quorum"/>
        </operations>
        <meta_attributes id="dm">
          <nvpair id="dm-0" name="x" value="1"/>
        </meta_attributes>
      </primitive>
      <primitive id="e" class="lsb" type="t">
        <operations>
          <op id="e1" name="start" interval="0">
            <instance_attributes id="e1i">
              <nvpair id="e1i-0" name="requires" value="nothing"/>
            </instance_attributes>
          </op>
        </operations>
        <meta_attributes id="em">
          <nvpair id="em-0" name="requires" value="fencing"/>
        </meta_attributes>
      </primitive>
      <primitive id="f" class="lsb" type="t">
        <operations>
          <op id="f1" name="monitor" interval="0">
            <instance_attributes id="f1i">
              <nvpair id="f1i-0" name="requires" value="nothing"/>
              <nvpair id="f1i-1" name="x" value="1"/>
            </instance_attributes>
          </op>
        </operations>
      </primitive>
      <primitive id="g" class="lsb" type="t">
        <operations>
          <op id="g1" name="start" interval="0">
            <instance_attributes id="g1i">
              <nvpair id="g1i-0" name="requires" value="nothing"/>
            </instance_attributes>
            <meta_attributes id="g1m">
              <nvpair id="g1m-0" name="requires" value="quorum"/>
              <nvpair id="g1m-1" name="x" value="1"/>
            </meta_attributes>
          </op>
        </operations>
      </primitive>
      <primitive id="h" class="lsb" type="t">
        <operations>
          <op id="h1" name="start" interval="0">
            <meta_attributes id="h1m">
              <rule id="hr" score="1">
                <expression id="hr-e" attribute="a" operation="defined"/>
              </rule>
              <nvpair id="h1m-1" name="requires" value="quorum"/>
            </meta_attributes>
          </op>
        </operations>
      </primitive>
      <primitive id="i" class="lsb" type="t">
        <operations>
          <op id="i1" name="start" interval="0" requires="fencing">
            <meta_attributes id="i1m">
              <nvpair id="i1m-0" name="requires" value="quorum"/>
            </meta_attributes>
          </op>
          <op id="i2" name="promote" interval="0">
            <meta_attributes id="i2m">
              <nvpair id="i2m-0" name="requires" value="nothing"/>
            </meta_attributes>
          </op>
        </operations>
      </primitive>
      <primitive id="j" class="lsb" type="t">
        <operations>
          <op id="j1" name="start" interval="0">
            <meta_attributes id="j1m">
              <nvpair id="j1m-0" name="requires" value="quorum"/>
            </meta_attributes>
          </op>
        </operations>
        <meta_attributes id="jm">
          <rule id="jr" score="1">
            <expression id="jr-e" attribute="a" operation="defined"/>
          </rule>
          <nvpair id="jm-1" name="requires" value="fencing"/>
        </meta_attributes>
      </primitive>
    </resources>
    <constraints/>
  </configuration>
  <status/>
</cib>
