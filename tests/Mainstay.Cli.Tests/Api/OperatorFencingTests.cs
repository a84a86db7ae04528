using Mainstay.Api;
using Mainstay.Cli.Api;

namespace Mainstay.Cli.Tests.Api;

/// <summary>An operator cannot weaken the fencing, even with force, and can still do an operator's work.</summary>
public sealed class OperatorFencingTests : IDisposable
{
    private const string Definitions = """
        primitive grouped stonith:fence_test params ip=192.0.2.2
        group devices grouped
        primitive cloned stonith:fence_test params ip=192.0.2.3
        clone everywhere cloned
        rsc_template model stonith:fence_test params ip=192.0.2.4
        primitive derived @model
        primitive spare stonith:fence_test params ip=192.0.2.5 meta target-role=Stopped
        tag all g power spare
        location shunned derived -5: n1
        location cli-prefer-derived derived inf: n1
        location cli-ban-power-on-n3 power -inf: n3
        location awake power rule -inf: standby eq on
        """;

    private readonly ApiConsole _api = new();

    public OperatorFencingTests()
    {
        _api.Start(new() { Version = "*", Text = Definitions, Force = true });
        _api.Settle();
        _api.Scopes = ApiScopes.Of("operator");
    }

    public void Dispose() => _api.Dispose();

    [Theory]
    [InlineData("resource ban power n1")]
    [InlineData("resource ban power n1 lifetime=PT1H")]
    [InlineData("resource ban spare n1")]
    [InlineData("resource ban devices n1")]
    [InlineData("resource ban everywhere n1")]
    [InlineData("resource move-with-constraint power")]
    [InlineData("resource clear derived")]
    [InlineData("resource move-with-constraint derived n2")]
    [InlineData("resource disable power")]
    [InlineData("resource disable derived")]
    [InlineData("resource disable devices")]
    [InlineData("resource safe-disable everywhere")]
    [InlineData("resource disable all")]
    [InlineData("resource unmanage power --monitor")]
    public void A_change_of_a_device_needs_the_scope_configure(string line)
    {
        var change = RemoteTools.Change(line.Split(' ')) with { Force = true };
        var version = _api.Version;

        Assert.Equal(ApiCodes.ScopeMissing, Assert.Throws<ApiException>(() => _api.Preview(change)).Problem.Code);
        Assert.Equal(ApiCodes.ScopeMissing, Assert.Throws<ApiException>(() => _api.Start(change)).Problem.Code);
        Assert.Equal(version, _api.Version);

        _api.Scopes = ApiScopes.All;
        Assert.Equal(TaskStates.Succeeded, _api.Start(change).State);
    }

    [Theory]
    [InlineData("node standby n1")]
    [InlineData("node standby --all")]
    [InlineData("node maintenance --all")]
    [InlineData("resource ban g n2")]
    [InlineData("resource disable g")]
    [InlineData("resource enable all")]
    [InlineData("resource clear power")]
    [InlineData("resource move-with-constraint spare n2")]
    public void Other_work_is_allowed(string line) =>
        Assert.Equal(TaskStates.Succeeded, _api.Start(RemoteTools.Change(line.Split(' '))).State);
}
