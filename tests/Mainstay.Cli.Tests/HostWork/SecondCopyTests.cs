using Mainstay.Hosts;
using Mainstay.Operations.Cluster;
using Mainstay.Operations.Hosts;

namespace Mainstay.Cli.Tests.HostWork;

/// <summary>The host n4 runs a unit of the group <c>web</c>, and is about to join.</summary>
public sealed class SecondCopyTests : IDisposable
{
    private const string SurveyCall = "mainstay_get_service";

    private static readonly string s_everywhere = Limit("on-members", "#kind", "cluster");
    private static readonly string s_onFirstNode = Limit("on-its-nodes", "#uname", "n1");

    private readonly AskedHosts _members = new();
    private readonly RecordingAgent _newcomer = new();

    public SecondCopyTests()
    {
        _members.Agent.Answers[SurveyCall] = Survey(isActive: true, hasDropIn: true);
        _newcomer.Answers[SurveyCall] = Survey(isActive: true, hasDropIn: false);
    }

    public static TheoryData<string> WithoutProbes =>
    [
        "",
        s_onFirstNode,
        s_everywhere + Limit("being-released", "#uname", "none"),
        s_everywhere + """<rsc_location id="own" rsc="web" node="n4" score="-INFINITY" resource-discovery="never"/>""",
    ];

    private IEnumerable<string> Changes => _newcomer.Calls.Where(call => call.Contains("change_unit", StringComparison.Ordinal));

    public void Dispose()
    {
        _members.Dispose();
        _newcomer.Dispose();
    }

    [Theory]
    [InlineData(null)]
    [InlineData("n1")]
    public void Only_the_new_copy_is_stopped_and_disabled(string? replaced)
    {
        Join(replaced is null ? s_everywhere : s_onFirstNode, replaced);

        Assert.Collection(Changes, stop => Assert.Contains("\"change\":2", stop), disable => Assert.Contains("\"change\":0", disable));
        Assert.Empty(_members.Calls("change_unit"));
    }

    [Theory]
    [MemberData(nameof(WithoutProbes))]
    public void A_unit_that_is_not_protected_on_the_host_is_left_alone(string constraints)
    {
        Join(constraints);

        Assert.Empty(_newcomer.Calls);
    }

    [Theory]
    [InlineData(false, false)]
    [InlineData(true, true)]
    public void A_copy_that_may_be_in_use_is_not_stopped(bool runsElsewhere, bool hasDropIn)
    {
        _members.Agent.Answers[SurveyCall] = Survey(runsElsewhere, hasDropIn);
        _newcomer.Answers[SurveyCall] = Survey(isActive: true, hasDropIn);

        AssertRefused("second-copy-may-serve");
    }

    [Fact]
    public void A_host_of_an_earlier_release_does_not_count_as_idle()
    {
        _newcomer.Answers[SurveyCall] = null;

        AssertRefused("second-copy-unknown");
    }

    private static string Limit(string suffix, string attribute, string value) => $"""
        <rsc_location id="web-{suffix}" rsc="web" resource-discovery="never"><rule id="{suffix}" score="-INFINITY">
          <expression id="{suffix}-test" attribute="{attribute}" operation="ne" value="{value}"/>
        </rule></rsc_location>
        """;

    private static string Survey(bool isActive, bool hasDropIn) => $$"""
        {"units":[{"name":"web.service","load_state":"loaded","is_active":{{isActive}},"is_enabled":true,"has_drop_in":{{hasDropIn}},
        "is_one_shot":false,"remains_after_exit":false,"start_seconds":9,"stop_seconds":9,"triggers":[]}],"address":0,"disk":null,"mount":0}
        """.ToLowerInvariant();

    private void AssertRefused(string code)
    {
        Assert.Equal(code, Assert.Single(Assert.Throws<CommandFailure>(() => Join(s_everywhere)).Reports).Code);
        Assert.Empty(Changes);
    }

    private void Join(string constraints, string? replaced = null)
    {
        using var session = new HostSession(_members.Context("mainstay", TextWriter.Null), new HostOptions());
        session.Peers.Known.Change([_newcomer.As("n4")]);
        HostFile.Write(Path.Combine(_members.Paths.CibDir, "cib.xml"), $"""
            <cib validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0"><configuration>
              <crm_config/><nodes/>
              <resources><group id="web"><primitive id="web-service" class="systemd" type="web"/></group></resources>
              <constraints>{constraints}</constraints>
            </configuration><status/></cib>
            """);
        new SecondCopies(session, "n4").End(["n1", "n2"], replaced);
    }
}
