using System.Xml.Linq;
using Mainstay.Api;
using Mainstay.Cli.Text.Status;
using Mainstay.Hosts;
using Mainstay.Operations.Health;
using Mainstay.Operations.Health.Readiness;
using Mainstay.Operations.Health.Rules;

namespace Mainstay.Cli.Tests.Health;

/// <summary>How the answers of two nodes are judged. The service works on n1.</summary>
public sealed class ReadinessTests
{
    private static readonly Message s_missing = Message.Verbatim("it is missing");
    private static readonly ServicePort s_http = new("tcp", null, 80);

    private readonly SampleCluster _cluster = new(size: 2);
    private readonly Node _working = new();
    private readonly Node _standby = new();

    public ReadinessTests()
    {
        // Without stickiness and the digest of its empty parameters, the service would be due for a move or a restart.
        _cluster.Set("web-meta", "resource-stickiness", "1");
        _cluster.Find("web-set").RemoveNodes();
        _cluster.Find("web_last_0").SetAttributeValue("op-digest", "f2317cad3d54cec5d7d7aa7d0bf35cf8");
    }

    [Theory]
    [InlineData(Need.Required, "sound", "service-not-ready")]
    [InlineData(Need.Required, "broken", "service-not-ready")]
    [InlineData(Need.Expected, "sound", "service-not-ready")]
    [InlineData(Need.Expected, "absent", "service-not-ready")]
    [InlineData(Need.Expected, "broken", null)]
    [InlineData(Need.Possible, "sound", "service-not-ready")]
    [InlineData(Need.Possible, "absent", null)]
    [InlineData(Need.Optional, "sound", "standby-differs")]
    [InlineData(Need.Optional, "broken", null)]
    public void The_working_node_settles_whether_a_problem_matters(Need need, string onWorkingNode, string? code)
    {
        _standby.Found.Add(File(need) with { Problem = s_missing });
        if (onWorkingNode != "absent") _working.Found.Add(File(need) with { Problem = onWorkingNode == "broken" ? s_missing : null });

        var report = Check();

        Assert.Equal(code, OfStandby(report)?.Code);
        Assert.Equal(code == "service-not-ready", report.Findings.Any(finding => finding.Key == "loss-stops-services/n1//"));
        Assert.Equal(code == "service-not-ready" ? ReadinessState.NotReady : ReadinessState.Ready, report.Readiness[1].State);
    }

    [Fact]
    public void A_difference_is_a_notice_with_a_command_and_without_the_digests()
    {
        _working.Found.Add(File(Need.Required) with { Value = "digest-1" });
        _standby.Found.Add(File(Need.Required) with { Value = "digest-2" });

        var report = Check();

        Assert.Equal(HealthSeverity.Ok, report.Verdict);
        Assert.Equal("show; ssh n1 show", OfStandby(report)?.Command);
        Assert.DoesNotContain("digest-", HealthJson.Write(Survey()));
    }

    [Fact]
    public void A_file_that_an_earlier_member_mounts_is_no_defect()
    {
        _working.Found.Add(File(Need.Required) with { Mount = "/tank" });
        _standby.Found.Add(File(Need.Required) with { Mount = "/", Problem = s_missing });
        _standby.Found.Add(new(ObservationKind.ConfigurationTest, "nginx", Need.Required, "test")
        {
            Problem = Message.Verbatim("cannot open /tank/key"),
        });
        Assert.Contains(Check().Findings, finding => finding.Code == "service-not-ready");

        var web = _cluster.Find("web");
        var pool = XElement.Parse("<primitive id='pool' class='ocf' provider='heartbeat' type='ZFS'/>");
        web.ReplaceWith(new XElement("group", new XAttribute("id", "site"), pool, new XElement(web)));

        Assert.Null(OfStandby(Check()));
        Assert.Contains(Check().NotChecked, gap => gap.Text == "a part of the configuration of web");
    }

    [Theory]
    [InlineData("", true)]
    [InlineData("<rsc_order id='o' first='disk' then='web'/>", false)]
    [InlineData("<rsc_order id='o' first='web' then='disk'/>", true)]
    [InlineData(
        "<rsc_order id='o'><resource_set id='s'><resource_ref id='disk'/><resource_ref id='web'/></resource_set></rsc_order>", false)]
    public void A_service_has_to_wait_for_its_provider(string order, bool isReported)
    {
        _cluster.Find("web").AddAfterSelf(XElement.Parse("<primitive id='disk' class='ocf' provider='heartbeat' type='Filesystem'/>"));
        if (order.Length > 0) _cluster.Constrain(order);
        _working.Found.Add(File(Need.Required) with { Provider = "disk" });

        Assert.Equal(isReported, Check().Findings.Any(finding => finding.Code == "service-unordered"));
    }

    [Fact]
    public void A_node_is_not_asked_about_secrets_or_about_what_it_cannot_get()
    {
        _cluster.Find("web").AddAfterSelf(XElement.Parse("<primitive id='disk' class='ocf' provider='heartbeat' type='Dummy'/>"));
        _cluster.Constrain("<rsc_location id='l' rsc='disk' node='n2' score='-INFINITY'/>");
        _cluster.Constrain("<rsc_colocation id='c' rsc='web' with-rsc='disk' score='INFINITY'/>");
        _cluster.Set("web-set", "db_password", "Tr0ub4dor");
        _cluster.Set("web-set", "config", "/etc/web.conf");

        Check();

        Assert.Empty(_standby.Request!.Services);
        Assert.Equal(["config"], _working.Request!.Services[0].Parameters.Keys);
    }

    [Theory]
    [InlineData("tcp", null, true)]
    [InlineData("tcp", "127.0.0.1", true)]
    [InlineData("udp", null, false)]
    public void A_port_that_the_working_service_uses_must_be_free(string protocol, string? address, bool isTaken)
    {
        _working.Listeners.Add(new ListeningSocket(s_http, "nginx", "web"));
        _standby.Listeners.Add(new ListeningSocket(new ServicePort(protocol, address, 80), "apache2", Resource: null));

        var expected = isTaken ? "web could not start on n2: apache2 already listens on port 80/tcp" : null;
        Assert.Equal(expected, OfStandby(Check())?.Summary.Text);
    }

    [Fact]
    public void A_resource_that_is_kept_apart_may_hold_the_port()
    {
        _cluster.Find("web").AddAfterSelf(XElement.Parse("<primitive id='trial' class='ocf' provider='heartbeat' type='Dummy'/>"));
        _cluster.Constrain("<rsc_colocation id='c' rsc='trial' with-rsc='web' score='-INFINITY'/>");
        _working.Listeners.Add(new ListeningSocket(s_http, "nginx", "web"));
        _standby.Listeners.Add(new ListeningSocket(s_http, "nginx", "trial"));

        Assert.Null(OfStandby(Check()));
    }

    [Fact]
    public void A_missing_file_is_not_ready_although_the_service_works_nowhere()
    {
        _cluster.Record("stop", 0);
        _standby.Found.Add(File(Need.Expected) with { Problem = s_missing });

        Assert.Equal(ReadinessState.Unknown, Check().Readiness[1].State);
    }

    [Theory]
    [InlineData("namei -l /etc/app.conf", "namei -l /etc/app.conf")]
    [InlineData("namei -l /etc; reboot", "mainstay doctor")]
    [InlineData("reboot", "mainstay doctor")]
    public void A_remote_node_cannot_choose_a_command(string sent, string shown)
    {
        HostObservation[] found = [File(Need.Required) with { Command = sent }, null!];
        var answer = new ReadinessAnswer(new Dictionary<string, ServiceAnswer>(), found, Listeners: null, Firewall: null);

        Assert.Equal(shown, Assert.Single(RemoteAnswers.Restrict(answer).Host).Command);
    }

    [Fact]
    public void A_closed_port_makes_the_failover_doubtful()
    {
        _working.Listeners.Add(new ListeningSocket(s_http, "nginx", "web"));
        _standby.Firewall = new FirewallRules([], DropsByDefault: true);

        var report = Check();

        Assert.Contains("the firewall closes port 80/tcp", OfStandby(report)?.Summary.Text);
        Assert.Contains(report.Findings, finding => finding.Key == "loss-unknown/n1//");
    }

    [Theory]
    [InlineData(true, HealthSeverity.Unknown)]
    [InlineData(false, HealthSeverity.Ok)]
    public void A_node_without_an_answer_is_never_ready(bool fails, HealthSeverity verdict)
    {
        _standby.Instead = () => fails ? throw new HostException(s_missing) : null;

        var report = Check();

        Assert.Equal((verdict, ReadinessState.Unknown), (report.Verdict, report.Readiness[1].State));
        Assert.Contains(HealthText.Lines(report), line => line.Contains("Not checked: the readiness of n2", StringComparison.Ordinal));
    }

    [Fact]
    public void An_accepted_defect_is_a_notice_until_its_end()
    {
        _standby.Found.Add(File(Need.Required) with { Problem = s_missing });
        var now = DateTimeOffset.FromUnixTimeMilliseconds(SampleCluster.Start);
        AcceptedFindings.Accept(new XDocument(_cluster.Cib), OfStandby(Check())!, "a script creates it", now.AddDays(1), now);

        Assert.Equal(HealthSeverity.Ok, Check().Verdict);
        Assert.Equal("a script creates it", OfStandby(Check())?.Accepted?.Reason);
        Assert.DoesNotContain("would survive", HealthText.Lines(Check()).First());

        _cluster.Now = now.AddDays(1).ToUnixTimeMilliseconds();
        Assert.Equal(HealthSeverity.Warning, Check().Verdict);
    }

    [Theory]
    [InlineData("a duplicate default server for 192.0.2.1:80", "service-not-ready")]
    [InlineData("bind() to 192.0.2.1:80 failed (99: Cannot assign requested address)", null)]
    public void A_floating_address_excuses_only_a_failed_bind(string complaint, string? code)
    {
        _standby.Found.Add(new(ObservationKind.Network, "192.0.2.1", Need.Expected, "show") { Provider = "vip" });
        _standby.Found.Add(new(ObservationKind.ConfigurationTest, "nginx", Need.Required, "test")
        {
            Problem = Message.Verbatim(complaint),
        });

        Assert.Equal(code, OfStandby(Check())?.Code);
    }

    [Fact]
    public void A_node_on_which_the_start_has_failed_is_not_ready()
    {
        _cluster.Record("start", result: 1);

        Assert.Equal(ReadinessState.NotReady, Check().Readiness[0].State);
    }

    [Fact]
    public void An_acceptance_does_not_cover_another_defect_of_the_same_file()
    {
        _standby.Found.Add(File(Need.Required) with { Problem = Message.Of("ready-crlf", "it has the wrong line endings") });
        var now = DateTimeOffset.FromUnixTimeMilliseconds(SampleCluster.Start);
        AcceptedFindings.Accept(new XDocument(_cluster.Cib), OfStandby(Check())!, "a script converts it", now.AddDays(1), now);
        Assert.Equal(HealthSeverity.Ok, Check().Verdict);

        _standby.Found[0] = File(Need.Required) with { Problem = s_missing };

        Assert.Equal(HealthSeverity.Warning, Check().Verdict);
    }

    [Fact]
    public void Another_host_with_the_address_is_a_warning_that_leaves_the_node_ready()
    {
        _working.Found.Add(new(ObservationKind.AddressConflict, "192.0.2.10", Need.Optional, "show") { Problem = s_missing });

        var report = Check();

        Assert.Equal(HealthSeverity.Warning, report.Verdict);
        Assert.Equal("address-conflict/n1/web/192.0.2.10", report.Findings[0].Key);
        Assert.Equal(ReadinessState.Ready, report.Readiness[0].State);
    }

    private static HostObservation File(Need need) => new(ObservationKind.Path, "/tank/key", need, "show");

    private static HealthFinding? OfStandby(HealthReport report) =>
        report.Findings.SingleOrDefault(finding => finding is { Node: "n2", Resource: "web" });

    private HealthMemory Survey()
    {
        var facts = _cluster.Facts;
        var survey = new ReadinessSurvey(facts, (node, request) => (node == "n1" ? _working : _standby).Answer(request))
        {
            IncludesHosts = true,
        };
        return HealthMemory.Empty with { Survey = HealthSurvey.Of(facts, [.. _cluster.Hosts.Values], survey.Run(facts, hosts: [])) };
    }

    private HealthReport Check() => HealthRules.Evaluate(_cluster.Facts, HealthJson.TryRead<HealthMemory>(HealthJson.Write(Survey()))!);

    private sealed class Node
    {
        public List<HostObservation> Found { get; } = [];

        public List<ListeningSocket> Listeners { get; } = [];

        public FirewallRules Firewall { get; set; } = new([], DropsByDefault: false);

        public Func<ReadinessAnswer?>? Instead { get; set; }

        public ReadinessRequest? Request { get; private set; }

        public ReadinessAnswer? Answer(ReadinessRequest request)
        {
            Request = HealthJson.TryRead<ReadinessRequest>(HealthJson.Write(request));
            if (Instead is not null) return Instead();
            var services = request.Services.ToDictionary(
                service => service.Resource, service => new ServiceAnswer(service.Resource == "web" ? Found : [], Ports: []));
            return HealthJson.TryRead<ReadinessAnswer>(HealthJson.Write(new ReadinessAnswer(services, Host: [], Listeners, Firewall)));
        }
    }
}
