using Mainstay.Agents;
using Mainstay.Api;
using Mainstay.Cli.Tests.Pcs;
using Mainstay.Cli.Tools;
using Mainstay.Testing;

namespace Mainstay.Cli.Tests.Api;

/// <summary>Every kind of mistake has one code in pcs, crm, <c>mainstay apply</c>, the API's steps and the API's text.</summary>
public sealed class SameMistakeTests : IDisposable
{
    private const string Create = "resource create|x ocf:heartbeat:";
    private const string Fence = "stonith create|x fence_test ip=192.0.2.9 ";
    private const string FenceText = "primitive x stonith:fence_test params ip=192.0.2.9 ";

    private readonly ApiConsole _api = new() { Agents = new TypedAgents() };
    private readonly string _start;
    private List<ApiReport> _lastReports = [];

    public SameMistakeTests() => _start = File.ReadAllText(_api.CibPath);

    /// <summary>The code, the pcs command with its arguments, the definitions, and who refuses. API steps refuse what pcs does.</summary>
    public static TheoryData<string, string, string, string> Mistakes => new()
    {
        { "agent-not-installed", Create + "Dumy", "primitive x Dumy", "pcs crm apply" },
        { "agent-not-promotable", Create + "Dummy promotable", "primitive x Dummy\nclone c x meta promotable=true", "pcs apply" },
        { "parameter-missing", Create + "IPaddr2", "primitive x IPaddr2", "pcs crm apply" },
        { "parameter-unknown", Create + "Dummy stat=1", "primitive x Dummy params stat=1", "pcs crm apply" },
        { "parameter-empty", Create + "IPaddr2 ip=", "primitive x IPaddr2 params ip=\"\"", "pcs apply" },
        { "parameter-value-invalid", Create + "Server port=eighty", "primitive x Server params port=eighty", "" },
        { "parameter-value-invalid", Create + "Server tls=ture", "primitive x Server params tls=ture", "" },
        { "parameter-value-invalid", Create + "Server mode=fats", "primitive x Server params mode=fats", "" },
        { "parameter-not-unique", Create + "Server root=/srv", "primitive x Server params root=/srv", "pcs crm apply" },
        { "address-cloned", Create + "IPaddr2 ip=192.0.2.7 clone", "primitive x IPaddr2 params ip=192.0.2.7\nclone x-clone x", "" },
        { "fence-parameter-missing", "stonith create|x fence_test", "primitive x stonith:fence_test", "pcs apply" },
        { "fence-action-set", "stonith create|x fence_action action=on", "primitive x stonith:fence_action params action=on", "pcs apply" },
        { "operation-unknown", Create + "Dummy op monitr interval=5s", "primitive x Dummy op monitr interval=5s", "pcs apply" },
        { "operation-option-misspelt", Create + "Dummy op monitor intervall=10s", "primitive x Dummy op monitor intervall=10s", "pcs crm apply" },
        { "operation-option-unknown", Create + "Dummy op monitor colour=red", "primitive x Dummy op monitor colour=red", "pcs apply" },
        { "operation-value-invalid", Create + "Dummy op stop timeout=long", "primitive x Dummy op stop timeout=long", "pcs apply" },
        { "operation-cannot-recur", Create + "Dummy op start interval=5s", "primitive x Dummy op start interval=5s", "" },
        {
            "operation-duplicate", Create + "Dummy op monitor interval=60s monitor interval=1min",
            "primitive x Dummy op monitor interval=60s op monitor interval=1min", "pcs apply"
        },
        { "setting-misspelt", Create + "Dummy meta is-manged=false", "primitive x Dummy meta is-manged=false", "" },
        { "setting-misspelt", "resource defaults update|stickiness=100", "rsc_defaults stickiness=100", "" },
        { "setting-misspelt", "resource op defaults update|timout=60", "op_defaults timout=60", "" },
        { "meta-unknown", Create + "Dummy meta colour=red", "primitive x Dummy meta colour=red", "" },
        { "setting-value-invalid", Create + "Dummy meta target-role=Off", "primitive x Dummy meta target-role=Off", "crm apply" },
        { "role-needs-promotable", Create + "Dummy meta target-role=Promoted", "primitive x Dummy meta target-role=Promoted", "crm apply" },
        { "utilization-not-integer", "resource utilization|server cpu=two", "primitive x Dummy utilization cpu=two", "pcs apply" },
        { "property-value-invalid", "property set|no-quorum-policy=panic", "property no-quorum-policy=panic", "pcs crm apply" },
        { "property-value-invalid", "property set|maintenance-mode=ture", "property maintenance-mode=ture", "pcs crm apply" },
        { "property-unknown", "property set|maintenence-mode=true", "property maintenence-mode=true", "pcs apply" },
        { "property-unknown", "property set|colour=red", "property colour=red", "pcs apply" },
        { "cluster-name-read-only", "property set|cluster-name=other", "property cluster-name=other", "pcs apply" },
        { "node-attribute-value-invalid", "node attribute|n1 standby=of", "node n1 attributes standby=of", "" },
        { "resource-not-found", "constraint order|g then nosuch", "order o Mandatory: g nosuch", "pcs crm apply" },
        { "constraint-node-unknown", "constraint location|g prefers n9", "location l g inf: n9", "steps apply" },
        { "constraint-inside-clone", "constraint location|copy prefers n1", "location l copy inf: n1", "pcs crm apply" },
        { "rule-node-unknown", "constraint location|g rule #uname eq n9", "location l g rule inf: #uname eq n9", "" },
        { "score-misspelt", "constraint location|g rule score-attribute=infinty defined a", "location l g rule infinty: defined a", "" },
        { "date-invalid", "constraint location|g rule date gt 2026-02-30", "location l g rule inf: date gt 2026-02-30", "pcs apply" },
        { "level-node-unknown", "stonith level add|1 n9 power", "fencing_topology n9: power", "pcs apply" },
        { "level-device-not-found", "stonith level add|1 n1 powr", "fencing_topology n1: powr", "pcs apply" },
        { "level-device-not-fencing", "stonith level add|1 n1 server", "fencing_topology n1: server", "pcs apply" },
        { "node-not-found", "node attribute|N1 site=x", "node N1 attributes site=x", "pcs apply" },
        { "value-partly-read", Create + "Dummy meta resource-stickiness=1oo", "primitive x Dummy meta resource-stickiness=1oo", "" },
        { "value-partly-read", "property set|cluster-recheck-interval=0.5h", "property cluster-recheck-interval=0.5h", "" },
        { "value-partly-read", "resource op defaults update|timeout=1.5min", "op_defaults timeout=1.5min", "" },
        { "value-without-effect", Create + "Dummy meta provides=unfence", "primitive x Dummy meta provides=unfence", "" },
        { "value-outer-space", Create + "Dummy state=a\t", "primitive x Dummy params state=\"a \"", "" },
        { "value-equals-sign", Create + "IPaddr2 ip==192.0.2.3", "primitive x IPaddr2 params ip==192.0.2.3", "" },
        { "parameter-inside-value", Create + "IPaddr2 ip=192.0.2.3,nic=a", "primitive x IPaddr2 params ip=\"192.0.2.3 nic=a\"", "" },
        { "option-given-twice", Create + "Dummy state=1 state=2", "primitive x Dummy params state=1 state=2", "pcs" },
        { "option-given-twice", "property set|batch-limit=1 batch-limit=2", "property batch-limit=1\nproperty batch-limit=2", "pcs" },
        {
            "option-given-twice", Create + "Dummy op monitor interval=10s interval=20s",
            "primitive x Dummy op monitor interval=10s interval=20s", "pcs"
        },
        { "setting-misspelt", "node attribute|n1 stanby=on", "node n1 attributes stanby=on", "" },
        {
            "promoted-max-too-large", Create + "Dummy clone promoted-max=5 clone-max=2",
            "primitive x Dummy\nclone c x meta promoted-max=5 clone-max=2", ""
        },
        { "clone-max-too-large", Create + "Dummy clone clone-max=2001", "primitive x Dummy\nclone c x meta clone-max=2001", "" },
        { "fence-node-misspelt", Fence + "pcmk_host_list=nn1,n2", FenceText + "pcmk_host_list=nn1,n2", "" },
        { "fence-map-invalid", Fence + "pcmk_host_map=n1:1,n2:2", FenceText + "pcmk_host_map=n1:1,n2:2", "" },
        { "fence-map-swapped", Fence + "pcmk_host_map=n1:n2", FenceText + "pcmk_host_map=n1:n2", "" },
        { "stop-timeout-tiny", Create + "Dummy op stop timeout=20ms", "primitive x Dummy op stop timeout=20ms", "" },
        { "quorum-policy-unsafe", "property set|no-quorum-policy=ignore", "property no-quorum-policy=ignore", "" },
        { "fence-action-misspelt", Fence + "pcmk_reboot_action=of", FenceText + "pcmk_reboot_action=of", "" },
        { "level-pattern-invalid", "stonith level add|1 regexp%n[ power", "fencing_topology pattern:n[ power", "" },
        { "planning-pattern", "constraint location|regexp%d[ prefers n1", "location l /d[/ inf: n1", "crm apply" },
        { "order-loop", "constraint order set|server g server", "order o Mandatory: server g server", "" },
        { "colocation-with-itself", "constraint colocation add|g with g", "colocation c inf: g g", "" },
        { "constraint-needs-promotable", "constraint order|promote server then g", "order o Mandatory: server:promote g:start", "" },
        { "rule-attribute-misspelt", "constraint location|g rule #unmae eq n1", "location l g rule inf: #unmae eq n1", "" },
        {
            "date-spec-never", "constraint location|g rule date-spec months=2 monthdays=30",
            "location l g rule inf: date spec months=2 monthdays=30", ""
        },
        { "acl-xpath-invalid", "acl role create|r read xpath //nvpair[", "role r read xpath:\"//nvpair[\"", "" },
        { "alert-program-missing", "alert create|id=x path=/no/such/program", "alert x /no/such/program", "" },
    };

    public void Dispose() => _api.Dispose();

    [Theory]
    [MemberData(nameof(Mistakes))]
    [Suite(Suite.Long)]
    public void A_mistake_has_one_code_in_every_tool(string code, string step, string text, string refusing)
    {
        var command = step.Split('|')[0];
        var arguments = step.Split('|')[1].Split(' ');
        var file = _api.Write(System.Text.Encoding.UTF8.GetBytes(text));

        Expect("pcs", "pcs", () => Tool(["pcs", .. command.Split(' '), .. arguments]));
        Expect("crm", "crm", () => Tool(["crm", "configure", "load", "update", file]));
        var steps = new ChangeRequest { Steps = [ChangeStep.Of(command, arguments)], Version = "*" };
        Expect("API steps", refusing.Contains("pcs") ? "pcs" : "steps", () => Request(steps));
        var ofSteps = _lastReports.First(report => CodeOf(report) == code);
        Expect("API text", "apply", () => Request(new ChangeRequest { Text = text, Version = "*" }));
        var ofText = _lastReports.First(report => CodeOf(report) == code);
        if (ofSteps.Severity == ofText.Severity) Assert.Equal(ofSteps.Code, ofText.Code);
        Expect("apply", "apply", () => Apply(file));

        void Expect(string tool, string policy, Func<(bool IsRefused, List<string> Codes)> run)
        {
            Reset();
            var before = File.ReadAllText(_api.CibPath);
            var (isRefused, codes) = run();
            Assert.True(codes.Contains(code), $"{tool} reported {string.Join(", ", codes)}");
            Assert.True(refusing.Split(' ').Contains(policy) == isRefused, $"{tool} {(isRefused ? "refused" : "accepted")} it");
            Assert.Equal(isRefused, before == File.ReadAllText(_api.CibPath));
        }
    }

    [Theory]
    [InlineData("primitive x stonith:fence_test", "option-missing")]
    [InlineData("primitive x IPaddr2", "option-missing")]
    [InlineData("primitive x Dummy params stat=1", "option-unknown")]
    [InlineData("primitive x Dumy", "agent-missing")]
    [InlineData("property no-quorum-policy=panic", "value-invalid")]
    public void A_text_is_refused_with_the_released_code_of_a_step_and_can_be_forced(string text, string code)
    {
        var change = new ChangeRequest { Text = text, Version = "*" };

        var error = Assert.Single(Assert.Throws<ApiException>(() => _api.Start(change)).Problem.Reports);
        Assert.Equal((code, true), (error.Code, error.CanForce));

        var task = _api.Start(change with { Force = true });
        Assert.Equal(TaskStates.Succeeded, task.State);
        Assert.Contains(task.Reports, report => report.Severity == "warning" && report.Code == code);
    }

    [Fact]
    public void An_old_mistake_does_not_stop_another_change_but_verify_lists_it()
    {
        _api.Do("pcs", "resource", "create", "x", "ocf:heartbeat:IPaddr2", "colour=red", "--force");
        _api.Do("pcs", "property", "set", "maintenance-mode=ture", "--force");

        _api.Do("pcs", "resource", "update", "x", "nic=eth0");
        Assert.Equal("", _api.Error);
        _api.Do("apply", _api.Write("property batch-limit=3"u8.ToArray()));

        Assert.Equal(1, _api.Run(["crm", "configure", "verify"]));
        Assert.Contains("'ture' is not a valid maintenance-mode value", _api.Error);
        Assert.Contains("x: required parameter \"ip\" not defined", _api.Error);
        Assert.Equal(1, _api.Run(["pcs", "cluster", "verify"]));
        Assert.Contains("'ture' is not a valid maintenance-mode value", _api.Error);
    }

    [Theory]
    [InlineData("crm resource param server set port eighty", "'eighty' is not a valid port value")]
    [InlineData("crm resource meta server set is-manged false", "write 'is-managed'")]
    [InlineData("crm node utilization n1 set cpu two", "must be integer: 'cpu=two'")]
    [InlineData("crm resource utilization server set cpu two", "must be integer: 'cpu=two'")]
    [InlineData("crm_resource -r server -z -p cpu -v two", "must be integer: 'cpu=two'")]
    [InlineData("crm configure node nn1 attributes standby=on", "no node 'nn1' (did you mean 'n1'?)")]
    [InlineData("crm configure primitive x Dummy params state=1 state=2", "duplicate option 'state'")]
    [InlineData("crm configure primitive x Dummy op monitor interval=1.5min", "reads interval=1.5min as 60s")]
    [InlineData("pcs resource update server root=/srv\r", "the value of root ends in a carriage return")]
    [InlineData("pcs resource ban server n1 lifetime=5M", "5 months: for minutes, write PT5M")]
    [InlineData("crm_resource -r server --ban -N n1 --lifetime P5M", "5 months: for minutes, write PT5M")]
    [InlineData("pcs resource defaults update timeout=60", "'resource op defaults'")]
    [InlineData("crm_attribute --name maintenance-mode --update ture", "'ture' is not a valid maintenance-mode value")]
    [InlineData("crm_resource --resource server --meta --set-parameter is-manged --parameter-value false", "write 'is-managed'")]
    public void A_command_without_checks_in_the_original_warns_of_a_slip(string line, string warning)
    {
        Reset();
        Assert.Equal(0, _api.Run(line.Split(' ')));
        Assert.Contains(warning, _api.Error);
    }

    [Theory]
    [InlineData("order o1 Mandatory: server g\norder o2 Mandatory: server:start g:start", "duplicate constraint already exists")]
    [InlineData("xml <fencing-topology><fencing-level id=\"l1\" target=\"n1\" index=\"1\" devices=\"power\"/>"
        + "<fencing-level id=\"l2\" target=\"n1\" index=\"1\" devices=\"power\"/></fencing-topology>", "already exists")]
    [InlineData("primitive x stonith:fence_test params ip=a password=hush1 password=hush2", "duplicate option 'password'")]
    public void Apply_warns_of_what_is_given_twice(string text, string warning)
    {
        Reset();
        _api.Run(["apply", "--force", _api.Write(System.Text.Encoding.UTF8.GetBytes(text))]);
        Assert.Contains(warning, _api.Error);
        Assert.DoesNotContain("hush", _api.Error);
    }

    [Theory]
    [InlineData("pcs cluster verify")]
    [InlineData("crm configure verify")]
    [InlineData("crm_verify -L -V")]
    public void Verify_names_a_loop_once_and_does_not_fail(string line)
    {
        _api.Do("pcs", "stonith", "update", "power", "password=", "--force");
        _api.Do("pcs", "constraint", "order", "g", "then", "g", "id=back");
        _api.Do(line.Split(' '));
        Assert.Single(_api.Error.Split('\n'), printed => printed.Contains("ordered by 'back' form a loop"));
    }

    [Theory]
    [InlineData("port=8080 tls=Yes mode=FAST stop_timeout=30s")]
    [InlineData("tls=auto")]
    public void Values_that_an_agent_takes_get_no_warning(string parameters)
    {
        _api.Do(["pcs", "resource", "create", "x", "ocf:heartbeat:Server", .. parameters.Split(' ')]);
        Assert.Equal("", _api.Error);
    }

    private void Reset()
    {
        File.WriteAllText(_api.CibPath, _start);
        _api.Do("pcs", "resource", "create", "server", "ocf:heartbeat:Server", "root=/srv");
        _api.Do("pcs", "resource", "create", "copy", "ocf:heartbeat:Dummy", "clone");
    }

    private (bool IsRefused, List<string> Codes) Tool(string[] words)
    {
        var reports = new List<Report>();
        var context = new ToolContext("mainstay", TextWriter.Null, TextWriter.Null, TextReader.Null, _api.Variable, TerminalFacts.Plain)
        {
            StandIns = [_api.Agents],
            ReportSink = reports,
        };
        return (ToolRegistry.Run(context, words) != 0, reports.ConvertAll(report => report.Code));
    }

    // 'apply' prints the reports of the API, so the sentences that the API has given name their codes.
    private (bool IsRefused, List<string> Codes) Apply(string file)
    {
        var isRefused = _api.Run(["apply", file]) != 0;
        return (isRefused, [.. _lastReports.Where(report => _api.Error.Contains(report.Message)).Select(CodeOf)]);
    }

    private static string CodeOf(ApiReport report) => report.Detail?.Code ?? report.Message;

    private (bool IsRefused, List<string> Codes) Request(ChangeRequest change)
    {
        var isRefused = true;
        try
        {
            var task = _api.Start(change);
            isRefused = task.State != TaskStates.Succeeded;
            _lastReports = [.. task.Reports];
        }
        catch (ApiException refusal)
        {
            _lastReports = [.. refusal.Problem.Reports];
        }

        return (isRefused, _lastReports.ConvertAll(CodeOf));
    }

    /// <summary>The agents of the other tests, and two whose parameters have types.</summary>
    private sealed class TypedAgents : IAgentCatalog
    {
        private readonly PcsConsole.TestAgents _others = new();

        public IReadOnlyList<string> Standards() => _others.Standards();

        public IReadOnlyList<string> Providers() => _others.Providers();

        public IReadOnlyList<string> Types(AgentStandard standard, string provider) => _others.Types(standard, provider);

        public IReadOnlyDictionary<AgentId, string> ShortDescriptions(IReadOnlyList<AgentId> agents) => _others.ShortDescriptions(agents);

        public AgentMetadata? Describe(AgentId agent) => agent.Type switch
        {
            "fence_action" => new() { Parameters = [new() { Name = "action", IsRequired = true }] },
            "Server" => new()
            {
                Parameters =
                [
                    new() { Name = "root", IsUnique = true },
                    new() { Name = "port", Type = "integer", Default = "80" },
                    new() { Name = "stop_timeout", Type = "integer" },
                    new() { Name = "tls", Type = "boolean", LongDescription = "With \"auto\", the certificate decides." },
                    new() { Name = "mode", Type = "select", Options = ["fast", "safe"] },
                ],
            },
            _ => _others.Describe(agent),
        };
    }
}
