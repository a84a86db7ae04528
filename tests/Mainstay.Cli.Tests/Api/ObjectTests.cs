using System.Text.Json.Nodes;
using System.Xml.Linq;
using Mainstay.Api;

namespace Mainstay.Cli.Tests.Api;

public sealed class ObjectTests : IDisposable
{
    private const string Dummy = "'agent':'ocf:heartbeat:Dummy'";
    private const string Address = "{'agent':'ocf:heartbeat:IPaddr2','parameters':{'ip':'192.0.2.7'}}";
    private readonly ApiConsole _api = new();

    public void Dispose() => _api.Dispose();

    [Theory]
    [InlineData("resources/c", "{" + Dummy + ",'parameters':{'state':'/数据 x'},'meta':{'priority':'3'},'utilization':{'cpu':'1'},"
        + "'operations':[{'name':'monitor','interval':'9s','onFail':'restart','enabled':false}]}", "on-fail=restart")]
    [InlineData("groups/h", "{'members':[{'id':'c'," + Dummy + "},{'id':'d'," + Dummy + "}]}", "group h c d")]
    [InlineData("clones/k", "{'resource':{'id':'c'," + Dummy + "},'promotable':false,'meta':{'clone-max':'2'}}", "clone k c")]
    [InlineData("clones/k", "{'group':{'id':'h','members':[{'id':'c'," + Dummy + "}]},'promotable':false}", "clone k h")]
    [InlineData("constraints/locations/l", "{'resource':'g','node':'n1','score':'-INFINITY','resourceDiscovery':'never'}", "-inf: n1")]
    [InlineData("constraints/locations/l", "{'resource':'g','score':'5','rule':{'junction':'or','attributes':[{'attribute':'site',"
        + "'operation':'not-defined'}],'dates':[{'operation':'date-spec','dateSpec':{'hours':'9-16'}}]}}",
        "5: not_defined site or date spec")]
    [InlineData("constraints/locations/l", "{'resource':'g','score':'5','rule':{'rules':[{'attributes':[{'attribute':'x',"
        + "'operation':'gt','value':'1','type':'integer'}]}]}}", "l-rule-rule")]
    [InlineData("constraints/colocations/l", "{'resource':'g','withResource':'power','score':'7'}", "colocation l 7: g power")]
    [InlineData("constraints/orders/l", "{'first':'power','then':'g','kind':'optional','firstAction':'start'}", "Optional: power:start g")]
    [InlineData("constraints/orders/l", "{'sets':[{'resources':['power','g'],'sequential':false}]}", "( power g )")]
    [InlineData("constraints/tickets/l", "{'ticket':'t','resource':'g','lossPolicy':'freeze'}", "t: g loss-policy=freeze")]
    [InlineData("fence-devices/f", "{'agent':'fence_test','parameters':{'ip':'192.0.2.2'}}", "primitive f stonith:fence_test")]
    [InlineData("fence-levels/l", "{'index':1,'devices':['power'],'node':'n1'}", "n1: power")]
    [InlineData("properties/no-quorum-policy", "{'value':'freeze'}", "no-quorum-policy=freeze")]
    [InlineData("resource-defaults/resource-stickiness", "{'value':'5'}", "resource-stickiness=5")]
    [InlineData("operation-defaults/timeout", "{'value':'50s'}", "timeout=50s")]
    [InlineData("nodes/n1/attributes/site", "{'value':'east'}", "site=east")]
    [InlineData("alerts/mail", "{'path':'/bin/true','recipients':[{'id':'to','value':'root'}]}", "to root")]
    public void An_object_is_created_read_back_left_alone_and_deleted(string path, string json, string text)
    {
        var before = _api.Text;
        Assert.Equal(WriteOutcome.Created, _api.Put(path + "?dryRun", json).Outcome);
        Assert.Equal(before, _api.Text);
        var created = _api.Put(path, json, ifNoneMatch: "*");
        Assert.Contains(text, _api.Text);

        var read = _api.Read(path).AsObject();
        Assert.Equal(created.Version, (string?)read["version"]);
        Assert.Contains(_api.Read(path[..path.LastIndexOf('/')]).AsArray(), listed => JsonNode.DeepEquals(listed, read));
        var version = _api.Version;
        Assert.Equal(WriteOutcome.Unchanged, _api.Put(path, json).Outcome);
        Assert.Equal(WriteOutcome.Unchanged, _api.Put(path, read.ToJsonString()).Outcome);
        Assert.Equal(version, _api.Version);
        read.Remove("id");
        read.Remove("version");
        Assert.True(JsonNode.DeepEquals(JsonNode.Parse(json.Replace('\'', '"')), read), read.ToJsonString());

        Assert.Equal(WriteOutcome.Deleted, _api.Delete(path, created.Version).Outcome);
        Assert.Equal(before, _api.Text);
        Assert.Equal(404, Status(() => _api.Read(path)));
        Assert.Equal(404, Status(() => _api.Delete(path)));
    }

    [Theory]
    [InlineData("resources/c", "{'agent':'ocf:heartbeat:IPaddr2'}", "option-missing")]
    [InlineData("resources/c", "{" + Dummy + ",'parameters':{'stat':'1'}}", "option-unknown")]
    [InlineData("resources/c", "{'agent':'ocf:heartbeat:Nope'}", "agent-missing")]
    [InlineData("resources/c", "{'agent':'Dummy'}", "value-invalid")]
    [InlineData("resources/c", "{" + Dummy + ",'parameter':{}}", "invalid-request")]
    [InlineData("resources/c", "{" + Dummy + ",'parameters':{'state':null}}", "invalid-request")]
    [InlineData("resources/c", "{" + Dummy + ",'parameters':{'state':'1','state':'2'}}", "invalid-request")]
    [InlineData("resources/c", "{" + Dummy + ",'parameters':{'state':'******'}}", "value-invalid")]
    [InlineData("resources/c", "{" + Dummy + ",'operations':[null]}", "invalid-request")]
    [InlineData("resources/c", "{" + Dummy + ",'operations':[{'name':'start','onFail':'panic'}]}", "invalid-request")]
    [InlineData("resources/c", "{" + Dummy + ",'operations':[{'name':'start','onFail':'block, stop'}]}", "invalid-request")]
    [InlineData("resources/c", "{" + Dummy + ",'operations':[{'name':'monitor','interval':'often'}]}", "value-invalid")]
    [InlineData("resources/c", "{'id':'d'," + Dummy + "}", "invalid-request")]
    [InlineData("resources/1c", "{" + Dummy + "}", "value-invalid")]
    [InlineData("resources/g", "{" + Dummy + "}", "already-exists")]
    [InlineData("resources/power", "{" + Dummy + "}", "already-exists")]
    [InlineData("groups/h", "{'members':[]}", "invalid-request")]
    [InlineData("groups/h", "{'members':[{'id':'a'," + Dummy + "}]}", "already-exists")]
    [InlineData("groups/h", "{'members':[{'id':'h'," + Dummy + "}]}", "already-exists")]
    [InlineData("fence-devices/f", "{'agent':'fence_test'}", "option-missing")]
    [InlineData("fence-levels/l", "{'index':1,'devices':['nope'],'node':'n1'}", "not-found")]
    [InlineData("fence-levels/l", "{'index':10,'devices':['power'],'node':'n1'}", "configuration-invalid")]
    [InlineData("constraints/locations/l", "{'resource':'g','node':'n9','score':'1'}", "not-found")]
    [InlineData("constraints/locations/l", "{'resource':'nope','node':'n1','score':'1'}", "not-found")]
    [InlineData("constraints/locations/l", "{'resource':'g','node':'n1','score':'much'}", "configuration-invalid")]
    [InlineData("constraints/colocations/l", "{'resource':'g','withResource':'power'}", "invalid-request")]
    [InlineData("properties/no-quorum-policy", "{'value':'panic'}", "value-invalid")]
    [InlineData("properties/maintenance-mode", "{'value':'ture'}", "value-invalid")]
    [InlineData("properties/cluster-name", "{'value':'other'}", "command-failed")]
    [InlineData("nodes/n9/attributes/site", "{'value':'east'}", "not-found")]
    public void A_mistake_has_a_code_and_changes_nothing(string path, string json, string code)
    {
        var version = _api.Version;
        var problem = Assert.Throws<ApiException>(() => _api.Put(path, json)).Problem;
        Assert.True(code == problem.Code, $"{problem.Code}: {problem.Message}");
        Assert.NotNull(problem.Reports[0].Detail);
        Assert.Equal(version, _api.Version);
    }

    [Theory]
    [InlineData("{" + Dummy + ",'parameters':{'state':1}}", "$.parameters.state must have the type string, not number")]
    [InlineData("{" + Dummy + ",'parameters':{'state':'1','state':'2'}}", "the member 'state' more than once")]
    [InlineData("{" + Dummy + ",'paramters':{}}", "$ cannot have the member 'paramters'")]
    [InlineData("{" + Dummy + ",'operations':[{}]}", "$.operations[0] needs the member 'name'")]
    [InlineData("{" + Dummy + ",'operations':[{'name':'start','onFail':'panic'}]}", "'panic', but must be one of")]
    [InlineData("{" + Dummy + ",'parameters':{'nope':'1'}}", "set 'force' to true to override")]
    [InlineData("null", "$ must have the type object, not null")]
    [InlineData("{,", "line 1 at byte 2")]
    public void A_refusal_speaks_of_the_request(string json, string words)
    {
        var message = Assert.Throws<ApiException>(() => _api.Put("resources/c", json)).Message;
        Assert.Contains(words, message);
        Assert.DoesNotMatch(@"System\.|\.NET|--force", message);
    }

    [Theory]
    [InlineData("resources/c", "{" + Dummy + ",'parameters':{'state':'“/run/c”'}}", "U+201C")]
    [InlineData("alerts/mail", "{'path':'/no/such/program'}", "/no/such/program")]
    public void A_slip_gets_a_warning(string path, string json, string text) =>
        Assert.Contains(_api.Put(path, json).Reports, report => report.Severity == "warning" && report.Message.Contains(text));

    [Fact]
    public void A_clone_takes_in_a_group_becomes_promotable_and_lets_it_go()
    {
        var group = _api.Read("groups/g").ToJsonString();

        // A constraint on the group would lose its effect, so the clone takes it over.
        var cloned = _api.Put("clones/k", $"{{'group':{group}}}");
        Assert.Contains(cloned.Reports, report => report.Detail?.Code == "clone-takes-constraints");
        Assert.Contains("location home k 10: n2", _api.Text);
        _api.Delete("constraints/locations/home");
        Assert.Contains("clone k g", _api.Text);
        Assert.Equal(WriteOutcome.Changed, _api.Put("clones/k?force", $"{{'group':{group},'promotable':true}}").Outcome);
        Assert.Contains("promotable=true", _api.Text);
        Assert.Equal(["k"], _api.Delete("clones/k?keepMembers").Removed);
        Assert.Equal(group, _api.Read("groups/g").ToJsonString());
    }

    [Fact]
    public void A_version_changes_only_with_its_object()
    {
        var (member, group) = (_api.VersionOf("resources/a"), _api.VersionOf("groups/g"));
        _api.Put("resources/vip", Address);
        Assert.Equal(group, _api.VersionOf("groups/g"));
        _api.Do("resource", "meta", "b", "priority=1");
        Assert.Equal(member, _api.VersionOf("resources/a"));
        Assert.Equal(412, Status(() => _api.Delete("groups/g", group)));
        Assert.Equal(412, Status(() => _api.Put("resources/vip", Address, ifNoneMatch: "*")));
        Assert.Equal(412, Status(() => _api.Put("resources/new", Address, ifMatch: "*")));
        var changed = _api.Put("resources/a", "{" + Dummy + ",'description':'x'}", $"\"old\", \"{member}\"");
        Assert.NotEqual(member, changed.Version);
    }

    [Fact]
    public void A_write_is_repeated_after_another_objects_change_and_refused_after_its_own()
    {
        var version = _api.VersionOf("resources/a");
        var cluster = new BusyCluster(_api);
        _api.Cluster = cluster;
        cluster.Interruptions.Enqueue("property set batch-limit=20");
        version = _api.Put("resources/a", "{" + Dummy + ",'description':'x'}", version).Version;
        Assert.Equal("20", (string?)_api.Read("properties/batch-limit")["value"]);
        cluster.Interruptions.Enqueue("resource meta a priority=1");
        Assert.Equal(412, Status(() => _api.Put("resources/a", "{" + Dummy + "}", version)));
    }

    [Fact]
    public void A_secret_is_masked_kept_and_not_in_a_viewers_version()
    {
        var device = _api.Read("fence-devices/power");
        Assert.Equal("******", (string?)device["parameters"]!["password"]);
        Assert.Equal(WriteOutcome.Unchanged, _api.Put("fence-devices/power", device.ToJsonString()).Outcome);
        device["parameters"]!["ip"] = "192.0.2.9";
        var changed = _api.Put("fence-devices/power", device.ToJsonString());
        Assert.DoesNotContain("s3cret", _api.Output);
        Assert.Contains(ApiConsole.Password, _api.Text);

        _api.Scopes = ApiScopes.Of("operator");
        var seen = _api.VersionOf("fence-devices/power");
        Assert.Equal(403, Status(() => _api.Delete("fence-devices/power?dryRun")));
        _api.Do("stonith", "update", "power", "password=another", "--force");
        Assert.Equal(seen, _api.VersionOf("fence-devices/power"));
        _api.Scopes = ApiScopes.All;
        Assert.NotEqual(changed.Version, _api.VersionOf("fence-devices/power"));
    }

    [Fact]
    public void A_put_keeps_what_the_schema_cannot_express()
    {
        Create("resources", """
            <primitive id="c" class="ocf" provider="heartbeat" type="Dummy">
              <instance_attributes id="night"><rule id="r" score="0"><expression id="e" attribute="x" operation="defined"/></rule>
                <nvpair id="night-state" name="state" value="/night"/></instance_attributes>
              <operations><op id="check" name="monitor" interval="10s" interval-origin="02:00" enabled="1"/></operations>
            </primitive>
            """);
        var resource = _api.Read("resources/c");
        Assert.Equal(WriteOutcome.Unchanged, _api.Put("resources/c", resource.ToJsonString()).Outcome);
        resource["operations"]![0]!["interval"] = "20s";
        resource["parameters"] = new JsonObject { ["state"] = "/day" };
        _api.Put("resources/c", resource.ToJsonString());
        Assert.Equal("/night", (string?)_api.ById("night-state").Attribute("value"));
        Assert.Equal(
            """<op id="check" name="monitor" interval="20s" interval-origin="02:00" enabled="1" />""", _api.ById("check").ToString());
    }

    [Fact]
    public void A_put_that_would_lose_rules_is_refused()
    {
        // Only older schemas allow two rules.
        var cib = XDocument.Load(_api.CibPath);
        cib.Root!.SetAttributeValue("validate-with", "pacemaker-3.9");
        cib.Save(_api.CibPath);
        Create("constraints", """
            <rsc_location id="l" rsc="g">
              <rule id="r1" score="1"><expression id="e1" attribute="x" operation="defined"/></rule>
              <rule id="r2" score="2"><expression id="e2" attribute="y" operation="defined"/></rule>
            </rsc_location>
            """);
        const string Path = "constraints/locations/l";
        Assert.Equal(WriteOutcome.Unchanged, _api.Put(Path, _api.Read(Path).ToJsonString()).Outcome);
        Assert.Equal(422, Status(() => _api.Put(Path, "{'resource':'g','node':'n1','score':'1'}")));
    }

    [Fact]
    public void A_dry_run_has_the_difference_and_the_moves()
    {
        var moved = _api.Put("constraints/locations/home?dryRun", "{'resource':'g','node':'n3','score':'INFINITY'}");
        Assert.Contains("+location home g inf: n3", moved.Difference);
        Assert.Equal(["move a n3", "move b n3"], moved.Moves.Select(move => $"{move.Action} {move.Subject} {move.To}"));

        // The member behind a deleted one stops with it.
        _api.Cluster = new BusyCluster(_api);
        var deleted = _api.Delete("resources/a?dryRun");
        Assert.Equal(["a", "b"], deleted.Moves.Where(move => move.Action == "stop").Select(move => move.Subject).Order());
    }

    [Fact]
    public void A_group_is_reordered_loses_a_member_and_is_dissolved()
    {
        static string Members(params string[] ids) =>
            $"{{'members':[{string.Join(',', ids.Select(id => $"{{'id':'{id}',{Dummy}}}"))}]}}";
        _api.Put("groups/g", Members("b", "c", "a"));
        Assert.Contains("group g b c a", _api.Text);
        Assert.Empty(_api.Put("groups/g?keepMembers", Members("b", "a")).Removed);
        Assert.Equal(["a"], _api.Put("groups/g", Members("b", "c")).Removed);
        Assert.Equal(["g", "home"], _api.Delete("groups/g?keepMembers").Removed);
        Assert.Equal(["b", "c"], _api.Read("resources").AsArray().Select(resource => (string?)resource!["id"]).Order());
    }

    [Fact]
    public void A_running_resource_is_stopped_before_it_is_deleted()
    {
        var version = _api.VersionOf("groups/g");
        var cluster = new BusyCluster(_api);
        _api.Cluster = cluster;
        var result = _api.Delete("groups/g", version);
        Assert.Equal(["g", "a", "b", "home"], result.Removed);
        Assert.DoesNotContain("Stopped", result.Difference);
        Assert.Null(result.Version);
        Assert.Equal([2, 0], cluster.Writes.Select(StoppedCount));
    }

    [Fact]
    public void A_resource_that_does_not_stop_is_not_deleted()
    {
        _api.Cluster = new BusyCluster(_api) { IsStuck = true };
        Assert.Contains("'b' did not stop on n2", Assert.Throws<ApiException>(() => _api.Delete("resources/b")).Message);
        Assert.Equal("Stopped", (string?)_api.Read("resources/b")["meta"]!["target-role"]);
    }

    [Fact]
    public void An_unmanaged_resource_and_the_last_fence_device_go_only_by_force()
    {
        _api.Do("resource", "unmanage", "b");
        var cluster = new BusyCluster(_api);
        _api.Cluster = cluster;
        foreach (var path in new[] { "resources/b", "fence-devices/power" })
        {
            cluster.Writes.Clear();
            Assert.True(Assert.Throws<ApiException>(() => _api.Delete(path)).Problem.Reports[0].CanForce);
            Assert.Empty(cluster.Writes);
            Assert.Contains(_api.Delete(path + "?force").Reports, report => report.Severity == "warning");
        }
    }

    private static int StoppedCount(XDocument cib) =>
        cib.Descendants("nvpair").Count(pair => (string?)pair.Attribute("value") == "Stopped");

    private static int Status(Func<object> request) => ApiCodes.StatusOf(Assert.Throws<ApiException>(request).Problem.Code);

    private void Create(string section, string xml) => _api.Do("cibadmin", "--create", "--scope", section, "--xml-text", xml);
}
